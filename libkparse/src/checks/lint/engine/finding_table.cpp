// SPDX-License-Identifier: MIT
#include "checks/lint/engine/finding_table.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <tuple>

#include "base/support/sort_rows.h"
#include "kparse/convert.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/place_index.h"

namespace kparse::lint {
namespace {

bool before(const Stamp& a, const Stamp& b) noexcept {
  return std::tie(a.time_ns, a.file, a.packet) < std::tie(b.time_ns, b.file, b.packet);
}

/// Findings about what one client, group or topic does hold wherever it does it.
bool beyond_connections(RuleScope s) noexcept {
  return s == RuleScope::client || s == RuleScope::group || s == RuleScope::topic;
}

/// Finding::Folding::peak is a whole number, and some peaks are ratios.
constexpr double peak_scale = 1000;

void rename_topic(Finding& f, std::string_view name) {
  Text shown;
  shown << Quoted{name, 249};
  const std::string quoted = std::move(shown).take();
  for (std::string* const message : {&f.message, &f.report_message})
    if (const std::size_t at = message->find(f.topic); at != message->npos && !message->empty())
      message->replace(at, f.topic.size(), quoted);
  f.topic = name;
}

/// ContentRule reports fetched records only while it knows no producer, who may show later or under the topic's id.
void drop_fetched_copies(std::vector<Finding>& all) {
  std::set<std::pair<std::string_view, std::string>> of_client;
  for (const Finding& f : all)
    if (!f.folding.any_client && !f.topic.empty()) of_client.emplace(f.rule->id, f.topic);
  std::erase_if(all, [&](const Finding& f) {
    return f.folding.any_client && f.cause == "fetched" && of_client.contains({f.rule->id, f.topic});
  });
}

}  // namespace

template <class F>
std::size_t FindingTable::drop(std::size_t most, const F& is_dropped) {
  constexpr std::size_t gone = SIZE_MAX;
  std::vector<std::size_t> moved(rows_.size());
  std::size_t dropped = 0, kept = 0;
  for (std::size_t i = rows_.size(); i-- > 0 && dropped < most;) {
    if (!is_dropped(rows_[i])) continue;
    moved[i] = gone;
    left_out_ += rows_[i].finding.count;
    ++dropped;
  }
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    if (moved[i] == gone) continue;
    if (kept != i) rows_[kept] = std::move(rows_[i]);
    moved[i] = kept++;
  }
  rows_.resize(kept);
  std::erase_if(places_, [&](const auto& place) { return moved[place.second] == gone; });
  for (auto& [key, row] : places_) row = moved[row];
  recent_ = {};
  last_ = rows_.size();
  return dropped;
}

bool FindingTable::make_room(Severity severity) {
  while (!displaced_ || severity > *displaced_) {
    if (rows_.size() < limit_) return true;
    // Many rows go at once, because that takes a pass over the table.
    if (!displaced_)
      displaced_ = Severity::info;
    else if (drop(limit_ / 16 + 1, [this](const Row& r) { return r.finding.severity() == displaced_; }) == 0)
      displaced_ = static_cast<Severity>(static_cast<int>(*displaced_) + 1);
  }
  return false;
}

void FindingTable::expire(model::Expiry& expiry) {
  if (!model::Expiry::is_filling(rows_.size(), limit_)) return;
  const std::size_t dropped = drop(SIZE_MAX, [&](const Row& r) { return r.last_ns < expiry.before_ns(); });
  if (dropped > 0) displaced_.reset();
  expiry.dropped += dropped;
}

inline bool FindingTable::again(std::size_t row, const Place& p, const Stamp& at) {
  Finding& f = rows_[row].finding;
  f.count += p.count;
  if (f.places.size() < Finding::max_places && f.places.back() != at) f.places.push_back(at);
  last_ = row;
  rows_[row].last_ns = at.time_ns;
  if (p.peak <= rows_[row].peak && !p.renewed) return false;
  rows_[row].peak = std::max(rows_[row].peak, p.peak);
  f.error_code = p.error_code;
  return true;
}

