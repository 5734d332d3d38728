// SPDX-License-Identifier: MIT
#include "analysis/records/record_selection.h"

#include <algorithm>
#include <utility>

#include "analysis/records/record_template.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/url.h"

namespace kparse::analysis {
namespace {

void append_option(std::string& text, std::string_view option, const std::vector<std::string>& values) {
  for (const std::string& value : values) text += format_text(" {} '{}'", option, url::without_credentials(value));
}

void append_option(std::string& text, std::string_view option, const std::vector<NumberRange>& ranges) {
  for (const auto& [first, last] : ranges)
    text += format_text(" {} {}{}", option, first,
                        last == first       ? ""
                        : last == INT64_MAX ? "-"
                                            : format_text("-{}", last));
}

}  // namespace

RecordSelection::RecordSelection(const ListingOptions& options, EntryLimit& limit, RecordOut& next,
                                 const HeaderTypes& header_types, OutcomeLookup outcomes)
    : options_(options),
      filter_(options.record_filter),
      limit_(limit),
      next_(next),
      content_(filter_.keys, filter_.values, filter_.headers, &header_types),
      excluded_({}, {}, filter_.without_headers, &header_types),
      outcomes_(std::move(outcomes)),
      control_records_(!options.record_template && filter_.without_headers.empty() && !filter_.tombstones &&
                       !filter_.without_aborted),
      hides_fate_(options.record_template && !has_token(*options.record_template, 'F') && filter_.fates.empty()) {
  for (const Fate fate : all_fates)
    wanted_[std::to_underlying(fate)] =
        filter_.fates.empty() ? !hides_fate_ || counts(fate) : std::ranges::count(filter_.fates, fate) > 0;
}

bool RecordSelection::filters_content() const noexcept {
  return filter_.tombstones || !content_.empty() || !excluded_.empty();
}

bool RecordSelection::selects() const noexcept {
  return filters_content() || !control_records_ || options_.count > 0 ||
         !(filter_.partitions.empty() && filter_.offsets.empty() && filter_.fates.empty());
}

void RecordSelection::begin_field(const RecordsPlace& place) {
  partition_matches_ = in_ranges(filter_.partitions, place.partition);
  place_.emplace(place);
  internal_.set_topic(place.topic);
  next_.begin_field(place);
}

bool RecordSelection::has_content(const Batch& batch, const Record& record) {
  const std::string_view topic = place_.value().topic;
  if (filter_.tombstones && record.value.data() != nullptr) return false;
  if (!excluded_.empty() && excluded_.matches(nullptr, topic, batch, record)) return false;
  if (content_.empty()) return true;
  (void)internal_.decode(batch, record);
  return content_.matches(options_.records.values, topic, batch, record,
                          {internal_.decoded(RecordPart::key), internal_.decoded(RecordPart::value)});
}

bool RecordSelection::admit(const Batch& batch, Fate fate, std::optional<std::int64_t> first, std::int64_t last) {
  const auto overlaps = [&](const NumberRange& range) { return range.first <= last && first <= range.last; };
  if (first && !filter_.offsets.empty() && std::ranges::none_of(filter_.offsets, overlaps)) return false;
  const RecordsPlace& place = place_.value();
  if (filter_.without_aborted && batch.transactional) {
    if (!outcome_) outcome_ = fate == Fate::aborted ? TransactionOutcome::aborted : outcomes_(place, batch, first);
    if (outcome_ == TransactionOutcome::aborted) return false;
  }
  if (!wanted_[std::to_underlying(fate)]) {
    if (limit_.wanted()) ++left_out_[std::to_underlying(fate)];
    return false;
  }
  if (!first && !filter_.offsets.empty()) {
    ++without_offset_;
    return false;
  }
  if (!limit_.admit()) return false;
  if (outcome_ == TransactionOutcome::unknown) ++without_outcome_;
  if (fate == Fate::unknown) ++listed_unknown_;
  if (place.name_inferred && options_.record_template) inferred_.names.emplace(place.topic);
  return true;
}

void RecordSelection::record(const Batch& batch, const Record& record, const RecordCopy& copy) {
  if (batch.control && !control_records_) return;
  ++seen_;
  if (!partition_matches_ || content_matched_ || !has_content(batch, record)) return;
  content_matched_ = options_.batches;
  if (!options_.batches && admit(batch, copy.fate, copy.offset, copy.offset.value_or(0)))
    next_.record(batch, record, copy);
}

void RecordSelection::end_batch(const Batch& batch, const BatchCopy& copy) {
  const bool matches = std::exchange(content_matched_, false) || !filters_content();
  if (options_.batches && matches && partition_matches_ && (control_records_ || !batch.control)) {
    const std::int64_t last = copy.next_offset ? saturated_sum(*copy.next_offset, -1) : copy.offset.value_or(0);
    if (admit(batch, copy.fate, copy.offset, last)) next_.end_batch(batch, copy);
  }
  outcome_.reset();
}

std::string RecordSelection::no_match_text() const {
  std::string line = "No records match";
  append_option(line, "--key", filter_.keys);
  append_option(line, "--value", filter_.values);
  append_option(line, "--header", filter_.headers);
  append_option(line, "--without-header", filter_.without_headers);
  if (filter_.tombstones) line += " --tombstones";
  if (filter_.without_aborted) line += " --without-aborted";
  for (const Fate fate : filter_.fates) line += format_text(" --fate {}", name_of(fate));
  append_option(line, "--partition", filter_.partitions);
  append_option(line, "--offset", filter_.offsets);
  return format_text("{}. Records searched: {}", line, human_count(seen_));
}

std::vector<std::string> RecordSelection::warnings() const {
  std::vector<std::string> lines, parts;
  std::uint64_t left_out = 0;
  for (const Fate fate : all_fates) {
    const std::uint64_t copies = hides_fate_ ? left_out_[std::to_underlying(fate)] : 0;
    if (copies > 0) parts.push_back(format_text("{} {}", human_count(copies), name_of(fate)));
    left_out += copies;
  }
  if (left_out > 0) {
    lines.push_back(format_text("left out {} that {} not count ({}); --fate all or the token %F lists {}",
                                plural(left_out, "copy", "copies"), left_out == 1 ? "does" : "do",
                                join_text(parts, ", "), left_out == 1 ? "it" : "them"));
  } else if (seen_ > 0 && limit_.entries() == 0) {
    lines.push_back(no_match_text());
  }
  if (hides_fate_ && listed_unknown_ > 0)
    lines.push_back(format_text("listed {} whose fate is unknown; --fate stored,delivered leaves {} out",
                                plural(listed_unknown_, "copy", "copies"), listed_unknown_ == 1 ? "it" : "them"));
  if (without_offset_ > 0 && limit_.wanted())
    lines.push_back(format_text(
        "--offset left out {} whose offset is unknown, for lack of a successful Produce response",
        options_.batches ? plural(without_offset_, "batch", "batches") : plural(without_offset_, "record")));
  if (without_outcome_ > 0) lines.push_back(kept_without_outcome(without_outcome_, options_.batches));
  if (!inferred_.names.empty()) lines.push_back(inferred_.note());
  return lines;
}

std::string kept_without_outcome(std::uint64_t count, bool batches) {
  return format_text(
      "--without-aborted kept {} whose transaction has an unknown outcome: it is still open, or the "
      "input does not show its end",
      batches ? plural(count, "batch", "batches") : plural(count, "record"));
}

}  // namespace kparse::analysis
