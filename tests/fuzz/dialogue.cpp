// SPDX-License-Identifier: MIT
#include <optional>

#include "../session/recorder.h"
#include "analysis/audit/audit_observer.h"
#include "analysis/details/details_out.h"
#include "analysis/details/reader.h"
#include "analysis/diff/profile.h"
#include "analysis/groups/group_out.h"
#include "observed.h"
#include "render/text.h"
#include "paper.h"
#include "analysis/records/record_json.h"
#include "analysis/records/record_observer.h"
#include "analysis/records/record_text.h"
#include "analysis/report/report.h"
#include "analysis/trace/trace_observer.h"
#include "analysis/trace/trace_out.h"
#include "analysis/transactions/txn_out.h"

namespace kparse::fuzz {
namespace {

const std::vector<std::string> captures = {"fuzz.pcap"};
const cli::Painter plain(cli::When::never, false);

RecordOptions limits() { return {.max_batch = 1u << 20}; }

cli::Summary one_capture() {
  cli::Summary s;
  s.inputs.emplace_back();
  s.inputs.back().name = captures[0];
  return s;
}

std::string plain_report(const Talk& talk, bool short_cuts) {
  Cluster cluster(1000);
  report::ReportObserver observer(limits(), report::no_register(), short_cuts);
  observe(talk, cluster, observer, short_cuts);
  JsonWriter json;
  json.begin_object();
  write_report(json, report::Report(observer.finish(), cluster, one_capture()));
  json.end_object();
  return std::string(json.view());
}

void report(const Talk& talk) {
  Cluster cluster(1000);
  report::ReportObserver observer(limits());
  details::Reader reader(observer, cluster, {}, nullptr);
  observe(talk, cluster, reader);
  const report::ReportData data = observer.finish();
  const cli::Summary summary = one_capture();
  const report::Report r(data, cluster, summary);
  const details::Everything all = reader.finish(cluster, {});
  static Paper paper;
  print_report(paper.out(), plain, r);
  print_details(paper.out(), plain, all);
  print_groups(paper.out(), plain, all.groups, captures, true);
  print_txns(paper.out(), plain, all.txns, true);
  JsonWriter json;
  json.begin_object();
  write_report(json, r);
  write_details(json, all);
  json.end_object();
  KPARSE_HOLDS(is_json(json.view()));
  KPARSE_HOLDS(plain_report(talk, true) == plain_report(talk, false));
}

void follow(const Talk& talk) {
  Cluster cluster(1000);
  trace::Options options;
  options.records = limits();
  trace::TraceObserver observer(options);
  observe(talk, cluster, observer);
  const trace::TraceSeen seen = observer.finish(cluster);
  static Paper paper;
  print_trace(paper.out(), plain, seen, {.captures = captures}, true);
  write_trace(paper.out(), seen, {.captures = captures});
}

/// Where the observer says that each record stands.
struct Places final : cli::RecordOut {
  JsonWriter all;

  void begin_field(const cli::RecordsPlace& p) override {
    for (const std::string_view name : {p.client_id, p.topic, text({p.topic_id, p.topic_id ? 16u : 0u})})
      all.hex({reinterpret_cast<const std::uint8_t*>(name.data()), name.size()});
    all.unsigned_integer(p.at.packet);
    all.integer(p.at.time_ns);
    all.integer(p.partition);
  }
  void begin_batch(const Batch&) override {}
  void record(const Batch&, const Record&, std::optional<std::int64_t> offset) override {
    offset ? all.integer(*offset) : all.null();
  }
};

std::string places(const Talk& talk, bool short_cuts) {
  Cluster cluster(1000);
  Places out;
  cli::RecordObserver observer(cluster, limits(), out, short_cuts, 1u << 12);
  observe(talk, cluster, observer, short_cuts);
  return std::string(out.all.view());
}

void list_records(const Talk& talk) {
  Cluster cluster(1000);
  static Paper paper;
  cli::RecordJson json(paper.out(), captures, BytesAs::text, false);
  cli::RecordObserver observer(cluster, limits(), json, true, 1u << 16);
  observe(talk, cluster, observer);
  cli::RecordText text(paper.out(), BytesAs::text, plain, false);
  cli::RecordObserver again(cluster, limits(), text);
  observe(talk, cluster, again);
  KPARSE_HOLDS(places(talk, true) == places(talk, false));
}

void judge(const Talk& talk) {
  Cluster cluster(1000);
  audit::AuditObserver audit(cluster);
  observe(talk, cluster, audit);
  (void)audit.finish();
  diff::ProfileObserver profile;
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
