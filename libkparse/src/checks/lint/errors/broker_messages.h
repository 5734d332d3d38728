// SPDX-License-Identifier: MIT
// Quotes the message that a response has beside an error code.
#pragma once

#include <memory>

#include "checks/lint/engine/rule.h"

namespace kparse::lint {

/// A response is read only when quote() is called for it, and then only once for all rules.
class BrokerMessages {
 public:
  explicit BrokerMessages(Desk& desk);

  /// Call this from begin_request for APIs that can carry a secret, which the message might repeat. Without it, their
  /// messages are withheld.
  void remember_secrets(const Request& request);

  /// For an error in the current response: ` The broker says "...".`, escaped, cut and without secrets, or "" if it
  /// has no message. A `node` of no_node matches any field. In FindCoordinator, `group` is the key. The message
  /// of a Produce response is Content, because a broker that validates records may repeat them.
  [[nodiscard]] Text quote(const ErrorSeen& error);

 private:
  class Reader;
  std::shared_ptr<Reader> reader_;
};

}  // namespace kparse::lint
