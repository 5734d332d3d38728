// SPDX-License-Identifier: MIT
#include "analysis/audit/verdict.h"

#include "analysis/common/phrases.h"

#include <algorithm>

#include "analysis/audit/libraries.h"
#include "base/support/format.h"
#include "protocol/schema/releases.h"

namespace kparse::analysis::audit {
namespace {

/// Clients do without these where a broker doesn't have them: DescribeCluster and DescribeTopicPartitions (Metadata in
/// their place), GetTelemetrySubscriptions, PushTelemetry.
constexpr bool dispensable(std::int16_t key) noexcept {
  return key == api_key::describe_cluster || key == api_key::get_telemetry_subscriptions ||
         key == api_key::push_telemetry || key == api_key::describe_topic_partitions;
}

std::optional<std::size_t> first_from(const Api& api, std::size_t from, auto test) noexcept {
  for (std::size_t r = from; r < releases().size(); ++r)
    if (test(support(api, r).stable)) return r;
  return std::nullopt;
}

/// The first release after one that took the version which doesn't.
std::optional<std::size_t> first_refusing(const Api& api, int version) noexcept {
  const auto taken = first_from(api, 0, [&](Versions v) { return v.has(version); });
  return first_from(api, taken.value_or(0), [&](Versions v) { return v.empty() ? taken.has_value() : v.lo > version; });
}

/// Or later. Confluent's builds count four ahead.
bool is_java_4(const Identity& who) noexcept {
  const std::string& v = who.software_version;
  return who.software == "apache-kafka-java" &&
         compare_versions(v, v.ends_with("-ccs") || v.ends_with("-ce") ? "8" : "4") >= 0;
}

}  // namespace

std::string_view name_of(Verdict v) noexcept {
  switch (v) {
    case Verdict::ok: return "ok";
    case Verdict::unknown: return "unknown";
    case Verdict::refused: break;
  }
  return "refused";
}

std::string_view line_of(std::size_t release) noexcept {
  const std::string_view name = releases()[release];
  if (name.starts_with("0.")) return name.substr(0, name.find('.', name.find('.', 2) + 1));
  return name.substr(0, name.find_first_of(".-", name.find('.') + 1));
}

std::span<const std::size_t> judged_releases() {
  static const std::vector<std::size_t> all = [] {
    std::vector<std::size_t> v;
    const std::size_t first = find_release("3.0").value_or(0), last = current_release();
    for (std::size_t r = first; r <= last; ++r) v.push_back(r);
    return v;
  }();
  return all;
}

Judged judge(const Call& call, bool negotiates, std::size_t release) noexcept {
  if (call.api_key == key_raw_gssapi) {
    const auto gone = find_release("4.0");
    return release < gone ? Judged{} : Judged{.verdict = Verdict::refused, .reason = Reason::api_gone, .since = gone};
  }
  const Api* api = find_api(call.api_key);
  if (!api) return {.verdict = Verdict::unknown, .reason = Reason::not_known, .since = std::nullopt};
  // An ApiVersions that is too new is answered in version 0 (KIP-511); version 0 is never dropped.
  if (call.api_key == kparse::api_key::api_versions) return {};
  const Versions takes = support(*api, release).stable;
  const int version = call.version;
  if (takes.empty()) {
    const auto had = first_from(*api, 0, [](Versions v) { return !v.empty(); });
    if (!had) return {.verdict = Verdict::unknown, .reason = Reason::not_known, .since = std::nullopt};
    if (*had < release)
      return {.verdict = Verdict::refused, .reason = Reason::api_gone, .since = first_refusing(*api, version)};
    if ((negotiates || !call.start_seen) && dispensable(api->key)) return {};
    return {.verdict = Verdict::refused, .reason = Reason::api_missing, .since = had};
  }
  if (version < takes.lo) {
    const auto since = first_refusing(*api, version);
    if (negotiates && call.brokers_limit)
      return {.verdict = Verdict::unknown, .reason = Reason::brokers_limit, .since = since};
    return {.verdict = Verdict::refused, .reason = Reason::too_old, .since = since};
  }
  if (version > takes.hi && !negotiates) {
    const auto since = first_from(*api, release, [&](Versions v) { return v.has(version); });
    if (!since) return {.verdict = Verdict::unknown, .reason = Reason::not_known, .since = std::nullopt};
    if (!call.start_seen) return {.verdict = Verdict::unknown, .reason = Reason::start_unseen, .since = since};
    return {.verdict = Verdict::refused, .reason = Reason::too_new, .since = since};
  }
  return {};
}

Judged judge(const Call& call, const Client& client, std::size_t release) noexcept {
  const Judged j = judge(call, client.negotiates, release);
  static const std::optional<std::size_t> javas_floor = find_release("2.1");
  if (j.verdict == Verdict::ok && release < javas_floor && is_java_4(client.who))
    return {.verdict = Verdict::refused, .reason = Reason::clients_floor, .since = javas_floor};
  return j;
}

bool is_refused_by_4_0_0_only(const Call& call) noexcept {
  return call.api_key == api_key::join_group && call.version < 2;
}

Judged judge(const Call& call, const Client& client, const Target& target) noexcept {
  const bool first_of_4 = target.name == "4.0.0" || target.name.starts_with("4.0.0-");
  if (!first_of_4 || !is_refused_by_4_0_0_only(call)) return judge(call, client, target.release);
  if (client.negotiates && call.brokers_limit)
    return {.verdict = Verdict::unknown, .reason = Reason::brokers_limit, .since = target.release};
  return {.verdict = Verdict::refused, .reason = Reason::restored_later, .since = target.release};
}

Target::Target(std::size_t index, std::string_view named)
    : release(index), name(named.empty() ? line_of(index) : named.substr(named.starts_with('v') ? 1 : 0)) {}

Verdict verdict_of(const Client& client, std::size_t release) noexcept {
  Verdict v = Verdict::ok;
  for (const auto& [key, call] : client.calls) v = std::max(v, judge(call, client, release).verdict);
  return v;
}

std::string_view name_of_call(std::int16_t key) noexcept {
  return key == key_raw_gssapi ? "GSSAPI without SaslHandshake" : name_of_api(key);
}

std::string reason_text(const Call& call, const Judged& judged, std::size_t release) {
  const Api* api = find_api(call.api_key);
  const auto since = judged.since ? line_of(*judged.since) : std::string_view("?");
  switch (judged.reason) {
    case Reason::none: break;
    case Reason::too_old:
      return format_text("{} requires v{} or later{}", line_of(release), support(*api, release).stable.lo,
                         since == line_of(release) ? "" : format_text(" (this version was removed in {})", since));
    case Reason::api_gone: return format_text("removed in {}", since);
    case Reason::api_missing: return format_text("not in {}; available in {}", line_of(release), since);
    case Reason::too_new: return format_text("{} supports at most v{}, and the client does not negotiate versions", line_of(release), support(*api, release).stable.hi);
    case Reason::brokers_limit: return "this is the current broker's newest version: the client may support later ones";
    case Reason::start_unseen:
      return format_text("{} supports at most v{}; the client may have negotiated versions outside the capture",
                         line_of(release), support(*api, release).stable.hi);
    case Reason::clients_floor:
      return format_text("this client requires Kafka {} or later", since);
    case Reason::restored_later: return "4.0.0 requires v2 or later; 4.0.1 supports this version again";
    case Reason::not_known: return "this version is unknown to kparse";
  }
  return {};
}

}  // namespace kparse::analysis::audit
