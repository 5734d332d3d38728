// SPDX-License-Identifier: MIT
// Lint: what is wrong or risky in the traffic of a capture, by rule id. An Observer like any other: give it to the
// Interpreters of all connections (several by way of a tee), then ask for the findings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "kparse/mistake.h"
#include "kparse/record_listener.h"
#include "kparse/records.h"

namespace kparse {

enum class Severity : std::uint8_t { info, notice, warning, error };  ///< in ascending order
/// "info", ...
[[nodiscard]] std::string_view name_of(Severity) noexcept;
/// How serious a nonzero error code is in a response of the API with this name, as the KP-ERR rules rate it. A code
/// that Kafka does not define is a warning.
[[nodiscard]] Severity severity_of_error(int code, std::string_view api) noexcept;

/// What a rule looks at.
enum class RuleScope : std::uint8_t { capture, connection, frame, batch, record, topic, client, group };
[[nodiscard]] std::string_view name_of(RuleScope) noexcept;

/// A threshold of a rule: `RULE.name` sets it.
struct RuleOption {
  std::string_view name;
  double value;             ///< unless it is set
  std::string_view unit;    ///< "ms", "bytes", "times", ... "" none
  std::string_view meaning;
};

/// An entry of the catalogue. Lives for ever.
struct RuleInfo {
  std::string_view id;          ///< "KP-CRC"
  Severity severity;            ///< Of its findings, except harmless and unproven ones: see Finding::severity().
  RuleScope scope;
  std::string_view condition;   ///< when it speaks, and when it doesn't
  std::string_view why;         ///< what it means for the user
  std::string_view fix;         ///< what to do
  std::string_view example;     ///< a message of it
  std::string_view sources;     ///< KIPs, Kafka classes, public reports; separated by "; "
  bool healthy = false;         ///< traffic with nothing wrong may have it
  std::span<const RuleOption> options{};
  /// Rules that say the same more exactly: where one of these speaks of the same cause, this one is silent.
  std::span<const std::string_view> instead{};
};

/// All rules, ordered by id.
[[nodiscard]] std::span<const RuleInfo* const> rule_catalogue() noexcept;
/// nullptr: no such rule. Case doesn't count.
[[nodiscard]] const RuleInfo* find_rule(std::string_view id) noexcept;

struct LintOptions {
  /// Rule ids, or beginnings of them that end in "*". An empty `select` takes all.
  std::vector<std::string> select, ignore;
  std::map<std::string, double, std::less<>> set;   ///< "KP-SLOW.ms" to 500
  RecordOptions records;                            ///< how batches are opened
  std::vector<std::string> compacted;               ///< topics that are known to be compacted
  std::size_t max_findings = 30'000;                ///< Distinct ones. Beyond it, the least severe are only counted.
  bool short_cuts = true;                           ///< false, for tests: rules are shown routine traffic too. Finds the same
  /// For a listener that prints findings as they come. It also gets on_overdue(), and finish() replaces topic ids with
  /// names that came later, as it does without a listener.
  bool streams = false;
};

/// "" when all that they name exists; else what doesn't, as a sentence.
[[nodiscard]] std::string wrong_with(const LintOptions&);

/// One thing that was found, folded: the same rule for the same client, topic and cause is one finding with a count.
struct Finding {
  static constexpr std::size_t max_places = 5;
  const RuleInfo* rule = nullptr;
  std::string message;                    ///< one sentence, of the first time
  std::uint64_t count = 0;
  std::vector<Stamp> places;              ///< the first packets, at most max_places; at least one
  bool in_conversation = false;           ///< else the next five are empty: it is about the capture as a whole
  std::uint64_t conversation = 0;         ///< of the first time, as are all that follow
  std::string client, server, client_id;
  std::string proxied;                    ///< the client that a PROXY header names, "" none
  std::string api, topic, group;          ///< "" none
  std::int32_t partition = -1;            ///< -1 none
  std::size_t order = 0;                  ///< how many were found before it
  std::int16_t error_code = 0;            ///< The Kafka error code that the message names; 0 if it names none.
  /// With `error_code`, distinguishes findings of one rule for the same client, API, topic and group: for example an API
  /// version, a field or a header name. Often empty. It is the same in every capture and is independent of `message`.
  std::string cause{};
  /// A harmless form of what the rule describes, such as a known habit of a client. It is never combined with a harmful
  /// occurrence.
  bool harmless = false;

  /// How later occurrences are folded into this finding. It is for merge_findings(), and no output shows it.
  struct Folding {
    std::string key;          ///< Occurrences with different keys stay apart.
    std::int64_t peak = 0;    ///< The occurrence with the highest one gives the message. It has no unit.
    bool any_client = false;  ///< Occurrences of different clients are one finding.
    bool settled = false;     ///< No finding on another connection can replace it.
  };
  Folding folding{};
  /// For bytes that do not decode: up to three mistakes that would explain them, the likeliest first, or one that says
  /// where decoding stopped. Otherwise empty.
  std::vector<Mistake> mistakes{};
  /// It is a fault that `kparse proxy` injected, such as the error code or the missing response, and not the client's
  /// reaction to one. It is never combined with other occurrences.
  bool injected = false;

