// SPDX-License-Identifier: MIT

#include "analysis/common/failures.h"
#include "analysis/incidents/lines.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "checks/lint/errors/error_severity.h"
#include "model/cluster/topics.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::requests_refused {
namespace {

constexpr std::int64_t longest_pause = 12 * second;  ///< Clients back off for less.
constexpr std::int64_t least_retrying = second;      ///< A single retry is a step of the protocol.
constexpr int failing_responses = 10;                ///< A change of leader makes fewer attempts fail,
constexpr std::int64_t failing_time = 5 * second;    ///< and is over sooner.

/// Subject: server, client_id, host, topic, the group as name, and the error code as number.
struct Refusals {
  static constexpr bool named_by_group = true;
  std::uint64_t responses = 0;  ///< A response with several topics counts for its first.
  std::int64_t partition = -1;
  Labels apis;

  void map(auto as) { as.ranked_counter(responses).newest(partition).labels(apis); }
};
/// Errors that a retry does not cure, and those that it usually does.
constexpr SignalType<Refusals> rejected{"rejected", longest_pause, 1},
    retried{"retried", longest_pause, failing_responses};

bool has_own_kind(std::int16_t code, std::int16_t key) noexcept {
  return code == error_code::not_enough_replicas || code == error_code::not_enough_replicas_after_append ||
         key == api_key::sasl_handshake || key == api_key::sasl_authenticate;
}

/// Lint has a notice for INVALID_RECORD_STATE too, but the refused acknowledgement is not sent again.
bool is_retried(std::int16_t code, Severity severity) noexcept {
  constexpr std::int16_t invalid_record_state = 121;
  return severity == Severity::notice && code != invalid_record_state;
}

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_failed, &Watcher::on_response>(this);
  }

 private:
  void on_failed(const model::Failed& f) {
    if (f.client == nullptr || f.server == nullptr || f.exchange == nullptr) return;
    const std::int16_t key = f.exchange->api_key;
    if (has_own_kind(f.code, key) || !is_failure(f.code, key, producers_) || is_injected(notes_, seen_.first, f.code))
      return;
    const bool is_first = codes_.insert(f.code).second;
    if (!topics_.emplace(f.code, f.topic).second) return;
    Subject subject = about(*f.client, f.server, f.code);
    subject.name = model::clipped(f.group);
    if (f.topic != nullptr) subject.topic = f.topic->kept();
    const bool retriable = is_retried(f.code, severity_of_failure(f.code, key, producers_)) || can_be_split(f);
    auto e = log_.extend(retriable ? retried : rejected, std::move(subject), f.at, f.at);
    e.responses += is_first ? 1 : 0;
    e.partition = f.partition;
    e.apis.add(name_or_key(key));
  }

  /// Producers split a batch that is too large, and send its records again.
  [[nodiscard]] bool can_be_split(const model::Failed& f) const {
    const auto has_several = [&](const model::Write* write) {
      return write->partition->topic == f.topic && write->partition->number == f.partition && write->records > 1;
    };
    return f.code == error_code::message_too_large &&
           std::ranges::any_of(partitions_.writes_of(*f.exchange), has_several);
  }

  void on_response(const model::Responded& /*response*/) {
    if (codes_.empty()) return;
    codes_.clear();
    topics_.clear();
  }

  const model::Partitions& partitions_ = model_.part<model::Partitions>();
  const model::Producers& producers_ = model_.part<model::Producers>();
  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  // Of the current response.
  std::set<std::int16_t> codes_;
  std::set<std::pair<std::int16_t, const model::Topic*>> topics_;
};

/// The first sentence of lint's text for the code, after a space.
std::string meaning_of(std::int16_t code) {
  const lint::ErrorAdvice* const advice = lint::error_advice(code);
  if (advice == nullptr || advice->without_guess.empty()) return "";
  const std::string_view text = advice->without_guess;
  return format_text(" {}.", text.substr(0, std::min({text.find(". "), text.find("; "), text.size() - 1})));
}

