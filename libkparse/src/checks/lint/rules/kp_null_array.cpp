// SPDX-License-Identifier: MIT
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_null_array {
namespace {

constexpr std::string_view instead[] = {"KP-APIV-HDR", "KP-TAGBUF", "KP-VARINT-RANGE", "KP-RESPONSE-VERSION"};

class NullArray final : public Rule {
 public:
  using Rule::Rule;

  void on_note(const Note& n, Bytes) override {
    if (n.rule != Note::Rule::nullNotAllowed || n.node == no_node || !field(n.node).array) return;
    const std::string what = subject(frames()).text(), where = path(n.node), cause = what + ' ' + where;
    hit({.cause = cause}, [&](Text& t) {
      t << what << ": " << where << " is null but is not nullable (in a compact array, length 0 means null and 1 "
                                    "means empty).";
    });
  }
};

}  // namespace

KPARSE_RULE(NullArray, Needs::message, .id = "KP-NULL-ARRAY", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "An array's length means null (-1, or 0 in the compact form), but the array is not nullable "
                         "in that version.",
            .why = "Strict readers fail on it. The usual cause is writing 0 for an empty compact array.",
            .fix = "For an empty array, write length 1 in the compact form and a 32-bit 0 in the classic form.",
            .example = "ApiVersions v3: apiKeys is null but is not nullable (in a compact array, length 0 means null and "
                       "1 means empty). Likely cause: the count of apiKeys is 1 too small: a compact length is the "
                       "length plus 1, or the count of apiKeys is a zigzag varint instead of an unsigned one.",
            .sources = "KIP-482; kop#665; redpanda#11358; redpanda#296", .instead = instead);

}  // namespace kparse::lint::kp_null_array
