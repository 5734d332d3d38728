// SPDX-License-Identifier: MIT
#include <functional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/report/report.h"

namespace kparse::analysis::report {
namespace {

void add(SmallSet<std::string>& list, int n) { list.add(std::to_string(n)); }
void add(SmallSet<ClientName>& list, int n) { list.add({false, std::to_string(n)}); }
void add(ClientSet& list, int n) { list.add({{false, std::to_string(n)}, "10.0.0.1"}); }
void add(Calls& list, int n) { list.add(static_cast<std::uint32_t>(n)); }
void add(PartitionSet& list, int n) { list.add(n); }

template <class Row>
Row& row(Rows<Row>& table) {
  return table.by_key["the only one"];
}

struct Kind {
  const char* name;
  int limit;
  std::function<void(Traffic&, int)> add;
};

TEST(ReportLimits, EachKindOfListIsSaidWhenItIsCutAndNotBefore) {
  const Kind kinds[] = {
      {"producers of a topic", 256, [](Traffic& d, int n) { add(row(d.topics).produced.clients, n); }},
      {"consumers of a topic", 256, [](Traffic& d, int n) { add(row(d.topics).fetched.clients, n); }},
      {"partition numbers of a topic", 32768, [](Traffic& d, int n) { add(row(d.topics).partitions, n); }},
      {"APIs and versions of a client", 4096, [](Traffic& d, int n) { add(row(d.clients).calls, n); }},
      {"hosts of a client", 1024, [](Traffic& d, int n) { add(row(d.clients).hosts, n); }},
      {"proxied hosts of a client", 256, [](Traffic& d, int n) { add(row(d.clients).proxied, n); }},
      {"servers of a client", 256, [](Traffic& d, int n) { add(row(d.clients).servers, n); }},
      {"APIs and versions of a group", 4096, [](Traffic& d, int n) { add(row(d.groups).calls, n); }},
      {"members of a group", 256, [](Traffic& d, int n) { add(row(d.groups).members, n); }},
      {"clients of a group", 256, [](Traffic& d, int n) { add(row(d.groups).clients, n); }},
      {"coordinators of a group", 64, [](Traffic& d, int n) { add(row(d.groups).coordinators, n); }},
      {"clients with an error", 64, [](Traffic& d, int n) { add(row(d.errors).clients, n); }},
      {"TLS fingerprints", 32, [](Traffic& d, int n) { add(row(d.tls).fingerprints, n); }},
      {"server certificates", 32, [](Traffic& d, int n) { add(row(d.tls).certificates, n); }},
      {"client certificates", 32, [](Traffic& d, int n) { add(row(d.tls).client_certificates, n); }}};
  for (const Kind& kind : kinds) {
    SCOPED_TRACE(kind.name);
    Summary summary;
    Traffic& d = summary.traffic.emplace();
    for (int n = 0; n < kind.limit; ++n) kind.add(d, n);
    EXPECT_TRUE(Report(summary).full.empty());

    kind.add(d, kind.limit);
    const std::vector<TableLimit> said = Report(summary).full;
    ASSERT_EQ(said.size(), 1u);
    EXPECT_EQ(said[0].name, kind.name);
    EXPECT_EQ(said[0].limit, static_cast<std::uint64_t>(kind.limit));
    EXPECT_EQ(said[0].left_out, 1u);
    EXPECT_EQ(said[0].why, TableLimit::Why::list);
  }
}

}  // namespace
}  // namespace kparse::analysis::report
