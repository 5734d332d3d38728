// SPDX-License-Identifier: MIT
#include "analysis/report/closed_clients.h"

#include <gtest/gtest.h>

namespace kparse::analysis::report {
namespace {

Rows<ClientRow> connection_of(const std::string& id, const std::string& server) {
  Rows<ClientRow> rows;
  ClientRow& row = rows.by_key[id];
  row.identity.name.id = id;
  row.connections = 1;
  row.calls.add(0);
  row.hosts.add("10.1.0.1");
  row.servers.add(server);
  return rows;
}

TEST(ClosedClients, ASnapshotHasOneOfEachKind) {
  ClosedClients closed(5000);
  for (int job = 0; job < 1000; ++job) closed.add(connection_of("job-" + std::to_string(job), "10.0.0.9:9092"));
  closed.add(connection_of("job-500", "10.0.0.9:9093"));
  Rows<ClientRow> open;
  closed.add_to(open);
  ASSERT_EQ(open.by_key.size(), 2U);
  EXPECT_EQ(open.by_key.at("job-500").servers.items().size(), 2U);
}

TEST(ClosedClients, AnOpenConnectionJoinsItsRowAndAnotherRowStandsForItsKind) {
  ClosedClients closed(5000);
  closed.add(connection_of("a", "10.0.0.9:9092"));
  closed.add(connection_of("b", "10.0.0.9:9092"));
  Rows<ClientRow> open = connection_of("a", "10.0.0.9:9093");
  closed.add_to(open);
  EXPECT_EQ(open.by_key.at("a").servers.items().size(), 2U);
  EXPECT_EQ(open.by_key.at("b").servers.items().size(), 1U);
}

}  // namespace
}  // namespace kparse::analysis::report
