// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_apiv_noreply {
namespace {

constexpr RuleOption options[] = {{"apiv-noreply-seconds", 10, "s", "how long to wait for the response"}};
constexpr std::string_view instead[] = {"KP-FRAME-HTTP", "KP-FRAME-TLS", "KP-TLS-ALERT"};

class NoReply final : public Rule {
 public:
  using Rule::Rule;

  void on_unanswered(const Conn& c, const Asked& a) override {
    if (a.api_key == api_key::api_versions && !waiting_.find(c)) waiting_[c] = {a, c.responses, false};
  }

  // The rest of the connection tells why. The last packet of a connection still open is when its silence was last seen.
  void on_close(const Conn& c, const Stamp& at) override {
    const Waiting* const w = waiting_.find(c);
    if (w && !w->told && silence_counts(c)) judge(c, *w, std::max(at.time_ns, c.last.time_ns));
  }

  void on_other(const Conn& c, Side from, std::string_view what, const Stamp&) override {
    if (from != Side::server || !silence_counts(c)) return;
    for (const Asked* a : c.outstanding.all())
      if (a->api_key == api_key::api_versions) {
        waiting_[c].told = true;
        return say(c, *a, ": the reply was " + std::string(what));
      }
  }

 private:
  struct Waiting {
    Asked asked;
    std::uint64_t responses = 0;
    bool told = false;
  };

  void judge(const Conn& c, const Waiting& w, std::int64_t until) {
    const double limit = option(0);
    const auto seconds = [&w](std::int64_t t) { return static_cast<double>(t - w.asked.completed.time_ns) / 1e9; };
    // Without a later request, that response was this one's, with a wrong correlation id: see KP-CORR.
    if (answered_later(c, w) && c.requests <= w.asked.serial + 1) return;
    if (answered_later(c, w))
      return say(c, w.asked, ", but later requests did");
    if (ended_first(c, Side::server)) return say(c, w.asked, ": " + close_text(c, Side::server));
    const auto client = static_cast<std::size_t>(c.direction_of(Side::client));
    const bool client_closed = c.end[client] != End::open;
    const double waited = seconds(client_closed ? c.ended[client].time_ns : until);
    if (waited < limit) return;
    say(c, w.asked, " within " + text_of(waited) + " s" +
                        (client_closed ? "; then " + close_text(c, Side::client) : ""));
  }

  /// It was given up since answers to later requests came; or there are more answers than requests before it.
  static bool answered_later(const Conn& c, const Waiting& w) {
    return c.responses > w.responses || w.responses > w.asked.serial;
  }

  static std::string text_of(double seconds) {
    Text t;
    t << Decimal{seconds};
    return std::move(t).take();
  }

  void say(const Conn& c, const Asked& a, const std::string& detail) {
    hit({.api = "ApiVersions", .conn = &c, .at = &a.first}, [&](Text& t) {
      t << "ApiVersions v" << a.version << " from " << c.client() << " to " << c.server() << " got no response"
        << detail << ".";
    });
  }

  PerConnection<Waiting> waiting_{model()};
};

}  // namespace

KPARSE_RULE(NoReply, Needs::packets, .id = "KP-APIV-NOREPLY", .severity = Severity::warning,
            .scope = RuleScope::connection,
            .condition = "An ApiVersions request gets no Kafka response: apiv-noreply-seconds passed on the open "
                         "connection, the server responded to later requests instead, it closed the connection, or "
                         "its next bytes are not Kafka. Not reported if bytes are missing or the capture ends too "
                         "early.",
            .why =
                "The client cannot use the connection. Common reasons are a broker that is stopping, has stalled or "
                "cannot read the request, a proxy without a working broker, a server that is no Kafka broker, and a "
                "release before Kafka 0.10.",
            .fix = "Check what is listening on that port. For brokers before 0.10, set api.version.request=false "
                   "(librdkafka) or configure the broker version in the client.",
            .example =
                "ApiVersions v3 from 10.0.0.1:50000 to 10.0.0.9:9092 got no response within 12 s; then the connection "
                "was closed from the client's address.",
            .sources = "KIP-35; fluent-bit#6399; kcat#67; aiokafka#91", .options = options, .instead = instead);

}  // namespace kparse::lint::kp_apiv_noreply
