// SPDX-License-Identifier: MIT
#include "analysis/records/place_fields.h"

namespace kparse::analysis {

void PlaceFields::set(const RecordsPlace& place) {
  place_.emplace(place);
  if (place.topic_id != nullptr) uuid_text(place.topic_id, topic_id_);
}

void PlaceFields::describe(Fields& f) const {
  const RecordsPlace& place = get();
  const bool captured = !place.stored;
  f.capture("capture", place.at);
  f.count("packet", place.at.packet, captured);
  f.time("time", place.at.time_ns, captured || place.at.time_ns >= 0);
  f.count("conversation", place.conversation.number, captured);
  f.text("client", place.conversation.client, captured);
  f.text("server", place.conversation.server, captured);
  f.text("clientId", place.client_id, !place.client_id_null);
  f.text("via", place.via_name());
  f.text_or_null("topic", place.topic);
  f.text("topicId", {topic_id_, uuid_text_size}, place.topic_id != nullptr);
  f.integer("partition", place.partition, place.has_partition());
}

void PlaceFields::describe_fate(Fields& f, Fate fate) const {
  const RecordsPlace& place = get();
  f.text("fate", name_of(fate));
  f.error("error", place.error);
  f.add("follower", FieldType::boolean, place.follower == true, place.follower.has_value());
  f.add("nameInferred", FieldType::boolean, true, place.name_inferred);
}

}  // namespace kparse::analysis
