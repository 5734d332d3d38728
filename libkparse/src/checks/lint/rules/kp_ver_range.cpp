// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/connections/refusal.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_ver_range {
namespace {

class VersionRange final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void advertised(const Conn& c, const Ranges& r) override {
    const auto same = [](const VersionsTold& a, const VersionsTold& b) {
      return a.api_key == b.api_key && a.lowest == b.lowest && a.highest == b.highest;
    };
    // It holds for the server's other connections too.
    if (const Ranges* const was = servers_.find(c.server()); !was || !std::ranges::equal(*was, r, same)) desk_.look_anew();
    servers_.put(c.server(), r);
  }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::api_versions || !r.api || !r.header_whole) return;
    const VersionsTold* const told = servers_.find(c.server(), r.api_key);
    if (!told || (r.version >= told->lowest && r.version <= told->highest)) return;
    attend(c, Next::request);
    const std::string what = subject(frames()).text();
    hit({.cause = what}, [&](Text& t) {
      t << what << " was sent to " << c.server() << ", which advertised only v" << told->lowest << " to v"
        << told->highest << ". " << advice_for_version(r.version, *told);
    });
  }

 private:
  Servers servers_{*this};
};

}  // namespace

KPARSE_RULE(VersionRange, Needs::traffic, .id = "KP-VER-RANGE", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A request other than ApiVersions has a version outside the range in that server's latest "
                         "successful ApiVersions response, on any earlier connection in the capture or on this one.",
            .why = "Kafka closes the connection on a version that it lacks. The client did not ask for the range, "
                   "ignored it, or used another broker's.",
            .fix = "Choose each version from the ApiVersions response of that connection. If a setting fixes the "
                   "client's protocol version, such as Config.Version in Sarama, match it to the broker.",
            .example = "Fetch v12 was sent to 10.0.0.9:9092, which advertised only v4 to v11. Use a lower version, or "
                       "upgrade the broker. The broker responded without an error.",
            .sources = "KIP-35; librdkafka#4887; librdkafka#4870; kafkajs#1656; kroxylicious#441");

}  // namespace kparse::lint::kp_ver_range
