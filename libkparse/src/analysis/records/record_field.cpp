// SPDX-License-Identifier: MIT
#include "analysis/records/record_field.h"

#include "base/support/ascii.h"

namespace kparse::analysis {
namespace {

RecordsPlace on_connection(const RecordsPlace& place, const ConversationInfo& connection) noexcept {
  return {connection,  place.at,       place.client_id,    place.client_id_null, place.via,
          place.topic, place.topic_id, place.partition,    place.stored,         place.unmatched,
          place.error, place.follower, place.name_inferred};
}

}  // namespace

KeptField::KeptField(const RecordField& field)
    : connection_(field.place.conversation),
      aborted_(field.aborted.begin(), field.aborted.end()),
      field_{on_connection(field.place, connection_),
             field.records,
             field.cut,
             field.evidence,
             field.base_offset,
             field.needs_whole_batch,
             aborted_} {
  if (field.acquired) {
    acquired_.assign(field.acquired->begin(), field.acquired->end());
    field_.acquired = acquired_;
  }
  connection_.tls = nullptr;
  RecordsPlace& place = field_.place;
  std::string_view records = text(field.records), id = place.topic_id != nullptr ? text({place.topic_id, 16}) : "";
  const auto views = {&records,
                      &id,
                      &place.client_id,
                      &place.topic,
                      &connection_.client,
                      &connection_.server,
                      &connection_.proxied,
                      &connection_.translated_client,
                      &connection_.translated_server};
  std::size_t size = 0;
  for (const std::string_view* const view : views) size += view->size();
  bytes_.reserve(size);
  for (std::string_view* const view : views) {
    const std::size_t at = bytes_.size();
    *view = std::string_view(bytes_.append(*view)).substr(at);
  }
  field_.records = bytes_of(records);
  if (place.topic_id != nullptr) place.topic_id = bytes_of(id).data();
}

std::size_t KeptField::size() const noexcept {
  return sizeof(*this) + bytes_.size() + std::span(aborted_).size_bytes() + std::span(acquired_).size_bytes();
}

}  // namespace kparse::analysis
