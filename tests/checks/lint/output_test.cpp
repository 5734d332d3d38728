// SPDX-License-Identifier: MIT
// Findings and the catalogue, written.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "options/lint/catalogue.h"
#include "analysis/findings/findings_out.h"
#include "kparse/analysis/render.h"
#include "process/diagnostics.h"

namespace kparse::findings {
namespace {

namespace fs = std::filesystem;

constexpr RuleOption slow_options[] = {{"slow-ms", 500, "ms", "what takes longer is slow"},
                                       {"share", 0.05, "", "of all"}};
constexpr std::string_view better[] = {"KP-BETTER"};
constexpr RuleInfo slow = {.id = "KP-SLOWLY",
                           .severity = Severity::warning,
                           .scope = RuleScope::frame,
                           .condition = "It takes longer than slow-ms.",
                           .why = "People wait.",
                           .fix = "Look at the broker's disks.",
                           .example = "Fetch took 612 ms.",
                           .sources = "KIP-1; Kafka's RequestChannel",
                           .options = slow_options,
                           .instead = better};
constexpr RuleInfo fact = {.id = "KP-FACT", .severity = Severity::info, .scope = RuleScope::client, .condition = "A fact.",
                           .why = "To know it.", .fix = "Nothing.", .example = "It is so.", .sources = "KIP-2", .healthy = true};

Finding finding(std::string message = "Fetch took 612 ms.") {
  Finding f;
  f.rule = &slow;
  f.message = std::move(message);
  f.count = 3;
  f.places = {{.time_ns = 1'700'000'000'123'456'789, .packet = 12, .file = 0}, {.time_ns = 0, .packet = 40, .file = 1}};
  f.in_conversation = true;
  f.conversation = 2;
  f.client = "10.0.0.1:5000";
  f.server = "10.0.0.9:9092";
  f.client_id = "billing";
  f.api = "Fetch";
  f.topic = "orders";
  f.partition = 4;
  return f;
}

const std::vector<std::string> captures = {"a b.pcap", "c.pcap"};

/// What `write` puts into a file.
template <class F>
std::string written(F write) {
  std::string name = (fs::temp_directory_path() / "kparse-out-XXXXXX").string();
  const int fd = mkstemp(name.data());
  if (fd < 0) return {};
  close(fd);
  {
    cli::Diagnostics diagnostics;
    cli::FileOutput out(diagnostics);
    EXPECT_TRUE(out.open(name));
    write(out);
    EXPECT_TRUE(out.commit());
  }
  std::ifstream in(name, std::ios::binary);
  std::stringstream text;
  text << in.rdbuf();
  fs::remove(name);
  return text.str();
}

std::string rendered(const Findings& found, Format format, bool all = false) {
  Summary summary;
  summary.run.packets = summary.run.connections.kafka = summary.run.connections.with_requests = 1;
  summary.shards.push_back({.captures = captures, .findings = found});
  StringOutput out;
  EXPECT_TRUE(render(summary, {.view = View::findings, .format = format, .all = all}, out).ok());
  return out.text();
}

TEST(Ndjson, HasTheContractsMembers) {
  const Findings found{.findings = {finding()}};
  EXPECT_EQ(rendered(found, Format::ndjson),
            "{\"rule\":\"KP-SLOWLY\",\"severity\":\"warning\",\"capture\":\"a b.pcap\",\"packet\":12,"
            "\"time\":\"2023-11-14T22:13:20.123456789Z\",\"conversation\":2,\"client\":\"10.0.0.1:5000\","
            "\"server\":\"10.0.0.9:9092\",\"clientId\":\"billing\",\"api\":\"Fetch\",\"topic\":\"orders\",\"partition\":4,"
            "\"group\":null,\"message\":\"Fetch took 612 ms.\",\"count\":3,\"packets\":[{\"capture\":\"a b.pcap\",\"packet\":12},"
            "{\"capture\":\"c.pcap\",\"packet\":40}]}\n");
}

TEST(Ndjson, WhatIsOfNoConversationHasNone) {
  Finding f;
  f.rule = &fact;
  f.message = "It is so.";
  f.count = 1;
  f.places = {{.time_ns = 0, .packet = 1, .file = 0}};
  const Findings found{.findings = {f}};
  const std::string line = rendered(found, Format::ndjson);
  EXPECT_NE(line.find("\"conversation\":null,\"client\":null,\"server\":null"), std::string::npos) << line;
  EXPECT_NE(line.find("\"partition\":null"), std::string::npos) << line;
}

TEST(Text, SaysWhatWhereAndWhatToDo) {
  const Findings found{.findings = {finding()}, .known = 2};
  const std::string text = rendered(found, Format::text);
  for (const char* part : {"1 warning; 2 hidden by the baseline.", "KP-SLOWLY  ×3", "Fetch took 612 ms.", "first in packets 12 of a b.pcap, 40 of c.pcap",
                           "10.0.0.1:5000 \"billing\" → 10.0.0.9:9092", "▸  Look at the broker's disks."})
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
}

TEST(Text, ManyOfARuleAreCounted) {
  Findings found;
  for (int i = 0; i < 9; ++i) found.findings.push_back(finding("Message " + std::to_string(i) + "."));
  const std::string some = rendered(found, Format::text);
  EXPECT_NE(some.find("4 more findings"), std::string::npos) << some;
  const std::string all = rendered(found, Format::text, true);
  EXPECT_NE(all.find("Message 8."), std::string::npos);
}

TEST(Text, NothingFound) {
  const Findings found{.findings = {}};
  EXPECT_EQ(rendered(found, Format::text), "Nothing found.\n");
}

TEST(Text, StrangersBytesAreHarmless) {
  Finding f = finding("a\x1b[31mb");
  f.client_id = "\x1b]0;x";
  const Findings found{.findings = {f}};
  const std::string text = rendered(found, Format::text, true);
  EXPECT_EQ(text.find('\x1b'), std::string::npos);
}

Findings with_limits() {
  return {.findings = {finding()},
          .limits = {{"several rules: topics", 10'000, 1}, {"KP-SLOWLY: clients of an API", 10'000, 12'345}}};
}

TEST(Limits, AreTheLastLinesOfText) {
  const std::string text = rendered(with_limits(), Format::text);
  EXPECT_TRUE(text.ends_with("\n\nTables were full (topics, KP-SLOWLY), so some results are missing; raise --memory-budget.\n"))
      << text;
}

TEST(Limits, AreNoFindings) {
  const Findings found{.findings = {finding()}};
  const auto ndjson = [](const Findings& f) { return rendered(f, Format::ndjson); };
  EXPECT_EQ(ndjson(with_limits()), ndjson(found));
  EXPECT_EQ(unsaid(with_limits()).size(), 1u);
  EXPECT_EQ(unsaid(found).size(), 0u);
}

TEST(Limits, AreNotificationsInSarif) {
  const std::string text = rendered(with_limits(), Format::sarif);
  EXPECT_NE(text.find("\"invocations\":[{\"executionSuccessful\":true,\"toolExecutionNotifications\":[{\"level\":\"warning\","
                      "\"message\":{\"text\":\"Tables were full (topics, KP-SLOWLY)"),
            std::string::npos)
      << text;
  const Findings found{.findings = {finding()}};
  EXPECT_EQ(rendered(found, Format::sarif).find("invocations"), std::string::npos);
}

TEST(Limits, InADocument) {
  const std::string text = rendered(with_limits(), Format::json);
  EXPECT_TRUE(text.substr(0, text.find(",\"verdict\":")).ends_with(",\"limits\":[{\"table\":\"several rules: topics\",\"limit\":10000,\"leftOut\":1},"
                             "{\"table\":\"KP-SLOWLY: clients of an API\",\"limit\":10000,\"leftOut\":12345}]"))
      << text;
}

TEST(Sarif, UrisAreEncoded) {
  const Findings found{.findings = {finding()}};
  const std::string text = rendered(found, Format::sarif);
  for (const char* part : {"\"uri\":\"a%20b.pcap\"", "\"version\":\"2.1.0\"", "\"ruleIndex\":0", "\"level\":\"warning\"",
                           "\"occurrenceCount\":3", "\"kind\":\"fail\""})
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
}

TEST(Sarif, TheFingerprintSurvivesRewording) {
  const auto print = [](const Finding& f) {
    const std::string text = rendered({.findings = {f}}, Format::sarif);
    return text.substr(text.find("\"kparse/v2\""), 30);
  };
  EXPECT_EQ(print(finding()), print(finding("Other words.")));
  Finding other = finding();
  other.cause = "v2";
  EXPECT_NE(print(finding()), print(other));
  other = finding();
  other.error_code = 6;
  EXPECT_NE(print(finding()), print(other));
}

TEST(Rules, OneExplained) {
  const std::string text = written([&](cli::FileOutput& out) { print_rule(out, Painter(false), slow); });
  for (const char* part : {"KP-SLOWLY  warning", "It takes longer", "People wait.", "Look at", "Fetch took 612 ms.",
                           "KP-SLOWLY.slow-ms = 500 ms: what takes longer is slow", "KP-SLOWLY.share = 0.05: of all", "the problem: KP-BETTER.",
                           "KIP-1; Kafka's RequestChannel"})
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
}

TEST(Rules, FitANarrowTerminal) {
  std::istringstream text(written([](cli::FileOutput& out) {
    print_rules(out, Painter(false), rule_catalogue(), 80);
    for (const RuleInfo* rule : rule_catalogue()) print_rule(out, Painter(false), *rule, 80);
  }));
  std::size_t lines = 0;
  for (std::string line; std::getline(text, line); ++lines) EXPECT_LE(width_of(line), 80u) << line;
  EXPECT_GT(lines, rule_catalogue().size());
}

TEST(Text, AdviceThatIsInTheMessageIsNotRepeated) {
  Finding f = finding();
  f.rule = find_rule("KP-ERR-REFUSED");
  EXPECT_EQ(rendered({.findings = {f}}, Format::text).find("▸"), std::string::npos);
}

TEST(Rules, Values) {
  EXPECT_EQ(value_text({"n", 104857600, "bytes", ""}), "104857600 bytes");
  EXPECT_EQ(value_text({"n", 0, "", ""}), "0");
  EXPECT_EQ(value_text({"n", 0.25, "%", ""}), "0.25 %");
  EXPECT_EQ(value_text({"n", 1000, "", ""}), "1000");
}

// The page is written from the rules: kparse rules --format markdown > docs/rules.md.
TEST(Rules, ThePageIsUpToDate) {
  std::ifstream in(std::string(KPARSE_SOURCE_DIR) + "/docs/rules.md", std::ios::binary);
  std::stringstream page;
  page << in.rdbuf();
  EXPECT_TRUE(page.str() == rules_page(rule_catalogue())) << "write it anew: kparse rules --format markdown > docs/rules.md";
}

}  // namespace
}  // namespace kparse::findings
