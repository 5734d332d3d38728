// SPDX-License-Identifier: MIT
// How clients use the protocol: versions, software, headers, codecs, request fields and the start of a connection.
#include <algorithm>
#include <cmath>

#include "analysis/diff/comparer.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

/// The mix of a topic's producers varies by less. A client also sends a batch uncompressed if that is smaller.
constexpr double least_share_factor = 1.5, least_share_change = 0.25;

bool overlap(const Names& a, const Names& b) {
  return std::ranges::any_of(a, [&](const std::string& name) { return b.contains(name); });
}

/// Whether both have names, but none in common.
bool replaced(const Names& a, const Names& b) { return !a.empty() && !b.empty() && !overlap(a, b); }

/// The significance is `all` if the sets share nothing, and otherwise `some`.
void add_sets(Comparer& c, const char* what, const std::string& path, const Names& a, const Names& b, Significance all,
              Significance some) {
  if (a == b) return;
  c.add({what, path, Value::of({a.begin(), a.end()}), Value::of({b.begin(), b.end()}), overlap(a, b) ? some : all});
}

/// Whether a name that only one side has is too frequent there to be missing by chance from the other.
/// `rate(figures, count)` gives the rate of a name on a side.
template <class RateOf>
bool lacks_frequent(const Comparer& c, const Counts& a, const Counts& b, const RateOf& rate) {
  return std::ranges::any_of(keys_of(a, b), [&](const std::string& name) {
    return judge(rate(c.before, entry(a, name)), rate(c.after, entry(b, name)), one_side_only) == Verdict::different;
  });
}

/// A small share must have grown from almost nothing.
bool share_differs(const Rate& a, const Rate& b) {
  const bool large = std::abs(a.value() - b.value()) >= least_share_change;
  if (!large && (a.count.total == 0 || b.count.total == 0)) return false;
  return judge(a, b, large ? least_share_factor : nearly_one_side) == Verdict::different;
}

/// For names that both sides have: adds the one whose `share(figures, count)` has changed by the largest factor.
template <class ShareOf>
void compare_mix(Comparer& c, const char* what, const std::string& prefix, const Counts& a, const Counts& b,
                 const ShareOf& share, const char* unit) {
  std::optional<Difference> largest;
  for (const auto& [name, count] : a) {
    const Rate x = share(c.before, count);
    const Rate y = share(c.after, entry(b, name));
    const double factor = factor_between(x.value(), y.value());
    if (b.contains(name) && share_differs(x, y) && (!largest || factor > largest->size))
      largest = Difference{
          what, prefix + name, Value::of(100 * x.value()), Value::of(100 * y.value()), Significance::low, factor, unit};
  }
  if (largest) c.add(std::move(*largest));
}

/// Whether a client that is on both sides has replaced all its `names(client)`.
template <class NamesOf>
bool any_client_replaced(const Comparer& c, const NamesOf& names) {
  return std::ranges::any_of(c.before.clients, [&](const auto& client) {
    return replaced(names(client.second), names(entry(c.after.clients, client.first)));
  });
}

void compare_versions(Comparer& c, const std::string& api) {
  const Counts& a = entry(c.before.apis, api).versions;
  const Counts& b = entry(c.after.apis, api).versions;
  if (a.empty() || b.empty()) return;
  const bool shared = overlap(keys_of(a), keys_of(b));
  const auto share = [&](const Figures& f, double count) {
    const Count& requests = entry(f.apis, api).requests;
    return Rate{{count, std::max(requests.burst, shared ? f.assumed_burst(count) : 1)}, requests.total};
  };
  const auto versions = [&](const ClientFigures& client) { return keys_of(entry(client.versions, api)); };
  const bool same = keys_of(a) == keys_of(b);
  if (!same && (c.scope.recordings || any_client_replaced(c, versions) || lacks_frequent(c, a, b, share))) {
    add_sets(c, "version", api, keys_of(a), keys_of(b), Significance::high, Significance::medium);
  } else {
    if (!same) c.undecided.insert(api + " versions");
    compare_mix(c, "versionShare", api + ".v", a, b, share, "% of requests");
  }
}

void compare_software(Comparer& c) {
  const auto all = [](const Figures& f) {
    Names software;
    for (const auto& client : f.clients) software.insert(client.second.software.begin(), client.second.software.end());
    return software;
  };
  const Names a = all(c.before);
  const Names b = all(c.after);
  // Only the start of a connection names the software.
  if (c.scope.from_start || (c.scope.recordings && !a.empty() && !b.empty()) ||
      any_client_replaced(c, [](const ClientFigures& client) { return client.software; })) {
    add_sets(c, "client", "software", a, b, Significance::medium, Significance::low);
  } else if (a != b) {
    c.skip("client", "The software is known only of clients that connected during a capture.");
  }
}

