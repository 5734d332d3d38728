// SPDX-License-Identifier: MIT
#include "options/packet_option.h"

#include "base/support/format.h"
#include "options/option_kinds.h"
#include "options/parse.h"

namespace kparse::cli {
namespace {

constexpr std::int64_t most_packets = 1'000'000;

/// By its name, with or without the folder, or by its place counted from 1.
std::optional<std::size_t> find_capture(std::string_view typed, const std::vector<std::string>& captures) {
  const auto place = parse_size(typed);
  if (place && *place >= 1 && *place <= captures.size()) return *place - 1;
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < captures.size(); ++i) {
    if (captures[i] == typed) return i;
    if (!captures[i].ends_with(format_text("/{}", typed))) continue;
    if (found) return std::nullopt;
    found = i;
  }
  return found;
}

}  // namespace

void PacketOption::add_to(OptionTable& table) {
  add_repeated(
      table,
      {"--packet", "N",
       "Only messages with bytes in packet N or packets N-M; CAPTURE:N with several captures. May be repeated"},
      append_to(typed_));
}

std::string PacketOption::resolve(const std::vector<std::string>& captures, std::vector<PacketRange>& ranges) const {
  for (const std::string_view text : typed_) {
    const std::size_t colon = text.rfind(':');
    const auto range = parse_range(text.substr(colon + 1));
    if (!range || range->first == 0 || range->last - range->first > most_packets)
      return invalid_value("--packet", text, "N, N-M or CAPTURE:N, counted from 1, and at most a million packets");
    if (colon == std::string_view::npos && captures.size() > 1)
      return format_text("--packet: of which capture? Write {}:{} for the first", captures[0], text);
    const auto file = colon == std::string_view::npos ? 0 : find_capture(text.substr(0, colon), captures);
    if (!file) return format_text("--packet: there is no capture {}", text.substr(0, colon));
    ranges.push_back({static_cast<std::uint32_t>(*file), static_cast<std::uint64_t>(range->first),
                      static_cast<std::uint64_t>(range->last)});
  }
  return "";
}

}  // namespace kparse::cli
