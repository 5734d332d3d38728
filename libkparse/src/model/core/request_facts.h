// SPDX-License-Identifier: MIT
// What single requests say of their sender, for analyzers that run without the model.
#pragma once

#include <optional>

#include "kparse/connection.h"
#include "kparse/decode.h"
#include "stream/frame/produce_acks.h"

namespace kparse::model {

/// Of a Produce request of a known version.
[[nodiscard, gnu::always_inline]] inline int produce_acks(const Request& request) noexcept {
  return acks_of(request.body_version(), request.header_version >= 2, request.body);
}

class FollowerTest {
 public:
  FollowerTest();

  /// Whether a Fetch request of a known version has a replica id. Nothing if the readable part does not tell.
  [[nodiscard]] std::optional<bool> is_follower(const Request& fetch);

 private:
  ProgramSet programs_;
};

}  // namespace kparse::model