  /// Another finding that the same malformed bytes would give, or gave in an earlier release.
  struct Alias {
    std::string rule, api, cause;
  };
  /// A baseline that accepts one of them accepts this finding.
  std::vector<Alias> aliases{};

  /// The capture does not rule out a legal explanation, which `message` names. It is never combined with a proven
  /// occurrence.
  bool unproven = false;

  /// If `message` quotes bytes that may be those of a record, this is the same without them. Otherwise it is empty.
  /// Reports, saved summaries and baselines have only this form, as their `message`.
  std::string report_message{};

  /// Severity::info if it is harmless, at most Severity::notice if it is unproven, and otherwise the rule's severity.
  [[nodiscard]] Severity severity() const noexcept {
    if (harmless) return Severity::info;
    return unproven && rule->severity > Severity::notice ? Severity::notice : rule->severity;
  }
};

/// Folds the findings of several linters that saw different connections, and orders them as Linter::finish() does. Their
/// stamps and connection numbers must be on one scale. `cluster` names topic ids. Throws std::bad_alloc.
[[nodiscard]] std::vector<Finding> merge_findings(std::vector<Finding> findings, const Cluster& cluster);

/// A table that was full: the rule says nothing of what found no place in it, or nothing at all where that could matter.
struct LintLimit {
  std::string_view rule;   ///< its id; "" several rules share the table
  std::string_view what;   ///< that there is a place for: "clients", "a connection's group members"
  std::uint64_t limit = 0;
  std::uint64_t left_out = 0;   ///< how often there was none; may be the same thing again
};

/// The measurements behind KP-FETCH-STUCK: a client's longest run of fetches at one offset of a partition.
struct StuckFetch {
  std::string client_id;
  std::string host;  ///< The client's address without its port.
  TopicKept topic;   ///< By id if the Fetch had one; the Cluster knows its name.
  std::int32_t partition = -1;
  std::int64_t offset = -1;
  std::int64_t behind = 0;  ///< Up to the high watermark, or the last stable offset for read_committed.
  std::uint64_t responses = 0;
  Stamp first, last;  ///< The first and the last response of the run.
};

/// Hears of findings at once, for those who show each where it is.
class FindingListener {
 public:
  virtual ~FindingListener() = default;
  /// One that has been found, for the first time or again, in packet `at`: as far as it is known so far. Not all stay:
  /// finish() leaves out those that another one says better. Don't keep the reference; Finding::order stays.
  virtual void on_finding(const Finding&, const Stamp& at) noexcept = 0;
  /// A KP-NO-RESPONSE on a connection that is still open. It is not among the linter's findings, because the response
  /// may yet come; if it does not, on_finding() follows when the connection closes.
  virtual void on_overdue(const Finding&) noexcept {}
};

/// What all rules find in the events of one thread. Memory: bounded in all tables; at most one state a rule and
/// connection. A rule whose table is full doesn't speak of what found no place in it: limits() says so.
/// Cost: rules that aren't selected cost nothing; records are opened only where a selected rule looks at them.
class Linter final : public Observer {
 public:
  /// `cluster`: of the same run. `options` are checked (wrong_with). Throws std::bad_alloc only.
  Linter(const LintOptions& options, const Cluster& cluster, FindingListener* = nullptr);
  ~Linter() override;

  /// Who opens records fields anyway tells the listener what is in each, after this observer's on_records(). To be asked
  /// for before the first event; from then on the linter opens none itself. nullptr: no chosen rule looks at records.
  [[nodiscard]] RecordListener* record_listener() noexcept;

  /// Between events: time has passed without a packet. It matters only for LintOptions::streams.
  void advance(std::int64_t time_ns);

  /// After the last event, `end` being the last packet of the capture: findings, worst first, then by place. Once.
  [[nodiscard]] std::vector<Finding> finish(Stamp end);
  /// Code::noMemory after on_failure(), or once memory has run out in on_segment(), on_close() or finish(), which also
  /// throw std::bad_alloc. From then on no rule runs, and finish() returns nothing.
  [[nodiscard]] Error error() const noexcept;
  /// Before finish(): a copy of the findings so far, in the same order. Rules that judge a whole connection or capture
  /// add theirs only at its end.
  [[nodiscard]] std::vector<Finding> findings_so_far() const;
  [[nodiscard]] std::uint64_t findings_left_out() const noexcept;
  /// The tables that were full, by rule; after finish(). Where a request waits for an answer so long that thousands
  /// came after it on its connection, it is forgotten; that counts where answers are captured.
  [[nodiscard]] std::vector<LintLimit> limits() const;
  /// What KP-FETCH-STUCK found, by client and partition, in the order of finding. Empty if that rule is not selected.
  [[nodiscard]] const std::vector<StuckFetch>& stuck_fetches() const noexcept;

  /// Whether any of the selected rules looks into record batches.
  [[nodiscard]] bool opens_records() const noexcept;

  Wants wants() const noexcept override;
#define KPARSE_EVENT(name, parameters, arguments) void name parameters override;
#include "kparse/events.def"
  void prefetch(const ConversationInfo&, int step) const noexcept override;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kparse
