// SPDX-License-Identifier: MIT
#include "analysis/records/place_columns.h"

#include <algorithm>
#include <utility>

#include "base/support/format.h"
#include "kparse/convert.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {

void PlaceColumns::set(const RecordsPlace& place) {
  time_ns_ = place.at.time_ns;
  via_ = place.via == Via::fetch && place.follower == true ? "follower" : place.via_name();
  place_.clear();
  if (!place.has_partition()) {
    place_ = "?";
  } else {
    const bool by_id = place.topic.empty() && place.topic_id != nullptr;
    by_id ? append_printable(place_, uuid_text(place.topic_id)) : append_printable(place_, place.topic);
    place_.append("-").append(std::to_string(place.partition));
  }
  partition_size_ = place_.append("@").size();
  stored_ = place.stored;
  error_ = place.error;
  name_inferred_ = place.name_inferred;
}

void PlaceColumns::add_column(std::string_view text, std::size_t width) {
  line_.add(text);
  line_.pad(width - std::min(width, width_of(text)));
}

void PlaceColumns::begin_line(Fate fate, std::string_view offsets, bool unverified) {
  constexpr std::size_t fate_width = 9;
  const std::size_t via_width = line_.narrow() ? 8 : 10, place_width = line_.narrow() ? 22 : 28;
  if (!heads_.empty()) {
    line_.begin(paint_(Style::bold, format_text("{:<{}}", "time (UTC)", line_.time_width())));
    line_.add(paint_(Style::bold, format_text("{:<{}}", "via", via_width)));
    line_.add(paint_(Style::bold, format_text("{:<{}}", "fate", fate_width)));
    line_.add(paint_(Style::bold, format_text("{:<{}}", "topic-partition@offset", place_width)));
    line_.add(paint_(Style::bold, std::exchange(heads_, {})));
    line_.end();
  }
  stored_&& time_ns_ < 0 ? line_.begin(format_text("{:<{}}", "?", line_.time_width())) : line_.begin(time_ns_);
  add_column(via_, via_width);
  const std::string_view word = name_of(fate);
  if (counts(fate)) {
    line_.add(word);
  } else {
    line_.add(paint_(fate == Fate::refused || fate == Fate::damaged ? Style::red : Style::yellow, word));
  }
  line_.pad(fate_width - word.size());
  place_.resize(partition_size_);
  add_column(place_.append(offsets), place_width);
  if (name_inferred_) line_.add(paint_(Style::dim, "[name inferred]"));
  if (error_ != 0) line_.add(paint_(Style::red, "[" + error_text(error_) + "]"));
  if (unverified) line_.add(paint_(Style::yellow, "[unverified]"));
}

}  // namespace kparse::analysis
