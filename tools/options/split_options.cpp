// SPDX-License-Identifier: MIT
#include "options/split_options.h"

#include <cstdint>

#include "options/option_kinds.h"
#include "options/parse.h"

namespace kparse::cli {
namespace {

bool parse_shard(std::string_view text, Split& split) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos || text.find('-') != std::string_view::npos) return false;
  const auto shard = parse_range(text.substr(0, slash)), shards = parse_range(text.substr(slash + 1));
  if (!shard || !shards || shard->first >= shards->first || shards->first > UINT32_MAX) return false;
  split.shard = static_cast<std::uint32_t>(shard->first);
  split.shards = static_cast<std::uint32_t>(shards->first);
  return true;
}

}  // namespace

void add_split_options(OptionTable& table, Split& split) {
  add_value(table,
            {"--shard", "I/N", "Divide the connections into N parts, and read only part I, counted from 0",
             option_group::split, "I/N with I from 0 to N-1, such as 0/4"},
            [&split](const std::string& text) { return parse_shard(text, split); });
  const auto add_hosts = [&table](const char* name, const char* help, std::vector<std::string>& to) {
    add_comma_list(table, {name, "IP", help, option_group::split}, append_to(to));
  };
  add_hosts("--captured-on", "The addresses of the host on which these files were captured", split.captured_on);
  add_hosts("--captured-hosts",
            "The addresses of all hosts whose captures are read in separate runs. A connection between two of them "
            "is counted only in the run for the server's host",
            split.captured_hosts);
}

}  // namespace kparse::cli
