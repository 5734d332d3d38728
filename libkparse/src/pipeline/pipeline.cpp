// SPDX-License-Identifier: MIT
#include "pipeline/pipeline.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <vector>

#include "capture/capture.h"
#include "render/diagnostics.h"
#include "render/output.h"
#include "pipeline/capture_notes.h"
#include "pipeline/coverage.h"
#include "pipeline/dialogs.h"
#include "pipeline/filter.h"
#include "pipeline/reading.h"
#include "pipeline/secret_store.h"

namespace kparse::cli {
namespace {

Summary read_once(const CommonOptions& options, const std::vector<std::string>& captures, SecretStore& secrets,
                  Cluster& cluster, Coverage& coverage, Observer& observer, Diagnostics& diagnostics, bool loud,
                  const Output* out) {
  ReadingTls tls(secrets);
  StreamFacts facts;
  const auto dialogs = make_dialogs(options, tls, cluster, coverage, observer, facts, loud && options.last_reading);
  Summary s = read_captures(options, captures, *dialogs, tls, diagnostics, loud, out);
  s.streams = std::move(facts);
  return s;
}

}  // namespace

Summary run_pipeline(const CommonOptions& options, const std::vector<std::string>& captures, Cluster& cluster,
                     Observer& observer, Names names, Diagnostics& diagnostics, const Output* out) {
  SecretStore secrets(options.key_logs, captures, diagnostics);
  for (const NamedTopicId& t : options.topic_ids) cluster.learn_topic(t.id.data(), t.name);
  const bool asked = options.names == NamesMode::all && names == Names::while_reading;
  if (asked || !options.filter.topics.empty()) {
    const bool again = std::all_of(captures.begin(), captures.end(), [](const std::string& name) {
      std::error_code ignored;
      return name != "-" && !std::filesystem::is_fifo(name, ignored);
    });
    Observer nobody;
    if (again) {
      Coverage unused(options, cluster);
      Summary first = read_once(options, captures, secrets, cluster, unused, nobody, diagnostics, false, nullptr);
      if (first.bad_filter) return first;
    } else {
      diagnostics.warning(
          "", "standard input can't be read twice: topics named by id have their names from when they are learnt");
    }
  }
  std::optional<Filter> filter;
  if (options.filter.any() || options.from_ns || options.to_ns) filter.emplace(options, cluster, observer);
  Coverage coverage(options.as_given ? *options.as_given : options, cluster);
  Summary s =
      read_once(options, captures, secrets, cluster, coverage, filter ? *filter : observer, diagnostics, true, out);
  if (s.bad_filter) return s;
  if (cluster.names_cut() > 0)
    diagnostics.warning(
        "", "names of more than " + std::to_string(max_name) + " bytes may be cut there; dump has them whole");
  s.unreadable = s.unreadable || secrets.unreadable();
  s.connections = coverage.counts();
  if (s.unmatched.empty())
    s.unmatched = coverage.selection().unmatched(coverage.kafka_read(), filter && !filter->passed_any());
  s.not_seen = list_not_seen(s, options);
  s.notes = list_capture_notes(s);
  for (std::string& sentence : coverage.selection().unmatched_names()) s.notes.push_back({std::move(sentence), true});
  // A closed pipe ends the command quietly.
  if (options.warns_of_not_seen && (!out || out->wanted())) warn_of_not_seen(s, true, diagnostics);
  return s;
}

int status_of(const Summary& s) noexcept { return s.bad_filter ? 2 : s.unreadable ? 3 : 0; }

}  // namespace kparse::cli
