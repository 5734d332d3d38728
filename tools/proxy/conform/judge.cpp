// SPDX-License-Identifier: MIT
#include "proxy/conform/judge.h"

#include <cstring>

#include "base/support/format.h"

namespace kparse::conform {
namespace {

using Records = std::set<std::size_t>;
using Result = Results::Result;

class Judge {
 public:
  Judge(const Scenario& scenario, const Evidence& evidence)
      : evidence_(evidence), results_(evidence.results), traffic_(evidence.traffic), copies_(results_.count()) {
    outcome.scenario = &scenario;
    outcome.ran = outcome.is_usable = true;
    outcome.idempotent = traffic_.idempotent;
    outcome.stored = evidence.stored.size();
    outcome.acknowledged = with(Result::ok).size();
    outcome.failed = with(Result::error).size();
    outcome.failures = traffic_.malformed;
  }

  void check_topic(bool promises_order) {
    Records late;
    std::size_t highest = 0;
    for (const std::string& value : evidence_.stored) {
      const std::optional<std::size_t> record = record_number(value, results_.count());
      if (!record)
        return break_contract(
            format_text("The topic has the value '{}', but values must be the numbers 0 to {} as text.",
                        value.substr(0, 40), results_.count() - 1));
      if (++copies_[*record] == 1 && *record < highest) late.insert(*record);
      highest = std::max(highest, *record);
    }
    if (traffic_.without_acks || traffic_.transactional) {
      outcome.is_usable = false;
      return outcome.doubts.push_back({"contract", traffic_.without_acks
                                                       ? "With acks=0 nothing is acknowledged; use acks=all."
                                                       : "Transactions are not judged; turn them off."});
    }
    add(outcome.failures, "lost", "Acknowledged but not stored: {}.",
        where([&](std::size_t n) { return results_.of(n) == Result::ok && copies_[n] == 0; }));
    const Records twice = where([&](std::size_t n) { return copies_[n] > 1; });
    traffic_.idempotent
        ? add(outcome.failures, "duplicated", "Stored more than once in spite of idempotence: {}.", twice)
        : add(outcome.observations, "duplicated", "Stored more than once, without idempotence: {}.", twice);
    add(promises_order ? outcome.failures : outcome.observations, "reordered", "Stored after later ones: {}.", late);
    add(outcome.observations, "stored-with-error", "Reported as failed, but stored: {}.",
        where([&](std::size_t n) { return results_.of(n) == Result::error && copies_[n] > 0; }));
  }

  void check_results() {
    if (!results_.contradiction.empty()) break_contract(results_.contradiction);
    const Records missing = with(Result::none), errors = with(Result::error);
    const bool crashed = evidence_.ending.kind == Ending::Kind::signal;
    if (!missing.empty()) {
      outcome.is_usable = false;
      add(outcome.failures,
          evidence_.fault_applied ? "no-recovery"
          : crashed               ? "crashed"
                                  : "contract",
          "No result for {}.", missing, format_text(" The client {}.{}{}", ending(), other_line(), no_connection()));
    } else if (crashed || evidence_.ending.kind != Ending::Kind::exited || evidence_.ending.number != 0) {
      (crashed ? outcome.failures : outcome.observations)
          .push_back({crashed ? "crashed" : "exit", format_text("After its last result, the client {}.", ending())});
    }
    if (errors.empty()) return;
    const std::size_t last = results_.count() - 1;
    const bool last_failed = errors.contains(last) && !is_last_too_early();
    const std::string& reason = results_.reason(last_failed ? last : *errors.begin());
    const std::string said = reason.empty() ? "" : format_text(" The client said '{}'.", reason);
    if (!evidence_.fault_applied) {
      outcome.is_usable = false;
      add(outcome.failures, "failed", "Failed without a fault: {}.", errors, said + no_connection());
    } else if (last_failed) {
      add(outcome.failures, "no-recovery", "Failed, including the last one, which came after the fault: {}.", errors,
          said);
    } else {
      add(outcome.observations, "failed", "Reported as failed: {}.", errors, said);
    }
  }