void FindingTable::withdraw(const std::string& key) {
  const auto known = places_.find(key);
  if (known == places_.end() || --rows_[known->second].finding.count > 0) return;
  places_.erase(known);
  recent_ = {};
}

void FindingTable::set_outcome(std::uint64_t order, std::string_view outcome, bool may_be_stored) {
  const auto row = std::ranges::lower_bound(rows_, order, {}, [](const Row& r) -> std::uint64_t { return r.finding.order; });
  if (row == rows_.end() || row->finding.order != order) return;
  for (std::string* const message : {&row->finding.message, &row->finding.report_message})
    if (message->size() > row->outcome_size) message->replace(message->size() - row->outcome_size, message->npos, outcome);
  row->outcome_size = outcome.size();
  row->may_be_stored = may_be_stored;
}

bool FindingTable::add(const RuleInfo& rule, int number, const Place& p, const Conn* conn, std::string_view api,
                       const Stamp& at) {
  if (p.proves || (!p.any_client && (!conn || p.witness || !conn->from)))
    return look_up(rule, number, p, conn, api, at);
  const std::uint64_t client = p.any_client ? anybody : first_client + conn->from->number;
  Recent& recent = recent_[(cache_place(p.topic, recent_bits) + 61 * client + 7 * p.cause.size() + number) % recent_.size()];
  if (recent.client == client) {
    const Row& r = rows_[recent.row];
    if (r.number == number && same_name(r.finding.topic, p.topic) && r.finding.group == p.group && r.cause == p.cause &&
        r.finding.harmless == p.harmless && r.finding.injected == p.injected && r.finding.unproven == p.unproven)
      return again(recent.row, p, at);
  }
  const bool first = look_up(rule, number, p, conn, api, at);
  if (last()) recent = {client, static_cast<std::uint32_t>(last_)};
  return first;
}

bool FindingTable::look_up(const RuleInfo& rule, int number, const Place& p, const Conn* conn, std::string_view api,
                           const Stamp& at) {
  key_.assign(1, static_cast<char>(number));
  const auto part = [this](std::string_view s) {
    key_ += s;
    key_ += '\0';
  };
  const Witness* const w = p.witness;
  if (!p.any_client && w) {
    part(without_port(w->client));
    part(w->client_id);
  } else if (!p.any_client && conn) {
    part(conn->client_host());
    part(conn->client_id);
  }
  part(p.topic);
  part(p.group);
  part(p.cause);
  if (p.harmless) key_ += 'h';
  if (p.injected) key_ += 'i';
  if (p.proves) withdraw(key_ + 'u');
  if (p.unproven) key_ += 'u';
  if (const auto known = places_.find(key_); known != places_.end()) return again(known->second, p, at);
  if (!make_room(p.harmless ? Severity::info : p.unproven ? Severity::notice : rule.severity)) {
    left_out_ += p.count;
    last_ = rows_.size();
    return false;
  }
  last_ = rows_.size();
  places_.emplace(key_, last_);
  Row& r = rows_.emplace_back();
  r.number = number;
  r.peak = p.peak;
  r.last_ns = at.time_ns;
  r.any_client = p.any_client;
  r.renewed = p.renewed;
  r.cause = p.cause;
  r.instead = p.instead ? p.instead : &rule.instead;
  Finding& f = r.finding;
  f.rule = &rule;
  f.order = added_++;
  f.count = p.count;
  f.places.push_back(at);
  if (p.evidence) f.places.push_back(*p.evidence);
  f.api = p.api.empty() ? api : p.api;
  f.topic = p.topic;
  f.group = p.group;
  f.partition = p.partition;
  f.error_code = p.error_code;
  f.harmless = p.harmless;
  f.injected = p.injected;
  f.unproven = p.unproven;
  f.cause = p.stable_cause.value_or(p.cause);
  if (w) {
    f.in_conversation = true;
    f.conversation = w->conversation;
    f.client = w->client;
    f.server = w->server;
    f.client_id = w->client_id;
    r.host = without_port(w->client);
  } else if (conn) {
    f.in_conversation = true;
    f.conversation = conn->number;
    f.client = conn->client();
    f.server = conn->server();
    f.client_id = conn->client_id;
    r.host = conn->client_host();
  }
  // A finding names the client in a PROXY protocol header. If the header has no valid address, it names the proxy,
  // without a warning.
  const std::string_view proxy = w ? w->proxy : conn ? conn->proxy() : std::string_view{};
  if (!proxy.empty()) f.proxied = std::exchange(f.client, proxy);
  return true;
}