double records_of(const RecordFigures& records) { return records.produced.total + records.fetched.total; }

/// How many independent looks at its producers a topic's records are.
double bursts_of(const TopicFigures& topic) {
  return std::min(topic.batches,
                  std::max(topic.produced.total / topic.produced.burst, topic.fetched.total / topic.fetched.burst));
}

/// The share of a topic's records with a header, or of its batches with a codec.
struct ShareChange {
  std::string topic;
  double before, after;
};
using ShareChanges = std::map<std::string, std::vector<ShareChange>>;

ShareChanges changed_shares(const Comparer& c, Counts TopicFigures::* counts) {
  ShareChanges changes;
  for (const auto& [topic, a] : c.before.topics) {
    const TopicFigures& b = entry(c.after.topics, topic);
    if (records_of(a) == 0 || records_of(b) == 0) continue;
    const auto share = [&](const TopicFigures& of, const std::string& name) {
      const double whole = counts == &TopicFigures::codecs ? sum_of(of.codecs) : records_of(of);
      return Rate{{std::min(1.0, entry(of.*counts, name) / std::max(1.0, whole)) * bursts_of(of)}, bursts_of(of)};
    };
    for (const std::string& name : keys_of(a.*counts, b.*counts)) {
      const Rate x = share(a, name);
      const Rate y = share(b, name);
      if (share_differs(x, y)) changes[name].push_back({topic, x.value(), y.value()});
    }
  }
  return changes;
}

/// One difference for a name, with the topic where it changed most.
void add_share(Comparer& c, const char* what, const std::string& name, const std::vector<ShareChange>& changes,
               const char* unit) {
  if (changes.empty()) return;
  const auto size = [](const ShareChange& change) { return std::abs(change.after - change.before); };
  const ShareChange& largest = *std::ranges::max_element(changes, {}, size);
  const std::string others = changes.size() > 1 ? format_text(", the largest of {} changes", changes.size()) : "";
  c.add({what, name, Value::of(100 * largest.before), Value::of(100 * largest.after), Significance::medium,
         Difference::qualitative * size(largest), unit, format_text("In topic \"{}\"{}.", largest.topic, others)});
}

/// The rate of something that a part of the records have, given the count of that part and of the whole.
Rate rate_among_records(const Figures& f, double count, double whole) {
  const double burst = std::max(f.records.produced.burst, f.records.fetched.burst);
  return {{count, std::max(f.assumed_burst(count), burst * whole / std::max(1.0, records_of(f.records)))}, whole};
}

void compare_headers(Comparer& c) {
  const ShareChanges shares = changed_shares(c, &TopicFigures::headers);
  const auto rate = [](const Figures& f, const std::string& name) {
    return rate_among_records(f, entry(f.headers, name), records_of(f.records));
  };
  for (const std::string& name : keys_of(c.before.headers, c.after.headers)) {
    const bool before = c.before.headers.contains(name);
    if (before && c.after.headers.contains(name)) {
      add_share(c, "headerShare", name, entry(shares, name), "% of records");
      continue;
    }
    const bool frequent = judge(rate(c.before, name), rate(c.after, name), one_side_only) == Verdict::different;
    const bool clear = shares.contains(name) || (c.scope.shows_absence(before) && (c.scope.recordings || frequent));
    if (!c.accept(clear ? Verdict::different : Verdict::undecided, "header " + name)) continue;
    c.add({"header", name, before ? Value::text("there") : Value::nothing(),
           before ? Value::nothing() : Value::text("there"), Significance::medium});
  }
}

Counts codecs_of(const Figures& f) {
  Counts codecs;
  for (const auto& topic : f.topics)
    for (const auto& [codec, batches] : topic.second.codecs) codecs[codec] += batches;
  return codecs;
}

void compare_codecs(Comparer& c) {
  const ShareChanges shares = changed_shares(c, &TopicFigures::codecs);
  const Counts a = codecs_of(c.before);
  const Counts b = codecs_of(c.after);
  const auto rate = [](const Figures& f, double count) { return rate_among_records(f, count, sum_of(codecs_of(f))); };
  const bool frequent = c.scope.recordings || lacks_frequent(c, a, b, rate);
  const bool clear = std::ranges::any_of(keys_of(a, b), [&](const std::string& codec) {
    if (a.contains(codec) == b.contains(codec)) return false;
    return shares.contains(codec) || (frequent && c.scope.shows_absence(a.contains(codec)));
  });
  if (keys_of(a) != keys_of(b) && c.accept(clear ? Verdict::different : Verdict::undecided, "codecs"))
    return add_sets(c, "codec", "batches", keys_of(a), keys_of(b), Significance::medium, Significance::low);
  for (const auto& [codec, changes] : shares) add_share(c, "codecShare", codec, changes, "% of batches");
}

