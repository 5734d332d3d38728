// SPDX-License-Identifier: GPL-2.0-or-later
// The Wireshark plugin's own parsers.
#include <cstring>

#include "broken_record.h"
#include "content_type.h"
#include "header_field_names.h"
#include "input.h"
#include "json_check.h"
#include "kparse/record_walk.h"
#include "segment_search.h"
#include "targets.h"
#include "tshark_options.h"

namespace kparse::fuzz {
namespace {

struct BrokenRecordCheck : RecordSink {
  Bytes entry;
  DraftProfile profile;
  dissector::OpenedBatch opened{};

  void record(const Batch& batch, const Record& record) {
    opened.intact_end = dissector::record_end(batch, record, opened.intact_end);
    ++opened.intact;
  }
  void end_batch(const Batch& batch, const Error& error) {
    opened.batch = batch;
    opened.error = error;
    const auto broken = dissector::read_broken_record(opened, entry, profile);
    if (!broken) return;
    std::size_t next = broken->begin;
    for (const auto& field : broken->fields) {
      KPARSE_HOLDS(field.at == next);
      next += field.size;
    }
    KPARSE_HOLDS(next <= broken->end && broken->end <= (batch.opened.data() ? batch.opened : entry).size());
  }
};

/// The input follows an entry's offset and length. With `wrap`, it is the content of a compressed message instead.
void check_broken_record(Bytes input, DraftProfile profile, bool wrap) {
  std::vector<std::uint8_t> entry(8);
  const auto put_size = [&](std::size_t size) {
    for (const int shift : {24, 16, 8, 0}) entry.push_back(static_cast<std::uint8_t>(size >> shift));
  };
  if (input.empty() || input.size() > 127) return;
  if (wrap) {
    // Magic 0 with an empty key, and one snappy literal.
    put_size(input.size() + 17);
    entry.insert(entry.end(), {0, 0, 0, 0, 0, 2, 0, 0, 0, 0});
    put_size(input.size() + 3);
    entry.insert(entry.end(),
                 {static_cast<std::uint8_t>(input.size()), 60 << 2, static_cast<std::uint8_t>(input.size() - 1)});
  } else {
    put_size(input.size());
  }
  entry.insert(entry.end(), input.begin(), input.end());
  // A draft is recognised by its CRC.
  if (entry.size() > 16 && entry[12] != 0) {
    const std::uint32_t crc = crc32(Bytes(entry).subspan(16));
    for (int i = 0; i < 4; ++i) entry[15 - i] = static_cast<std::uint8_t>(crc >> 8 * i);
  }
  const Copy copy(entry);
  DraftReader draft(profile);
  Scratch scratch;
  BrokenRecordCheck check{{}, copy, profile};
  read_records(copy, {.max_batch = 1U << 16, .draft = &draft}, scratch, check);
}

}  // namespace

void plugin(Bytes input) {
  Input in(input);
  const std::uint8_t how = in.u8();
  const Copy copy(in.rest());
  const Bytes bytes = copy;

  // Zeros, so that mutations find the addresses and ports easily.
  constexpr std::uint8_t zeros[16] = {};
  const Bytes address = Bytes(zeros).first((how & 1) != 0 ? 16 : 4);
  const std::size_t wire_size = bytes.size() + (how >> 3);
  if (const auto found = dissector::find_segment(bytes, wire_size, {address, address, 0, 0}))
    KPARSE_HOLDS(found->payload_at <= bytes.size() && found->payload_at + found->payload_size <= wire_size);

  const dissector::ContentType type = dissector::parse_content_type(text(bytes));
  KPARSE_HOLDS(std::strlen(type.media_type.data()) <= bytes.size() && type.message_type.size() <= bytes.size());

  check_broken_record(bytes, draft_profiles()[(how >> 1) % draft_profiles().size()].profile, (how & 1) != 0);

  for (const std::string& field :
       dissector::parse_tshark_options(std::string("tshark").append(1, 0).append(text(bytes))).fields)
    KPARSE_HOLDS(text(bytes).find(field) != std::string_view::npos);

  const std::string filter = std::string(dissector::listed_header_prefix).append(text(bytes));
  for (const std::string_view header : dissector::listed_headers_in(filter))
    KPARSE_HOLDS(dissector::field_suffix(header) == header);
  if (dissector::fits_field_name(text(bytes)))
    KPARSE_HOLDS(dissector::listed_headers_in(filter).front() == text(bytes));

  if (dissector::is_dissectable_json(bytes)) {
    const std::size_t last = text(bytes).find_last_of("]}");
    KPARSE_HOLDS(last != std::string_view::npos && !dissector::is_dissectable_json(bytes.first(last)));
  }

  const Bytes payload = dissector::without_schema_prefix(bytes, static_cast<dissector::ValueFormat>(how >> 1 & 3));
  KPARSE_HOLDS(payload.empty() || (payload.size() <= bytes.size() && &payload.back() == &bytes.back()));
}

}  // namespace kparse::fuzz
