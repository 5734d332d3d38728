// SPDX-License-Identifier: MIT
// What `report --separate` keeps of each capture, for the digest and for the HTML page.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/sheets/tables.h"

namespace kparse::analysis::overview {

/// From worst to best.
enum class Rank : std::uint8_t { failure, unreadable, inconclusive, lint_errors, partial, unchecked, no_failure };

struct FailureLine {
  std::string period, kind, sentence;
};

/// Its texts may have any bytes.
struct Capture {
  static constexpr std::size_t max_failures = 20;

  sheets::FieldTree row;  ///< That of `--table summary`, and `longestWaitMs`.
  Rank rank = Rank::unreadable;
  std::vector<FailureLine> failures = {};  ///< The first ones.
  std::size_t failure_count = 0;
  std::int64_t longest_failure_ns = 0;
  std::string remark = {};                ///< The kinds of its failures, or else what explains its rank.
  std::vector<std::string> caveats = {};  ///< Sentences about what was not read, or not selected.

  [[nodiscard]] std::int64_t start_ns() const { return row["judgedStart"].as<std::int64_t>(); }
  /// "2024-05-01 12:00:00", or "–".
  [[nodiscard]] std::string start_text() const;
  /// A count or a duration of `row` for people, or "–".
  [[nodiscard]] std::string figure(std::string_view column) const;
};

struct Listed {
  const Capture* capture;
  std::string name;    ///< Without the common folder.
  std::size_t number;  ///< Its place, from 1.
};

/// "no failure"
[[nodiscard]] std::string_view name_of(Rank rank);

/// Keeps each capture's row and the sentences of its failures, but not its summary.
class Overview final : FieldVisitor {
 public:
  /// `options` are those of the report on one capture.
  explicit Overview(RenderOptions options);

  /// Fails as describe() does.
  Status add(const Summary& summary);
  /// For an input that could not even be listed.
  void add_unreadable(const std::string& name, const std::string& why);
  /// For inputs that have no row. The sentence has no full stop.
  void add_not_read(const std::string& sentence) { not_read_.push_back(sentence + '.'); }

  [[nodiscard]] const RenderOptions& options() const noexcept { return options_; }
  [[nodiscard]] const std::vector<std::string>& not_read() const noexcept { return not_read_; }
  /// By rank, and then by the number of failures and the longest of them.
  [[nodiscard]] std::vector<Listed> worst_first() const;
  /// "14 captures in night/"
  [[nodiscard]] std::string title() const;
  /// "2 with a failure, 12 with no failure measured"
  [[nodiscard]] std::string tally() const;

 private:
  void begin(std::string_view /*name*/, Nesting /*nesting*/) override { row_ = {}; }
  void end(Nesting /*nesting*/) override {}
  void field(const ResultField& field) override;

  RenderOptions options_;
  std::vector<Capture> captures_;
  std::vector<std::string> not_read_;
  sheets::FieldTree row_;  ///< The last that `table_` wrote.
  sheets::TableWriter table_;
};

/// A line for each capture, and then the failures. For `width`, see RenderOptions::width.
void write_digest(const Overview& all, bool color, std::size_t width, Output& out);

}  // namespace kparse::analysis::overview
