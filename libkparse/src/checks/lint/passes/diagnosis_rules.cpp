// SPDX-License-Identifier: MIT
#include "checks/lint/passes/diagnosis_rules.h"

#include <algorithm>

#include "kparse/api_key.h"

namespace kparse::lint {
namespace {

constexpr std::string_view symptom_rules[] = {
    "KP-BATCH-COUNT",  "KP-BATCH-LEN",   "KP-BATCH-MAGIC", "KP-CODEC-MISMATCH", "KP-CODEC-UNKNOWN",   "KP-CRC",
    "KP-FRAME-DESYNC", "KP-FRAME-SHORT", "KP-FRAME-TRAIL", "KP-FRAME-UNDER",    "KP-NULL-ARRAY",      "KP-NULL-STRING",
    "KP-REC-HDR",      "KP-REC-LEN",     "KP-REC-TRUNC",   "KP-VARINT-RANGE",   "KP-COMPRESSED-TWICE"};
constexpr std::string_view header_rules[] = {"KP-CRED-IN-CLEAR", "KP-FRAME-BIG-REQ",  "KP-FRAME-BIG-REQ-NEAR",
                                             "KP-FRAME-BIG-RSP", "KP-FRAME-TRUNC",    "KP-TAG-ORDER",
                                             "KP-TAG-UNKNOWN",   "KP-VARINT-OVERLONG"};
constexpr std::string_view consequence_rules[] = {"KP-APIV-NOREPLY", "KP-FRAME-BIG-REQ", "KP-FRAME-BIG-REQ-NEAR",
                                                  "KP-FRAME-DESYNC", "KP-FRAME-SHORT",   "KP-NO-RESPONSE",
                                                  "KP-SASL-CLOSED",  "KP-SASL-MISSING"};

}  // namespace

bool can_be_consequence(std::string_view rule) noexcept { return std::ranges::count(consequence_rules, rule) > 0; }

Relation relation_of(std::string_view rule) noexcept {
  if (std::ranges::count(symptom_rules, rule) > 0) return Relation::symptom;
  return std::ranges::count(header_rules, rule) > 0 ? Relation::header : Relation::none;
}

std::string_view rule_of_message(const diagnose::Diagnosis& d, bool doubtful) {
  if (d.message == nullptr || d.mistakes.empty()) return {};
  const bool response = d.message->kind == Kind::response, versions = d.message->api_key == api_key::api_versions;
  const auto is_header_tags = [](const Mistake& m) {
    return m.kind.ends_with("tag-buffer") && m.field == "header" && m.count == 1;
  };
  if (!response && d.only_surplus && !doubtful && d.is_explained()) return trail_rule;
  if (std::ranges::any_of(d.mistakes, is_header_tags)) return response && versions ? "KP-APIV-HDR" : "KP-TAGBUF";
  if (response && !versions && d.other_version >= 0) return "KP-RESPONSE-VERSION";
  if (runs_past_the_end(d.error)) return under_rule;
  if (d.error.code == Code::badValue) return {};
  if (d.error && !d.is_explained()) return d.error.code == Code::surplus && doubtful ? trail_rule : "";
  // Kafka ignores bytes after the last field, so that alone is only a warning.
  const std::string& kind = d.mistakes.front().kind;
  const bool appended =
      kind.starts_with("extra-") || kind == "other-version" || kind == "width" || kind == "missing-field";
  return d.only_surplus && (appended || !doubtful) ? trail_rule : encoding_rule;
}

std::string_view rule_of_batch(const diagnose::Diagnosis& d) {
  if (!d.is_explained() || d.mistakes.front().kind == "crc") return {};
  const Mistake& m = d.mistakes.front();
  if (m.kind == "codec" || m.kind == "container" || m.kind == "block-length") return "KP-CODEC-MISMATCH";
  if (m.kind == "compressed-twice") return "KP-COMPRESSED-TWICE";
  if (m.field.ends_with(".batchLength")) return "KP-BATCH-LEN";
  if (m.field.ends_with(".count")) return "KP-BATCH-COUNT";
  if (m.field.find(".headers") != std::string::npos) return "KP-REC-HDR";
  return m.field.ends_with(".length") && m.kind != "not-zigzag" ? "KP-REC-LEN" : encoding_rule;
}

bool replaces_symptom(std::string_view rule) noexcept {
  return rule == encoding_rule || relation_of(rule) == Relation::symptom;
}

}  // namespace kparse::lint
