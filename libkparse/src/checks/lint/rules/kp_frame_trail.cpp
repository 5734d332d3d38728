// SPDX-License-Identifier: MIT
#include "checks/diagnose/diagnoser.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"
#include "protocol/schema/secrets.h"

namespace kparse::lint::kp_frame_trail {
namespace {

constexpr std::string_view better[] = {"KP-APIV-HDR", "KP-TAGBUF", "KP-RESPONSE-VERSION"};

class Trail final : public Rule {
 public:
  using Rule::Rule;

  void on_note(const Note& n, Bytes body) override {
    if (n.rule != Note::Rule::surplusBytes || n.have == 0 || n.have > body.size()) return;
    const Bytes rest = body.last(static_cast<std::size_t>(n.have));
    const Subject s = subject(frames());
    if (s.api == nullptr) return;
    const Message& message = *(s.answer ? s.api->response : s.api->request);
    const diagnose::Habit habit = diagnose::habit_of(message, s.version, body, rest.size());
    if (habit == diagnose::Habit::api_versions_zeros) return;
    const std::string what = s.text(), cause = what + (s.answer ? " response" : "");
    const bool harmless = habit == diagnose::Habit::all_topics;
    hit({.cause = cause, .stable_cause = field_cause(s, {}), .harmless = harmless}, [&](Text& t) {
      t << what << (s.answer ? " response" : "") << " has " << rest.size() << " bytes left over after its last field";
      may_hold_secrets(message, body) ? t << ": (redacted)" : t << HexContent{rest, body};
      t << (harmless ? ", as librdkafka sends when it asks for all topics." : ".");
    });
  }
};

}  // namespace

KPARSE_RULE(Trail, WithContent{Needs::message},
            .id = "KP-FRAME-TRAIL", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition = "A complete message has bytes after its last field. Not reported for an ApiVersions v0 "
                         "request with four extra zero bytes (librdkafka 0.11), or for a SASL token. The extra "
                         "bytes in librdkafka's Metadata request for all topics are only an info.",
            .why = "The sender may use another version than it declares, write a count that is too small, or append "
                   "data. Brokers ignore extra bytes in requests, but other readers may not.",
            .fix = "Compare the sender's encoder with the schema of that version.",
            .example = "Heartbeat v0 has 3 bytes left over after its last field: 01 02 03.",
            .sources = "librdkafka 0.11: ApiVersions v0; librdkafka#5049", .instead = better);

}  // namespace kparse::lint::kp_frame_trail
