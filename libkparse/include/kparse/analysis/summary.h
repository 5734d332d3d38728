// SPDX-License-Identifier: MIT
// Everything that an analysis found, as plain data. A Summary owns its contents: it can be copied, moved to another
// thread, stored, and merged with the summaries of other captures.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/audit.h"
#include "kparse/analysis/details.h"
#include "kparse/analysis/findings.h"
#include "kparse/analysis/groups.h"
#include "kparse/analysis/header_copies.h"
#include "kparse/analysis/histogram.h"
#include "kparse/analysis/incidents.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/analysis/status.h"
#include "kparse/analysis/timeline.h"
#include "kparse/analysis/tls_estimates.h"
#include "kparse/analysis/topics.h"
#include "kparse/analysis/trace.h"
#include "kparse/analysis/traffic.h"
#include "kparse/analysis/transactions.h"

namespace kparse::analysis {

/// The results of one Pipeline that correlate events across connections, and therefore cannot be added up.
/// A member has a value if its analyzer ran. Stamps and connection numbers are those of that Pipeline.
struct Shard {
  std::vector<std::string> captures;  ///< By Stamp::file.
  std::optional<groups::GroupsSeen> groups;
  std::optional<txns::TxnsSeen> transactions;
  std::optional<trace::TraceSeen> trace;
  std::optional<trace::TraceSeen> delays;  ///< For `details`: a trace without its lists of records.
  std::optional<details::DetailsSeen> details;
  /// They quote bytes of records only if the summary is for no report: see Finding::report_message.
  std::optional<Findings> findings;
  std::optional<HeaderCopies> header_copies = {};
};

/// Distributions by a key of the analyzer's choice, such as the topic.
/// The number of keys is not limited, so limit it yourself if they come from untrusted traffic.
using Metric = std::map<std::string, Histogram>;

/// What a check needs to tell whether it saw enough. The members mean the same as in report::Seen.
struct MessageCounts {
  std::uint64_t requests = 0, responses = 0, matched = 0, no_answer_due = 0, undecoded = 0, resyncs = 0;
  std::uint64_t lost_bytes = 0, cut_bytes = 0;
  std::uint64_t message_bytes = 0;    ///< A message counts with its whole size, even if it was cut.
  std::uint64_t encrypted_bytes = 0;  ///< Of TLS connections that were not decrypted.
  /// The size of the messages that carry records, and of those among them that lack bytes.
  std::uint64_t record_message_bytes = 0, incomplete_record_message_bytes = 0;
};

struct Summary {
  /// The version that serialize() writes. deserialize() reads this version and every earlier one.
  static constexpr int format_version = 14;

  RunStats run;
  TopicNames topic_names;
  std::optional<report::Traffic> traffic;   ///< From AnalyzerOptions::report.
  std::optional<details::Network> network;  ///< From AnalyzerOptions::details or timeline.
  std::optional<audit::Seen> audit;         ///< From AnalyzerOptions::audit.
  std::map<std::string, Metric> metrics;    ///< From your own analyzers, by name. The report shows them.
  std::vector<Shard> shards;                ///< One for each Pipeline whose results are in this summary.

  std::optional<timeline::Timeline> timeline;           ///< From AnalyzerOptions::timeline.
  std::optional<incidents::Observations> observations;  ///< From AnalyzerOptions::incidents. See find_incidents().
  TlsEstimates tls_estimates;                           ///< From AnalyzerOptions::timeline.
  /// Those of `topic_names` that no message stated, and that were inferred from batches or offsets.
  TopicNames inferred_names = {};
  /// With a filter on clients, groups, topics or APIs, one summary of `incidents`, `lint` and `audit` that was made
  /// without it. find_incidents() and Shard::findings give those of its results that concern the selection.
  std::vector<Summary> unselected = {};
  ClientRelations relations = {};  ///< Only in a member of `unselected`.
  /// From AnalyzerOptions::lint or audit, unless there is `traffic`.
  std::optional<MessageCounts> message_counts = {};
  /// By ClusterTopic::cluster. Empty if no response had an id, or if AnalyzerOptions::report ran without `timeline`,
  /// `incidents`, `details` and `infer_names`. All topics then count as those of one cluster.
  std::vector<std::string> cluster_ids = {};

  Summary();
  Summary(const Summary& other);
  Summary(Summary&& other) noexcept;
  Summary& operator=(const Summary& other);
  Summary& operator=(Summary&& other) noexcept;
  ~Summary();

  /// Adds the summary of other connections. If no connection is in both, the counts and percentiles are those of one
  /// run over all packets. Its inputs and connections are numbered after these, and its shards are appended.
  /// Both must come from the same analyzers, unless one is empty; otherwise the result is bad_argument and nothing
  /// changes. After out_of_memory this summary is empty. To join what crosses connections too, see parts.h.
  /// A connection that is in both is counted twice. Whether both had the same custom analyzers is not checked.
  Status merge(Summary&& other) noexcept;

  /// Writes the summary as one JSON document, with everything that merge() and the renderers need. It is a storage
  /// format, not the JSON of `kparse report`.
  /// It has no checksum. It contains names and addresses, but no bytes of records: findings lose their quotations, and
  /// traced keys and trace ids are replaced by numbers.
  Status serialize(Output& out) const noexcept;
  /// Replaces this summary with one that serialize() wrote. Any text is safe to pass. On an error nothing changes.
  Status deserialize(std::string_view text) noexcept;
};

}  // namespace kparse::analysis
