// SPDX-License-Identifier: MIT
#include "analysis/records/record_selection.h"

#include <fmt/format.h>

#include "analysis/render/human.h"
#include "base/support/url.h"

namespace kparse::analysis {
namespace {

void append_option(std::string& text, std::string_view option, const std::vector<std::string>& values) {
  for (const std::string& value : values) text += fmt::format(" {} '{}'", option, url::without_credentials(value));
}

void append_option(std::string& text, std::string_view option, const std::vector<NumberRange>& ranges) {
  for (const auto& [first, last] : ranges)
    text += fmt::format(" {} {}{}", option, first,
                        last == first       ? ""
                        : last == INT64_MAX ? "-"
                                            : fmt::format("-{}", last));
}

}  // namespace

RecordSelection::RecordSelection(const RecordFilter& filter, bool control_records, EntryLimit& limit, RecordOut& next,
                                 ValueDecoder* values, const HeaderTypes* header_types)
    : filter_(filter),
      control_records_(control_records && filter.without_headers.empty() && !filter.tombstones &&
                       !filter.without_aborted),
      limit_(limit),
      next_(next),
      decoder_(values),
      content_(filter.keys, filter.values, filter.headers, header_types),
      excluded_({}, {}, filter.without_headers, header_types) {}

bool RecordSelection::filters() const noexcept {
  return filter_.tombstones || filter_.without_aborted ||
         !(content_.empty() && excluded_.empty() && filter_.partitions.empty() && filter_.offsets.empty());
}

void RecordSelection::begin_field(const RecordsPlace& place) {
  partition_matches_ = in_ranges(filter_.partitions, place.partition);
  topic_ = place.topic;
  if (filter_.without_aborted) place_.emplace(place);
  internal_.set_topic(topic_);
  next_.begin_field(place);
}

txns::Outcome RecordSelection::outcome_of(const Batch& batch, std::optional<std::int64_t> offset) {
  if (!batch.transactional || !place_) return txns::Outcome::committed;
  if (!outcome_) outcome_ = aborted_ ? txns::Outcome::aborted : outcomes_.of(*place_, batch, offset);
  return *outcome_;
}

void RecordSelection::record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) {
  if (batch.control && !control_records_) return;
  ++seen_;
  if (!partition_matches_ || (filter_.tombstones && record.value.data() != nullptr)) return;
  const txns::Outcome outcome = outcome_of(batch, offset);
  if (outcome == txns::Outcome::aborted) return;
  if (!excluded_.empty() && excluded_.matches(nullptr, topic_, batch, record)) return;
  if (!content_.empty()) (void)internal_.decode(batch, record);
  if (!content_.matches(decoder_, topic_, batch, record,
                        {internal_.decoded(RecordPart::key), internal_.decoded(RecordPart::value)}))
    return;
  if (!filter_.offsets.empty() && !offset) {
    ++without_offset_;
  } else if (in_ranges(filter_.offsets, offset.value_or(0)) && limit_.admit()) {
    if (outcome == txns::Outcome::unknown) ++without_outcome_;
    next_.record(batch, record, offset);
  }
}

std::vector<std::string> RecordSelection::warnings() const {
  std::vector<std::string> lines;
  if (seen_ > 0 && limit_.entries() == 0) {
    std::string& line = lines.emplace_back("No records match");
    append_option(line, "--key", filter_.keys);
    append_option(line, "--value", filter_.values);
    append_option(line, "--header", filter_.headers);
    append_option(line, "--without-header", filter_.without_headers);
    if (filter_.tombstones) line += " --tombstones";
    if (filter_.without_aborted) line += " --without-aborted";
    append_option(line, "--partition", filter_.partitions);
    append_option(line, "--offset", filter_.offsets);
    line += fmt::format(". Records searched: {}", human_count(seen_));
  }
  if (without_offset_ > 0 && limit_.wanted())
    lines.push_back(
        fmt::format("--offset left out {} whose offset is unknown, for lack of a successful Produce response",
                    plural(without_offset_, "record")));
  if (without_outcome_ > 0) lines.push_back(outcomes_.unknown_text(without_outcome_));
  return lines;
}

}  // namespace kparse::analysis
