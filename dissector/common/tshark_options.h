// SPDX-License-Identifier: GPL-2.0-or-later
// The options of tshark that decide what it prints of a tree or a stream. This code calls nothing of Wireshark's.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kparse::dissector {

struct TsharkOptions {
  std::vector<std::string> fields;                   ///< Of -e. If there are any, nothing else of the tree is printed.
  std::string format;                                ///< Of -T.
  bool names_kafka = false, names_kparse = false;    ///< Among the protocols of -O, -J and -j.
  bool follows_text = false, follows_bytes = false;  ///< The formats of -z follow,kparse.

  [[nodiscard]] bool follows_only_as_text() const noexcept { return follows_text && !follows_bytes; }
};

/// Each argument ends in a zero. The result is empty if the program is not tshark. May throw std::bad_alloc.
[[nodiscard]] TsharkOptions parse_tshark_options(std::string_view command_line);

}  // namespace kparse::dissector
