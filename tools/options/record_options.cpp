// SPDX-License-Identifier: MIT
#include "options/record_options.h"

#include <cerrno>
#include <cstdlib>

#include "options/option_kinds.h"
#include "options/parse.h"

namespace kparse::cli {
namespace {

bool add_range(const std::string& text, std::vector<NumberRange>& to, bool negative_is_any) {
  if (const auto range = parse_range(text)) {
    to.push_back(*range);
    return true;
  }
  char* end = nullptr;
  errno = 0;
  const std::int64_t number = std::strtoll(text.c_str(), &end, 0);  // With a sign, or in hex.
  if (errno != 0 || end == text.c_str() || *end != '\0') return false;
  if (number >= 0) to.push_back({number, number});
  return number >= 0 || negative_is_any;
}

}  // namespace

void add_record_options(OptionTable& table, RecordFilter& filter, const char* group, bool negative_is_any) {
  const auto ranges = [negative_is_any](std::vector<NumberRange>& to) {
    return [&to, negative_is_any](const std::string& text) { return add_range(text, to, negative_is_any); };
  };
  constexpr const char* expected = "N, N-M or N-";
  add_repeated(
      table,
      {"--key", "KEY", "Only records with this key: text with * and ? as wildcards, 0x and hex digits, or null", group},
      append_to(filter.keys))
      .takes_urls();
  add_comma_list(table, {"--partition,-p", "N", "Only these partitions, such as 0,3-5", group, expected},
                 ranges(filter.partitions));
  add_repeated(table, {"--offset", "N", "Only offset N, offsets N-M, or N- for N and later", group, expected},
               ranges(filter.offsets));
  add_flag(table, "--tombstones", filter.tombstones, "Only records whose value is null", group);
  add_flag(table, "--without-aborted", filter.without_aborted,
           "Leave out the records of aborted transactions, whoever got them", group);
}

}  // namespace kparse::cli
