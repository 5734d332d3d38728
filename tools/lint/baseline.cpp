// SPDX-License-Identifier: MIT
#include "lint/baseline.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <rapidjson/document.h>
#include <rapidjson/error/en.h>

#include "kparse/json.h"
#include "kparse/version.h"
#include "cli/whole_file.h"
#include "analysis/findings/fingerprint.h"
#include "kparse/analysis/render.h"

namespace kparse::findings {
namespace {

std::string text_of(const rapidjson::Value& object, const char* name) {
  const auto member = object.FindMember(name);
  if (member == object.MemberEnd() || !member->value.IsString()) return {};
  return {member->value.GetString(), member->value.GetStringLength()};
}

}  // namespace

std::string Baseline::read(const std::string& file) {
  std::string text;
  if (std::string why = cli::read_whole(file, text); !why.empty()) return why;
  rapidjson::Document document;
  document.Parse(text.data(), text.size());
  if (document.HasParseError())
    return fmt::format("no JSON: {} at byte {}", rapidjson::GetParseError_En(document.GetParseError()),
                       document.GetErrorOffset());
  const rapidjson::Value& root = document;
  const auto findings = root.IsObject() ? root.FindMember("findings") : rapidjson::Value::ConstMemberIterator{};
  if (!root.IsObject() || findings == root.MemberEnd() || !findings->value.IsArray())
    return "no baseline: it has no list 'findings'";
  for (const rapidjson::Value& f : findings->value.GetArray()) {
    if (!f.IsObject() || text_of(f, "rule").empty()) return "no baseline: a finding without a rule";
    known_.insert(fingerprint(FindingParts{text_of(f, "rule"), text_of(f, "client"), text_of(f, "api"),
                                           text_of(f, "topic"), text_of(f, "group"), text_of(f, "message")}));
  }
  return {};
}

std::string baseline_text(std::span<const Finding> findings) {
  std::map<std::string, const Finding*> sorted;
  for (const Finding& f : findings) sorted.emplace(fingerprint(f), &f);
  JsonWriter json;
  std::string text = fmt::format("{{\"schemaVersion\":{},\"kparse\":\"{}\",\"findings\":[", analysis::schema_version, KPARSE_VERSION_STRING);
  bool first = true;
  for (const auto& [key, f] : sorted) {
    json.clear();
    json.begin_object();
    const auto member = [&](std::string_view name, std::string_view value) {
      if (value.empty()) return;
      json.key(name);
      json.string(value);
    };
    member("rule", f->rule->id);
    member("client", parts_of(*f).client);
    member("api", f->api);
    member("topic", f->topic);
    member("group", f->group);
    member("message", f->message);
    json.end_object();
    text += first ? "\n" : ",\n";
    first = false;
    text += json.view();
  }
  return text + "\n]}\n";
}

}  // namespace kparse::findings
