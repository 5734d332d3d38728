// SPDX-License-Identifier: MIT
// SARIF 2.1.0 (OASIS, March 2020): what code scanning and editors show. A place is a logical location in an
// artifact. GitHub also requires a region, so the packet number stands in for a line number.
#include <algorithm>
#include <map>

#include "analysis/findings/findings_out.h"
#include "analysis/findings/fingerprint.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "analysis/render/human.h"
#include "kparse/version.h"
#include "kparse/json.h"
#include "platform/paths.h"

namespace kparse::analysis {
namespace {

void text(JsonWriter& json, std::string_view name, std::string_view value) {
  json.key(name);
  json.string(value);
}

void number(JsonWriter& json, std::string_view name, std::int64_t value) {
  json.key(name);
  json.integer(value);
}

std::string_view level(Severity s) {
  switch (s) {
    case Severity::error: return "error";
    case Severity::warning: return "warning";
    case Severity::notice: return "note";
    case Severity::info: break;
  }
  return "none";
}

/// RFC 3986: what isn't unreserved is percent-encoded; "/" parts stay.
std::string uri_of(std::string_view file) {
  if (file == "-") return "stdin";
  std::string uri;
  if (platform::root_of(file).find(':') == 1) {  // A drive letter.
    uri = format_text("file:///{}", file.substr(0, 2));
    file.remove_prefix(2);
  }
  for (const char byte : file) {
    const unsigned char c = platform::is_separator(byte) ? '/' : byte;
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '.' ||
                       c == '_' || c == '~' || c == '/';
    if (plain)
      uri += static_cast<char>(c);
    else
      uri += format_text("%{:02X}", c);
  }
  return uri;
}

/// FNV-1a: a short name for a fingerprint.
std::string hash_of(std::string_view bytes) {
  std::uint64_t h = 14695981039346656037u;
  for (const unsigned char c : bytes) h = (h ^ c) * 1099511628211u;
  return format_text("{:016x}", h);
}

void message(JsonWriter& json, std::string_view name, std::string_view value) {
  json.key(name);
  json.begin_object();
  text(json, "text", value);
  json.end_object();
}

void rule(JsonWriter& json, const RuleInfo& r) {
  json.begin_object();
  text(json, "id", r.id);
  message(json, "shortDescription", for_any_client(r.why));
  message(json, "fullDescription", r.condition);
  message(json, "help", for_any_client(r.fix));
  json.key("defaultConfiguration");
  json.begin_object();
  text(json, "level", level(r.severity));
  json.end_object();
  json.key("properties");
  json.begin_object();
  text(json, "severity", name_of(r.severity));
  text(json, "scope", name_of(r.scope));
  text(json, "sources", r.sources);
  json.end_object();
  json.end_object();
}

/// The URIs of the captures. SARIF forbids duplicates, so a file that was named twice is listed once.
class Artifacts {
 public:
  explicit Artifacts(const std::vector<std::string>& captures) {
    std::map<std::string, std::size_t> seen;
    for (const std::string& capture : captures) {
      const auto [entry, is_new] = seen.try_emplace(uri_of(capture), uris_.size());
      if (is_new) uris_.push_back(entry->first);
      index_of_file_.push_back(static_cast<std::int64_t>(entry->second));
    }
  }
  [[nodiscard]] const std::vector<std::string>& uris() const noexcept { return uris_; }
  /// -1, which is SARIF's "unknown", for a file without a name.
  [[nodiscard]] std::int64_t index(const Stamp& at) const noexcept {
    return at.file < index_of_file_.size() ? index_of_file_[at.file] : -1;
  }

