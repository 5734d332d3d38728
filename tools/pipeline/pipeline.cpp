// SPDX-License-Identifier: MIT
#include "pipeline/pipeline.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <vector>

#include "capture/capture.h"
#include "output/diagnostics.h"
#include "output/output.h"
#include "pipeline/dialogs.h"
#include "pipeline/filter.h"
#include "pipeline/reading.h"
#include "pipeline/secret_store.h"

namespace kparse::cli {
namespace {

Summary read_once(const CommonOptions& options, const std::vector<std::string>& captures, SecretStore& secrets,
                  Cluster& cluster, Observer& observer, Diagnostics& diagnostics, bool loud, const Output* out) {
  ReadingTls tls(secrets);
  const auto dialogs = make_dialogs(options, tls, cluster, observer, loud && options.last_reading);
  return read_captures(options, captures, *dialogs, tls, diagnostics, loud, out);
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
      Summary first = read_once(options, captures, secrets, cluster, nobody, diagnostics, false, nullptr);
      if (first.bad_filter) return first;
    } else {
      diagnostics.warning(
          "", "standard input can't be read twice: topics named by id have their names from when they are learnt");
    }
  }
  std::optional<Filter> filter;
  if (options.filter.any() || options.from_ns || options.to_ns) filter.emplace(options, cluster, observer);
  Summary s = read_once(options, captures, secrets, cluster, filter ? *filter : observer, diagnostics, true, out);
  if (cluster.names_cut() > 0)
    diagnostics.warning(
        "", "names of more than " + std::to_string(max_name) + " bytes may be cut there; dump has them whole");
  s.unreadable = s.unreadable || secrets.unreadable();
  return s;
}

int status_of(const Summary& s) noexcept { return s.bad_filter ? 2 : s.unreadable ? 3 : 0; }

}  // namespace kparse::cli
