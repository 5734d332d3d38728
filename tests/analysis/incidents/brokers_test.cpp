// SPDX-License-Identifier: MIT
// The identities that crafted captures cannot show.
#include <gtest/gtest.h>
#include <deque>

#include "kparse/tls_info.h"
#include "model/cluster/brokers.h"
#include "model/network/connections.h"

namespace kparse::model {
namespace {

class Identities : public testing::Test {
 protected:
  /// Opens a connection and sends a request on it.
  const Connection& connect(std::string_view server, const std::string& name = "",
                            std::string_view client = "10.9.0.1:50000") {
    ConversationInfo& info = infos_.emplace_back();
    info.number = infos_.size();
    info.client = client;
    info.server = server;
    if (!name.empty()) {
      info.tls = &tls_.emplace_back();
      tls_.back().sni = name;
    }
    traffic_.on_conversation(info);
    traffic_.begin_request(info, {});
    return *traffic_.connection;
  }
  /// Where its next request goes.
  const Server& server_of(const Connection& connection) {
    traffic_.begin_request(*connection.info, {});
    return *connection.to;
  }
  void metadata(std::string_view cluster, std::initializer_list<BrokerSeen> brokers) {
    traffic_.set_cluster(cluster);
    for (const BrokerSeen& broker : brokers) traffic_.on_broker(broker);
  }

  std::deque<ConversationInfo> infos_;
  std::deque<TlsInfo> tls_;
  Cluster cluster_;
  Model model_{cluster_};
  Connections& traffic_ = model_.part<Connections>();
};

TEST_F(Identities, ServerNamesTellBrokersBehindOneAddressApart) {
  const Connection& early = connect("10.0.0.9:443", "b1.example");
  const Connection& bootstrap = connect("10.0.0.9:443", "bootstrap.example");
  metadata("a", {{1, "b1.example", 443}, {2, "b2.example", 443}});
  EXPECT_EQ(server_of(early).broker, 1);
  const Connection& late = connect("10.0.0.9:443", "b2.example");
  EXPECT_EQ(server_of(late).broker, 2);
  EXPECT_EQ(server_of(early).broker, 1);
  EXPECT_EQ(server_of(bootstrap).broker, -1);
  EXPECT_FALSE(traffic_.brokers().is_kafka("10.0.0.8:443"));
}

TEST_F(Identities, ServersFollowTheClusterThatAdvertisesThem) {
  const Connection& early = connect("10.0.1.2:9092");
  connect("10.0.0.1:9092");
  metadata("a", {{1, "10.0.0.1", 9092}});
  connect("10.0.1.1:9092");
  metadata("b", {{1, "10.0.1.1", 9092}, {2, "10.0.1.2", 9092}});
  EXPECT_EQ(traffic_.cluster(), 1U);
  EXPECT_EQ(server_of(early).cluster, 1U);
  EXPECT_EQ(connect("10.0.1.2:9093").to->cluster, 1U);
  EXPECT_EQ(connect("10.0.7.7:9092").to->cluster, 0U);
  metadata("", {{1, "10.0.1.1", 9092}});
  EXPECT_EQ(traffic_.cluster(), 1U);
  EXPECT_EQ(traffic_.brokers().serves(1, "10.0.0.1:9092"), Brokers::Serves::yes);
  EXPECT_EQ(traffic_.brokers().serves(2, "10.0.0.1:9092"), Brokers::Serves::unknown);
}

TEST_F(Identities, AClientOfOneClusterConnectsToItsBrokers) {
  connect("10.0.0.1:9092");
  metadata("a", {{1, "a1.example", 9092}});
  connect("10.0.1.1:9092", "", "10.9.0.2:50000");
  metadata("b", {{1, "b1.example", 9092}, {2, "b2.example", 9092}});
  EXPECT_EQ(connect("10.0.1.2:9092", "", "10.9.0.2:50001").to->cluster, 1U);
  EXPECT_EQ(connect("10.0.0.2:9092").to->cluster, 0U);
}

TEST_F(Identities, TrafficAndMetadataMakeKafkaPorts) {
  const Brokers& brokers = traffic_.brokers();
  EXPECT_FALSE(brokers.is_kafka("10.0.0.2:7001"));
  connect("10.0.0.1:7000");
  metadata("a", {{2, "b2.example", 7001}});
  EXPECT_TRUE(brokers.is_kafka("10.0.0.2:7000"));
  EXPECT_TRUE(brokers.is_kafka("10.0.0.2:7001"));
  model_.expire(1);
  EXPECT_EQ(brokers.listing_of(0, 2), nullptr);
}

}  // namespace

}  // namespace kparse::model
