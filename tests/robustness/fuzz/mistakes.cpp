// SPDX-License-Identifier: MIT
// The diagnosis of requests, responses and records, through the functions of kparse/check.h.
#include <algorithm>
#include <vector>

#include "input.h"
#include "kparse/check.h"
#include "kparse/convert.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void check_mistake(const Mistake& mistake, Bytes bytes) {
  KPARSE_HOLDS(!mistake.kind.empty() && !mistake.message.empty());
  const std::string text = mistake.message + excerpt_text(mistake);
  KPARSE_HOLDS(std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); }));
  if (mistake.decompressed) return;
  KPARSE_HOLDS(mistake.offset + mistake.length <= bytes.size());
  KPARSE_HOLDS(mistake.excerpt_offset + mistake.excerpt.size() / 2 <= bytes.size());
  const std::string real = to_hex(bytes.subspan(mistake.excerpt_offset, mistake.excerpt.size() / 2));
  KPARSE_HOLDS(
      std::ranges::equal(mistake.excerpt, real, [](char shown, char c) { return shown == c || shown == '*'; }));
}

}  // namespace

void mistakes(Bytes data) {
  Input input(data);
  const std::uint8_t choice = input.u8();
  const bool is_records = choice % 4 == 2, is_response = choice % 4 == 1;
  const int api_key = is_response ? input.u8() : 0;
  const int version = is_response ? input.u8() : 0;
  // A mutation seldom keeps a size field right, so most inputs get theirs here.
  std::vector<std::uint8_t> content;
  if (!is_records && (choice & 4) == 0)
    for (int shift = 24; shift >= 0; shift -= 8)
      content.push_back(static_cast<std::uint8_t>(input.rest().size() >> shift));
  content.insert(content.end(), input.rest().begin(), input.rest().end());
  const Copy bytes(content);
  LintOptions options;
  options.records.max_batch = 1U << 20;
  const std::vector<Finding> findings = is_records    ? check_records(bytes, options)
                                        : is_response ? check_response(bytes, api_key, version, options)
                                                      : check_request(bytes, options);
  for (const Finding& finding : findings) {
    KPARSE_HOLDS(finding.mistakes.size() <= 3);
    for (const Mistake& mistake : finding.mistakes) check_mistake(mistake, bytes);
  }
}

}  // namespace kparse::fuzz
