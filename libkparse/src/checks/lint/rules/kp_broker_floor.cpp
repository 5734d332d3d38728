// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/connections/advertised.h"
#include "checks/lint/engine/keys.h"
#include "model/cluster/brokers.h"
#include "model/cluster/server_release.h"

namespace kparse::lint::kp_broker_floor {
namespace {

class BrokerFloor final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  void advertised(const Conn& c, const Ranges& told) override {
    const VersionsTold* const fetch = find_range(told, api_key::fetch);
    if (!fetch || !find_range(told, api_key::produce) || !find_range(told, api_key::metadata)) return;
    const std::string cause = joined({c.server(), std::to_string(fetch->lowest), std::to_string(fetch->highest)});
    const model::ServerRelease server =
        model::identify_server({.ranges = told, .cluster_id = brokers().cluster_id_at(c.to)});
    // The cluster id comes after the first ApiVersions response, and then corrects the message.
    hit({.cause = cause, .any_client = true, .peak = server.kind == model::ServerRelease::Kind::redpanda ? 1.0 : 0.0,
         .stable_cause = "Fetch v" + std::to_string(fetch->lowest) + '-' + std::to_string(fetch->highest)},
        [&](Text& t) { t << c.server() << " looks like " << server.text() << "."; });
  }
};

}  // namespace

KPARSE_RULE(BrokerFloor, Needs::exchange,
            .id = "KP-BROKER-FLOOR", .severity = Severity::info, .scope = RuleScope::capture,
            .condition =
                "All version ranges in a successful ApiVersions response, and the cluster id, identify the broker's "
                "release or show that it is no known release of Apache Kafka. Reported once for each server, and "
                "again if its Fetch versions change.",
            .why = "The release determines which clients the broker still supports.", .fix = "Nothing.",
            .example = "10.0.0.9:9092 looks like Kafka 4.1.", .sources = "KIP-896; kafka#18727", .healthy = true);

}  // namespace kparse::lint::kp_broker_floor
