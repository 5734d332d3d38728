// SPDX-License-Identifier: MIT
// The linter's own tables, against plain maps.
#include <gtest/gtest.h>

#include <map>
#include <random>

#include "checks/lint/engine/finding_table.h"

namespace kparse::lint {
namespace {

struct EmptyDesk final : Desk {
  using Desk::Desk;
  bool found(const RuleInfo&, int, const Place&) override { return false; }
  void say(Text&&) override {}
  bool said_here(std::string_view) const override { return false; }
  const LintOptions& options() const noexcept override { return chosen; }
  std::string name_of(const TopicRef&) const override { return {}; }
  bool compacted(std::string_view) const override { return false; }
  LintOptions chosen;
};

/// Each step has a new key, and key 0 stays in use.
TEST(LintTables, IdleEntriesExpire) {
  const Cluster cluster;
  model::Model model(cluster);
  model.expiry().idle_ns = 20;
  EmptyDesk desk(model);
  ExpiringRoom room(desk, "things", 60);
  Bounded<int, int> table;
  for (int n = 1; n <= 1000; ++n) {
    ASSERT_TRUE(model.expiry().advance(n));
    ASSERT_NE(table.get(n, room), nullptr);
    ASSERT_EQ(++*table.get(0, room), n);
  }
  for (int n = 980; n <= 1000; ++n) EXPECT_NE(table.find(n), nullptr);
  EXPECT_EQ(model.expiry().dropped + table.size(), 1001u);
}

TEST(LintTables, TheMostSevereFindingsStay) {
  FindingTable table(100);
  const auto add = [&](int cause, bool harmless) {
    table.add(*find_rule("KP-CRC"), rule_number("KP-CRC"),
              {.cause = std::to_string(cause), .any_client = true, .harmless = harmless}, nullptr, {}, {});
  };
  for (int again = 0; again < 2; ++again)
    for (int n = 0; n < 1000; ++n) add(n, n % 20 != 0);
  std::uint64_t errors = 0, occurrences = table.left_out();
  for (const Finding& finding : table.take()) {
    EXPECT_EQ(finding.count, 2u);
    occurrences += finding.count;
    errors += finding.harmless ? 0 : 1;
  }
  EXPECT_EQ(errors, 50u);
  EXPECT_EQ(occurrences, 2000u);
}

TEST(LintTables, FindingsThatDifferInOneThingStayApart) {
  const ConversationInfo infos[] = {
      {.number = 0, .client = "a:1"}, {.number = 4096, .client = "b:1"}, {.number = 1, .client = "a:2"}};
  const Cluster cluster;
  model::Model model(cluster);
  const auto& traffic = model.part<model::Connections>();
  FindingTable table(10'000);
  std::map<std::string, std::uint64_t> plain;
  std::mt19937 random(1);
  const auto digit = [&](unsigned of) { return std::to_string(random() % of); };
  for (int n = 0; n < 20'000; ++n) {
    const ConversationInfo& info = infos[random() % 3];
    const std::string id = digit(2), topic = "the-same-" + digit(2) + "-at-both-ends", group = digit(2),
                      cause = digit(2);
    const int rule = static_cast<int>(random() % 3);
    const bool any = random() % 4 == 0;
    model.events().begin_request(info, {.client_id = id, .client_id_null = false});
    table.add(*rule_catalogue()[rule], rule, {.topic = topic, .group = group, .cause = cause, .any_client = any},
              traffic.connection, {}, {});
    ASSERT_EQ(table.last()->count,
              ++plain[topic + group + cause + std::to_string(rule) + (any ? "" : id + info.client[0])]);
    if (random() % 50 == 0) model.events().on_close(info, {});
  }
}

}  // namespace
}  // namespace kparse::lint
