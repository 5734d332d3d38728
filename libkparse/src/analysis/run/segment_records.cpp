// SPDX-License-Identifier: MIT
#include "analysis/run/segment_records.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "analysis/pipeline/log_segment_files.h"
#include "analysis/pipeline/reading.h"
#include "analysis/pipeline/selection_values.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "capture/file/damage.h"
#include "capture/file/log_segment.h"
#include "checks/lint/records/bad_batches.h"
#include "kparse/record_walk.h"
#include "protocol/decode/error_text.h"
#include "protocol/dump/internal_log.h"
#include "protocol/dump/payload.h"

namespace kparse::analysis {
namespace {

/// Reads the segments of one listing, and is the sink of their batches.
class SegmentRecords : public RecordSink {
 public:
  SegmentRecords(const PipelineOptions& pipeline, const ListingOptions& listing, RecordOut& out,
                 const OutcomeLookup& outcomes, capture::OnWait on_wait)
      : pipeline_(pipeline),
        listing_(listing),
        out_(out),
        outcomes_(outcomes),
        diagnostics_(diagnostics_of(pipeline)),
        on_wait_(std::move(on_wait)) {}

  Status read(const std::vector<std::string>& files) {
    for (std::uint32_t number = 0; number < files.size() && wanted(); ++number) read_file(files[number], number);
    if (!wanted() || !status_.ok() || listed_ > 0) return std::move(status_);
    diagnostics_.warning("", selected_files_ == 0 ? "No segments match --topic or --partition"
                             : records_ == 0
                                 ? format_text("No records were found in {}", plural(selected_files_, "segment"))
                                 : "No records match --from or --to. Records searched: " + human_count(records_));
    return {};
  }

  bool begin_batch(const Batch& batch) {
    time_ns_.reset();
    // The CRC does not cover the base offset.
    if (file_.last_offset && batch.base_offset <= *file_.last_offset)
      warn(format_text("the offsets go back from {} to {} at byte {}", *file_.last_offset, batch.base_offset,
                       file_.position));
    file_.last_offset = batch.base_offset;
    model::FateEvidence evidence{.source = model::FateEvidence::Source::segment};
    if (batch.transactional && !batch.control && outcomes_)
      evidence.transaction = outcomes_(place_at(-1), batch, batch.base_offset);
    fates_.begin(evidence, batch);
    return true;
  }

  void record(const Batch& batch, const Record& record) {
    ++records_;
    file_.last_offset = record.offset;
    const RecordCopy copy = fates_.next(batch, record);
    const std::int64_t time_ns = record_time_ns(record.timestamp).value_or(-1);
    if ((pipeline_.from_ns || pipeline_.to_ns) && time_ns < 0) {
      ++file_.without_time;
      return;
    }
    if (time_ns < pipeline_.from_ns.value_or(-1) || time_ns > pipeline_.to_ns.value_or(INT64_MAX)) return;
    enter(batch, time_ns);
    ++listed_;
    out_.record(batch, record, copy);
  }

  void end_batch(const Batch& batch, const Error& error) {
    throw_if_no_memory(error);
    if (listing_.batches && (time_ns_ || !(pipeline_.from_ns || pipeline_.to_ns))) {
      enter(batch, record_time_ns(latest_timestamp(batch)).value_or(-1));
      ++listed_;
    }
    if (time_ns_) {
      Batch in_file = batch;
      in_file.position = file_.position;
      out_.end_batch(in_file, fates_.end(batch, error));
    }
    const bool wrong_crc = model::has_wrong_crc(batch);
    if (!error && !wrong_crc) return;
    const std::string problem = !error ? "has a wrong CRC: its records may be damaged"
                                       : format_text("{}could not be read to the end: {}",
                                                     wrong_crc ? "has a wrong CRC and " : "", explain_error(error));
    const std::string way_past = lint::way_past(batch);
    warn(format_text("the batch at byte {} (offset {}) {}{}{}", file_.position, batch.base_offset, problem,
                     way_past.empty() ? "" : ".", way_past));
  }

 private:
  static constexpr std::uint64_t most_warnings = 10;  ///< For each file.

  struct File {
    std::string name;
    std::uint32_t number = 0;
    SegmentOrigin origin;
    std::uint64_t position = 0;  ///< Of the current batch.
    std::optional<std::int64_t> last_offset = {};
    std::uint64_t problems = 0, without_time = 0;
  };

  [[nodiscard]] bool wanted() const noexcept {
    return (pipeline_.output == nullptr || pipeline_.output->wanted()) &&
           (pipeline_.stop == nullptr || !pipeline_.stop->load(std::memory_order_relaxed));
  }

  [[nodiscard]] RecordsPlace place_at(std::int64_t time_ns) const noexcept {
    const SegmentOrigin& origin = file_.origin;
    return {.conversation = no_connection_,
            .at = {.time_ns = time_ns, .file = file_.number},
            .client_id = {},
            .client_id_null = true,
            .via = origin.snapshot ? Via::snapshot : Via::fetch,
            .topic = origin.topic,
            .topic_id = origin.topic_id ? origin.topic_id->data() : nullptr,
            .partition = origin.partition,
            .stored = true};
  }

  /// The outputs take the time from the place, and here each record has its own.
  void enter(const Batch& batch, std::int64_t time_ns) {
    if (std::exchange(time_ns_, time_ns) == time_ns) return;
    out_.begin_field(place_at(time_ns));
    out_.begin_batch(batch);
  }

  void warn(const std::string& problem) {
    if (++file_.problems <= most_warnings) diagnostics_.warning(file_.name, problem);
  }