Counts seconds_by_value(const SeenValues& values) {
  Counts counts;
  for (const auto& [value, seen] : values) counts[value] = static_cast<double>(seen.seconds);
  return counts;
}

/// Whether a value that only one side has was seen in too many seconds to be missing by chance from the other.
bool lacks_frequent_value(const Comparer& c, const SeenValues& a, const SeenValues& b) {
  const auto rate = [](const Figures& f, double count) { return Rate{{count}, std::max(1.0, f.seconds)}; };
  return c.scope.traffic && lacks_frequent(c, seconds_by_value(a), seconds_by_value(b), rate);
}

bool any_client_replaced_value(const SeenValues& a, const SeenValues& b) {
  const auto by_client = [](const SeenValues& values) {
    std::map<std::string, Names> found;
    for (const auto& [value, seen] : values)
      for (const std::string& client : seen.clients) found[client].insert(value);
    return found;
  };
  const auto after = by_client(b);
  return std::ranges::any_of(by_client(a),
                             [&](const auto& client) { return replaced(client.second, entry(after, client.first)); });
}

void compare_field(Comparer& c, const std::string& path, const FieldValues& a, const FieldValues& b) {
  if (a.more || b.more) return;  // The values depend on the work, and are no setting.
  const Counts x = seconds_by_value(a.values);
  const Counts y = seconds_by_value(b.values);
  if (keys_of(x) != keys_of(y) && (c.scope.recordings || any_client_replaced_value(a.values, b.values) ||
                                   lacks_frequent_value(c, a.values, b.values)))
    return add_sets(c, "field", path, keys_of(x), keys_of(y), Significance::high, Significance::low);
  const auto share = [&](const Figures& f, double count) { return Rate{{count}, sum_of(&f == &c.before ? x : y)}; };
  if (c.scope.traffic) compare_mix(c, "fieldShare", path + "=", x, y, share, "% of the time");
}

/// Fields that only `these` have, of APIs that both sides use: their versions differ, or the field is optional.
void add_lone_fields(Comparer& c, const Profile& these, const Profile& others, bool before) {
  for (const auto& [key, field] : these.fields) {
    const auto same_api = others.fields.lower_bound({key.first, ""});
    if (others.fields.contains(key) || same_api == others.fields.end() || same_api->first.first != key.first) continue;
    const SeenValues none;
    if (!c.scope.recordings && !lacks_frequent_value(c, before ? field.values : none, before ? none : field.values))
      continue;
    const Names names = keys_of(field.values);
    const Value values = Value::of({names.begin(), names.end()});
    c.add({"field", key.first + "." + key.second, before ? values : Value::nothing(),
           before ? Value::nothing() : values, Significance::medium});
  }
}

void compare_starts(Comparer& c, const Profile& a, const Profile& b) {
  if (a.starts.empty() || b.starts.empty()) {
    const char* side = a.starts.empty() ? "old" : "new";
    return c.skip("connect", a.starts.empty() && b.starts.empty()
                                 ? "Neither capture has the start of a connection."
                                 : format_text("The {} capture has the start of no connection.", side));
  }
  if (c.scope.recordings || lacks_frequent_value(c, a.starts, b.starts)) {
    add_sets(c, "connect", "first calls of a connection", keys_of(a.starts), keys_of(b.starts), Significance::high,
             Significance::medium);
  } else if (keys_of(a.starts) != keys_of(b.starts)) {
    c.undecided.insert("the first requests of connections");
  }
}

}  // namespace

void compare_usage(Comparer& c) {
  if (!c.scope.only_topics)
    for (const auto& api : c.before.apis) compare_versions(c, api.first);
  compare_headers(c);
  compare_codecs(c);
  if (!c.scope.only_topics) compare_software(c);
}

void compare_profiles(Comparer& c, const Profile& before, const Profile& after) {
  for (const auto& [key, field] : after.fields)
    if (const auto found = before.fields.find(key); found != before.fields.end())
      compare_field(c, key.first + "." + key.second, found->second, field);
  add_lone_fields(c, before, after, true);
  add_lone_fields(c, after, before, false);
  compare_starts(c, before, after);
}

}  // namespace kparse::analysis::diff
