// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint::kp_throttle {
namespace {

constexpr RuleOption options[] = {{"throttle-ms", 1, "ms", "shortest throttle time that counts"}};

class Throttle final : public Rule {
 public:
  using Rule::Rule;

  void on_throttle(std::int32_t ms) override {
    const Response* const r = frames().response;
    if (!r || !r->matched || !r->api || ms < option(0)) return;
    const bool injected = (notes_.of_packet(r->frame.first).kinds & model::ProxyEffects::throttle) != 0;
    Sum* const s = sums_.get(client_key(conn()) + (injected ? '\1' : '\0') + std::string(r->api->name), room_);
    if (!s) return;
    if (s->answers++ == 0) {
      s->who = witness_of(conn(), r->frame.first);
      s->api = r->api->name;
    }
    s->ms += ms;
    s->others = s->others || s->who.server != conn().server();
  }

  void on_finish(const Stamp&) override {
    for (const auto& [key, s] : sums_) {
      hit({.api = s.api, .cause = s.api, .witness = &s.who, .count = s.answers}, [&, &s = s](Text& t) {
        t << who(s.who) << " is throttled by " << s.who.server << (s.others ? " and other brokers: " : ": ") << s.ms
          << " ms in " << s.answers << (s.answers == 1 ? " response (" : " responses (") << s.api << ").";
      });
    }
  }

 private:
  struct Sum {
    std::uint64_t answers = 0;
    std::int64_t ms = 0;
    std::string_view api;
    Witness who;
    bool others = false;
  };
  const model::ProxyNotes& notes_ = model().part<model::ProxyNotes>();
  ExpiringRoom room_{*this, "clients of an API"};
  Bounded<std::string, Sum> sums_;
};

}  // namespace

KPARSE_RULE(Throttle, Needs::exchange, .id = "KP-THROTTLE", .severity = Severity::warning, .scope = RuleScope::client,
            .condition = "Responses to a client have a throttle time of at least throttle-ms. Summed by client and "
                         "API.",
            .why = "The server asks the client to slow down. Kafka does so when a quota is exceeded.",
            .fix = "Raise the quota, or send less. If no quota applies, check what the server or proxy writes in "
                   "throttleTimeMs.",
            .example = "10.0.0.1:50000 (\"t1\") is throttled by 10.0.0.2:9092: 3850 ms in 1 response (Fetch).",
            .sources = "librdkafka#5592; KIP-219", .options = options);

}  // namespace kparse::lint::kp_throttle
