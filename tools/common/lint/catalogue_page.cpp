// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "common/lint/catalogue.h"
#include "render/reflow.h"

namespace kparse::findings {
namespace {

/// What Markdown would take for its own.
std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '<' || c == '*' || c == '_' || c == '`' || c == '|' || c == '\\' || c == '[') out += '\\';
    out += c;
  }
  return out;
}

std::string anchor(std::string_view id) {
  std::string out;
  for (const unsigned char c : id) out += static_cast<char>(std::tolower(c));
  return out;
}

/// The GitHub repositories that rules cite by a short name, as in "sarama#1015". "owner/name#1" needs no entry.
constexpr std::pair<std::string_view, std::string_view> repositories[] = {
    {"aiokafka", "aio-libs/aiokafka"},
    {"akhq", "tchiotludo/akhq"},
    {"apicurio-registry", "Apicurio/apicurio-registry"},
    {"apm", "elastic/apm"},
    {"azure-event-hubs-for-kafka", "Azure/azure-event-hubs-for-kafka"},
    {"brave", "openzipkin/brave"},
    {"brod", "kafka4beam/brod"},
    {"confluent-kafka-dotnet", "confluentinc/confluent-kafka-dotnet"},
    {"confluent-kafka-python", "confluentinc/confluent-kafka-python"},
    {"dapr", "dapr/dapr"},
    {"Dekaf", "thomhurst/Dekaf"},
    {"fluent-bit", "fluent/fluent-bit"},
    {"franz-go", "twmb/franz-go"},
    {"kaf", "birdayz/kaf"},
    {"kafka", "apache/kafka"},
    {"kafka-backup", "osodevops/kafka-backup"},
    {"kafka-connect-hdfs", "confluentinc/kafka-connect-hdfs"},
    {"kafka-go", "segmentio/kafka-go"},
    {"kafka-node", "SOHU-Co/kafka-node"},
    {"kafka-protocol-rs", "kafka-protocol-rs/kafka-protocol-rs"},
    {"kafka-proxy", "grepplabs/kafka-proxy"},
    {"kafka-python", "dpkp/kafka-python"},
    {"kafka-python-ng", "kafka-python-ng/kafka-python-ng"},
    {"kafka-ts", "priitkaard/kafka-ts"},
    {"kafka-ui", "provectus/kafka-ui"},
    {"kafka_protocol", "kafka4beam/kafka_protocol"},
    {"kafkajs", "tulios/kafkajs"},
    {"kayrock", "kafkaex/kayrock"},
    {"kcat", "edenhill/kcat"},
    {"kop", "streamnative/kop"},
    {"kroxylicious", "kroxylicious/kroxylicious"},
    {"librdkafka", "confluentinc/librdkafka"},
    {"logstash-integration-kafka", "logstash-plugins/logstash-integration-kafka"},
    {"metersphere", "metersphere/metersphere"},
    {"OBI", "open-telemetry/opentelemetry-ebpf-instrumentation"},
    {"opentelemetry-java-instrumentation", "open-telemetry/opentelemetry-java-instrumentation"},
    {"platformatic", "platformatic/kafka"},
    {"pykafka", "Parsely/pykafka"},
    {"redpanda", "redpanda-data/redpanda"},
    {"ruby-kafka", "zendesk/ruby-kafka"},
    {"sarama", "IBM/sarama"},
    {"schema-registry", "confluentinc/schema-registry"},
    {"shotover", "shotover/shotover-proxy"},
    {"smallrye", "smallrye/smallrye-reactive-messaging"},
    {"snappy-java", "xerial/snappy-java"},
    {"spring-kafka", "spring-projects/spring-kafka"},
};

/// The address of an issue, a KIP or an RFC. Empty for any other source.
std::string url_of(std::string_view source) {
  if (source.starts_with("KAFKA-")) return fmt::format("https://issues.apache.org/jira/browse/{}", source);
  // A KIP's own address contains its title, which the rules do not have, so link to the list of all KIPs.
  if (source.starts_with("KIP-"))
    return "https://cwiki.apache.org/confluence/display/KAFKA/Kafka+Improvement+Proposals";
  if (source.starts_with("RFC "))
    return fmt::format("https://www.rfc-editor.org/rfc/rfc{}", source.substr(0, source.find(',')).substr(4));

  const std::size_t hash = source.find('#');
  if (hash == source.npos) return {};
  std::string_view repository = source.substr(0, hash);
  for (const auto& [short_name, full_name] : repositories)
    if (repository == short_name) repository = full_name;
  if (repository.find('/') == repository.npos) return {};
  return fmt::format("https://github.com/{}/issues/{}", repository, source.substr(hash + 1));
}

