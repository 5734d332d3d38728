// SPDX-License-Identifier: MIT
#include <map>

#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/network/proxy_notes.h"
#include "model/network/referrals.h"

namespace kparse::lint::kp_advertised {
namespace {

using model::AddressFault, model::endpoint, model::Reach;

class Advertised final : public Rule {
 public:
  Advertised(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&Advertised::on_unreachable>(this);
  }

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_broker(const BrokerSeen& b) override {
    const Response* const r = frames().response;
    if (!r || desk_.traffic().purpose != model::Purpose::application) return;
    if (b.id < 0 || b.port <= 0) return;   // FindCoordinator: there is none
    const Conn& c = conn();
    std::string where = endpoint(b.host, b.port);
    const AddressFault fault = model::fault_of(where, desk_.traffic());
    if (r->api_key != api_key::find_coordinator && fault != AddressFault::wildcard) check_shared(c, *r, b, std::move(where));
    if (fault == AddressFault::wildcard) say(c, r->frame.first, b, "clients cannot connect to that address");
    if (fault == AddressFault::own_host)
      say(c, r->frame.first, b, "that is the client's own host, but the response came from another one");
  }

  void on_finish(const Stamp&) override {
    for (const model::BadAddress& bad : referrals_.bad_addresses()) {
      const std::string& where = bad.listing->key;
      if (bad.fault == AddressFault::wildcard || bad.fault == AddressFault::own_host || from_proxy_.find(where)) continue;
      hit({.cause = where, .witness = &bad.given, .any_client = true, .stable_cause = host_of(where), .harmless = bad.may_be_tool},
          [&](Text& out) { describe(out, bad); });
    }
  }

 private:
  static void describe(Text& out, const model::BadAddress& bad) {
    out << bad.given.server << " advertises " << Quoted{bad.listing->key, 263} << " for broker " << bad.broker << " in "
        << (model::is_hint(bad.api_key) ? "the leader hint of " : "") << api_text(find_api(bad.api_key), bad.api_key) << ": ";
    if (bad.fault == AddressFault::other_listed) {
      out << "Metadata gives " << Quoted{bad.listed_as, 263} << " for it.";
    } else {
      out << model::text_of(bad.reach)
          << (bad.reach == Reach::untried ? ", while the client keeps asking for it and does no work." : ", and none succeeds.");
    }
  }

  void on_unreachable(const model::BrokerUnreachable& b) {
    (void)from_proxy_.get(std::string(b.address), room_for_failed_);
    const std::string cause = "proxy " + std::string(b.address);
    hit({.cause = cause, .at = &b.at, .any_client = true, .stable_cause = without_port(b.address)}, [&](Text& t) {
      t << "The cluster advertises " << Quoted{b.address, 261} << ", which kparse proxy cannot reach ("
        << Quoted{b.reason, 200} << "): if the broker has another address, give the proxy --map ADVERTISED=REACHABLE.";
    });
  }

  void check_shared(const Conn& c, const Response& r, const BrokerSeen& b, std::string where) {
    if (std::exchange(listed_in_, desk_.responses()) != desk_.responses()) listed_.clear();
    if (listed_.size() >= max_listed) return;
    const auto [other, added] = listed_.try_emplace(std::move(where), b.id);
    if (added || other->second == b.id) return;
    hit({.cause = "shared " + other->first, .conn = &c, .at = &r.frame.first, .any_client = true, .stable_cause = "shared address"},
        [&, id = other->second](Text& t) {
          t << c.server() << " advertises brokers " << id << " and " << b.id << " at the same address, "
            << Quoted{b.host, 255} << ":" << b.port << ".";
        });
  }

  void say(const Conn& c, const Stamp& at, const BrokerSeen& b, const std::string& why) {
    const std::string where = endpoint(b.host, b.port);
    hit({.cause = where, .conn = &c, .at = &at, .any_client = true, .stable_cause = b.host}, [&](Text& t) {
      t << c.server() << " advertises " << Quoted{b.host.empty() ? "\"\"" + where : where, 263}
        << " for broker " << b.id << ": " << why << ".";
    });
  }

  static constexpr std::size_t max_listed = 4096;
  std::map<std::string, std::int32_t> listed_;  ///< The brokers of the current response, by address.
  std::uint64_t listed_in_ = 0;
  Room room_for_failed_{*this, "unreachable servers"};
  Bounded<std::string, bool> from_proxy_;
  const model::Referrals& referrals_ = model().part<model::Referrals>();
};

}  // namespace

KPARSE_RULE(Advertised, Needs::message, .id = "KP-ADVERTISED", .severity = Severity::error, .scope = RuleScope::capture,
            .condition = "A response advertises a broker at 0.0.0.0, :: "
                         "or an empty host name; or at localhost, 127.* or ::1 although the responding server is "
                         "neither on loopback nor on the client's host; or at an address to which every connection "
                         "attempt in the capture fails, or which kparse proxy cannot reach; or at one that a client keeps asking for, without connecting "
                         "or doing any work. Or one response advertises two brokers at the same host and port, or a "
                         "leader hint has another address than Metadata.",
            .why = "Bootstrapping works, but clients do not reach that broker.",
            .fix =
                "Give each broker its own reachable address in advertised.listeners. If it has one, check that it "
                "runs.",
            .example = "10.0.0.9:9092 advertises localhost:9092 for broker 1: that is the client's own host, but the "
                       "response came from another one.",
            .sources = "kafkajs#769; kafka-ui#2021");

}  // namespace kparse::lint::kp_advertised
