// SPDX-License-Identifier: MIT
// Findings, folded: the same thing again is a count.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "checks/lint/engine/registry.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/engine/topic_names.h"

namespace kparse::lint {

class FindingTable {
 public:
  explicit FindingTable(std::size_t limit) : limit_(limit) {}

  /// `conn`, `at`: where it was found, conn may be nullptr. True: it is new, or Place::renewed, and
  /// say() gives it its message.
  bool add(const RuleInfo&, int number, const Place&, const Conn* conn, std::string_view api, const Stamp& at);
  void say(std::string message, std::string report_message, std::vector<Mistake> mistakes,
           std::vector<Finding::Alias> aliases = {}) {
    rows_[last_].finding.aliases = std::move(aliases);
    rows_[last_].finding.message = std::move(message);
    rows_[last_].finding.report_message = std::move(report_message);
    rows_[last_].finding.mistakes = std::move(mistakes);
  }
  /// Ends the message of the finding with this Finding::order, in place of its earlier outcome. With `may_be_stored`, the
  /// finding never takes the place of a refusal.
  void set_outcome(std::uint64_t order, std::string_view outcome, bool may_be_stored);
  [[nodiscard]] bool last_may_be_stored() const noexcept { return last() != nullptr && rows_[last_].may_be_stored; }
  /// What the last add() was about, nullptr if there was no place for it. Until the next one.
  [[nodiscard]] const Finding* last() const noexcept { return last_ < rows_.size() ? &rows_[last_].finding : nullptr; }

  /// Just before take(): topic ids give way to the names that came later, and what is the same then is folded.
  void name_topics(const TopicNames&);
  /// Adds a finding from another table's take(). Add the earliest first, and do not mix this with add().
  void add_finished(Finding);
  /// Without those that a more exact finding stands for. Ordered. Once.
  /// `two_clocks`: also without those of the rules that need one clock.
  [[nodiscard]] std::vector<Finding> take(bool two_clocks = false);
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }
  /// If the table is filling up, drops the findings that have stopped occurring. They count as left out.
  void expire(model::Expiry& expiry);

 private:
  struct Row {
    Finding finding;
    int number = 0;
    double peak = 0;
    std::int64_t last_ns = 0;
    bool any_client = false, renewed = false, may_be_stored = false;
    std::size_t outcome_size = 0;
    std::string host;                            ///< of the client
    std::string cause;
    const std::span<const std::string_view>* instead = nullptr;
  };
  bool look_up(const RuleInfo&, int number, const Place&, const Conn*, std::string_view api, const Stamp& at);
  /// Takes one occurrence from the finding with this key. A row without any stays, but is not part of the result.
  void withdraw(const std::string& key);
  bool again(std::size_t row, const Place&, const Stamp& at);
  /// Whether a new finding can be added. In a full table it displaces less severe ones.
  bool make_room(Severity severity);
  /// Removes the newest `most` rows for which `is_dropped(row)` holds, and returns their number.
  template <class F>
  std::size_t drop(std::size_t most, const F& is_dropped);
  /// Adds the row, or folds it into an equal one that was added this way.
  void fold(Row&&);
  /// By row: a finding of a rule that is to be told instead holds for it.
  [[nodiscard]] std::vector<char> explained() const;

  std::size_t limit_;
  std::uint64_t left_out_ = 0;
  std::size_t last_ = 0, added_ = 0;
  std::optional<Severity> displaced_;  ///< Once the table is full, only more severe findings are added.
  std::vector<Row> rows_;
  std::unordered_map<std::string, std::size_t> places_;
  std::string key_;

  /// What a client does wrong it does with every batch: its row is found again without making a key.
  struct Recent {
    std::uint64_t client = 0;  ///< first_client plus Client::number; 0: empty
    std::uint32_t row = 0;
  };
  static constexpr unsigned recent_bits = 13;
  static constexpr std::uint32_t anybody = 1, first_client = 2;
  std::array<Recent, 1 << recent_bits> recent_;
};

}  // namespace kparse::lint
