// SPDX-License-Identifier: MIT
#include "kparse/analysis/listing.h"

#include <memory>

#include <fmt/format.h>

#include "analysis/frames/frame_observer.h"
#include "analysis/records/record_json.h"
#include "analysis/records/record_observer.h"
#include "analysis/records/record_rows.h"
#include "analysis/records/record_text.h"
#include "pipeline/event_source.h"
#include "pipeline/reading.h"
#include "render/csv_renderer.h"
#include "render/guard.h"
#include "render/human.h"

namespace kparse::analysis {
namespace {

Status read_into(Observer& observer, const PipelineOptions& pipeline, const ListingSetup& setup) {
  Status status;
  (void)read_events(pipeline, setup.captures, *pipeline.cluster, observer,
                    {.needs_names = true, .reads_drafts = setup.records.draft != nullptr}, &status);
  return status;
}

Status list_frames(const PipelineOptions& pipeline, const ListingSetup& setup, Output& out) {
  const auto make = setup.format == Format::ndjson ? make_frame_json
                    : setup.format == Format::csv  ? make_frame_csv
                                                   : make_frame_text;
  const std::unique_ptr<FrameRows> rows = make(setup, out);
  Frames frames(*rows);
  return read_into(frames, pipeline, setup);
}

std::unique_ptr<RecordOut> make_record_out(const ListingSetup& o, const RecordExtras& extras, Output& out,
                                           CsvRenderer& csv) {
  if (o.format == Format::ndjson) return std::make_unique<RecordJson>(out, o.captures, o.bytes, o.show_secrets, extras);
  if (o.format == Format::csv) return std::make_unique<RecordRows>(csv, o.captures, o.bytes, o.show_secrets, extras);
  return std::make_unique<RecordText>(out, o.bytes, Painter(o.color), o.show_secrets, extras);
}

void warn_of_unread(const RecordObserver::Unread& unread, const ListingSetup& options, DiagnosticHandler& diagnostics) {
  const auto file_of = [&](const Stamp& at) {
    return at.file < options.captures.size() ? options.captures[at.file] : "";
  };
  if (unread.wrong_crcs > 0) {
    diagnostics.warning(
        file_of(unread.wrong_crc_at),
        fmt::format("{} batch{} with a wrong CRC, the first in the frame of packet {}: records may be damaged",
                    human_count(unread.wrong_crcs), unread.wrong_crcs == 1 ? "" : "es", unread.wrong_crc_at.packet));
  }
  if (unread.batches > 0) {
    const Stamp at = unread.at;
    diagnostics.warning(file_of(at),
                        fmt::format("{} batch{} could not be read to the end, the first in the frame of packet {}: {}",
                                    human_count(unread.batches), unread.batches == 1 ? "" : "es", at.packet,
                                    name_of(unread.error.code)));
  }
  if (unread.snapshot_bytes > 0) {
    diagnostics.warning("", fmt::format("{} of snapshots could not be read: what goes before it is not in the captures",
                                        human_bytes(unread.snapshot_bytes)));
  }
}

Status list_records(const PipelineOptions& pipeline, const ListingSetup& setup, Output& out) {
  CsvRenderer csv(out);
  const std::unique_ptr<RecordOut> lines = make_record_out(
      setup, {.recognise = setup.recognise, .draft = setup.records.draft, .short_cuts = pipeline.short_cuts}, out, csv);
  RecordObserver observer(*pipeline.cluster, setup.records, *lines, pipeline.short_cuts, ProduceHold::default_limit,
                          pipeline.memory_hook);
  Status status = read_into(observer, pipeline, setup);
  lines->flush();
  warn_of_unread(observer.unread(), setup, diagnostics_of(pipeline));
  return status;
}

}  // namespace

Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out) noexcept {
  return guarded([&]() -> Status {
    const Format format = options.format;
    if (format != Format::text && format != Format::ndjson &&
        (format != Format::csv || options.listing == Listing::dump))
      return {Failure::bad_argument, "this listing cannot be written in this format"};
    Cluster cluster;
    PipelineOptions reading = pipeline;
    reading.output = &out;
    if (reading.cluster == nullptr) reading.cluster = &cluster;
    const ListingSetup setup{options, files};
    Status status = options.listing == Listing::frames ? list_frames(reading, setup, out)
                    : options.listing == Listing::records
                        ? list_records(reading, setup, out)
                        : read_into(*make_dump(setup, *reading.cluster, out), reading, setup);
    out.flush();
    return status;
  });
}

}  // namespace kparse::analysis