  void check_fault() {
    const std::size_t requests = traffic_.produce_requests;
    const auto doubt = [this](std::string message) { outcome.doubts.push_back({"no-fault", std::move(message)}); };
    if (requests == 0 && outcome.stored > 0) {
      outcome.is_usable = false;
      return doubt("No Produce request passed the proxy; the client must use the address that it is given.");
    }
    if (outcome.scenario->fault.empty() || (!evidence_.fault_applied && !outcome.is_usable)) return;
    if (!evidence_.fault_applied)
      return doubt(requests < faulted_request
                       ? format_text("The fault never applied: it needs {} Produce requests, and the client sent {}. "
                                     "Send the records 50 ms apart, or raise --count.",
                                     faulted_request, requests)
                       : "The fault had no effect on this client's Produce request.");
    if (is_last_too_early())
      return doubt(
          "The last record did not come after the fault, so nothing shows a recovery. Send it last, send the records "
          "50 ms apart, or raise --count.");
    if (!outcome.scenario->fault.starts_with("throttle")) return;
    constexpr int first_to_wait = 6;  // KIP-219
    outcome.observations.push_back({"throttle", traffic_.produce_version < first_to_wait
                                                    ? "Before Produce v6, clients need not wait."
                                                : traffic_.ignored_throttle ? "The client did not wait."
                                                                            : "The client waited."});
  }

  Outcome outcome;

 private:
  template <class Test>
  [[nodiscard]] Records where(const Test& test) const {
    Records found;
    for (std::size_t n = 0; n < results_.count(); ++n)
      if (test(n)) found.insert(n);
    return found;
  }
  [[nodiscard]] Records with(Result result) const {
    return where([&](std::size_t n) { return results_.of(n) == result; });
  }

  [[nodiscard]] bool is_last_too_early() const {
    const auto sent = traffic_.packets.find(results_.count() - 1);
    return sent != traffic_.packets.end() && *sent->second.begin() <= traffic_.faulted_packet;
  }

  /// Does nothing without records.
  void add(std::vector<Note>& notes, std::string_view kind, FormatString<std::string> sentence, const Records& records,
           const std::string& more = "") const {
    if (records.empty()) return;
    Note& note = notes.emplace_back(Note{kind, format_text(sentence, numbered("record", records)) + more, records});
    for (const auto& [record, packets] : traffic_.packets)
      if (records.contains(record)) note.packets.insert(packets.begin(), packets.end());
    if (note.packets.empty() && evidence_.fault_applied) note.packets = {traffic_.faulted_packet};
  }

  void break_contract(std::string message) {
    outcome.is_usable = false;
    outcome.failures.push_back({"contract", std::move(message)});
  }

  [[nodiscard]] std::string ending() const {
    const auto [kind, number] = evidence_.ending;
    if (kind == Ending::Kind::exited) return format_text("exited with status {}", number);
    if (kind == Ending::Kind::signal) return format_text("died of signal {} ({})", number, ::strsignal(number));
    if (kind == Ending::Kind::flooded) return "was ended, because it printed too much";
    if (results_.complete()) return "did not exit, and was ended";
    return format_text("was ended after {} s without a result", number);
  }

  [[nodiscard]] std::string no_connection() const {
    return evidence_.connected ? ""
                               : " Nothing connected to the proxy; does the client use the address that it is given?";
  }

  [[nodiscard]] std::string other_line() const {
    const Ending& ending = evidence_.ending;
    if (ending.kind == Ending::Kind::exited && ending.number != 0 && !evidence_.last_error_line.empty())
      return format_text(" Its standard error ends with '{}'.", evidence_.last_error_line);
    if (outcome.acknowledged + outcome.failed > 0) return "";
    if (!evidence_.connected && results_.other_line.empty()) return "";
    return results_.other_line.empty()
               ? " It printed no line; is its output flushed?"
               : format_text(" It printed '{}', but results are 'ok N' or 'error N'.", results_.other_line);
  }

  const Evidence& evidence_;
  const Results& results_;
  const Traffic& traffic_;
  std::vector<std::size_t> copies_;  ///< How often each record is stored.
};

}  // namespace

std::string_view name_of(Verdict verdict) noexcept {
  return verdict == Verdict::pass ? "pass" : verdict == Verdict::fail ? "fail" : "inconclusive";
}

Outcome judge(const Scenario& scenario, const Evidence& evidence, bool promises_order) {
  Judge judge(scenario, evidence);
  judge.check_topic(promises_order);
  judge.check_results();
  judge.check_fault();
  return std::move(judge.outcome);
}

}  // namespace kparse::conform
