// SPDX-License-Identifier: MIT
#include "proxy/fault_rule.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "base/support/ascii.h"
#include "base/support/format.h"
#include "base/wire/parse_double.h"
#include "process/time_text.h"
#include "process/words.h"
#include "proxy/fields.h"

namespace kparse::proxy {
namespace {

using Action = FaultRule::Action;
using Mistake = std::optional<RuleError>;

template <class T>
std::optional<T> number_of(std::string_view text) {
  T value{};
  const char* const last = text.data() + text.size();
  const auto if_whole = [&](auto result) {
    return result.ec == std::errc() && result.ptr == last ? std::optional(value) : std::nullopt;
  };
  if constexpr (std::is_floating_point_v<T>)
    return if_whole(parse_double(text.data(), last, value));
  else
    return if_whole(std::from_chars(text.data(), last, value));
}

/// One "key=value" or "key" of a rule.
struct RulePart {
  std::string_view text, key, value;

  [[nodiscard]] bool has_value() const noexcept { return contains(text, "="); }
  [[nodiscard]] Mistake expected(std::string_view what) const {
    return RuleError{format_text("'{}' is not valid: {} takes {}", text, key, what)};
  }
};

Mistake read_api(const RulePart& part, FaultRule& rule) {
  if (const auto key = number_of<int>(part.value)) rule.api = find_api(*key);
  std::vector<std::string> names;
  for (const Api& api : apis()) {
    if (equal_ignoring_case(api.name, part.value)) rule.api = &api;
    names.emplace_back(api.name);
  }
  if (rule.api != nullptr) return std::nullopt;
  return RuleError{format_text("unknown API '{}'", part.value), std::string(part.value), std::move(names)};
}

/// Kafka's spelling of "not_leader_or_follower" or of Java's "NotLeaderOrFollowerException".
std::string as_error_name(std::string_view text) {
  constexpr std::string_view java_suffix = "Exception";
  if (text.ends_with(java_suffix)) text.remove_suffix(java_suffix.size());
  std::string name;
  bool after_lower_case = false;
  for (const char c : text) {
    if (after_lower_case && c >= 'A' && c <= 'Z') name += '_';
    after_lower_case = c >= 'a' && c <= 'z';
    name += after_lower_case ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return name;
}

Mistake read_error_code(const RulePart& part, FaultRule& rule) {
  if (part.value.empty() || part.value[0] == '-' || is_digit(part.value[0])) {
    rule.error_code = number_of<std::int16_t>(part.value).value_or(0);
  } else {
    const std::string name = as_error_name(part.value);
    std::vector<std::string> names;
    const ErrorName* found = nullptr;
    for (const ErrorName& error : errors()) {
      if (error.name == name || contains(format_text(" {}", error.former_names), " " + name + "("))
        found = found != nullptr && found->name == name ? found : &error;
      names.emplace_back(error.name);
    }
    if (found == nullptr) return RuleError{format_text("unknown error '{}'", part.value), name, std::move(names)};
    rule.error_code = found->code;
  }
  if (rule.error_code != 0) return std::nullopt;
  return part.expected("the name of a Kafka error, or a 16-bit code other than 0");
}

Mistake read_action(const RulePart& part, FaultRule& rule) {
  if (rule.action != Action::none)
    return RuleError{format_text("'{}' is a second action; only delay and throttle can join another", part.text)};
  if (part.key == "error" || part.key == "refuse") {
    rule.before_forwarding = part.key == "refuse";
    rule.action = rule.before_forwarding ? Action::refuse : Action::error;
    return read_error_code(part, rule);
  }
  if (part.key == "max-version") {
    rule.action = Action::max_version;
    rule.max_version = number_of<std::int16_t>(part.value).value_or(-1);
    return rule.max_version >= 0 ? std::nullopt : part.expected("a version from 0");
  }
  rule.action = part.key == "cut" ? Action::cut : Action::blackhole;
  rule.before_forwarding = part.value == "request";
  if (!part.has_value() || part.value == "request" || part.value == "response") return std::nullopt;
  return part.expected("no value, request or response");
}

Mistake read_count(const RulePart& part, std::uint64_t& count) {
  count = number_of<std::uint64_t>(part.value).value_or(0);
  return count > 0 ? std::nullopt : part.expected("a number from 1");
}

Mistake read_chance(const RulePart& part, FaultRule& rule) {
  const bool percent = part.value.ends_with('%');
  const double chance =
      number_of<double>(part.value.substr(0, part.value.size() - (percent ? 1 : 0))).value_or(-1) / (percent ? 100 : 1);
  rule.chance = chance;
  return chance >= 0 && chance <= 1 ? std::nullopt : part.expected("a number from 0 to 1, or a percentage such as 5%");
}

Mistake read_time(const RulePart& part, FaultRule& rule) {
  const std::chrono::nanoseconds time(cli::parse_duration(part.value).value_or(0));
  if (time < std::chrono::milliseconds(1) || time > std::chrono::hours(24))
    return part.expected("a time from 1ms to 24h, such as 500ms or 2s");
  if (part.key == "delay") {
    rule.delay = time;
  } else {
    rule.throttle_ms = static_cast<std::int32_t>(time / std::chrono::milliseconds(1));
  }
  return std::nullopt;
}

Mistake read_part(const RulePart& part, FaultRule& rule) {
  const std::string_view key = part.key;
  if (key == "api") return part.value.empty() ? part.expected("the name or key of an API") : read_api(part, rule);
  if (key == "topic") return rule.topic.emplace(part.value).empty() ? part.expected("a name") : std::nullopt;
  if (key == "client") {
    rule.client = part.value;
    return part.has_value() ? std::nullopt : part.expected("a client id");
  }
  if (key == "partition") {
    const std::int32_t partition = number_of<std::int32_t>(part.value).value_or(-1);
    rule.partition = partition;
    return partition >= 0 ? std::nullopt : part.expected("a number from 0");
  }
  if (key == "nth") return read_count(part, rule.nth);
  if (key == "every") return read_count(part, rule.every);
  if (key == "times") return read_count(part, rule.times.emplace(0));
  if (key == "chance") return read_chance(part, rule);
  if (key == "delay" || key == "throttle") return read_time(part, rule);
  if (key == "error" || key == "refuse" || key == "cut" || key == "blackhole" || key == "max-version")
    return read_action(part, rule);
  if (FaultRule other; rule.api != nullptr && !read_api({part.text, "api", key}, other))
    return RuleError{"a rule has one API: give --fault once for each"};
  return RuleError{format_text("unknown key '{}'", key),
                   std::string(key),
                   {"api", "topic", "partition", "client", "nth", "every", "times", "chance", "error", "refuse",
                    "delay", "cut", "blackhole", "throttle", "max-version"}};
}

/// Finds rules that could never have an effect.
std::string contradiction_in(const FaultRule& rule) {
  if (rule.action == Action::none && !rule.delay && !rule.throttle_ms)
    return "it has no action: add error=, refuse=, delay=, cut, blackhole, throttle= or max-version=";
  if (rule.action == Action::max_version) {
    if (rule.api == nullptr) return "max-version needs api=";
    if (rule.topic || rule.partition || rule.delay || rule.throttle_ms)
      return "max-version changes the ApiVersions response, so it takes no topic, partition, delay or throttle";
  }
  if (rule.throttle_ms && (rule.action == Action::cut || rule.action == Action::blackhole))
    return "throttle needs a response, which cut and blackhole drop";
  if (rule.api == nullptr) return "";
  const Message& request = *rule.api->request;
  if (rule.topic && !has_mark(request, Mark::topic) && !has_mark(request, Mark::topic_id))
    return format_text("topic cannot match, because {} requests name no topic", rule.api->name);
  // A Metadata request asks for all partitions of its topics.
  if (rule.partition && !has_mark(request, Mark::partition) && rule.api->name != "Metadata")
    return format_text("partition cannot match, because {} requests name no partition", rule.api->name);
  if (rule.throttle_ms && !has_mark(*rule.api->response, Mark::throttle))
    return format_text("throttle cannot apply, because {} responses have no throttle time", rule.api->name);
  return "";
}

}  // namespace

std::optional<RuleError> parse_fault_rule(std::string_view text, FaultRule& rule, ApiFinder find_named) {
  rule.text = text;
  std::set<std::string, std::less<>> keys;
  do {
    RulePart part;
    part.text = trimmed(cli::take_while(text, [](char c) { return c != ','; }));
    if (part.text.empty()) return RuleError{"a part is empty; a rule looks like api=Produce,nth=2,cut"};
    const std::size_t equals = part.text.find('=');
    std::string key(trimmed(part.text.substr(0, equals)));
    for (char& c : key) c = to_lower(c);
    part.key = key;
    if (equals != std::string_view::npos) part.value = trimmed(part.text.substr(equals + 1));
    // A client id may have any characters.
    if (key != "client" && part.value.find_first_of("=;") != std::string_view::npos)
      return RuleError{format_text("'{}' has several parts: put commas between them", part.text)};
    if (part.value.size() >= 2 && (part.value[0] == '"' || part.value[0] == '\'') && part.value.back() == part.value[0])
      part.value = part.value.substr(1, part.value.size() - 2);
    if (const Api* const api = key == "api" && find_named != nullptr ? find_named(part.value) : nullptr)
      part.value = api->name;
    if (!keys.insert(key).second) return RuleError{format_text("'{}' is given twice", part.key)};
    if (Mistake mistake = read_part(part, rule)) return mistake;
  } while (cli::take_prefix(text, ","));

  if (!keys.contains("nth")) {
    rule.nth = rule.every;
  } else if (!keys.contains("every") && !rule.chance && !rule.times) {
    rule.times = 1;
  }
  if (std::string wrong = contradiction_in(rule); !wrong.empty()) return RuleError{std::move(wrong)};
  return std::nullopt;
}

}  // namespace kparse::proxy
