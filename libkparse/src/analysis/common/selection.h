// SPDX-License-Identifier: MIT
// Marks the requests and connections that --api, --client, --group and --topic select.
#pragma once

#include "model/network/connections.h"

namespace kparse::analysis {

/// For counters that listen to the model, which has all the traffic. Everything is selected unless limit_to() is
/// called.
class Selection final : public model::Part {
 public:
  explicit Selection(model::Model& model)
      : traffic_(model.part<model::Connections>()), requests_(model), connections_(model) {}

  /// `selected` must get only the selected messages, and each after the model.
  void limit_to(model::ObserverSet& selected) {
    limited_ = true;
    selected.add(marker_);
  }

  [[nodiscard]] bool has(const model::Exchange* request) const noexcept {
    return !limited_ || (request != nullptr && requests_.find(*request) != nullptr);
  }
  /// Whether it has carried a selected message.
  [[nodiscard]] bool has(const model::Connection& connection) const noexcept {
    return !limited_ || connections_.find(connection) != nullptr;
  }

 private:
  struct Marker final : Observer {
    explicit Marker(Selection& of) noexcept : owner(of) {}
    void begin_request(const ConversationInfo& /*c*/, const Request& /*request*/) override { owner.mark(); }
    void begin_response(const ConversationInfo& /*c*/, const Response& /*response*/) override { owner.mark(); }
    Selection& owner;
  };

  void mark() {
    connections_[*traffic_.connection] = 1;
    if (traffic_.exchange != nullptr) requests_[*traffic_.exchange] = 1;
  }

  const model::Connections& traffic_;
  model::PerRequest<char> requests_;
  model::PerConnection<char> connections_;
  Marker marker_{*this};
  bool limited_ = false;
};

}  // namespace kparse::analysis
