// SPDX-License-Identifier: MIT
// Which APIs are used, and the rates of requests, bytes and records.
#include <algorithm>
#include <cmath>
#include <string_view>

#include "analysis/diff/comparer.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

/// A workload changes by less in the course of a day, and by more only if something else runs.
constexpr double medium_rate_factor = 3, high_rate_factor = 10;
/// A rate that changed like another one, within this factor, says nothing new.
constexpr double explained_within = 1.5;
/// A client or a topic is named as the source of a change if it has this share of it.
constexpr double explaining_share = 0.3;
/// One topic or client varies more than the total does.
constexpr double least_topic_factor = 2, least_client_factor = 5;
/// The timeline has no series for clients, so their requests are assumed to come in bursts this many seconds apart.
constexpr double client_burst_seconds = 2;
/// Smaller changes that may be chance are not worth a mention.
constexpr double least_undecided_factor = 3;
/// Less is a longer name, or one more partition.
constexpr double least_size_factor = 1.5, least_size_bytes = 16;

/// The rates of one thing on both sides.
struct Change {
  double before = 0, after = 0;

  [[nodiscard]] double growth() const { return after - before; }
  [[nodiscard]] double factor() const { return factor_between(before, after); }
  [[nodiscard]] bool explains(const Change& other) const {
    return growth() * other.growth() > 0 && factor_between(factor(), other.factor()) < explained_within;
  }
};

class RateComparer {
 public:
  explicit RateComparer(Comparer& c) : c_(c) {}

  void run() {
    if (c_.scope.rate_factor > 0 && c_.scope.records()) {
      produced_ = compare_records("produced", &RecordFigures::produced);
      fetched_ = compare_records("fetched", &RecordFigures::fetched);
    }
    if (c_.scope.only_topics) return;
    for (const std::string& api : keys_of(c_.before.apis, c_.after.apis)) {
      const ApiFigures& a = entry(c_.before.apis, api);
      const ApiFigures& b = entry(c_.after.apis, api);
      if (a.requests.total == 0 || b.requests.total == 0) {
        compare_presence(api, a, b);
        continue;
      }
      if (c_.scope.rate_factor == 0 || !compare_api(api, a, b)) compare_number(api, a.requests.total, b.requests.total);
      compare_size(api, a, b);
    }
  }

 private:
  [[nodiscard]] Change per_second(double a, double b) const {
    return {Rate{{a}, c_.before.seconds}.value(), Rate{{b}, c_.after.seconds}.value()};
  }

  /// Adds the rate if it changed by more than ordinary variation, and returns it. Otherwise it returns no change.
  Change add_rate(const std::string& path, const Count& a, const Count& b, std::string_view unit,
                  double least_factor = 0) {
    const Change change = per_second(a.total, b.total);
    const Verdict verdict = c_.judge_per_second(a, b, std::max(c_.scope.rate_factor, least_factor));
    const bool worth_mention =
        change.factor() >= least_undecided_factor && unit != "bytes/s" && std::max(a.total, b.total) >= least_samples;
    if (verdict == Verdict::undecided && worth_mention) c_.undecided.insert(path);
    if (verdict != Verdict::different) return {};
    Significance significance = change.factor() >= medium_rate_factor ? Significance::medium : Significance::low;
    if (change.factor() >= high_rate_factor) significance = Significance::high;
    c_.add({"rate", path, Value::of(change.before), Value::of(change.after), significance, change.factor(),
            std::string(unit)});
    return change;
  }

  /// Names the part that has most of the last difference, and returns it.
  std::string name_source(const Change& total, std::string_view kind, const std::map<std::string, Change>& parts) {
    const auto share = [&](const auto& part) { return part.second.growth() / total.growth(); };
    const auto largest = std::ranges::max_element(parts, {}, share);
    if (largest == parts.end() || share(*largest) < explaining_share) return {};
    c_.out.differences.back().detail =
        format_text("The largest part is that of {} \"{}\": from {} to {} a second.", kind, largest->first,
                    rounded(largest->second.before), rounded(largest->second.after));
    return largest->first;
  }

  /// The rates of the topics whose identity on both sides is certain.
  [[nodiscard]] std::map<std::string, Change> topic_rates(Count RecordFigures::* copy) const {
    std::map<std::string, Change> rates;
    // By whether they are named: whether topics have records only on the old side, or only on the new one.
    bool gone[2] = {};
    bool added[2] = {};
    std::map<std::string, bool> named;
    for (const std::string& name : keys_of(c_.before.topics, c_.after.topics)) {
      const TopicFigures& a = entry(c_.before.topics, name);
      const TopicFigures& b = entry(c_.after.topics, name);
      const Change change = rates[name] = per_second((a.*copy).total, (b.*copy).total);
      named[name] = a.named || b.named;
      gone[named[name] ? 1 : 0] |= change.before > 0 && change.after == 0;
      added[named[name] ? 1 : 0] |= change.before == 0 && change.after > 0;
    }
    // A name that disappears while an id appears may be one topic, whose clients now use a newer version.
    std::erase_if(rates, [&](const auto& rate) {
      const int other_form = named[rate.first] ? 0 : 1;
      return (rate.second.after == 0 && added[other_form]) || (rate.second.before == 0 && gone[other_form]);
    });
    return rates;
  }

