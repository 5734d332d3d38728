// SPDX-License-Identifier: MIT
#include <optional>

#include "../../stream/session/recorder.h"
#include "analysis/diff/profile.h"
#include "observed.h"
#include "analysis/render/text.h"
#include "paper.h"
#include "analysis/records/batch_listing.h"
#include "analysis/records/record_json.h"
#include "analysis/records/record_observer.h"
#include "analysis/records/record_text.h"
#include "analysis/run/analyzers.h"
#include "summaries.h"

namespace kparse::fuzz {
namespace {

const std::vector<std::string> captures = {"fuzz.pcap"};
const analysis::Painter plain(false);

RecordOptions limits() { return {.max_batch = 1u << 20}; }

analysis::Summary analyze(const Talk& talk, analysis::AnalyzerOptions options, bool short_cuts,
                          analysis::Summary* halfway = nullptr) {
  Cluster cluster(1000);
  options.records = limits();
  const analysis::PipelineOptions pipeline{.short_cuts = short_cuts};
  analysis::Analyzers analyzers(options, pipeline, cluster, false);
  observe(talk, cluster, analyzers.observer(), short_cuts, [&] {
    if (halfway != nullptr) *halfway = analyzers.snapshot(one_capture());
  });
  return analyzers.finish(one_capture());
}

/// A snapshot and the final summary can both be stored, and taking the one doesn't change the other.
void summarize(const Talk& talk, const analysis::AnalyzerOptions& options) {
  analysis::Summary halfway;
  const analysis::Summary whole = analyze(talk, options, true, &halfway);
  KPARSE_HOLDS(render_all(stored_and_loaded(halfway)) == render_all(halfway));
  KPARSE_HOLDS(render_all(stored_and_loaded(whole)) == render_all(whole));
  KPARSE_HOLDS(stored(whole) == stored(analyze(talk, options, true)));
}

std::string plain_report(const Talk& talk, bool short_cuts) {
  analysis::StringOutput out;
  KPARSE_HOLDS(render(analyze(talk, {}, short_cuts), {.format = analysis::Format::json}, out).ok());
  return out.text();
}

void report(const Talk& talk) {
  summarize(talk, {.incidents = true, .timeline = true, .details = true});
  KPARSE_HOLDS(plain_report(talk, true) == plain_report(talk, false));
}

void follow(const Talk& talk) { summarize(talk, {.report = false, .trace = analysis::trace::Options()}); }

/// Where the observer says that each record stands.
struct Places final : analysis::RecordOut {
  JsonWriter all;

  void begin_field(const analysis::RecordsPlace& p) override {
    for (const std::string_view name : {p.client_id, p.topic, text({p.topic_id, p.topic_id ? 16u : 0u})})
      all.hex({reinterpret_cast<const std::uint8_t*>(name.data()), name.size()});
    all.unsigned_integer(p.at.packet);
    all.integer(p.at.time_ns);
    all.integer(p.partition);
  }
  void record(const Batch&, const Record&, const analysis::RecordCopy& copy) override {
    copy.offset ? all.integer(*copy.offset) : all.null();
    all.string(name_of(copy.fate));
  }
};

std::string places(const Talk& talk, bool short_cuts) {
  Cluster cluster(1000);
  Places out;
  analysis::RecordObserver observer(cluster, limits(), out, 1u << 12);
  observe(talk, cluster, observer, short_cuts);
  observer.queue().finish();
  return std::string(out.all.view());
}

void list_records(const Talk& talk) {
  Cluster cluster(1000);
  static Paper paper;
  analysis::RecordJson json(paper, captures, BytesAs::text, false);
  analysis::RecordObserver observer(cluster, limits(), json, 1u << 16);
  observe(talk, cluster, observer);
  analysis::RecordText text(paper, BytesAs::text, plain, false);
  analysis::RecordObserver again(cluster, limits(), text);
  observe(talk, cluster, again);
  analysis::BatchText batches(paper, plain, 0);
  analysis::RecordObserver waiting(cluster, limits(), batches);
  waiting.reader().set_outcomes([](const auto&...) { return analysis::TransactionOutcome::unknown; });
  waiting.queue().wait_for_outcomes();
  observe(talk, cluster, waiting);
  waiting.queue().finish();
  KPARSE_HOLDS(places(talk, true) == places(talk, false));
}

void judge(const Talk& talk) {
  summarize(talk, {.report = false, .audit = true, .lint = LintOptions()});
  Cluster cluster(1000);
  analysis::diff::ProfileObserver profile;
  observe(talk, cluster, profile);
  (void)profile.finish();
}

std::vector<std::string> events(const Talk& talk, bool short_cuts) {
  Cluster cluster(1000);
  test::Recorder recorder;
  observe(talk, cluster, recorder, short_cuts);
  return std::move(recorder.lines);
}

}  // namespace

void dialogue(Bytes input) {
  const Talk talk = read_talk(input);
  constexpr void (*all[])(const Talk&) = {report, follow, list_records, judge};
  all[talk.choice](talk);
  KPARSE_HOLDS(events(talk, true) == events(talk, false));
}

}  // namespace kparse::fuzz
