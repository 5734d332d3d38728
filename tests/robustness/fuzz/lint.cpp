// SPDX-License-Identifier: MIT
#include "kparse/lint.h"

#include "options/lint/baseline.h"
#include "analysis/findings/findings_out.h"
#include "memory_file.h"
#include "observed.h"
#include "paper.h"
#include "summaries.h"

namespace kparse::fuzz {
namespace {

std::string findings_of(const Talk& talk, bool short_cuts) {
  LintOptions options;
  options.short_cuts = short_cuts;
  options.max_findings = 200;
  options.records.max_batch = 1u << 20;
  Cluster cluster(1000);
  Linter linter(options, cluster);
  observe(talk, cluster, linter, short_cuts);
  analysis::Summary summary;
  summary.run = one_capture();
  summary.shards.push_back({.captures = {summary.run.inputs[0].name}});
  const analysis::Findings& found = summary.shards[0].findings.emplace(
      analysis::findings_of(linter, linter.finish({.time_ns = 1'700'000'100'000'000'000, .packet = 5000})));
  KPARSE_HOLDS(found.findings.size() <= options.max_findings);
  const std::string written = findings::baseline_text(found.findings);
  KPARSE_HOLDS(is_json(written));
  const MemoryFile file(Bytes(reinterpret_cast<const std::uint8_t*>(written.data()), written.size()));
  findings::Baseline known;
  KPARSE_HOLDS(known.read(file.name()).empty());
  for (const Finding& f : found.findings) KPARSE_HOLDS(known.has(f));
  return render_all(summary);
}

}  // namespace

void lint(Bytes input) {
  const Talk talk = read_talk(input);
  KPARSE_HOLDS(findings_of(talk, true) == findings_of(talk, false));
}

}  // namespace kparse::fuzz