  void fail(const std::string& why) {
    diagnostics_.error(file_.name, why);
    if (status_.ok()) status_ = {Failure::unreadable_input, file_.name + ": " + why};
  }

  [[nodiscard]] bool is_selected(const SegmentOrigin& origin) const {
    return TopicMatcher(pipeline_.filter.topics)
               .matches(origin.topic, origin.topic_id ? origin.topic_id->data() : nullptr) &&
           in_ranges(listing_.record_filter.partitions, origin.partition);
  }

  void warn_of_skipped(const capture::LogPiece& piece) {
    using Kind = capture::LogPiece::Kind;
    const std::string skipped = format_text("skipped {} at byte {}", plural(piece.size, "byte"), piece.position);
    warn(piece.kind == Kind::torn        ? "the last batch is incomplete (torn or truncated): " + skipped
         : piece.kind == Kind::too_large ? "a batch is larger than --max-batch: " + skipped
                                         : "the segment is damaged: " + skipped);
  }

  void read_file(const std::string& name, std::uint32_t number) {
    file_ = {.name = name == "-" ? "standard input" : name, .number = number, .origin = origin_of_segment(name)};
    SegmentSource source(name, pipeline_.stop, &on_wait_);
    if (!source.error().empty()) return fail(source.error());
    SegmentOrigin& origin = file_.origin;
    for (const NamedTopicId& named : pipeline_.topic_ids)
      if (origin.topic_id == named.id && !is_internal_topic(origin.topic)) origin.topic = named.name;
    if (is_selected(origin)) {
      ++selected_files_;
      read_batches(source.bytes());
    }
    if (origin.topic.empty() && !std::exchange(warned_of_origin_, true))
      diagnostics_.warning(file_.name,
                           "the topic and partition are unknown. To select them, keep "
                           "the segment's name and put it in a folder named TOPIC-PARTITION");
    if (file_.problems > most_warnings)
      diagnostics_.warning(file_.name, plural(file_.problems - most_warnings, "more damaged place"));
    if (file_.without_time > 0)
      diagnostics_.warning(file_.name, format_text("--from and --to left out {} without a timestamp",
                                                   plural(file_.without_time, "record")));
  }

  void read_batches(capture::ByteSource& source) {
    using Kind = capture::LogPiece::Kind;
    capture::LogSegmentReader reader(source, largest_stored_batch(listing_.records));
    bool any_batch = false, damaged = false;
    InternalLogDetector detector;  // For a pipe, which origin_of_segment() cannot look into.
    while (const std::optional<capture::LogPiece> piece = reader.next()) {
      if (!wanted()) return;
      file_.position = piece->position;
      if (file_.origin.topic.empty() && !detector.gave_up())
        file_.origin.set_internal(detector.add(piece->bytes, listing_.records));
      any_batch = any_batch || piece->kind == Kind::batch;
      damaged = damaged || piece->kind == Kind::damaged;
      piece->kind == Kind::batch ? read_records(piece->bytes, listing_.records, scratch_, *this)
                                 : warn_of_skipped(*piece);
      if (!wanted()) return;
    }
    if (const std::optional<capture::Damage>& damage = source.damage()) {
      any_batch ? diagnostics_.warning(file_.name, text_of(*damage)) : fail(text_of(*damage));
    } else if (damaged && !any_batch) {
      fail("has no readable record batch");
    }
    const bool unfinished = source.damage() && !capture::is_cut_last_packet(*source.damage());
    if ((damaged || unfinished) && status_.ok()) status_ = {Failure::unreadable_input, file_.name + ": it is damaged"};
  }

  const PipelineOptions& pipeline_;
  const ListingOptions& listing_;
  RecordOut& out_;
  const OutcomeLookup& outcomes_;
  BatchFates fates_;
  DiagnosticHandler& diagnostics_;
  capture::OnWait on_wait_;
  ConversationInfo no_connection_;
  Scratch scratch_;
  File file_;
  std::optional<std::int64_t> time_ns_;  ///< Of the last place that the output got in this batch.
  std::uint64_t selected_files_ = 0, records_ = 0, listed_ = 0;
  bool warned_of_origin_ = false;
  Status status_;
};

}  // namespace

std::string_view traffic_option(const PipelineOptions& pipeline, const ListingOptions& listing) noexcept {
  const FilterOptions& filter = pipeline.filter;
  const std::pair<bool, std::string_view> options[] = {{!filter.apis.empty(), "--api"},
                                                       {!filter.groups.empty(), "--group"},
                                                       {!filter.clients.empty(), "--client"},
                                                       {!filter.hosts.empty(), "--host"},
                                                       {!filter.conversations.empty(), "--conversation"},
                                                       {!pipeline.packet_filter.empty(), "--filter"},
                                                       {!pipeline.ports.empty(), "--port"},
                                                       {!pipeline.key_logs.empty(), "--keylog"},
                                                       {!pipeline.split.captured_on.empty(), "--captured-on"},
                                                       {pipeline.split.any(), "--shard"},
                                                       {listing.records.draft != nullptr, "--draft-headers"}};
  for (const auto& [given, name] : options)
    if (given) return name;
  return {};
}

bool has_internal_segment(const std::vector<std::string>& files) {
  return std::ranges::any_of(files,
                             [](const std::string& file) { return is_internal_topic(origin_of_segment(file).topic); });
}

Status read_segment_records(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                            const ListingOptions& listing, RecordOut& out, const OutcomeLookup& outcomes,
                            const std::function<void()>& flush) {
  return SegmentRecords(pipeline, listing, out, outcomes, [&flush](std::int64_t /*waited_ns*/) { flush(); })
      .read(files);
}

}  // namespace kparse::analysis
