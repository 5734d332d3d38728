// SPDX-License-Identifier: MIT
#include "model/core/client_ids.h"

#include <algorithm>
#include <cstdint>

namespace kparse::model {
namespace {

constexpr std::string_view java = "apache-kafka-java", digits = "0123456789";

struct Form {
  enum class Then : std::uint8_t { nothing, number, version, name_and_number };
  std::string_view stem;
  Then then;
  std::string_view software;
};
using Then = Form::Then;

constexpr Form forms[] = {
    {"adminclient", Then::name_and_number, java},
    {"aiokafka", Then::version, "aiokafka"},
    {"aiokafka-producer", Then::number, "aiokafka"},
    {"brod", Then::nothing, "brod"},
    {"confluent-kafka", Then::nothing, "librdkafka"},
    {"console-consumer", Then::nothing, java},
    {"console-producer", Then::nothing, java},
    {"consumer", Then::name_and_number, java},
    {"consumer-null", Then::number, java},  // Without a group.
    {"franz-go", Then::nothing, "kgo"},
    {"kafka-client", Then::nothing, ""},
    {"kafka-go", Then::nothing, "kafka-go"},
    {"kafka-node-client", Then::nothing, "kafka-node"},
    {"kafka-python", Then::version, "kafka-python"},
    {"kafka-python-producer", Then::number, "kafka-python"},
    {"kafka-rust", Then::nothing, "kafka-rust"},
    {"kafkajs", Then::nothing, "kafkajs"},
    {"kgo", Then::nothing, "kgo"},
    {"no-kafka-client", Then::nothing, "no-kafka"},
    {"producer", Then::name_and_number, java},
    {"pykafka", Then::nothing, "pykafka"},
    {"rdkafka", Then::nothing, "librdkafka"},
    {"rskafka", Then::nothing, "rskafka"},
    {"ruby-kafka", Then::nothing, "ruby-kafka"},
    {"sarama", Then::nothing, "sarama"},
};

bool is_number(std::string_view text) noexcept {
  return !text.empty() && text.find_first_not_of(digits) == std::string_view::npos;
}

}  // namespace

std::optional<DefaultId> default_id(std::string_view client_id) noexcept {
  for (const Form& form : forms) {
    if (!client_id.starts_with(form.stem)) continue;
    std::string_view rest = client_id.substr(form.stem.size());
    if (rest.empty() && form.then == Then::nothing) return DefaultId{form.software, {}};
    if (!rest.starts_with('-')) continue;
    rest.remove_prefix(1);
    if (form.then == Then::version && is_number(rest.substr(0, 1))) return DefaultId{form.software, rest};
    if (form.then == Then::name_and_number) rest.remove_prefix(rest.rfind('-') + 1);
    if ((form.then == Then::number || form.then == Then::name_and_number) && is_number(rest))
      return DefaultId{form.software, {}};
  }
  if (client_id.ends_with("(github.com/segmentio/kafka-go)")) return DefaultId{"kafka-go", {}};
  return std::nullopt;
}

bool is_anonymous(std::string_view client_id) noexcept {
  return std::ranges::any_of(forms, [&](const Form& form) {
    if (!client_id.starts_with(form.stem)) return false;
    const std::string_view rest = client_id.substr(form.stem.size());
    if (form.then == Then::version && rest.starts_with('-')) return is_number(rest.substr(1, 1));
    return rest.find_first_not_of("0123456789-_.#") == std::string_view::npos;
  });
}

std::string client_label(const std::string& client_id, const std::string& host) {
  if (client_id.empty()) return host;
  return is_anonymous(client_id) && !host.empty() ? client_id + '@' + host : client_id;
}

std::string_view id_in_label(std::string_view label) noexcept {
  const std::string_view id = label.substr(0, label.rfind('@'));
  return is_anonymous(id) ? id : label;
}

}  // namespace kparse::model
