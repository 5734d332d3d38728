// SPDX-License-Identifier: MIT
#include "analysis/findings/report_form.h"
#include "options/lint/baseline.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <new>
#include <optional>

#include <rapidjson/document.h>
#include <rapidjson/error/en.h>

#include "base/support/format.h"
#include "kparse/convert.h"
#include "kparse/json.h"
#include "kparse/schema.h"
#include "kparse/version.h"
#include "process/whole_file.h"

namespace kparse::findings {
namespace {

using analysis::FindingParts;

constexpr int baseline_version = 2;

std::string text_of(const rapidjson::Value& object, const char* name) {
  const auto member = object.FindMember(name);
  if (member == object.MemberEnd() || !member->value.IsString()) return {};
  return {member->value.GetString(), member->value.GetStringLength()};
}

/// Empty if the member is there and is not an integer.
std::optional<int> integer_of(const rapidjson::Value& object, const char* name, int if_absent) {
  const auto member = object.FindMember(name);
  if (member == object.MemberEnd()) return if_absent;
  return member->value.IsInt() ? std::optional(member->value.GetInt()) : std::nullopt;
}

void add_text(JsonWriter& json, std::string_view name, std::string_view value) {
  if (value.empty()) return;
  json.key(name);
  json.string(value);
}

/// An entry as it is written. Entries are compared in this form too, because JSON replaces invalid UTF-8.
/// An accepted injected fault must not hide the same finding from a real broker.
bool is_harmless(const Finding& f) noexcept { return f.harmless || f.unproven || f.injected; }

std::string entry_text(const FindingParts& parts, std::string_view message = {}, bool harmless = false) {
  JsonWriter json;
  json.begin_object();
  add_text(json, "rule", parts.rule);
  add_text(json, "client", parts.client);
  add_text(json, "api", parts.api);
  add_text(json, "topic", parts.topic);
  add_text(json, "group", parts.group);
  if (parts.error_code != 0) {
    json.key("errorCode");
    json.integer(parts.error_code);
  }
  add_text(json, "cause", parts.cause);
  if (harmless) {
    json.key("harmless");
    json.boolean(true);
  }
  add_text(json, "message", message);
  json.end_object();
  if (!json.ok()) throw std::bad_alloc();
  return std::string(json.view());
}

std::string version_1_key(FindingParts parts) {
  parts.error_code = 0;
  parts.cause.clear();
  return entry_text(parts);
}

/// The error code that a version 1 message names, or 0. Those messages have "NAME (6)", "unknown error (999)" or
/// "(NAME)". A name in any other form is quoted from the capture, such as a topic or a reason for a rebalance.
int error_code_in(std::string_view message) {
  for (std::size_t at = message.find('('); at != message.npos; at = message.find('(', at + 1)) {
    const std::string_view before = message.substr(0, at), after = message.substr(at + 1);
    int code = 0;
    const auto [end, failed] = std::from_chars(after.data(), after.data() + after.size(), code);
    if (failed == std::errc{} && after.substr(static_cast<std::size_t>(end - after.data())).starts_with(')')) {
      const std::string_view name = error_name(code);
      if (before.ends_with(" unknown error ") || (!name.empty() && before.ends_with(format_text(" {} ", name))))
        return code;
    } else if (before.ends_with(" is gone ")) {  // KP-SESSION-ERR
      for (int known = 1; !error_name(known).empty(); ++known)
        if (after == format_text("{}).", error_name(known))) return known;
    }
  }
  return 0;
}

}  // namespace

std::string Baseline::read(const std::string& file) {
  std::string text;
  if (std::string why = cli::read_whole(file, text); !why.empty()) return why;
  rapidjson::Document document;
  document.Parse<rapidjson::kParseIterativeFlag>(text.data(), text.size());
  if (document.HasParseError())
    return format_text("invalid JSON at byte {}: {}", document.GetErrorOffset(),
                       rapidjson::GetParseError_En(document.GetParseError()));
  const rapidjson::Value& root = document;
  if (!root.IsObject()) return "not a lint baseline: it is not a JSON object";
  const std::optional<int> version = integer_of(root, "schemaVersion", 1);
  if (!version || *version < 1) return "not a lint baseline: 'schemaVersion' is not a positive integer";
  if (*version > baseline_version)
    return format_text("the baseline has format version {}, and this kparse reads up to {}", *version, baseline_version);
  const auto findings = root.FindMember("findings");
  if (findings == root.MemberEnd() || !findings->value.IsArray()) return "not a lint baseline: it has no 'findings' list";
  for (const rapidjson::Value& f : findings->value.GetArray()) {
    if (!f.IsObject() || text_of(f, "rule").empty()) return "not a lint baseline: an entry has no 'rule'";
    const std::optional<int> error_code = integer_of(f, "errorCode", 0);
    if (!error_code) return "not a lint baseline: an 'errorCode' is not an integer";
    const FindingParts parts{text_of(f, "rule"),  text_of(f, "client"), text_of(f, "api"),  text_of(f, "topic"),
                             text_of(f, "group"), *error_code,          text_of(f, "cause")};
    if (const auto id = uuid_from_text(parts.topic)) unnamed_.emplace(parts.topic, *id);
    if (*version == 1) {
      version_1_[version_1_key(parts)].insert(error_code_in(text_of(f, "message")));
    } else {
      const auto harmless = f.FindMember("harmless");
      (harmless != f.MemberEnd() && harmless->value.IsTrue() ? harmless_ : known_).insert(entry_text(parts));
    }
  }
  return {};
}

void Baseline::name_topics(const analysis::TopicNames& names) {
  std::erase_if(unnamed_, [&](const auto& topic) {
    const auto name = names.find(topic.second);
    if (name != names.end()) ids_by_name_.emplace(name->second, topic.first);
    return name != names.end();
  });
}

void Baseline::name_topics(const Cluster& cluster) {
  analysis::TopicNames names;
  for (const auto& [text, id] : unnamed_)
    if (const std::string_view name = cluster.topic_name(id.data()); !name.empty()) names.emplace(id, name);
  name_topics(names);
}

bool Baseline::has(const Finding& f) const {
  const auto [first, last] = ids_by_name_.equal_range(f.topic);
  return has_entry(f, f.topic) || std::any_of(first, last, [&](const auto& id) { return has_entry(f, id.second); });
}

bool Baseline::has_entry(const Finding& f, const std::string& topic) const {
  FindingParts parts = analysis::parts_of(f);
  parts.topic = topic;
  return has_entry(f, parts) || std::ranges::any_of(f.aliases, [&](const Finding::Alias& alias) {
           parts.rule = alias.rule;
           parts.api = alias.api;
           parts.cause = alias.cause;
           return has_entry(f, parts);
         });
}

bool Baseline::has_entry(const Finding& f, const FindingParts& parts) const {
  const std::string entry = entry_text(parts);
  if (known_.contains(entry) || (is_harmless(f) && harmless_.contains(entry))) return true;
  const auto old = version_1_.find(version_1_key(parts));
  return old != version_1_.end() && (old->second.contains(0) || old->second.contains(f.error_code));
}

std::string baseline_text(std::span<const Finding> findings) {
  std::map<std::string, const Finding*> sorted;
  for (const Finding& f : findings) {
    const Finding*& entry = sorted[fingerprint(f)];
    if (!entry || (is_harmless(*entry) && !is_harmless(f))) entry = &f;
  }
  std::string text = format_text("{{\"schemaVersion\":{},\"kparse\":\"{}\",\"findings\":[", baseline_version, KPARSE_VERSION_STRING);
  bool first = true;
  for (const auto& [key, f] : sorted) {
    text += first ? "\n" : ",\n";
    first = false;
    text += entry_text(analysis::parts_of(*f), analysis::report_message_of(*f), is_harmless(*f));
  }
  return text + "\n]}\n";
}

}  // namespace kparse::findings
