// SPDX-License-Identifier: MIT
#include "kparse/analysis/for_each_record.h"

#include <exception>
#include <optional>
#include <utility>

#include "analysis/pipeline/log_segment_files.h"
#include "analysis/pipeline/reading.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/render/guard.h"
#include "analysis/render/text.h"
#include "analysis/run/record_listing.h"
#include "kparse/analysis/inputs.h"
#include "kparse/convert.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis {
namespace {

/// Keeps the messages for the result, and passes everything on to the caller's handler.
class ResultMessages final : public DiagnosticHandler {
 public:
  ResultMessages(CaptureResult& result, DiagnosticHandler& next) : result_(result), next_(next) {}

  // A Status has room for only the first error.
  void error(std::string_view file, std::string_view message) override {
    if (std::exchange(has_error_, true)) keep(file, message);
    next_.error(file, message);
  }
  void warning(std::string_view file, std::string_view message) override {
    keep(file, message);
    next_.warning(file, message);
  }
  void on_start(std::uint64_t total_bytes) override { next_.on_start(total_bytes); }
  void on_progress(std::uint64_t bytes, std::uint64_t packets) override { next_.on_progress(bytes, packets); }
  void on_end() override { next_.on_end(); }

 private:
  void keep(std::string_view file, std::string_view message) {
    result_.warnings.push_back(printable(std::string(file).append(file.empty() ? "" : ": ").append(message)));
  }

  CaptureResult& result_;
  DiagnosticHandler& next_;
  bool has_error_ = false;
};

/// Ends a listing as a closed pipe does.
class StopSwitch final : public Output {
 public:
  void stop() noexcept { reset(false); }

 private:
  bool deliver(std::string_view /*text*/) override { return wanted(); }
};

class CallbackRecords final : public RecordOut {
 public:
  using Callback = std::function<bool(const CapturedRecord&)>;

  CallbackRecords(const Callback& callback, bool show_secrets) : callback_(callback), show_secrets_(show_secrets) {}

  Status read(const std::vector<std::string>& paths, const PipelineOptions& pipeline, ListingOptions listing) {
    if (paths.empty()) return {Failure::bad_argument, "no capture was named"};
    files_ = paths;
    Status found;
    if (pipeline.live == nullptr)
      found = names_log_segments(files_) ? expand_log_segments(files_, pipeline) : expand_inputs(files_, pipeline);
    if (files_.empty() || was_thrown(found.failure)) return found;
    listing.listing = Listing::records;
    listing.format = Format::text;
    listing.record_template.reset();
    listing.batches = false;
    listing.records.open = true;
    Status status = list_records_into(files_, pipeline, listing, switch_, *this);
    return found.ok() || was_thrown(status.failure) ? std::move(status) : std::move(found);
  }

  /// The pipeline allows only std::bad_alloc, so the callback's exception waits until it has finished.
  void rethrow() const {
    if (thrown_) std::rethrow_exception(thrown_);
  }

  void begin_field(const RecordsPlace& place) override {
    place_.emplace(place);
    internal_.set_topic(place.topic);
    topic_ = place.topic;
    if (!topic_.empty() || place.topic_id == nullptr) return;
    uuid_text(place.topic_id, id_text_);
    topic_ = {id_text_, uuid_text_size};
  }

  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override {
    if (!switch_.wanted() || !place_) return;
    Record shown = record;
    if (!show_secrets_ && internal_.internal() && internal_.decode(batch, record))
      shown.value = {reinterpret_cast<const std::uint8_t*>(redacted_text.data()), redacted_text.size()};
    const kparse::detail::UnchangedHeaders headers(record);
    const RecordsPlace& place = *place_;
    const CapturedRecord captured{{.topic = topic_,
                                   .has_topic_name = !place.topic.empty(),
                                   .topic_id = place.topic_id,
                                   .partition = place.partition,
                                   .offset = copy.offset,
                                   .timestamp = record.timestamp,
                                   .key = shown.key,
                                   .value = shown.value,
                                   .headers = headers,
                                   .batch = batch,
                                   .record = shown},
                                  place.via,
                                  place.client_id,
                                  place.conversation.client,
                                  place.conversation.server,
                                  files_.at(place.at.file),
                                  place.at.packet,
                                  place.at.time_ns,
                                  copy.listed_as_aborted,
                                  copy.unverified,
                                  place.unmatched,
                                  copy.fate,
                                  place.error,
                                  place.follower == true,
                                  place.name_inferred};
    try {
      if (callback_(captured)) return;
    } catch (...) {
      thrown_ = std::current_exception();
    }
    switch_.stop();
  }

 private:
  const Callback& callback_;
  bool show_secrets_;
  InternalDecoder internal_{false};
  std::vector<std::string> files_;
  StopSwitch switch_;
  std::optional<RecordsPlace> place_;
  std::string_view topic_;
  char id_text_[uuid_text_size] = {};
  std::exception_ptr thrown_;
};

}  // namespace

std::string CaptureResult::message() const {
  std::string lines = printable(status.message());
  for (const std::string& warning : warnings) lines.append(lines.empty() ? "" : "\n").append(warning);
  return lines;
}

}  // namespace kparse::analysis

namespace kparse::detail {

analysis::CaptureResult search_captures(const std::vector<std::string>& paths,
                                        const std::function<bool(const analysis::CapturedRecord&)>& callback,
                                        const analysis::PipelineOptions& pipeline,
                                        const analysis::ListingOptions& listing) {
  analysis::CaptureResult result;
  analysis::CallbackRecords records(callback, listing.show_secrets);
  result.status = analysis::guarded([&] {
    analysis::ResultMessages messages(result, diagnostics_of(pipeline));
    analysis::PipelineOptions reading = pipeline;
    reading.diagnostics = &messages;
    reading.warns_of_not_seen = true;
    return records.read(paths, reading, listing);
  });
  records.rethrow();
  return result;
}

}  // namespace kparse::detail