 private:
  std::vector<std::string> uris_;
  std::vector<std::int64_t> index_of_file_;
};

void region(JsonWriter& json, const Stamp& at) {
  const std::int64_t line = std::max<std::int64_t>(static_cast<std::int64_t>(at.packet), 1);
  json.key("region");
  json.begin_object();
  number(json, "startLine", line);
  number(json, "startColumn", 1);
  number(json, "endLine", line);
  number(json, "endColumn", 1);
  json.end_object();
}

/// `id` numbers the related locations from 1, which also keeps them distinct. It is 0 for the primary location.
void location(JsonWriter& json, std::size_t id, const Stamp& at, const Finding& f, const Found& found,
              const Artifacts& artifacts) {
  json.begin_object();
  if (id > 0) number(json, "id", static_cast<std::int64_t>(id));
  json.key("physicalLocation");
  json.begin_object();
  json.key("artifactLocation");
  json.begin_object();
  text(json, "uri", uri_of(found.capture(at)));
  number(json, "index", artifacts.index(at));
  json.end_object();
  region(json, at);
  json.end_object();
  json.key("logicalLocations");
  json.begin_array();
  json.begin_object();
  text(json, "name", format_text("packet {}", at.packet));
  // The packets of a contradiction are often on different connections.
  const bool in_conversation = f.in_conversation && (id == 0 || lint::evidence_of(f) == nullptr);
  text(json, "fullyQualifiedName",
       in_conversation ? format_text("conversation {}/packet {}", f.conversation, at.packet)
                       : format_text("packet {}", at.packet));
  text(json, "kind", "packet");
  json.end_object();
  json.end_array();
  json.end_object();
}

/// `hashes` counts the fingerprints so far. GitHub merges results whose primaryLocationLineHash is equal.
void result(JsonWriter& json, const Finding& f, std::size_t rule_index, const Found& found, const Artifacts& artifacts,
            std::map<std::string, std::size_t>& hashes) {
  json.begin_object();
  text(json, "ruleId", f.rule->id);
  number(json, "ruleIndex", static_cast<std::int64_t>(rule_index));
  text(json, "kind", f.severity() == Severity::info ? "informational" : "fail");
  text(json, "level", level(f.severity()));
  message(json, "message", marked_message(f));
  json.key("locations");
  json.begin_array();
  const std::vector<Stamp> packets = packets_of(f);
  location(json, 0, packets.front(), f, found, artifacts);
  json.end_array();
  if (packets.size() > 1) {
    json.key("relatedLocations");
    json.begin_array();
    for (std::size_t i = 1; i < packets.size(); ++i) location(json, i, packets[i], f, found, artifacts);
    json.end_array();
  }
  number(json, "occurrenceCount", static_cast<std::int64_t>(f.count));
  json.key("partialFingerprints");
  json.begin_object();
  const std::string hash = hash_of(fingerprint(f));
  text(json, "kparse/v2", hash);
  // A dismissed alert about a harmless finding must not hide a harmful one.
  const std::string line_hash = f.injected ? hash_of(hash + "injected") : f.harmless || f.unproven ? hash_of(hash + "harmless") : hash;
  text(json, "primaryLocationLineHash", format_text("{}:{}", line_hash, ++hashes[line_hash]));
  json.end_object();
  json.key("properties");
  json.begin_object();
  text(json, "severity", name_of(f.severity()));
  text(json, "time", rfc3339(f.places.front().time_ns));
  const auto given = [&](std::string_view name, std::string_view value) {
    if (!value.empty()) text(json, name, value);
  };
  given("client", f.client);
  given("proxied", f.proxied);
  given("clientId", f.client_id);
  given("server", f.server);
  given("api", f.api);
  given("topic", f.topic);
  if (found.inferred != nullptr && found.inferred->names.contains(f.topic)) {
    json.key("nameInferred");
    json.boolean(true);
  }
  given("group", f.group);
  if (f.partition >= 0) number(json, "partition", f.partition);
  if (f.injected) {
    json.key("injected");
    json.boolean(true);
  }
  json.end_object();
  json.end_object();
}

// JSON (lint): `--format sarif` writes SARIF 2.1.0.
// - The packet number is the `startLine` of the `region`, which GitHub requires.
// - Notices have the level `"note"`, and infos are `"informational"`. `injected` and `nameInferred` are among the `properties`.
// - Full tables and the reason for an inconclusive result are `toolExecutionNotifications`.
// - The fingerprints `"kparse/v2"` and `"primaryLocationLineHash"` are as stable as a baseline.
void write_run(JsonWriter& json, const Found& found, const CheckResult& check) {
  // The rules that speak, by id.
  const auto by_id = [](const RuleInfo* a, const RuleInfo* b) { return a->id < b->id; };
  std::vector<const RuleInfo*> rules;
  for (const Finding& f : found.all.findings) rules.push_back(f.rule);
  sort_rows(rules, by_id);
  rules.erase(std::unique(rules.begin(), rules.end()), rules.end());

  json.begin_object();
  json.key("tool");
  json.begin_object();
  json.key("driver");
  json.begin_object();
  text(json, "name", "kparse");
  text(json, "version", KPARSE_VERSION_STRING);
  text(json, "semanticVersion", KPARSE_VERSION_STRING);
  json.key("rules");
  json.begin_array();
  for (const RuleInfo* r : rules) rule(json, *r);
  json.end_array();
  json.end_object();
  json.end_object();
  json.key("artifacts");
  json.begin_array();
  const Artifacts artifacts(found.captures);
  for (const std::string& uri : artifacts.uris()) {
    json.begin_object();
    json.key("location");
    json.begin_object();
    text(json, "uri", uri);
    json.end_object();
    json.end_object();
  }
  json.end_array();
  json.key("results");
  json.begin_array();
  std::map<std::string, std::size_t> hashes;
  for (const Finding& f : found.all.findings) {
    const auto at = std::lower_bound(rules.begin(), rules.end(), f.rule, by_id);
    result(json, f, static_cast<std::size_t>(at - rules.begin()), found, artifacts, hashes);
  }
  json.end_array();
  std::vector<std::string> more = unsaid(found.all);
  if (!check.doubt.empty() && !skipped_batches(found.all).starts_with(check.doubt))
    more.push_back("The result is inconclusive: " + check.doubt + ".");
  if (!more.empty()) {
    json.key("invocations");
    json.begin_array();
    json.begin_object();
    json.key("executionSuccessful");
    json.boolean(true);
    json.key("toolExecutionNotifications");
    json.begin_array();
    for (const std::string& what : more) {
      json.begin_object();
      text(json, "level", "warning");
      message(json, "message", what);
      json.end_object();
    }
    json.end_array();
    json.end_object();
    json.end_array();
  }
  text(json, "columnKind", "utf16CodeUnits");
  json.end_object();
}

}  // namespace

void write_sarif(Output& out, const std::vector<Found>& runs, const CheckResult& check) {
  JsonWriter json;
  json.begin_object();
  text(json, "$schema", "https://json.schemastore.org/sarif-2.1.0.json");
  text(json, "version", "2.1.0");
  json.key("runs");
  json.begin_array();
  for (const Found& found : runs) write_run(json, found, check);
  json.end_array();
  json.end_object();
  json.newline();
  if (!json.ok()) throw_no_memory();
  out.write(json.view());
}

}  // namespace kparse::analysis
