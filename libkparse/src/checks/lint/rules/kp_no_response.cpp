// SPDX-License-Identifier: MIT
#include <vector>

#include "kparse/api_key.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_no_response {
namespace {

constexpr RuleOption options[] = {{"no-response-seconds", 30, "s",
                                   "how long to wait, in addition to the request's own wait time"}};
constexpr std::string_view instead[] = {"KP-VER-DROPPED",   "KP-SASL-MISSING", "KP-APIV-NOREPLY",
                                        "KP-FRAME-BIG-REQ", "KP-IDLE-DROP",    "KP-CORR-SKIP",
                                        "KP-FRAME-HTTP",    "KP-FRAME-TLS",    "KP-MTU",
                                        "KP-SASL-CLOSED", "KP-TLS-ALERT"};

bool of_group(std::int16_t key) noexcept { return key == api_key::join_group || key == api_key::sync_group; }

bool expects_response(const Asked& a) noexcept {
  return a.api_key >= 0 && a.api_key != api_key::controlled_shutdown && a.whole;
}

/// Offsets inside TLS are not those of the TCP stream.
bool never_arrived(const Conn& c, const Asked& a) noexcept {
  const Stall* const stall = c.flow(Side::client).stall.get();
  return !c.tls && stall && !stall->recovered && stall->retransmissions >= 2 && stall->offset < a.offset + 4 + a.size;
}

class NoResponse final : public Rule {
 public:
  NoResponse(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    model().listen<&NoResponse::on_no_response>(this);
  }

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_response(const Conn& c, const Response& r) override {
    if (r.matched && of_group(r.api_key)) state_[c].joined = r.frame.completed;
  }
  // How the connection ends decides what to report, and the model has freed the request by then.
  void on_no_response(const model::NoResponse& r) {
    const Asked& a = r.exchange;
    // A request that is still outstanding may have had its response after the end of a time filter.
    if (!expects_response(a) || &a != exchange()) return;
    State& s = state_[r.connection];
    if (room_.beside(s.open.size(), false)) {
      s.open.push_back(a);
    } else {
      ++s.more;
    }
  }

  void on_waiting(const Conn& c, const Stamp& now) override {
    const Asked& oldest = c.outstanding.front();
    if (expects_response(oldest) && silence_counts(c)) judge(c, c.allowed_wait_ms(oldest), oldest, now);
  }

  void on_close(const Conn& c, const Stamp& at) override {
    if (const State* const s = state_.find(c); s && silence_counts(c)) {
      std::int64_t wait_ms = 0;  // answers come in order: who stands behind one that may wait waits too
      for (const Asked& a : s->open) {
        wait_ms = std::max(wait_ms, c.allowed_wait_ms(a));
        judge(c, wait_ms, a, at);
      }
      room_.leave_out(s->more);
    }
  }

 private:
  struct State {
    Stamp joined;  ///< the broker reads on only once it has answered that
    std::vector<Asked> open;
    std::uint64_t more = 0;
  };

  void judge(const Conn& c, std::int64_t wait_ms, const Asked& a, const Stamp& at) {
    if (ended_first(c, Side::server)) return say(c, a, ": " + close_text(c, Side::server));
    const bool client_closed = c.how_ended(Side::client) != End::open;
    const Stamp& open_until = desk_.traffic().defects.may_have_closed(c, at) ? c.last : at;
    const Stamp& until = client_closed ? c.ended[static_cast<std::size_t>(c.direction_of(Side::client))] : open_until;
    const double waited = seconds_between(a.completed, until);
    const double limit = option(0) + static_cast<double>(wait_ms) / 1e3;
    if (waited < limit || seconds_between(state_[c].joined, until) < limit) return;
    Text t;
    t << " within " << Decimal{waited} << " s";
    if (never_arrived(c, a)) t << ", and no TCP acknowledgement";
    if (client_closed) t << "; then " << close_text(c, Side::client);
    say(c, a, std::move(t).take());
  }

  void say(const Conn& c, const Asked& a, std::string_view detail) {
    const std::string what = api_text(a.api, a.api_key);
    hit({.api = what, .cause = what, .conn = &c, .at = &a.first}, [&](Text& t) {
      t << what << " v" << a.version << " (correlation id " << a.correlation_id << ") from " << c.client() << " to "
        << c.server() << " got no response" << detail << ".";
    });
  }

  Room room_{*this, "a connection's requests without a response", 4096};
  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(
    NoResponse, Needs::traffic, .id = "KP-NO-RESPONSE", .severity = Severity::warning, .scope = RuleScope::frame,
    .condition =
        "A request gets no response within no-response-seconds plus its own wait time (or that of an earlier request) "
        "on an open connection, or a FIN or RST from the server's address comes first. Not reported for Produce with "
        "acks=0 or ControlledShutdown, if the client closes or the capture ends earlier, or if bytes are missing.",
    .why = "The client waits for request.timeout.ms, then drops the connection and every request in flight.",
    .fix =
        "See the broker's log. Common reasons are a broker that stopped, stalled or could not parse the request, and "
        "a proxy or another host at its address. Without a TCP acknowledgement, check the network and the broker's "
        "host.",
    .example =
        "Metadata v4 (correlation id 1) from 10.0.0.1:50000 to 10.0.0.9:9092 got no response: the connection was "
        "closed from the server's address.",
    .sources = "Kafka's NetworkClient: request.timeout.ms", .options = options, .instead = instead);

}  // namespace kparse::lint::kp_no_response
