// SPDX-License-Identifier: MIT
#include "kparse/analysis/listing.h"

#include <algorithm>
#include <memory>

#include "analysis/frames/end_tracker.h"
#include "analysis/frames/frame_observer.h"
#include "analysis/pipeline/asked_packets.h"
#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/connection_split.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/log_segment_files.h"
#include "analysis/pipeline/matching.h"
#include "analysis/pipeline/reading.h"
#include "analysis/records/batch_listing.h"
#include "analysis/records/masked_records.h"
#include "analysis/records/record_json.h"
#include "analysis/records/record_rows.h"
#include "analysis/records/record_selection.h"
#include "analysis/records/record_template.h"
#include "analysis/records/record_text.h"
#include "analysis/render/csv_renderer.h"
#include "analysis/render/guard.h"
#include "analysis/render/human.h"
#include "analysis/render/json_renderer.h"
#include "analysis/run/packet_lines.h"
#include "analysis/run/record_listing.h"
#include "analysis/run/record_reading.h"
#include "analysis/run/row_choice.h"
#include "analysis/run/segment_records.h"
#include "base/support/format.h"
#include "kparse/analysis/pipeline.h"
#include "kparse/analysis/rows.h"
#include "kparse/api_key.h"
#include "protocol/decode/error_text.h"
#include "protocol/dump/masked_decoder.h"

namespace kparse::analysis {
namespace {

/// Reads the input into a listing's observer, and into the caller's analyzers if there are any.
struct ListingInput {
  const PipelineOptions& pipeline;
  const AnalyzerOptions* analyzers;
  Summary* summary;
  const Output& out;
  RecordOut* records;      ///< Gets the records in place of the output, unless it is null.
  bool chosen = true;      ///< Whether the filters select the current event.
  bool explained = false;  ///< The reading has said why nothing was selected, or it read nothing.

