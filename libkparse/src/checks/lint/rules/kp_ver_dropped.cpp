// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/connections/refusal.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_ver_dropped {
namespace {

constexpr std::string_view instead[] = {"KP-SASL-GSSAPI-RAW", "KP-FRAME-HTTP", "KP-FRAME-TLS"};

class Dropped final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void advertised(const Conn& c, const Ranges& r) override { refusals_.advertised(c.server(), r); }
  void end_response(const Conn& c, const Response& r, const Error& e) override {
    AdvertisedRule::end_response(c, r, e);
    if (r.matched) refusals_.answered(c.server(), r.api_key, r.version);
    if (!refusals_.complete()) desk_.look_anew();  // all that finds no place is counted
  }

  // A broker takes one request after the other: the first that has no answer is the one it closed on.
  void on_unanswered(const Conn& c, const Asked& a) override {
    if (a.api_key != api_key::api_versions && !first_.find(c)) first_[c] = {a, c.responses};
  }

  void on_close(const Conn& c, const Stamp&) override {
    const Unanswered* const u = first_.find(c);
    if (u && u->responses == c.responses && silence_counts(c) && ended_first(c, Side::server) && u->asked.whole &&
        refusals_.complete() && refusals_.likely(c, u->asked)) {
      const Asked& a = u->asked;
      const std::string what = api_text(a.api, a.api_key) + " v" + std::to_string(a.version);
      hit({.api = a.api ? a.api->name : std::string_view{}, .cause = what, .conn = &c, .at = &a.first}, [&](Text& t) {
        t << what << " from " << who(c) << " to " << c.server() << " got no response: " << close_text(c, Side::server)
          << ". ";
        explain(t, c.server(), a);
      });
    }
  }

 private:
  void explain(Text& t, std::string_view server, const Asked& a) const {
    const Ranges* const offered = refusals_.servers().find(server);
    const VersionsTold* const range = offered ? find_range(*offered, a.api_key) : nullptr;
    if (range && (a.version < range->lowest || a.version > range->highest)) {
      t << "The server offers only v" << range->lowest << " to v" << range->highest << ". "
        << advice_for_version(a.version, *range);
    } else if (offered && !range) {
      t << "The server does not offer this API. Do without it, or use a server that offers it.";
    } else if (offered) {
      t << "Kafka 4 lists this version, but does not support it. Update the client, or raise its protocol version "
           "setting.";
    } else {
      t << (a.api && a.known ? "Kafka 4 does not support this version" : "kparse does not know this request")
        << ", and the capture does not show which versions this server offers.";
    }
  }

  struct Unanswered {
    Asked asked;
    std::uint64_t responses = 0;
  };
  Refusals refusals_{*this};
  PerConnection<Unanswered> first_{model()};
};

}  // namespace

KPARSE_RULE(Dropped, Needs::packets, .id = "KP-VER-DROPPED", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition =
                "The last request before the server's FIN or RST gets no response and is not ApiVersions. The server "
                "does not offer its version or, if its offer was not captured, kparse does not know the version or "
                "Kafka 4 has dropped it. Not reported if the server responded to such a request elsewhere in the "
                "capture.",
            .why = "A broker that cannot parse a request closes the connection without an error code, so the client "
                   "sees only \"disconnected\".",
            .fix = "Send only what the server lists in its ApiVersions response. For Kafka 4, update an old client.",
            .example =
                "OffsetCommit v1 from 10.0.0.1:50000 (\"legacy-agent\") to 10.0.0.9:9092 got no response: the "
                "connection was closed from the server's address. Kafka 4 does not support this version, and the "
                "capture does not show which versions this server offers.",
            .sources = "KIP-896; kafka#18291; kafka-proxy#221", .instead = instead);

}  // namespace kparse::lint::kp_ver_dropped
