// SPDX-License-Identifier: MIT
#include <utility>

#include "protocol/headers/distinctive.h"
#include "protocol/headers/trace_context.h"
#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_hdr_trace_lost {
namespace {

class HdrTraceLost final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  bool wants_header(std::string_view name) override { return trace_header(name) >= 0; }
  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen&) override { here_ = true; }
  void end_record(const RecordsSeen& r, const Batch&, const Record& record) override {
    if (!here_) return;
    here_ = false;
    ++with_;
    if (!consumed(r) || !is_distinctive(record)) return;
    if (room_.beside(consumed_.size())) consumed_.get(hash(record), room_);
  }
  bool counts_alike(const RecordsSeen& r) const noexcept override { return !consumed(r) || consumed_.size() >= room_.most(); }
  void on_alike(const RecordsSeen& r, std::uint64_t records) override {
    with_ += records;
    if (consumed(r)) room_.leave_out(records);  // their values are long enough to be distinctive
  }
  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const std::uint64_t with = std::exchange(with_, 0);
    if (!produced(r) || f.records == 0 || f.batch.control || !sound(f.batch)) return;
    Client* const c = pairs_.of_pair(r);
    if (!c) return;
    const auto records = static_cast<std::uint64_t>(f.records);
    c->with += with;
    c->records += records;
    if (with < records) c->without.add(frame().first, records - with);
    if (with < records && !consumed_.empty() && f.batch.magic == 2) c->copies += copies(f);
  }
  void on_finish(const Stamp&) override {
    pairs_.each([&](const Usage& n, const Client& c) {
      const bool some = c.records >= 10 && c.with > 0 && c.without.count > 0;
      if (!some && c.copies == 0) return;
      found_of_pair(
          n, c.without.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            if (some) {
              t << client << " writes trace headers in only "
                << Percent{static_cast<double>(c.with), static_cast<double>(c.records)} << " of its records to "
                << topic << ".";
            } else {
              t << client << " writes " << Records{static_cast<std::int64_t>(c.copies)} << " to " << topic
                << " without trace headers, after its host fetched the same key and value with them.";
            }
          },
          some ? c.without.count : c.copies);
    });
  }

 private:
  [[nodiscard]] bool consumed(const RecordsSeen& r) const noexcept { return fetched(r) && !conn().inter_broker; }
  struct Client {
    std::uint64_t records = 0, with = 0, copies = 0;
    Tally without;
    void merge(const Client& other) {
      records += other.records;
      with += other.with;
      copies += other.copies;
      without.merge(other.without);
    }
  };

  /// Of the client's host, the key and the value.
  [[nodiscard]] std::size_t hash(const Record& r) const noexcept {
    constexpr std::hash<std::string_view> of;
    std::size_t h = of(conn().client_host()) * 31 + r.value.size();
    h = h * 1'000'003 + of(text(r.key));
    return h * 1'000'003 + of(text(r.value));
  }
  std::uint64_t copies(const BatchFacts& f) const {
    const std::uint8_t* at = f.batch.opened.data();
    const std::uint8_t* const end = at + f.batch.opened.size();
    std::uint64_t n = 0;
    for (std::int32_t i = 0; at && i < f.records; ++i) {
      Record record;
      std::int64_t time = 0;
      std::int32_t delta = 0;
      at = detail::read_record(at, end, record, time, delta);
      if (at && is_distinctive(record) && !has_trace(record) && consumed_.contains(hash(record))) ++n;
    }
    return n;
  }
  static bool has_trace(const Record& record) noexcept {
    HeaderReader reader(record);
    RecordHeader h;
    while (reader.next(h))
      if (trace_header(h.name) >= 0) return true;
    return false;
  }

  bool here_ = false;
  std::uint64_t with_ = 0;
  Room room_{*this, "consumed records", 150'000};
  Bounded<std::size_t, bool> consumed_;
  Tallies<Client> pairs_{*this};
};

}  // namespace

KPARSE_RULE(HdrTraceLost, WithContent{Needs::traffic},
            .id = "KP-HDR-TRACE-LOST", .severity = Severity::notice,
            .scope = RuleScope::topic,
            .condition =
                "A client writes at least 10 records to a topic, and only some have a trace header; or it writes a "
                "record without a trace header after its host fetched the same key and value with one.",
            .why = "Traces break on some code paths of this client.",
            .fix = "Instrument the remaining code paths, and copy headers when forwarding records.",
            .example = "10.0.0.2:50000 (\"billing\") writes trace headers in only 40 % of its records to orders.",
            .sources = "opentelemetry-java-instrumentation#4854", .healthy = true);

}  // namespace kparse::lint::kp_hdr_trace_lost
