// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_sasl_gssapi_raw {
namespace {

/// RFC 2743: application tag 0x60 and a DER length; 0x82 announces one of two bytes.
bool gssapi(Bytes b, std::uint32_t size) {
  if (b.size() < 2 || b[0] != 0x60) return false;
  if (b[1] == 0x82) return true;
  if (b[1] < 0x80) return b[1] + 2u == size;
  return b[1] == 0x81 && b.size() > 2 && b[2] + 3u == size;
}

class GssapiRaw final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_sasl(const Conn& c, const SaslToken& t) override {
    if (t.frame.from == Side::client) look(c, t.frame);
  }

  void begin_request(const Conn& c, const Request& r) override {
    // Read as a request its API key is unknown.
    if (r.api) {
      if (r.api_key != api_key::api_versions) later_[c] = true;
    } else {
      look(c, r.frame);
    }
  }

 private:
  void look(const Conn& c, const Frame& f) {
    bool& later = later_[c];
    if (later) return;
    later = true;
    // The capture may lack the handshake.
    const bool from_start = !c.segments || c.flow(Side::client).syn || c.responses > 0;
    if (!from_start || c.lost[static_cast<std::size_t>(Side::client)] || !gssapi(f.data, f.size)) return;
    hit({.conn = &c, .at = &f.first}, [&](Text& t) {
      t << who(c) << " sends a GSSAPI token without SaslHandshake (read as an API key: "
        << load_be<std::int16_t>(f.data.data()) << ").";
    });
  }

  PerConnection<bool> later_{model()};   ///< something else than ApiVersions was sent, a handshake too
};

}  // namespace

KPARSE_RULE(GssapiRaw, Needs::traffic, .id = "KP-SASL-GSSAPI-RAW", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition = "At the start of a connection or right after ApiVersions, and without a SaslHandshake, the "
                         "client sends a message that starts with the bytes 60 82, or with 60 and a matching DER "
                         "length.",
            .why = "Only brokers before 4.0 accept this. Later ones close the connection.",
            .fix = "Update the client so that it sends SaslHandshake first.",
            .example = "10.0.0.1:50000 (\"craft\") sends a GSSAPI token without SaslHandshake (read as an API key: "
                       "24706).",
            .sources = "KIP-896; franz-go#1224; RFC 2743");

}  // namespace kparse::lint::kp_sasl_gssapi_raw
