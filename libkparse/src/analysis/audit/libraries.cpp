// SPDX-License-Identifier: MIT
#include "analysis/audit/libraries.h"

#include <algorithm>
#include <cstdint>

#include "base/support/format.h"
#include "model/core/client_ids.h"

namespace kparse::analysis::audit {
namespace {

// docs/performance.md says which of these minimums were measured, and how. The required settings were read from the
// libraries' sources. pykafka, kafka-node and no-kafka were judged from captures of their last releases.
constexpr Library java = {"Apache Kafka Java client", "2.1.0", ""};
constexpr Library librdkafka = {"librdkafka", "1.8.2", "without broker.version.fallback and api.version.request=false"};
constexpr Library kafkajs = {"KafkaJS", "1.15.0", ""};
constexpr Library sarama = {"Sarama", "1.41.0", "Config.Version at V2_1_0_0 or later, which is its default"};
constexpr Library kafka_python = {"kafka-python", "2.0.2", "without api_version"};
constexpr Library aiokafka = {"aiokafka", "0.5.2", "without api_version"};
constexpr Library franz_go = {"franz-go", "1.0.0", "without MaxVersions"};
constexpr Library kafka_go = {"kafka-go", "0.4.42", ""};
constexpr Library platformatic = {"@platformatic/kafka", "1.11.0", ""};
constexpr Library rskafka = {"rskafka", "0.5.0", ""};
constexpr Library pykafka = {"pykafka", "", ""};
constexpr Library kafka_node = {"kafka-node", "", ""};
constexpr Library no_kafka = {"no-kafka", "", ""};

struct Name {
  std::string_view text;
  const Library* library;
};
/// As ApiVersions tells it. Everything on librdkafka tells that one's version too: "2.16.1-rdkafka-2.16.0".
constexpr Name software_names[] = {
    {"apache-kafka-java", &java}, {"librdkafka", &librdkafka}, {"kafkajs", &kafkajs}, {"sarama", &sarama},
    {"kafka-python", &kafka_python}, {"aiokafka", &aiokafka}, {"kgo", &franz_go}, {"kadm", &franz_go},
    {"platformatic-kafka", &platformatic}, {"rskafka", &rskafka}, {"confluent-kafka-python", &librdkafka},
    {"confluent-kafka-go", &librdkafka}, {"confluent-kafka-dotnet", &librdkafka}, {"confluent-kafka-javascript", &librdkafka},
    {"node-rdkafka", &librdkafka}, {"rdkafka-ruby", &librdkafka},
    {"pykafka", &pykafka}, {"kafka-node", &kafka_node}, {"no-kafka", &no_kafka}, {"kafka-go", &kafka_go},
};

}  // namespace

Known library_of(std::string_view software, std::string_view version, std::string_view client_id) {
  for (const Name& n : software_names) {
    if (software != n.text) continue;
    // Before 1.47.0 Sarama reports the application's version (sarama#3415), so no number identifies its release.
    if (n.library == &sarama) return {n.library, {}, false};
    constexpr std::string_view inner = "rdkafka-";
    if (const std::size_t at = version.find(inner); at != std::string_view::npos) version.remove_prefix(at + inner.size());
    if (version.starts_with("v")) version.remove_prefix(1);
    return {n.library, std::string(version), false};
  }
  if (!software.empty()) return {};
  if (const auto id = model::default_id(client_id))
    for (const Name& n : software_names)
      if (id->software == n.text) return {n.library, std::string(id->version), true};
  return {};
}

int compare_versions(std::string_view a, std::string_view b) noexcept {
  const auto next = [](std::string_view& s) {
    std::uint64_t n = 0;
    while (!s.empty() && s[0] >= '0' && s[0] <= '9') {
      n = std::min<std::uint64_t>(n * 10 + static_cast<std::uint64_t>(s[0] - '0'), 1u << 30);
      s.remove_prefix(1);
    }
    // What follows the numbers ("-rc1") doesn't count.
    if (!s.empty() && s[0] == '.')
      s.remove_prefix(1);
    else
      s = {};
    return n;
  };
  while (!a.empty() || !b.empty()) {
    const std::uint64_t m = next(a), n = next(b);
    if (m != n) return m < n ? -1 : 1;
  }
  return 0;
}

std::string fix_for(const Known& known) {
  if (!known.library) return {};
  const Library& l = *known.library;
  const std::string guess = known.guessed ? " (guessed from the client id)" : "";
  if (l.minimum.empty()) return format_text("switch to another library: no release of {}{} supports newer versions", l.name, guess);
  const bool enough = !known.version.empty() && compare_versions(known.version, l.minimum) >= 0;
  if (enough)
    return format_text("{} {}{} is new enough, but a setting pins it to old API versions{}{}", l.name, known.version, guess,
                       l.more.empty() ? "" : "; needed: ", l.more);
  // Without a version, the release may be new enough already and only a setting may be wrong.
  return format_text("{} {} {} or later{}{}{}", known.version.empty() ? "use" : "upgrade to", l.name, l.minimum, known.version.empty() ? guess : format_text(", from {}{}", known.version, guess),
                     l.more.empty() ? "" : "; ", l.more);
}

}  // namespace kparse::analysis::audit
