// SPDX-License-Identifier: MIT
#include "analysis/findings/fingerprint.h"

#include <algorithm>
#include <cctype>

#include "base/support/ascii.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

bool word(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

/// A number, an address's part, or hex digits that are long enough to be an id.
bool varies(std::string_view token) {
  if (is_digit(token[0])) return true;
  return token.size() >= 8 && std::any_of(token.begin(), token.end(), is_digit) &&
         std::all_of(token.begin(), token.end(), [](unsigned char c) { return std::isxdigit(c) != 0; });
}

/// After "[fd66:5::2]" at `at`; `at` where there is none.
std::size_t end_of_ipv6(std::string_view text, std::size_t at) {
  if (text[at] != '[') return at;
  const std::size_t end = text.find(']', at);
  if (end == std::string_view::npos) return at;
  const std::string_view inside = text.substr(at + 1, end - at - 1);
  const bool address = inside.find(':') != std::string_view::npos &&
                       std::all_of(inside.begin(), inside.end(),
                                   [](unsigned char c) { return std::isxdigit(c) != 0 || c == ':' || c == '.'; });
  return address ? end + 1 : at;
}

/// "3 of 17 bytes from 10.0.0.1:9092" is "# of # bytes from #".
std::string shape(std::string_view message) {
  std::string out;
  for (std::size_t at = 0; at < message.size();) {
    if (const std::size_t end = end_of_ipv6(message, at); end > at) {
      out += '#';
      at = end;
      continue;
    }
    if (!word(message[at])) {
      // What joins two numbers belongs to them: 10.0.0.1:9092, 1,234, 12:30:00.
      const bool joins = !out.empty() && out.back() == '#' && at + 1 < message.size() && is_digit(message[at + 1]) &&
                         (message[at] == '.' || message[at] == ':' || message[at] == ',');
      if (!joins) out += message[at];
      ++at;
      continue;
    }
    std::size_t end = at;
    while (end < message.size() && word(message[end])) ++end;
    const std::string_view token = message.substr(at, end - at);
    if (!varies(token))
      out += token;
    else if (out.empty() || out.back() != '#')
      out += '#';
    at = end;
  }
  return out;
}

std::string lines_of_subject(const Finding& finding) {
  const FindingParts parts = parts_of(finding);
  std::string text;
  for (const std::string* part : {&parts.rule, &parts.client, &parts.api, &parts.topic, &parts.group})
    (text += *part) += '\n';
  return text;
}

}  // namespace

FindingParts parts_of(const Finding& f) {
  return {std::string(f.rule->id),
          f.client_id.empty() ? std::string(host_of(f.client)) : f.client_id,
          f.api,
          f.topic,
          f.group,
          f.error_code,
          f.cause};
}

std::string fingerprint(const Finding& finding) {
  return lines_of_subject(finding) + std::to_string(finding.error_code) + '\n' + finding.cause + '\n';
}

std::string message_fingerprint(const Finding& finding) {
  return lines_of_subject(finding) + shape(finding.message) + '\n';
}

}  // namespace kparse::analysis
