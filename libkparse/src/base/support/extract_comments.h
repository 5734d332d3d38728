// SPDX-License-Identifier: MIT
// How a copy by `kparse extract` says what it lacks. These marks are stored in files, so they never change.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace kparse::extract_mark {

/// What was done to a copy. A copy of a copy has the marks of both.
struct Marks {
  bool selected = false;  ///< It has only chosen messages, in generated TCP segments.
  bool content = false;   ///< Keys, values, header values, secrets and other opaque bytes are filler.
  bool names = false;     ///< Names and addresses are replaced too.

  [[nodiscard]] constexpr bool any() const noexcept { return selected || content || names; }
  constexpr Marks& operator|=(Marks other) noexcept {
    return *this = {selected || other.selected, content || other.content, names || other.names};
  }
  friend constexpr bool operator==(Marks, Marks) = default;
};

/// Each is a line of the section's comment. The number is the format version: a later one may only add to the meaning.
inline constexpr std::string_view selected_line =
    "kparse extract 1: selected: only chosen Kafka messages, with their times and ports. IP and TCP headers are "
    "generated, and what was inside TLS is in plaintext.";
inline constexpr std::string_view content_line =
    "kparse extract 1: redacted content: keys, values, header values and secrets are replaced by filler.";
inline constexpr std::string_view names_line = "kparse extract 1: redacted names: names and addresses are replaced.";

/// The comment for the section header of a copy.
[[nodiscard]] inline std::string section_comment(Marks marks) {
  std::string text;
  const auto add = [&text](bool wanted, std::string_view line) {
    if (wanted) text.append(text.empty() ? "" : "\n").append(line);
  };
  add(marks.selected, selected_line);
  add(marks.content || marks.names, content_line);
  add(marks.names, names_line);
  return text;
}

/// The marks in a comment, also in that of kparse 0.3 and earlier. Other lines, such as mergecap adds, are ignored.
[[nodiscard]] constexpr Marks read_comment(std::string_view comment) noexcept {
  constexpr std::string_view prefix = "kparse extract ", unversioned = "Written by kparse extract: chosen Kafka frames";
  Marks marks;
  while (!comment.empty()) {
    std::string_view line = comment.substr(0, comment.find('\n'));
    comment.remove_prefix(std::min(comment.size(), line.size() + 1));
    if (line.starts_with(unversioned)) {
      marks |= {true, line.find("are replaced by") != line.npos, line.find("names and addresses") != line.npos};
    } else if (line.starts_with(prefix)) {
      line.remove_prefix(std::min(line.size(), line.find_first_not_of("0123456789", prefix.size())));
      marks |= {line.starts_with(": selected"), line.starts_with(": redacted"), line.starts_with(": redacted names")};
    }
  }
  return marks;
}

/// How the body of a compressed batch, or the value of a compressed legacy message, begins if it is filler. No
/// codec's data begins like this (raw Snappy would begin with a copy), and each needs more bytes for one record.
inline constexpr std::string_view filler_marker = "REDACTED";

[[nodiscard]] inline bool is_filler(std::span<const std::uint8_t> body) noexcept {
  return body.size() >= filler_marker.size() && std::equal(filler_marker.begin(), filler_marker.end(), body.begin());
}

}  // namespace kparse::extract_mark