/// A rule's sources, one to a line, each as a link if it has an address.
std::string linked_sources(std::string_view sources) {
  std::string out;
  while (!sources.empty()) {
    const std::string_view source = sources.substr(0, sources.find("; "));
    sources.remove_prefix(std::min(source.size() + 2, sources.size()));
    const std::string url = url_of(source);
    if (!out.empty()) out += ";\n";
    out += url.empty() ? escaped(source) : fmt::format("[{}]({})", escaped(source), url);
  }
  return out;
}

/// The rules that take precedence over `rule`. A long list that several rules share is printed only for the first.
std::string more_specific_rules(const RuleInfo& rule, Rules rules) {
  constexpr std::size_t longest_repeated = 5;
  const RuleInfo* first =
      *std::ranges::find_if(rules, [&](const RuleInfo* r) { return std::ranges::equal(r->instead, rule.instead); });
  if (first != &rule && rule.instead.size() > longest_repeated)
    return fmt::format("see the list under [{}](#{})", first->id, anchor(first->id));

  std::string ids;
  for (const std::string_view id : rule.instead)
    ids += fmt::format("{}[{}](#{})", ids.empty() ? "" : ", ", id, anchor(id));
  return ids;
}

}  // namespace

std::string rules_page(Rules rules) {
  constexpr Severity worst_first[] = {Severity::error, Severity::warning, Severity::notice, Severity::info};
  std::string page =
      "<!-- Written by: kparse rules --format markdown -->\n"
      "# The rules of kparse lint\n\n"
      "Each rule reports one problem or notable fact in a capture. `kparse rules RULE` prints the entry for one rule.\n"
      "`kparse lint --set RULE.option=value` sets a threshold, and `--ignore RULE` turns a rule off.\n\n"
      "- **error**: data is corrupt, a request is rejected, or a connection fails.\n"
      "- **warning**: probably a fault, or a significant cost.\n"
      "- **notice**: worth knowing.\n"
      "- **info**: a fact, never counted as a problem.\n\n";
  for (const Severity severity : worst_first) {
    std::string list;
    for (const RuleInfo* r : rules)
      if (r->severity == severity)
        list += fmt::format("{}[{}](#{})", list.empty() ? "" : ", ", r->id.substr(3), anchor(r->id));
    if (!list.empty()) page += analysis::hanging(fmt::format("**{}** ", name_of(severity)), list, 0, 120) + "\n";
  }
  for (const RuleInfo* r : rules) {
    page += fmt::format("## {}\n\n**{}**, per {}{}. ", r->id, name_of(r->severity), scope_text(*r),
                        r->healthy ? "; can occur in healthy traffic" : "");
    page += analysis::hanging({}, escaped(r->condition), 0, 120);
    page += fmt::format("\n> {}\n\n", escaped(r->example));
    page += analysis::hanging("**Why:** ", escaped(r->why), 0, 120) + "\n";
    page += analysis::hanging("**To do:** ", escaped(r->fix), 0, 120);
    if (!r->options.empty()) {
      page += "\n| option | default | meaning |\n|---|---|---|\n";
      for (const RuleOption& o : r->options)
        page += fmt::format("| `{}.{}` | {} | {} |\n", r->id, o.name, value_text(o), escaped(o.meaning));
    }
    if (!r->instead.empty()) {
      const std::string ids = more_specific_rules(*r, rules);
      page +=
          "\n" + analysis::hanging({}, fmt::format("Not reported if a more specific rule applies: {}.", ids), 0, 120);
    }
    page += fmt::format("\nSources: {}\n\n", linked_sources(r->sources));
  }
  page.pop_back();
  return page;
}

}  // namespace kparse::findings
