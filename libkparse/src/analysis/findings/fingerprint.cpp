// SPDX-License-Identifier: MIT
#include "analysis/findings/fingerprint.h"

#include "kparse/convert.h"

namespace kparse::analysis {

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
  const FindingParts parts = parts_of(finding);
  std::string text;
  for (const std::string* part : {&parts.rule, &parts.client, &parts.api, &parts.topic, &parts.group})
    (text += *part) += '\n';
  return text + std::to_string(parts.error_code) + '\n' + parts.cause + '\n';
}

}  // namespace kparse::analysis
