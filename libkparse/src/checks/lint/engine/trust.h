// SPDX-License-Identifier: MIT
// Decides whether a message means what it seems to, and tells the model's History.
#pragma once

#include "checks/guarantees/history.h"
#include "checks/lint/engine/rule.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint {

/// An option of KP-RESPONSE-IMPOSSIBLE. It applies to KP-RECORDS-LOST too.
inline constexpr RuleOption complete_history{"complete-history", 0, "",
                                             "1 says that the capture has every client, and that the server neither "
                                             "cleans a log, nor moves it to other storage, "
                                             "nor forgets a producer, nor reloads a coordinator, and has no ACLs and "
                                             "no diskless topics. Notices of this rule and of KP-RECORDS-LOST then "
                                             "become errors"};

class Trust {
 public:
  Trust(Desk& desk, Needs available) : desk_(desk), has_traffic_(available >= Needs::traffic) {}

  /// Before the first event: builds the parts that compare messages. Returns false if the input is single messages.
  bool follow_history();
  /// Null unless a rule follows it.
  [[nodiscard]] const model::History* history() const noexcept { return history_; }

  /// Whether the current response is whole, well-formed and as the server sent it. It walks the body, once.
  [[nodiscard]] bool is_read_correctly();
  /// After a loss, a client that reuses correlation ids may have a response matched with the wrong request.
  [[nodiscard]] bool has_its_request() const noexcept;

  /// Nothing follows from the current message, or from the response to it.
  void distrust();
  /// Reports the violations of the current message. `suspect`: it is incomplete, or the decoder has an error or a note.
  /// `selection`: kparse extract has removed messages, which might explain any contradiction.
  void end_message(bool suspect, bool selection) {
    if (history_ != nullptr && (suspect || any_bad_request_ || history_->has_pending())) [[unlikely]]
      judge_message(suspect, selection);
  }

 private:
  void judge_message(bool suspect, bool selection);
  /// A message that the capture has only cut short is not.
  [[nodiscard]] bool is_broken(const Request& request);
  [[nodiscard]] bool is_broken(const Response& response);

  Desk& desk_;
  const bool has_traffic_;
  model::History* history_ = nullptr;
  const model::ProxyNotes& notes_ = desk_.model().part<model::ProxyNotes>();
  ProgramSet all_fields_{Interest::everything()};
  PerRequest<bool> bad_requests_{desk_.model()};
  bool any_bad_request_ = false;
  std::uint64_t judged_ = 0;  ///< The response that `response_is_broken_` is about.
  bool response_is_broken_ = false;
};

}  // namespace kparse::lint
