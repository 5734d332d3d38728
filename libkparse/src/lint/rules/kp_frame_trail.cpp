// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "lint/rule.h"
#include "lint/telling.h"

namespace kparse::lint::kp_frame_trail {
namespace {

constexpr std::string_view better[] = {"KP-APIV-HDR", "KP-TAGBUF", "KP-RESPONSE-VERSION"};

/// To ask for all topics, librdkafka writes four zero bytes where a flexible version has a one-byte array length.
bool is_librdkafka_metadata(const Subject& s, Bytes body, Bytes rest) noexcept {
  constexpr int first_flexible = 9;
  if (s.api_key != api_key::metadata || s.answer || s.version < first_flexible || rest.size() != 3) return false;
  return body.size() >= 7 && load_be<std::int32_t>(body.data()) == 0 && rest[0] <= 1 && rest[1] <= 1 && rest[2] == 0;
}

class Trail final : public Rule {
 public:
  using Rule::Rule;

  void on_note(const Note& n, Bytes body) override {
    if (n.rule != Note::Rule::surplusBytes || n.have == 0 || n.have > body.size()) return;
    const Bytes rest = body.last(static_cast<std::size_t>(n.have));
    const Subject s = subject(frames());
    const bool zeros = rest.size() == 4 && std::all_of(rest.begin(), rest.end(), [](std::uint8_t b) { return b == 0; });
    if (s.api_key == api_key::api_versions && s.version == 0 && !s.answer && zeros) return;   // librdkafka 0.11
    const std::string what = s.text(), cause = what + (s.answer ? " response" : "");
    const bool harmless = is_librdkafka_metadata(s, body, rest);
    hit({.cause = cause, .stable_cause = field_cause(s, {}), .harmless = harmless}, [&](Text& t) {
      t << what << (s.answer ? " response" : "") << " has " << rest.size() << " bytes left over after its last field: "
        << Hex{rest} << (harmless ? ", as librdkafka sends when it asks for all topics." : ".");
    });
  }
};

}  // namespace

KPARSE_RULE(Trail, .id = "KP-FRAME-TRAIL", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition = "A complete message has bytes after its last field. Not reported for an ApiVersions v0 "
                         "request with four extra zero bytes (librdkafka 0.11), or for a SASL token. The three extra "
                         "bytes in librdkafka's Metadata request for all topics are only an info.",
            .why = "The sender encodes a different version than it declares, or appends data. Brokers ignore extra "
                   "bytes in requests, but other readers may not.",
            .fix = "Compare the sender's encoder with the schema of that version.",
            .example = "Heartbeat v0 has 3 bytes left over after its last field: 01 02 03.",
            .sources = "librdkafka 0.11: ApiVersions v0; librdkafka#5049", .instead = better);

}  // namespace kparse::lint::kp_frame_trail
