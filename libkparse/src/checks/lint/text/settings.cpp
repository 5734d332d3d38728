// SPDX-License-Identifier: MIT
#include "checks/lint/text/settings.h"

#include <algorithm>
#include <array>

#include "model/core/client_ids.h"

namespace kparse::lint {
namespace {

struct Setting {
  std::string_view java;
  std::string_view librdkafka;  ///< Its name there, or a description that begins with "the" if it has none.
};

// Settings with the same name and meaning in both have no row. The test lint_real_advice checks all against both.
constexpr auto differing_settings = std::to_array<Setting>({
    {"auto.offset.reset=none", "auto.offset.reset=error"},
    {"buffer.memory", "queue.buffering.max.kbytes"},
    {"fetch.max.wait.ms", "fetch.wait.max.ms"},
    {"max.poll.records", "the number of records handled between polls"},
    {"max.request.size", "message.max.bytes"},
    {"metadata.max.age.ms", "topic.metadata.refresh.interval.ms"},
    {"receive.buffer.bytes", "socket.receive.buffer.bytes"},
    {"request.timeout.ms", "socket.timeout.ms"},
    {"send.buffer.bytes", "socket.send.buffer.bytes"},
    {"ssl.enabled.protocols", "the enabled TLS versions"},
    {"ssl.truststore.location", "ssl.ca.location"},
});

constexpr std::string_view word_characters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-=";

/// `word` is a name, or "name=value".
const Setting* find_setting(std::string_view word) noexcept {
  const std::string_view name = word.substr(0, word.find('='));
  for (const Setting& setting : differing_settings)
    if (setting.java == word || setting.java == name) return &setting;
  return nullptr;
}

bool keeps_its_name(const Setting& setting, std::string_view before) noexcept {
  // librdkafka has this name too, but only for the timeout that a Produce request states.
  if (setting.java == "request.timeout.ms" && before.ends_with("producer's ")) return true;
  return before.ends_with("broker's ") || before.ends_with("topic's ");
}

void append_setting(std::string& out, Library library, const Setting& setting, std::string_view word) {
  if (setting.librdkafka.starts_with("the ")) {
    const bool has_article = out.ends_with("'s ") || out.ends_with(" its ") || out.ends_with(" the ");
    out += setting.librdkafka.substr(has_article ? setting.librdkafka.find(' ') + 1 : 0);
    if (library == Library::unknown) out.append(" (").append(word).append(" in Java)");
    return;
  }
  if (library == Library::unknown) out.append(word).append(" (");
  out.append(setting.librdkafka).append(word.substr(setting.java.size()));
  if (library == Library::unknown) out += " in librdkafka)";
}

}  // namespace

Library library_of(std::string_view software, std::string_view client_id) {
  if (software.starts_with("apache-kafka-java")) return Library::java;
  if (software.starts_with("confluent-kafka-") || software.find("rdkafka") != std::string_view::npos)
    return Library::librdkafka;
  // Java's default ids prove nothing, since people also choose names such as "producer-1".
  const std::optional<model::DefaultId> id = software.empty() ? model::default_id(client_id) : std::nullopt;
  return id && id->software == "librdkafka" ? Library::librdkafka : Library::unknown;
}

bool names_setting(std::string_view text) noexcept {
  // Most sentences have dots only in addresses and at their end.
  constexpr auto has_dotted_word = [](std::string_view words) {
    for (std::size_t at = words.find('.'); at != std::string_view::npos; at = words.find('.', at + 1))
      if (at + 1 < words.size() && words[at + 1] >= 'a' && words[at + 1] <= 'z') return true;
    return false;
  };
  static_assert(std::ranges::all_of(differing_settings, has_dotted_word, &Setting::java));
  return has_dotted_word(text) && std::ranges::any_of(differing_settings, [text](const Setting& s) {
           return text.find(s.java) != std::string_view::npos;
         });
}

std::string with_settings_of(Library library, std::string_view text) {
  if (library == Library::java || !names_setting(text)) return std::string(text);
  std::string out;
  bool quoted = false;
  while (!text.empty()) {
    std::string_view word = text.substr(0, text.find_first_not_of(word_characters));
    if (word.ends_with('.')) word.remove_suffix(1);
    // A broker's message may have escaped quotes of its own.
    if (word.empty()) word = text.substr(0, text.front() == '\\' ? 2 : 1);
    text.remove_prefix(word.size());
    if (word == "\"") quoted = !quoted;
    const Setting* const setting = quoted ? nullptr : find_setting(word);
    if (setting != nullptr && !keeps_its_name(*setting, out)) {
      append_setting(out, library, *setting, word);
    } else {
      out += word;
    }
  }
  return out;
}

}  // namespace kparse::lint
