// SPDX-License-Identifier: MIT
// A Summary as text or data: the output of the commands report, groups, txns, trace, lint and audit.
//
//   StreamOutput out(std::cout);
//   Status status = render(summary, {.view = View::report, .format = Format::json}, out);
//
// For a format of your own, write a BlockVisitor for compose() or a FieldVisitor for describe().
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/document.h"
#include "kparse/analysis/fields.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/status.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// `schemaVersion` of every JSON document. Members are added within a version, but never renamed or removed.
inline constexpr int schema_version = 2;

enum class Format : std::uint8_t { text, json, ndjson, csv, sarif, markdown, html };

/// Every view has the formats text and json. The results of several shards are shown one after the other; in JSON they
/// are then the elements of a list `shards`.
enum class View : std::uint8_t {
  report,  ///< The traffic, with the incidents, findings, timeline, details and metrics that the summary has. Also
           ///< html.
  groups,
  transactions,
  trace,
  findings,  ///< Also ndjson and sarif.
  audit,     ///< Also csv.
  headers,   ///< The record headers of the traffic, by topic and client. Also csv.
};

struct RenderOptions {
  View view = View::report;
  Format format = Format::text;
  bool color = false;  ///< Text with ANSI colour sequences.
  bool all = false;    ///< Text that lists all rows, events, transactions and findings, or each traced record.
  trace::Selection trace = {};
  std::optional<std::size_t> audit_target = {};  ///< An index into releases(). Default: the newest release.
  std::string without_findings = {};             ///< A line for the report's text when lint did not run.
  /// The command-line words that selected the traffic, such as "--host", "10.0.0.1". The report shows them, and repeats
  /// them in the commands that it suggests.
  std::vector<std::string> selection = {};
  /// Columns that text should fit, such as a terminal's. With 0, prose wraps at a fixed width and tables are not
  /// fitted.
  std::size_t width = 0;
  bool list_infos = false;  ///< Text that lists info findings even without `all`. Otherwise one line counts them.
  /// For View::headers: what each record of an application must have, in the forms of RecordFilter::headers.
  std::vector<std::string> required_headers = {};
  /// The options of the commands `kparse lint` and `kparse frames` that the HTML report suggests, such as "--keylog",
  /// "keys.txt". If both are empty, `selection` is used.
  std::vector<std::string> lint_words = {}, frames_words = {};
  std::vector<std::string> capture_words = {};  ///< The captures of those commands. Default: the files that were read.
  /// The name by which `audit_target` was asked for, such as "4.0.0". A patch release can differ from its line.
  std::string audit_target_name = {};
};

// All of these return bad_argument if the summary lacks the view's results, or the view lacks the format. A full or
// closed output is not a failure: see Output::wanted().

Status render(const Summary& summary, const RenderOptions& options, Output& out) noexcept;

/// Builds the document that Format::text shows. Pass a Document to keep it.
/// The report's section ids include inputs, incidents, seen, findings, traffic,
/// broker-latency, topic-latency, lag, tls-estimates, client-hosts, slowest, errors, apis, topics, schemas, headers,
/// clients, groups, brokers, tls, details and metric. Several sections can have the same id, and some appear only with
/// RenderOptions::all.
Status compose(const Summary& summary, const RenderOptions& options, BlockVisitor& visitor) noexcept;
Status render_text(const Document& document, bool color, Output& out) noexcept;
/// The same in lines of at most `width` columns: see RenderOptions::width.
Status render_text(const Document& document, bool color, std::size_t width, Output& out) noexcept;

/// Visits the members of the view's JSON document, without `schemaVersion` and `kparse`.
Status describe(const Summary& summary, const RenderOptions& options, FieldVisitor& visitor) noexcept;

}  // namespace kparse::analysis
