// SPDX-License-Identifier: MIT
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_null_string {
namespace {

constexpr std::string_view instead[] = {"KP-APIV-HDR", "KP-TAGBUF", "KP-VARINT-RANGE"};

class NullString final : public Rule {
 public:
  using Rule::Rule;

  void on_note(const Note& n, Bytes) override {
    if (n.rule != Note::Rule::nullNotAllowed || n.node == no_node || field(n.node).array) return;
    const Type type = field(n.node).type;
    if (type != Type::string && type != Type::bytes) return;
    const std::string what = subject(frames()).text(), where = path(n.node), cause = what + ' ' + where;
    hit({.cause = cause}, [&](Text& t) { t << what << ": " << where << " is null but is not nullable."; });
  }
};

}  // namespace

KPARSE_RULE(NullString, Needs::message, .id = "KP-NULL-STRING", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A string or bytes field is null, but it is not nullable in that version.",
            .why = "Strict readers fail on it.",
            .fix = "Write an empty value, or use a version in which the field is nullable.",
            .example = "Metadata v4: brokers.host is null but is not nullable.",
            .sources = "redpanda#5451",
            .instead = instead);

}  // namespace kparse::lint::kp_null_string
