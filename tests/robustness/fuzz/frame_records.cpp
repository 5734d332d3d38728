// SPDX-License-Identifier: MIT
// An input is a byte of flags, a version, the number of records after which to stop, and the bytes to read.
#include <algorithm>

#include "input.h"
#include "kparse/draft_headers.h"
#include "kparse/for_each_record.h"
#include "targets.h"

namespace kparse::fuzz {

void frame_records(Bytes input) {
  Input in(input);
  const std::uint8_t flags = in.u8(), version = in.u8(), stop_after = in.u8();
  const int kind = flags & 3;
  // Mutations would seldom keep the size field right.
  Writer frame;
  if (kind != 3 && (flags & 4) == 0) frame.be(static_cast<std::int32_t>(in.rest().size()));
  frame.bytes(in.rest());
  const Copy copy(frame.view());
  const Bytes bytes = copy;
  DraftReader draft(DraftProfile::kip82_any);
  const RecordOptions options{
      .max_batch = 1 << 20, .verify_crc = (flags & 8) != 0, .draft = (flags & 16) != 0 ? &draft : nullptr};
  Scratch scratch;
  const auto read = [&](auto&& callback) {
    if (kind == 0) return for_each_record_in_request(bytes, callback, options, &scratch);
    if (kind == 3) return for_each_record_in_set(bytes, callback, options, &scratch);
    return for_each_record_in_response(bytes, kind == 1 ? api_key::fetch : api_key::share_fetch, version, callback,
                                       options, &scratch);
  };

  int all = 0, some = 0;
  bool has_wrong_crc = false;
  const RecordsResult whole = read([&](const RecordView& record) {
    ++all;
    has_wrong_crc = has_wrong_crc || (record.batch.crc_checked && !record.batch.crc_valid);
    std::string content(record.topic);
    content.append(text(record.key)).append(text(record.value));
    for (const auto& [name, value] : record.headers) content.append(name).append(text(value));
    KPARSE_HOLDS(std::distance(record.headers.begin(), record.headers.end()) == record.record.header_count);
  });
  KPARSE_HOLDS(whole.ok() == whole.message().empty() && !(whole.ok() && has_wrong_crc));
  KPARSE_HOLDS(whole.error.offset <= bytes.size() && whole.partial_bytes <= bytes.size());
  KPARSE_HOLDS(std::ranges::all_of(whole.message(), [](char c) { return c >= ' ' && c <= '~'; }));

  const RecordsResult stopped = read([&](const RecordView& /*record*/) { return ++some <= stop_after; });
  KPARSE_HOLDS(some == std::min(all, stop_after + 1));
  KPARSE_HOLDS(stopped.message() == whole.message() || (stopped.ok() && all > stop_after));
}

}  // namespace kparse::fuzz
