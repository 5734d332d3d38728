// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_names.h"

#include <algorithm>
#include <optional>

#include "compression_items.h"
#include "convention_items.h"
#include "decoded_values.h"
#include "fields.h"
#include "header_fields.h"
#include "items.h"
#include "legacy.h"
#include "listed_header_fields.h"
#include "preferences.h"
#include "record_items.h"
#include "record_tree.h"
#include "subdissectors.h"
#include "typed_header_items.h"

namespace kparse::dissector {
namespace {

template <std::size_t N>
int count_asked(const int (&numbers)[N]) {
  return static_cast<int>(std::count_if(numbers, numbers + N, asked_for));
}

int batch_fields_asked_for() {
  const Fields::Batch& b = fields.batch;
  const OldRecordNames& o = old_record_names();
  return count_asked({b.row, b.base_offset,
              b.batch_length,
              b.partition_leader_epoch,
              b.magic,
              b.crc,
              b.crc_status,
              b.attributes,
              b.codec,
              b.timestamp_type,
              b.transactional,
              b.control,
              b.has_delete_horizon,
              b.last_offset_delta,
              b.base_timestamp,
              b.max_timestamp,
              b.delete_horizon,
              b.producer_id,
              b.producer_epoch,
              fields.any_producer_id,
              fields.any_producer_epoch,
              b.base_sequence,
              b.count,
              b.compressed,
              b.partial,
              b.partial_need,
              b.draft,
              b.draft_integers,
              b.unused_attributes,
              b.key_length,
              b.key,
              b.value_length,
              fields.undecoded,
              fields.time}) +
         count_asked({o.message_size, o.leader_epoch, o.message_magic, o.batch_crc, o.batch_codec, o.batch_timestamp_type,
              o.batch_transactional, o.batch_control_batch, o.batch_last_offset_delta, o.batch_first_timestamp,
              o.batch_last_timestamp, o.producer_id, o.producer_epoch, o.batch_base_sequence, o.batch_size,
              o.message_crc, o.message_codec, o.message_timestamp_type, o.truncated_content});
}

}  // namespace

const OldRecordNames& old_record_names() {
  static const OldRecordNames names{
      .offset = legacy_field("kafka.offset"),
      .message_size = legacy_field("kafka.message_size"),
      .leader_epoch = legacy_field("kafka.leader_epoch"),
      .message_magic = legacy_field("kafka.message_magic"),
      .batch_crc = legacy_field("kafka.batch_crc"),
      .batch_codec = legacy_field("kafka.batch_codec"),
      .batch_timestamp_type = legacy_field("kafka.batch_timestamp_type"),
      .batch_transactional = legacy_field("kafka.batch_transactional"),
      .batch_control_batch = legacy_field("kafka.batch_control_batch"),
      .batch_last_offset_delta = legacy_field("kafka.batch_last_offset_delta"),
      .batch_first_timestamp = legacy_field("kafka.batch_first_timestamp"),
      .batch_last_timestamp = legacy_field("kafka.batch_last_timestamp"),
      .producer_id = legacy_field("kafka.producer_id"),
      .producer_epoch = legacy_field("kafka.producer_epoch"),
      .batch_base_sequence = legacy_field("kafka.batch_base_sequence"),
      .batch_size = legacy_field("kafka.batch_size"),
      .message_compression_reduction = legacy_field("kafka.message_compression_reduction"),
      .record_attributes = legacy_field("kafka.record_attributes"),
      .message_timestamp = legacy_field("kafka.message_timestamp"),
      .message_key = legacy_field("kafka.message_key"),
      .message_value = legacy_field("kafka.message_value"),
      .header = legacy_field("kafka.header"),
      .header_key = legacy_field("kafka.header_key"),
      .header_value = legacy_field("kafka.header_value"),
      .message_crc = legacy_field("kafka.message_crc"),
      .message_codec = legacy_field("kafka.message_codec"),
      .message_timestamp_type = legacy_field("kafka.message_timestamp_type"),
      .truncated_content = legacy_field("kafka.truncated_content"),
  };
  return names;
}

namespace {

std::optional<RecordWants> record_wants;

RecordWants asked_of_records() {
  const Fields::Record& r = fields.record;
  const OldRecordNames& o = old_record_names();
  const int layout = count_asked({r.timestamp_delta, r.offset_delta, r.key_length, r.value_length, r.header_count, r.magic, r.codec,
                                  r.timestamp_type, r.headers_present, r.no_key, r.headers_length, r.unused_attributes, fields.undecoded});
  const int header_layout = count_asked({r.header_key_length, r.header_value_length});
  const Fields::List& l = fields.list;
  const int list_content = count_asked({l.key, l.value, r.short_key, r.short_value});
  const int list_place = count_asked({l.place, fields.any_offset});
  const int list_records = list_content + list_place + count_asked({l.root, l.record, l.fate});
  const int list_headers = count_asked({l.header, r.short_header}) + (listed_header_fields_asked_for() > 0);
  const int content = list_records + count_asked({r.row, r.json, r.key, r.value, r.key_text, r.value_text, r.control,
                                                  fields.payload, fields.payload_value, o.message_key, o.message_value});
  const int list_links = count_asked({l.produced_in, l.fetched_in, l.delay});
  const int links = list_links + count_asked({r.assigned_offset, r.produced_in, r.fetched_in, r.delay});
  RecordWants w;
  w.subdissect = subdissectors_wanted();
  w.conventions = convention_fields_asked_for();
  w.compression = compression_fields_asked_for();
  w.layout = layout + header_layout > 0;
  w.list = list_records + list_links + list_headers > 0;
  w.schemas = decoded_values_asked_for() || asked_for(r.json) || list_content > 0;
  w.fate = count_asked({r.fate, r.follower, r.json, l.fate}) > 0;
  w.links = links > 0 || asked_for(r.json) || list_place > 0;
  w.header_fields = header_layout + list_headers + header_fields_asked_for() + typed_header_fields_asked_for() +
                    count_asked({r.header_range, r.header_map, r.header, r.header_name, r.header_value, r.header_null,
                                 r.header_value_text, r.header_key, r.header_registered, o.header, o.header_key, o.header_value});
  constexpr int repeated = 4;  // A guess for the fields that a record may have several times.
  w.record_fields = layout + content + repeated * (links + w.conventions) +
                    count_asked({r.offset, r.fate, r.follower, r.timestamp, r.sequence, r.attributes, r.size, r.crc, fields.time, o.offset,
                                 o.record_attributes, o.message_timestamp, o.message_size, o.message_magic, o.message_crc,
                                 o.message_codec, o.message_timestamp_type});
  const int sizes = count_asked({fields.batch.uncompressed, o.message_compression_reduction});
  w.batch_fields = batch_fields_asked_for() + sizes + w.compression + asked_for(o.offset);
  w.content = w.schemas || w.subdissect || w.conventions || content > 0;
  w.headers = w.subdissect || w.layout || w.header_fields > 0;
  w.records = w.content || w.headers || w.record_fields > 0;
  w.sizes = experts_wanted() || sizes > 0;
  return w;
}

}  // namespace

RecordWants RecordWants::of(proto_tree* tree) {
  if (visible(tree)) return {true, true, true, true, true, true, true, true, preferences.dissect_values != 0, true, true, true, true};
  if (!record_wants) record_wants = asked_of_records();
  if (!displayed(tree)) return *record_wants;
  RecordWants shown = *record_wants;
  shown.records = shown.content = shown.headers = shown.links = shown.list = shown.fate = true;
  return shown;
}

void forget_record_wants() noexcept { record_wants.reset(); }

bool records_asked_for() {
  const RecordWants w = RecordWants::of(nullptr);
  return w.records || w.sizes || w.batch_fields > 0;
}

}  // namespace kparse::dissector
