// SPDX-License-Identifier: MIT
// What the producer says of its records: lines "ok N" and "error N WHY".
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::conform {

/// A record's number, which is also its value in decimal, or nothing if `text` is not one below `count`.
[[nodiscard]] std::optional<std::size_t> record_number(std::string_view text, std::size_t count) noexcept;

class Results {
 public:
  enum class Result : std::uint8_t { none, ok, error };

  explicit Results(std::size_t count) : results_(count), reasons_(count) {}

  /// Takes standard output in pieces of any size. Of a line, only the first 200 bytes count.
  void read(std::string_view bytes);
  /// Takes a last line that lacks its line break.
  void finish() { read("\n"); }

  [[nodiscard]] std::size_t count() const noexcept { return results_.size(); }
  [[nodiscard]] Result of(std::size_t record) const { return results_.at(record); }
  [[nodiscard]] const std::string& reason(std::size_t record) const { return reasons_.at(record); }
  [[nodiscard]] std::size_t known() const noexcept { return known_; }
  [[nodiscard]] bool complete() const noexcept { return known_ == count(); }

  std::string other_line;     ///< The first line that is no result. Libraries log there too.
  std::string contradiction;  ///< The first result that cannot be right, as a sentence.

 private:
  void read_line(std::string_view line);

  std::vector<Result> results_;
  std::vector<std::string> reasons_;
  std::size_t known_ = 0;
  std::string line_;
};

}  // namespace kparse::conform
