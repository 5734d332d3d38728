// SPDX-License-Identifier: MIT
// The part of the model that reads planned operations from the requests that announce them.
#pragma once

#include "model/network/connections.h"

namespace kparse::model {

class Operations;

struct OperationRequested : Origin {
  using Source = Operations;
  enum class Kind : std::uint8_t {
    shutdown,
    reassignment,
    election,
    possible_shutdown,  ///< The capture lacks the bytes of a request that would tell.
  };
  Kind kind;
  std::int32_t broker;  ///< The one that shuts down, or -1.
};

class Operations final : public Part, public Channels<OperationRequested> {
 public:
  explicit Operations(Model& model);

  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;

 private:
  const Connections& traffic_;
  ProgramSet programs_;
};

}  // namespace kparse::model