/// ", the last for orders-1", " for group billing" or nothing.
std::string target_of(const Participants& who, const RowList<Refusals>& rows) {
  const auto& last = largest(rows, [](const AnyRow* row) { return row->last.time_ns; });
  if (who.topics.size() == 1 && last.subject->topic != TopicKept() && last.partition >= 0)
    return format_text("{} for {}-{}", joined(rows).responses > 1 ? ", the last" : "", who.topics_text(),
                       last.partition);
  if (!who.topics.empty()) return " for " + who.topics_text();
  return who.groups.empty() ? "" : " for " + who.groups_text();
}

/// When batches were refused whose records lint has not seen again in smaller ones, in order.
std::vector<std::int64_t> times_of_unsplit_batches(Facts& facts) {
  std::vector<std::int64_t> times;
  for (const Finding* finding : facts.errors_of("KP-TOO-LARGE"))
    for (const Stamp& place : finding->places) times.push_back(place.time_ns);
  sort_rows(times);
  return times;
}

void list(Facts& facts, Lines& lines) {
  const std::vector<std::int64_t> unsplit = times_of_unsplit_batches(facts);
  const auto by_code = [](const AnyRow& row) { return row.subject->number; };
  for (const auto* signal : {&rejected, &retried}) {
    for (const auto& rows : bursts_by(facts.rows(*signal), longest_pause, by_code)) {
      const auto all = joined(rows);
      const auto code = static_cast<std::int16_t>(all.subject->number);
      const auto next = std::ranges::lower_bound(unsplit, all.first.time_ns);
      const bool is_unsplit =
          code == error_code::message_too_large && next != unsplit.end() && *next <= all.last.time_ns;
      const bool is_final = signal == &rejected || is_unsplit;
      if (!is_final && length_ns(all) < least_retrying) continue;
      const Participants who(facts, rows);
      const auto persists = [](const Row<Refusals>* row) {
        return row->responses >= failing_responses && length_ns(*row) >= failing_time;
      };
      // A planned move of many leaders refuses each client a few times at each address.
      const bool lasts =
          code == error_code::not_leader_or_follower ? std::ranges::any_of(rows, persists) : persists(&all);
      lines.add(who, is_final || lasts,
                format_text("{} ({}) from {} to {} had {}{}.{}", plural(all.responses, "response"),
                            apis_text(distinct(rows, &Refusals::apis)), who.servers_text(), who.clients_text(),
                            error_text(code), target_of(who, rows), meaning_of(code)),
                "The first of these responses.");
    }
  }
}

std::string codes_text(bool steps) {
  std::vector<std::string_view> names;
  for (const lint::ErrorAdvice& error : lint::error_advice()) {
    const bool is_step = error.severity == Severity::info || recurs_by_design(error.code);
    if (steps ? is_step : !is_step && is_retried(error.code, error.severity)) names.push_back(error.name);
  }
  return join_text(names, ", ");
}

Definition define() {
  return {
      format_text("A response has an error code that is no step of a protocol. Those with one code that are at most {} "
                  "apart are one line, and a line of codes that clients retry must span {}. The steps are {}, and "
                  "SECURITY_DISABLED in DescribeAcls. Clients retry"
                  " {}, and MESSAGE_TOO_LARGE for a batch of several records, unless lint has the error KP-TOO-LARGE. "
                  "CONCURRENT_TRANSACTIONS counts as retried "
                  "after a second in a row. In a few APIs a code counts differently, as "
                  "the severity of its lint finding shows.",
                  threshold_text(longest_pause), threshold_text(least_retrying), codes_text(true), codes_text(false)),
      format_text("One response. If clients retry the code, {} over {}. For NOT_LEADER_OR_FOLLOWER, they must come "
                  "from one address to one client, for one topic.",
                  failing_responses, threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "requests-refused",
    Basis::statement,
    list,
    define,
    {{{"A leader or a coordinator has moved.",
       "The code is one that clients retry, and it stops after their next Metadata or FindCoordinator request."},
      {"The request breaks a limit or lacks a permission.",
       "Every attempt of that client fails alike. kparse lint has the request's facts, and advice for each code."}}}};

}  // namespace kparse::analysis::incidents::requests_refused