namespace {

/// Which of a rule's findings a set has.
enum class Among : std::uint8_t { all, no_connection, connection, client, client_everywhere };
/// The rule, whether they are injected, and the connection, or the host and the client id, as far as `Among` needs them.
using FindingSet = std::tuple<int, bool, Among, std::uint64_t, std::string_view, std::string_view>;

FindingSet set_of(int rule, bool injected, Among among, const Finding& f, std::string_view host) {
  if (among >= Among::client) return {rule, injected, among, 0, host, f.client_id};
  return {rule, injected, among, among == Among::connection ? f.conversation : 0, {}, {}};
}

std::string client_of(const std::string& host, const Finding& f) { return host + '\0' + f.client_id; }

}  // namespace

// Of the rules that are named as better, at most a few: found by what has to be the same, since a capture may have as
// many findings as connections.
std::vector<char> FindingTable::explained() const {
  std::vector<char> better(max_rules);
  for (const Row& r : rows_)
    for (const std::string_view id : *r.instead)
      if (const int n = rule_number(id); n >= 0) better[static_cast<std::size_t>(n)] = true;
  std::map<FindingSet, std::uint32_t> sets;
  PlaceIndex places;
  for (const Row& r : rows_) {
    // A black hole that is only suspected must not hide the retransmissions and missing responses that were measured.
    const bool is_suspicion = r.finding.unproven && r.finding.rule->id == "KP-MTU";
    if (!better[static_cast<std::size_t>(r.number)] || r.may_be_stored || is_suspicion) continue;
    const Finding& f = r.finding;
    const auto add = [&](Among among) {
      const auto next = static_cast<std::uint32_t>(sets.size());
      places.add(sets.try_emplace(set_of(r.number, f.injected, among, f, r.host), next).first->second, f.topic, f.group);
    };
    add(Among::all);
    add(f.in_conversation ? Among::connection : Among::no_connection);
    if (f.in_conversation) add(beyond_connections(f.rule->scope) ? Among::client_everywhere : Among::client);
  }
  places.sort();
  std::vector<char> gone(rows_.size());
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const Finding& b = rows_[i].finding;
    for (const std::string_view id : *rows_[i].instead) {
      const int n = rule_number(id);
      const auto in_set = [&](bool injected, Among among) {
        const auto set = sets.find(set_of(n, injected, among, b, rows_[i].host));
        return set != sets.end() && places.any_agrees(set->second, b.topic, b.group);
      };
      const auto is = [&](Among among) { return in_set(false, among) || (b.injected && in_set(true, among)); };
      gone[i] = !b.in_conversation ? is(Among::all)
                                   : is(Among::no_connection) || is(Among::connection) || is(Among::client_everywhere) ||
                                         (beyond_connections(b.rule->scope) && is(Among::client));
      if (gone[i]) break;
    }
  }
  return gone;
}

void FindingTable::name_topics(const TopicNames& names) {
  const auto late = [&](const Row& r) { return !names.learnt_since(r.finding.topic).empty(); };
  if (std::ranges::none_of(rows_, late)) return;
  places_.clear();
  for (Row& r : std::exchange(rows_, {})) {
    Finding& f = r.finding;
    if (f.unproven && f.count == 0) continue;
    if (const std::string_view name = names.learnt_since(f.topic); !name.empty()) rename_topic(f, name);
    fold(std::move(r));
  }
}