  Change compare_records(std::string_view name, Count RecordFigures::* copy) {
    const Change total =
        add_rate(format_text("records.{}", name), c_.before.records.*copy, c_.after.records.*copy, "records/s");
    const std::map<std::string, Change> topics = topic_rates(copy);
    const std::string source = total.growth() != 0 ? name_source(total, "topic", topics) : "";
    for (const auto& [topic, change] : topics) {
      if (topic == source || total.explains(change)) continue;
      // What is written more is also read more.
      if (copy == &RecordFigures::fetched && entry(written_, topic).explains(change)) continue;
      written_[topic] = add_rate(format_text("records.{}.{}", name, topic), entry(c_.before.topics, topic).*copy,
                                 entry(c_.after.topics, topic).*copy, "records/s", least_topic_factor);
    }
    return total;
  }

  [[nodiscard]] std::map<std::string, Change> client_rates(const std::string& api) const {
    std::map<std::string, Change> rates;
    for (const std::string& id : keys_of(c_.before.clients, c_.after.clients))
      rates[id] = per_second(sum_of(entry(entry(c_.before.clients, id).versions, api)),
                             sum_of(entry(entry(c_.after.clients, id).versions, api)));
    return rates;
  }

  void compare_presence(const std::string& api, const ApiFigures& a, const ApiFigures& b) {
    if (!c_.scope.traffic || a.requests.total == b.requests.total) return;
    if (!c_.scope.recordings) {
      const bool judged = c_.scope.rate_factor > 0;
      if (!c_.accept(judged ? c_.judge_per_second(a.requests, b.requests, one_side_only) : Verdict::undecided, api))
        return;
    }
    c_.add({"api", api, Value::of(a.requests.total), Value::of(b.requests.total), Significance::high,
            Difference::qualitative, "requests"});
    const Change total = per_second(a.requests.total, b.requests.total);
    if (!c_.scope.recordings) name_source(total, "client", client_rates(api));
  }

  /// For recordings that are too short or too bursty for rates.
  void compare_number(const std::string& api, double a, double b) {
    const Rate x{{a}, std::max(1.0, c_.before.seconds)};
    const Rate y{{b}, std::max(1.0, c_.after.seconds)};
    if (!c_.scope.recordings || !c_.scope.traffic || !outnumbers(x, y, nearly_one_side) ||
        judge(x, y, nearly_one_side) != Verdict::different)
      return;
    c_.undecided.erase(api + ".requests");
    c_.add({"api", api, Value::of(a), Value::of(b), Significance::medium, factor_between(a, b), "requests"});
  }

  /// Returns whether the rate of requests has changed.
  bool compare_api(const std::string& api, const ApiFigures& a, const ApiFigures& b) {
    const Change requests = add_rate(api + ".requests", a.requests, b.requests, "requests/s");
    if (requests.growth() != 0) {
      name_source(requests, "client", client_rates(api));
    } else {
      compare_clients(api, std::max(a.requests.burst, b.requests.burst));
    }
    const auto compare_bytes = [&](const char* name, const Count& x, const Count& y, const Change& records) {
      const Change bytes = per_second(x.total, y.total);
      if (!requests.explains(bytes) && !records.explains(bytes)) add_rate(api + name, x, y, "bytes/s");
    };
    compare_bytes(".requestBytes", a.request_bytes, b.request_bytes, api == "Produce" ? produced_ : Change());
    compare_bytes(".responseBytes", a.response_bytes, b.response_bytes, api == "Fetch" ? fetched_ : Change());
    return requests.growth() != 0;
  }

  /// Finds the clients whose change is lost in the total. Ids that only one side has may have a random part.
  void compare_clients(const std::string& api, double api_burst) {
    for (const auto& [id, client] : c_.before.clients) {
      if (!c_.after.clients.contains(id)) continue;
      const auto count = [&](const Figures& f, const ClientFigures& of) {
        const double total = sum_of(entry(of.versions, api));
        return Count{total, std::max(api_burst, client_burst_seconds * f.assumed_burst(total))};
      };
      add_rate(format_text("{}.requests.{}", api, id), count(c_.before, client),
               count(c_.after, c_.after.clients.at(id)), "requests/s", least_client_factor);
    }
  }

  void compare_size(const std::string& api, const ApiFigures& a, const ApiFigures& b) {
    if (a.requests.total < least_samples || b.requests.total < least_samples) return;
    const Rate x{a.request_bytes, a.requests.total};
    const Rate y{b.request_bytes, b.requests.total};
    if (std::abs(x.value() - y.value()) < least_size_bytes) return;
    const double factor = factor_between(x.value(), y.value());
    if (c_.scope.recordings ? factor >= least_size_factor : judge(x, y, least_size_factor) == Verdict::different)
      c_.add(
          {"size", api + ".request", Value::of(x.value()), Value::of(y.value()), Significance::low, factor, "bytes"});
  }

  Comparer& c_;
  Change produced_, fetched_;
  std::map<std::string, Change> written_;  ///< The topics' rates of produced records that were added.
};

}  // namespace

void compare_rates(Comparer& c) { RateComparer(c).run(); }

}  // namespace kparse::analysis::diff
