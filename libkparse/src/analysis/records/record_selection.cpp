// SPDX-License-Identifier: MIT
#include "analysis/records/record_selection.h"

#include <algorithm>
#include <cstring>

#include <fmt/format.h>

#include "kparse/convert.h"
#include "pipeline/selection_values.h"
#include "render/human.h"

namespace kparse::analysis {
namespace {

bool in_ranges(const std::vector<NumberRange>& ranges, std::int64_t n) noexcept {
  return ranges.empty() ||
         std::ranges::any_of(ranges, [n](const NumberRange& r) { return r.first <= n && n <= r.last; });
}

void append_option(std::string& text, std::string_view option, const std::vector<std::string>& values) {
  for (const std::string& value : values) text += fmt::format(" {} '{}'", option, value);
}

void append_option(std::string& text, std::string_view option, const std::vector<NumberRange>& ranges) {
  for (const auto& [first, last] : ranges)
    text += fmt::format(" {} {}{}", option, first,
                        last == first       ? ""
                        : last == INT64_MAX ? "-"
                                            : fmt::format("-{}", last));
}

}  // namespace

RecordSelection::Wanted::Wanted(std::string_view typed) : text(typed) {
  if (typed.size() <= 2 || !typed.starts_with("0x")) return;
  std::string bytes(typed.size() / 2 - 1, '\0');
  if (read_hex(typed.substr(2), reinterpret_cast<std::uint8_t*>(bytes.data()))) binary = std::move(bytes);
}

bool RecordSelection::Wanted::is_whole(Bytes bytes) const noexcept {
  if (bytes.data() == nullptr) return text == "null";
  return matches_pattern(text, kparse::text(bytes)) || binary == kparse::text(bytes);
}

bool RecordSelection::Wanted::is_part(Bytes bytes) const noexcept {
  if (bytes.data() == nullptr) return text == "null";
  const auto has = [bytes](std::string_view part) {
#ifdef KPARSE_NO_MEMMEM
    return std::search(bytes.begin(), bytes.end(), part.begin(), part.end(),
                       [](std::uint8_t a, auto b) { return a == static_cast<std::uint8_t>(b); }) != bytes.end();
#else
    return ::memmem(bytes.data(), bytes.size(), part.data(), part.size()) != nullptr;
#endif
  };
  return has(text) || (binary && has(*binary));
}

RecordSelection::RecordSelection(const RecordFilter& filter, bool control_records, EntryLimit& limit, RecordOut& next,
                                 ValueDecoder* values)
    : filter_(filter),
      control_records_(control_records),
      limit_(limit),
      next_(next),
      decoder_(values),
      keys_(filter.keys.begin(), filter.keys.end()),
      values_(filter.values.begin(), filter.values.end()) {
  for (const std::string_view header : filter.headers) {
    const std::size_t equals = header.find('=');
    headers_.push_back({header.substr(0, equals), std::nullopt});
    if (equals != std::string_view::npos) headers_.back().value.emplace(header.substr(equals + 1));
  }
}

bool RecordSelection::filters() const noexcept {
  return !(keys_.empty() && values_.empty() && headers_.empty() && filter_.partitions.empty() &&
           filter_.offsets.empty());
}

void RecordSelection::begin_field(const RecordsPlace& place) {
  partition_matches_ = in_ranges(filter_.partitions, place.partition);
  topic_ = place.topic;
  next_.begin_field(place);
}

bool RecordSelection::content_matches(const Batch& batch, const Record& record) const {
  const auto matches = [&](const std::vector<Wanted>& wanted, RecordPart part, Bytes raw, auto test) {
    const auto found_in = [&](Bytes bytes) {
      return std::ranges::any_of(wanted, [&](const Wanted& one) { return (one.*test)(bytes); });
    };
    if (wanted.empty() || found_in(raw)) return true;
    const DecodedValue decoded = decode_part(decoder_, topic_, batch, record, part);
    // "null" is for tombstones, and would be in nearly every decoded value.
    return decoded.decoded() && std::ranges::any_of(wanted, [&](const Wanted& one) {
             return one.text != "null" && (one.*test)(decoded.bytes());
           });
  };
  if (!matches(keys_, RecordPart::key, record.key, &Wanted::is_whole) ||
      !matches(values_, RecordPart::value, record.value, &Wanted::is_part))
    return false;
  HeaderReader reader(record);
  for (RecordHeader header; !headers_.empty() && reader.next(header);)
    for (const auto& [name, value] : headers_)
      if (matches_pattern(name, header.name) && (!value || value->is_whole(header.value))) return true;
  return headers_.empty();
}

void RecordSelection::record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) {
  if (batch.control && !control_records_) return;
  ++seen_;
  if (!partition_matches_ || !content_matches(batch, record)) return;
  if (!filter_.offsets.empty() && !offset) {
    ++without_offset_;
  } else if (in_ranges(filter_.offsets, offset.value_or(0)) && limit_.admit()) {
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
    append_option(line, "--partition", filter_.partitions);
    append_option(line, "--offset", filter_.offsets);
    line += fmt::format(". Records searched: {}", human_count(seen_));
  }
  if (without_offset_ > 0 && limit_.wanted())
    lines.push_back(
        fmt::format("--offset left out {} whose offset is unknown, for lack of a successful Produce response",
                    plural(without_offset_, "record")));
  return lines;
}

}  // namespace kparse::analysis