  /// `flush` passes on the lines that the observer has buffered.
  Status read_into(Observer& observer, const ListingSetup& setup, const std::function<void()>& flush) {
    PipelineOptions options = pipeline;
    options.on_wait = [&](std::int64_t waited_ns) {
      flush();
      if (pipeline.on_wait) pipeline.on_wait(waited_ns);
    };
    if (analyzers != nullptr) {
      AnalyzerOptions all = *analyzers;
      all.observers.push_back(&observer);
      explained = true;
      return Pipeline(options, all).run(setup.captures, *summary);
    }
    EventOptions more{.as_given = &options, .needs_names = true, .reads_drafts = setup.records.draft != nullptr};
    more.warns_after_stop = records != nullptr;
    more.destination = &out;
    std::optional<Chooser> chooser;
    if (has_filters(options)) {
      chooser.emplace(options, *options.cluster, observer, chosen);
      more.chose_any = [&chooser] { return chooser->chose_any(); };
    }
    Status status;
    const RunStats stats = read_events(without_filters(options), setup.captures, *options.cluster,
                                       chooser ? *chooser : observer, more, &status);
    explained = !stats.unmatched.empty() || stats.connections.kafka == 0;
    return status;
  }
};

std::string no_message_matches(const MessageFilter& filter, std::uint64_t seen) {
  if (!filter.errors && !filter.slower_than_ns)
    return "No messages match --packet: it has no bytes of a Kafka message, or only repeats them";
  std::string options = filter.packets.empty() ? "" : " --packet";
  if (filter.errors) options += " --errors";
  if (filter.slower_than_ns) options += format_text(" --slower-than '{}'", human_duration(*filter.slower_than_ns));
  return format_text("No messages match{}. Messages searched: {}", options, human_count(seen));
}

/// The end of a connection has no API, topic, group or latency.
bool lists_ends(const ListingSetup& setup, const FilterOptions& filter) {
  const MessageFilter& wanted = setup.message_filter;
  const bool by_default = setup.format == Format::text && setup.rows == nullptr && !wanted.errors;
  return (setup.ends || by_default) && !wanted.slower_than_ns && wanted.packets.empty() && filter.apis.empty() &&
         filter.topics.empty() && filter.groups.empty();
}

/// Sets `any_end` if it lists the end of a connection.
Status list_frames(ListingInput& input, const ListingSetup& setup, MessageSelection* selection, const EntryLimit& limit,
                   Output& out, bool& any_end) {
  const PipelineOptions& pipeline = input.pipeline;
  const auto make = setup.rows != nullptr            ? make_frame_csv
                    : setup.format == Format::ndjson ? make_frame_json
                    : setup.format == Format::csv    ? make_frame_csv
                                                     : make_frame_text;
  const std::unique_ptr<FrameRows> rows = make(setup, out);
  FrameInfo info(*pipeline.cluster, setup.show_secrets);
  DetailTracker details(*pipeline.cluster, make == make_frame_text ? &info : nullptr);
  Frames frames(*rows, details.details(), selection);
  const auto read = [&](model::ObserverSet& events, const std::function<void()>& flush) {
    events.add(details, model::Stage::caller);
    events.add(frames, model::Stage::caller);
    return input.read_into(events, setup, flush);
  };
  if (!lists_ends(setup, pipeline.filter)) {
    model::ObserverSet events;
    return read(events, [&out] { out.flush(); });
  }

  const Criteria criteria(pipeline, *pipeline.cluster);
  EndTracker ends(pipeline, *pipeline.cluster, [&](const ConnectionEnd& end) {
    if (!limit.wanted() || (setup.message_filter.errors && end.is_orderly())) return;
    if (!criteria.connection(end.connection) || !criteria.time(end.at) || !criteria.client(end.client_id)) return;
    rows->end(end);
    any_end = true;
  });
  return read(ends.events(), [&] {
    ends.flush();
    out.flush();
  });
}

Status list_messages(ListingInput& input, const ListingSetup& setup, EntryLimit& limit, Output& out) {
  const PipelineOptions& pipeline = input.pipeline;
  const MessageFilter& filter = setup.message_filter;
  if (!filter.packets.empty() && (pipeline.live != nullptr || std::ranges::count(setup.captures, "-") > 0))
    return {Failure::bad_argument,
            "packets cannot be selected in standard input or live traffic, which can be read only once"};
  const std::vector<AskedPacket> packets = look_up(filter.packets, setup.captures, pipeline.archive_limits);
  PacketLines lines(packets);
  MessageSelection selection(
      filter, [&lines](const ConversationInfo& c, const Frame& f) { return lines.selects(c, f); }, limit,
      &input.chosen);
  MessageSelection* const selected =
      selection.filters() || setup.count > 0 || has_filters(pipeline) ? &selection : nullptr;
  const auto flush = [&out] { out.flush(); };
  Status status;
  bool any_end = false;
  if (setup.listing == Listing::dump) {
    status = input.read_into(*make_dump(setup, *pipeline.cluster, out, selected), setup, flush);
  } else {
    status = list_frames(input, setup, selected, limit, out, any_end);
  }
  // Any other selection may have hidden the message that a packet belongs to.
  const bool describes = !packets.empty() && status.ok() && limit.wanted() && !has_filters(pipeline) &&
                         !filter.errors && !filter.slower_than_ns;
  if (describes && setup.listing == Listing::dump && setup.format == Format::text) {
    lines.describe(filter.packets, [&out](const std::string& line) { out.write(line + '\n'); });
  } else if (!filter.packets.empty() && packets.empty() && status.ok()) {
    diagnostics_of(pipeline).warning("", "--packet: the capture has no such packet");
  } else if (selection.filters() && (describes || selection.seen() > 0) && limit.entries() == 0 && !any_end) {
    const std::string content = packets.size() == 1 ? format_text(" ({})", packets[0].content) : "";
    diagnostics_of(pipeline).warning("", no_message_matches(filter, selection.seen()) + content);
  }
  return status;
}

std::unique_ptr<RecordOut> make_batch_out(const ListingSetup& o, Output& out, CsvRenderer& csv, JsonRenderer& json) {
  if (o.rows != nullptr) return std::make_unique<BatchRows>(*o.rows, o.captures);
  if (o.format == Format::ndjson) return std::make_unique<BatchRows>(json, o.captures);
  if (o.format == Format::text) return std::make_unique<BatchText>(out, Painter(o.color), o.width);
  BatchRows::describe_columns(csv);
  return std::make_unique<BatchRows>(csv, o.captures);
}

std::unique_ptr<RecordOut> make_record_out(const ListingSetup& o, const RecordExtras& extras, Output& out,
                                           CsvRenderer& csv, bool segments) {
  if (o.rows != nullptr)
    return std::make_unique<RecordRows>(*o.rows, o.captures, o.bytes, o.show_secrets, extras, RecordRows::Form::typed);
  if (o.record_template) {
    std::vector<TemplatePart> parts;
    (void)parse_record_template(*o.record_template, parts);  // list() has checked it
    return std::make_unique<RecordTemplate>(out, std::move(parts), o.bytes, o.show_secrets, extras.values,
                                            extras.header_types);
  }
  if (o.format == Format::ndjson) return std::make_unique<RecordJson>(out, o.captures, o.bytes, o.show_secrets, extras);
  if (o.format == Format::csv) {
    const bool decoded = segments && has_internal_segment(o.captures);
    return std::make_unique<RecordRows>(csv, o.captures, o.bytes, o.show_secrets, extras,
                                        decoded ? RecordRows::Form::flat_decoded : RecordRows::Form::flat);
  }
  return std::make_unique<RecordText>(out, o.bytes, Painter(o.color), o.show_secrets, extras, o.width);
}

std::string cut_batches_text(const UnreadBatches& unread, bool listed) {
  std::string text = format_text("the capture has cut {} batch{}, the first in the message at packet {}",
                                 human_count(unread.cut), unread.cut == 1 ? "" : "es", unread.cut_at.packet);
  if (unread.cut_records > 0)
    text += format_text(": no CRC verifies the {} before the cut{}", plural(unread.cut_records, "whole record"),
                        listed ? "" : " (left out; --unverified lists such records)");
  if (unread.cut_and_compressed > 0)
    text += format_text(". No record can be decompressed from {}",
                        unread.cut == 1 ? "it" : human_count(unread.cut_and_compressed) + " of them");
  return text;
}

void warn_of_unread(RecordObserver& observer, const ListingSetup& options, DiagnosticHandler& diagnostics) {
  const RecordObserver::Unread& unread = observer.unread();
  const UnreadBatches& batches = observer.reader().unread();
  const auto file_of = [&](const Stamp& at) {
    return at.file < options.captures.size() ? options.captures[at.file] : "";
  };
  if (batches.wrong_crcs > 0) {
    diagnostics.warning(
        file_of(batches.wrong_crc_at),
        format_text("{} batch{} with a wrong CRC, the first in the message at packet {}: records may be damaged",
                    human_count(batches.wrong_crcs), batches.wrong_crcs == 1 ? "" : "es", batches.wrong_crc_at.packet));
  }
  if (batches.redacted > 0)
    diagnostics.warning("", format_text("the records of {} are not listed: kparse extract has redacted them",
                                        plural(batches.redacted, "compressed batch", "compressed batches")));
  if (batches.malformed > 0) {
    const Stamp at = batches.malformed_at;
    diagnostics.warning(
        file_of(at), format_text("{} batch{} could not be read to the end, the first in the message at packet {}: {}",
                                 human_count(batches.malformed), batches.malformed == 1 ? "" : "es", at.packet,
                                 explain_error(batches.error)));
  }
  if (batches.cut > 0) diagnostics.warning(file_of(batches.cut_at), cut_batches_text(batches, options.unverified));
  if (unread.undecoded > 0) {
    diagnostics.warning(file_of(unread.undecoded_at),
                        format_text("records may be missing: {} could not be decoded, the first at packet {}, where {}",
                                    plural(unread.undecoded, "message"), unread.undecoded_at.packet,
                                    explain_error(unread.undecoded_error)));
  }
  if (unread.unmatched > 0) {
    diagnostics.warning(file_of(unread.unmatched_at),
                        format_text("fetched records may be missing: the capture has {} without a request, the first "
                                    "at packet {}, which cannot be decoded{}",
                                    plural(unread.unmatched, "response"), unread.unmatched_at.packet,
                                    unread.unmatched_has_batches && !options.unmatched
                                        ? ". --unmatched lists their batches, without topic and partition"
                                        : ""));
  }
  if (unread.snapshot_bytes > 0) {
    diagnostics.warning(
        "", format_text("{} of KRaft snapshots could not be read, because their start is not in the captures",
                        human_bytes(unread.snapshot_bytes)));
  }
}

Status write_records(ListingInput& input, const ListingSetup& setup, EntryLimit& limit, Output& out, bool segments) {
  const PipelineOptions& pipeline = input.pipeline;
  CsvRenderer csv(out);
  JsonRenderer json(out);
  const HeaderTypes header_types(setup.header_types);
  const bool is_data = setup.format != Format::text || setup.rows != nullptr;
  MaskedDecoder masked_decoder;
  ValueDecoder* const values = masked_decoder.around(setup.records.values, setup.show_secrets);
  const RecordExtras extras{.recognise = setup.recognise || (is_data && !header_types.empty()),
                            .draft = setup.records.draft,
                            .values = setup.bytes == BytesAs::nothing ? nullptr : values,
                            .header_types = &header_types,
                            .full = setup.full,
                            .unverified = setup.unverified,
                            .unmatched = setup.unmatched,
                            .show_secrets = setup.show_secrets};
  const auto formatter = input.records != nullptr ? nullptr
                         : setup.batches          ? make_batch_out(setup, out, csv, json)
                                                  : make_record_out(setup, extras, out, csv, segments);
  std::optional<MaskedRecords> masked;
  if (formatter && !setup.show_secrets && !setup.batches) masked.emplace(*formatter);
  RecordOut* const lines = masked ? &*masked : formatter ? formatter.get() : input.records;
  RecordReading reading(setup.captures, pipeline, setup.records, segments);
  RecordSelection selection(setup, limit, *lines, header_types, reading.lookup());
  RecordOut& selected = selection.selects() ? selection : *lines;
  RecordObserver observer(*pipeline.cluster, setup.records, selected, ProduceHold::default_limit, pipeline.memory_hook,
                          model::Budget::of_bytes(pipeline.memory_budget).rows(model::Resends::default_streams));
  observer.stop_with(*pipeline.output);
  if (setup.unverified) observer.reader().include_unverified();
  if (setup.unmatched && setup.record_filter.partitions.empty()) observer.include_unmatched();
  const Criteria criteria(pipeline, *pipeline.cluster);
  const bool filtered = has_filters(pipeline) && !segments;
  if (filtered)
    observer.select([&](const RecordsPlace& place) {
      return (pipeline.filter.groups.empty() || (place.via == Via::share_fetch && input.chosen)) &&
             selects_field(criteria, place);
    });
  // Such a response names no client, and its topics are unknown.
  observer.select_unmatched([&](const ConversationInfo& connection, const Response& r) {
    const auto may_be = [&](int key) { return (r.guess < 0 || r.guess == key) && criteria.api(find_api(key), key); };
    return criteria.connection(connection) && criteria.time(stamp_of(r.frame)) &&
           (may_be(api_key::fetch) || may_be(api_key::share_fetch));
  });
  observer.select_undecoded([&](const ConversationInfo& connection, const Stamp& at, int key) {
    return criteria.connection(connection) && criteria.time(at) && criteria.api(find_api(key), key);
  });
  const auto flush = [&] {
    reading.on_wait();
    lines->flush();
    out.flush();
  };
  Status status = segments ? read_segment_records(setup.captures, pipeline, setup, selected, reading.lookup(), flush)
                           : input.read_into(reading.connect(observer, *pipeline.cluster), setup, flush);
  reading.finish();
  lines->flush();
  for (const std::string& warning : selection.warnings()) diagnostics_of(pipeline).warning("", warning);
  if (filtered && !input.explained && observer.reader().batches() == 0)
    diagnostics_of(pipeline).warning("", no_records_match(pipeline));
  if (masked && masked->changed() > 0)
    diagnostics_of(pipeline).warning("", format_text("credentials in {} are redacted; --secrets show prints them",
                                                     plural(masked->changed(), "record")));
  warn_of_unread(observer, setup, diagnostics_of(pipeline));
  return status;
}

Status list_records(ListingInput& input, const ListingSetup& setup, EntryLimit& limit, Output& out) {
  const PipelineOptions& pipeline = input.pipeline;
  const std::string_view for_traffic = traffic_option(pipeline, setup);
  const bool may_wait = for_traffic.empty() && !pipeline.on_wait;
  if (pipeline.live != nullptr || input.analyzers != nullptr ||
      !names_log_segments(setup.captures, may_wait, pipeline.stop))
    return write_records(input, setup, limit, out, false);
  if (!for_traffic.empty()) {
    std::string wrong = format_text("{} is only for captures, and cannot be used with log segments", for_traffic);
    diagnostics_of(pipeline).error("", wrong);
    return {Failure::bad_filter, std::move(wrong)};
  }
  std::vector<std::string> files = setup.captures;
  Status found = expand_log_segments(files, pipeline);
  if (files.empty()) return found;
  Status read = write_records(input, {setup, files, setup.rows}, limit, out, true);
  return found.ok() ? std::move(read) : std::move(found);
}

Status list_with(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
                 Output& out, const AnalyzerOptions* analyzers, Summary* summary, FieldVisitor* rows = nullptr,
                 RecordOut* records = nullptr) noexcept {
  return guarded([&]() -> Status {
    const Format format = options.format;
    if (format != Format::text && format != Format::ndjson &&
        (format != Format::csv || options.listing == Listing::dump))
      return {Failure::bad_argument, "this listing cannot be written in this format"};
    if (std::string wrong = check_record_template(options.record_template.value_or("")); !wrong.empty())
      return {Failure::bad_argument, std::move(wrong)};
    for (const std::string& type : options.header_types)
      if (std::string wrong = HeaderTypes::check(type); !wrong.empty())
        return {Failure::bad_argument, std::move(wrong)};
    if (std::string wrong = wrong_with(pipeline.split); !wrong.empty())
      return {Failure::bad_argument, std::move(wrong)};
    if (options.annotate && (options.listing != Listing::dump || format != Format::text))
      return {Failure::bad_argument, "only a dump in text can be annotated"};
    if (options.batches && options.record_template)
      return {Failure::bad_argument, "batches cannot be listed with a template"};
    if (rows != nullptr && (options.listing == Listing::dump || options.record_template))
      return {Failure::bad_argument, "only frames, and records without a template, can be listed as rows"};
    Cluster cluster;
    EntryLimit limit(options.count, out);
    PipelineOptions reading = pipeline;
    reading.output = options.count > 0 ? &limit : &out;
    if (reading.cluster == nullptr) reading.cluster = &cluster;
    const ListingSetup setup{options, files, rows, analyzers != nullptr && analyzers->finding_listener != nullptr};
    ListingInput input{reading, analyzers, summary, out, records};
    Status status = (options.listing == Listing::records ? list_records : list_messages)(input, setup, limit, out);
    out.flush();
    return status;
  });
}

}  // namespace

Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out) noexcept {
  return list_with(files, pipeline, options, out, nullptr, nullptr);
}

Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out, const AnalyzerOptions& analyzers, Summary& summary) noexcept {
  return list_with(files, pipeline, options, out, &analyzers, &summary);
}

Status list_records_into(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                         const ListingOptions& options, Output& out, RecordOut& records) noexcept {
  return list_with(files, pipeline, options, out, nullptr, nullptr, nullptr, &records);
}

Status list_rows(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
                 FieldVisitor& visitor) noexcept {
  StringOutput unused;
  return list_with(files, pipeline, options, unused, nullptr, nullptr, &visitor);
}

}  // namespace kparse::analysis