void FindingTable::fold(Row&& r) {
  Finding& f = r.finding;
  const std::string key = joined({f.rule->id, r.any_client ? "" : client_of(r.host, f), f.topic, f.group, r.cause,
                                  name_of(f.severity()), f.injected ? "i" : ""});
  const auto [place, first] = places_.try_emplace(key, rows_.size());
  if (first) return rows_.push_back(std::move(r));
  Row& kept = rows_[place->second];
  kept.finding.count += f.count;
  std::vector<Stamp>& places = kept.finding.places;
  // Only the evidence that the kept message names stays.
  const int named = evidence_of(kept.finding) ? 2 : 1;
  if (evidence_of(f)) f.places.erase(f.places.begin() + 1);
  places.insert(places.end(), f.places.begin(), f.places.end());
  std::stable_sort(places.begin() + named, places.end(), before);
  places.resize(std::min(places.size(), Finding::max_places));
  if (r.peak <= kept.peak && !r.renewed) return;
  kept.peak = std::max(kept.peak, r.peak);
  kept.finding.message = std::move(f.message);
  kept.finding.report_message = std::move(f.report_message);
  kept.finding.error_code = f.error_code;
}

void FindingTable::add_finished(Finding f) {
  static constexpr std::span<const std::string_view> nothing;
  Row r;
  r.number = rule_number(f.rule->id);
  r.peak = static_cast<double>(f.folding.peak) / peak_scale;
  r.any_client = f.folding.any_client;
  r.host = without_port(f.proxied.empty() ? f.client : f.proxied);
  r.cause = f.folding.key;
  r.instead = f.folding.settled ? &nothing : &f.rule->instead;
  f.order = rows_.size();
  r.finding = std::move(f);
  fold(std::move(r));
}

std::vector<Finding> FindingTable::take(bool two_clocks) {
  if (two_clocks) std::erase_if(rows_, [](const Row& r) { return needs_one_clock(r.number); });
  const std::vector<char> gone = explained();
  places_.clear();
  std::vector<Finding> all;
  all.reserve(rows_.size());
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    Row& r = rows_[i];
    if (gone[i] || (r.finding.unproven && r.finding.count == 0)) continue;
    r.finding.folding = {.key = std::move(r.cause),
                         .peak = r.peak > 0 ? static_cast<std::int64_t>(std::min(r.peak * peak_scale, 9e18)) : 0,
                         .any_client = r.any_client,
                         .settled = r.instead != &r.finding.rule->instead};
    all.push_back(std::move(r.finding));
  }
  rows_ = std::vector<Row>();  // clear() would keep the memory while the report is written
  recent_ = {};
  drop_fetched_copies(all);
  sort_rows(all, [](const Finding& a, const Finding& b) {
    if (a.severity() != b.severity()) return a.severity() > b.severity();
    if (a.places.front() != b.places.front()) return before(a.places.front(), b.places.front());
    return std::tie(a.rule->id, a.message) < std::tie(b.rule->id, b.message);
  });
  return all;
}

}  // namespace kparse::lint

namespace kparse {

std::vector<Finding> merge_findings(std::vector<Finding> findings, const Cluster& cluster) {
  std::unordered_map<std::string, std::string_view> names;
  cluster.each_topic([&](const auto& id, const std::string& name) { names.emplace(uuid_text(id.data()), name); });
  sort_rows(findings, lint::before, [](const Finding& f) { return f.places.front(); });
  const auto table = std::make_unique<lint::FindingTable>(findings.size());
  for (Finding& f : findings) {
    if (const auto named = names.find(f.topic); named != names.end()) {
      if (f.rule->id == "KP-TOPIC-ID-UNKNOWN") continue;
      lint::rename_topic(f, named->second);
    }
    table->add_finished(std::move(f));
  }
  return table->take();
}

}  // namespace kparse
