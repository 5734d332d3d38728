// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_frame_under {
namespace {

constexpr std::string_view instead[] = {"KP-NULL-ARRAY",   "KP-NULL-STRING", "KP-NULL-RECORDS", "KP-TAGBUF",
                                        "KP-VARINT-RANGE", "KP-APIV-HDR",    "KP-APIV-FALLBACK", "KP-RESPONSE-VERSION"};

class Under final : public Rule {
 public:
  using Rule::Rule;

  // checks/lint/passes/diagnoses.cpp reports the other cases.
  // With a client id that doesn't fit it is no frame at all.
  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    if (n.from != Side::client || !n.kafka || c.lost[static_cast<std::size_t>(Side::client)] || n.bytes.size() < 14)
      return;
    const auto size = load_be<std::int32_t>(&n.bytes[0]);
    const Api* const api = find_api(load_be<std::int16_t>(&n.bytes[4]));
    const auto version = load_be<std::int16_t>(&n.bytes[6]), id_size = load_be<std::int16_t>(&n.bytes[12]);
    if (size < 10 || id_size <= size - 10 || !api || !api->request->versions.has(version)) return;
    if (load_be<std::int32_t>(&n.bytes[4]) == 0) return;  // zeros are everywhere
    hit({.api = api->name, .cause = "clientId", .conn = &c, .at = &n.at}, [&](Text& t) {
      t << api->name << " v" << version << ": the client id in the header declares " << id_size << " bytes, but only "
        << size - 10 << " bytes are left.";
    });
  }
};

}  // namespace

KPARSE_RULE(Under, WithContent{Needs::message},
            .id = "KP-FRAME-UNDER", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "In a complete message of a known API and version, a field extends past the end of the "
                         "message, and no more specific rule applies.",
            .why = "The sender omitted a field or wrote a wrong length or too small a size field, or the response has "
                   "a different version than the request.",
            .fix = "Compare the sender's encoder with the schema of that version. The mistake may be in any field up to the one at which decoding stopped.",
            .example = "Heartbeat v0: the length of memberId is 4, but only 1 byte is left.",
            .sources = "Kafka's message schemas", .instead = instead);

}  // namespace kparse::lint::kp_frame_under
