// SPDX-License-Identifier: MIT
#include "rewrite/extract/redact_records.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <tuple>
#include <vector>

#include "rewrite/extract/padding.h"
#include "kparse/crc.h"
#include "kparse/record_walk.h"
#include "base/support/extract_comments.h"
#include "base/wire/batch_header.h"

namespace kparse::cli {
namespace {

constexpr std::size_t batch_header = batch_format::header_size;
constexpr std::size_t message_crc = message_format::crc.at, message_checked = message_format::crc.end;
constexpr std::size_t common = batch_format::magic.end;  // what all formats begin with
constexpr std::size_t draft_header = message_format::timestamp.end;
constexpr std::uint64_t dense_from = 512u << 10;
constexpr int number_digits = 6;

std::uint8_t* writable(Bytes b) noexcept { return const_cast<std::uint8_t*>(b.data()); }

/// The batches of a set, closed.
struct Entries : RecordSink {
  std::vector<Batch> all;
  std::uint64_t partial_bytes = 0;
  bool begin_batch(const Batch& b) noexcept {
    all.push_back(b);
    return false;
  }
  void partial(std::uint64_t bytes, std::uint64_t) noexcept { partial_bytes = bytes; }
};

std::size_t header_of(const Batch& b) noexcept {
  return b.magic == 2 ? batch_header : message_format::header_size(b.magic == 1 ? 1 : 0);
}

bool plausible_time(const std::uint8_t* at) noexcept {
  const auto ms = load_be<std::int64_t>(at);
  return ms >= -1 && ms < 4'102'444'800'000;  // the year 2100
}

/// Is this the start of an entry of any format? No text passes for it.
bool plausible(Bytes entry) noexcept {
  if (entry.size() < common) return false;
  const auto offset = load_be<std::int64_t>(entry.data());
  return offset >= -1 && offset < std::int64_t{1} << 56 && batch_format::batch_length.read(entry) > 0 && batch_format::magic.read(entry) < 32;
}

/// The same for all of its header, where the checksum doesn't vouch for it.
bool plausible_header(Bytes entry, const Batch& b) noexcept {
  if (!plausible(entry)) return false;
  const std::uint8_t* const at = entry.data();
  if (b.magic == 1) return plausible_time(at + message_format::timestamp.at);
  if (b.magic == 0) return true;
  const auto producer = batch_format::producer_id.read(entry);
  const auto count = batch_format::records_count.read(entry), delta = batch_format::last_offset_delta.read(entry);
  return at[batch_format::attributes.at] == 0 && plausible_time(at + batch_format::base_timestamp.at) && plausible_time(at + batch_format::max_timestamp.at) &&
         producer >= -1 && producer < std::int64_t{1} << 48 &&
         count >= 0 && count < 1 << 24 && delta >= -1 && delta < 1 << 24;
}

/// Do key and value fill [at, end)?
bool exact(const std::uint8_t* at, const std::uint8_t* end) noexcept {
  for (int part = 0; part < 2; ++part) {
    if (end - at < 4) return false;
    const auto length = load_be<std::int32_t>(at);
    at += 4;
    if (length > end - at || length < -1) return false;
    at += std::max(length, 0);
  }
  return at == end;
}

void mend(std::uint8_t* entry, std::size_t size, bool two, bool was_right) noexcept {
  const std::size_t from = two ? batch_format::crc.end : message_checked;
  if (size < from) return;
  const Bytes checked(entry + from, size - from);
  const std::uint32_t crc = (two ? crc32c(checked) : crc32(checked)) ^ (was_right ? 0u : 1u);
  for (std::size_t i = 0; i < 4; ++i) entry[from - 1 - i] = static_cast<std::uint8_t>(crc >> 8 * i);
}

}  // namespace

void RecordRedactor::fill(std::uint8_t* at, std::uint8_t* end) noexcept {
  for (; digits_left_ > 0 && at < end; --digits_left_, number_ /= 26) *at++ = static_cast<std::uint8_t>('a' + (number_ + 23) % 26);
  if (!dense_) {
    std::fill(at, end, filling);
    return;
  }
  // Large batches of one letter would compress so well that readers refuse them.
  for (; at < end; ++at) {
    noise_ ^= noise_ << 13;
    noise_ ^= noise_ >> 17;
    noise_ ^= noise_ << 5;
    *at = static_cast<std::uint8_t>("abcdefghijklmnopqrstuvwxyz234567"[noise_ >> 27]);
  }
}
void RecordRedactor::fill(Bytes b) noexcept {
  if (b.data() != nullptr) fill(writable(b), writable(b) + b.size());
}

void RecordRedactor::number_batch(Bytes entry, const Batch& b) {
  if (!limits_.keep_lengths) return;
  const std::uint64_t key = std::uint64_t{b.crc} << 32 | entry.size();
  const std::uint32_t* const known = batch_numbers_.find(key);
  number_ = known != nullptr ? *known : batch_numbers_.put(key, batches_++);
  digits_left_ = number_digits;
}

void RecordRedactor::marked_filler(std::size_t size, Writer& out) {
  std::uint8_t* const at = out.extend(size);
  if (at == nullptr) return;
  const std::size_t marker = extract_mark::filler_marker.copy(reinterpret_cast<char*>(at), size);
  fill(at + marker, at + size);
  ++marked_;
}

void RecordRedactor::pad(Codec codec, Bytes original, std::size_t start, Writer& out) {
  const std::optional<std::string> padded = pad_compressed(codec, out.view().subspan(start), opened_.view(), original);
  out.truncate(start);
  if (!padded) return marked_filler(original.size(), out);
  out.text(*padded);
}

void RecordRedactor::records(std::uint8_t* at, std::uint8_t* end, const Batch& b, bool trusted) {
  for (std::int32_t i = 0; i < b.count && at < end; ++i) {
    Record r;
    std::int64_t timestamp = 0;
    std::int32_t offset = 0;
    const std::uint8_t* const next = detail::read_record(at, end, r, timestamp, offset);
    if (next == nullptr) break;
    // The key of a control record is version and type; the value of a transaction marker version and epoch.
    const bool control = trusted && b.control && r.key.size() == 4 && r.key[0] == 0 && r.key[2] == 0;
    if (!control || r.key[3] > 1 || r.value.size() > 6) fill(r.value);
    if (!control) fill(r.key);
    HeaderReader headers(r);
    for (RecordHeader h; headers.next(h);) {
      fill(h.value);
      if (!trusted) {
        fill(Bytes(reinterpret_cast<const std::uint8_t*>(h.name.data()), h.name.size()));
      } else if (names_ != nullptr) {
        names_->replace(const_cast<char*>(h.name.data()), h.name.size());
      }
    }
    at = const_cast<std::uint8_t*>(next);
  }
  fill(at, end);  // what is no record
}

void RecordRedactor::key_and_value(std::uint8_t* at, std::uint8_t* end, bool trusted) {
  if (!trusted && !exact(at, end)) return fill(at, end);
  for (int part = 0; part < 2; ++part) {
    if (end - at < 4) break;
    const auto length = load_be<std::int32_t>(at);
    at += 4;
    if (length < 0) continue;
    std::uint8_t* const stop = at + std::min<std::ptrdiff_t>(length, end - at);
    fill(at, stop);
    at = stop;
  }
  fill(at, end);
}

void RecordRedactor::messages(std::uint8_t* at, std::uint8_t* end) {
  while (end - at >= std::ptrdiff_t{message_format::attributes.end}) {
    const auto length = load_be<std::int32_t>(at + message_format::message_size.at);
    if (length < 6 || length > end - at - std::ptrdiff_t{log_overhead}) break;
    const std::size_t size = log_overhead + static_cast<std::size_t>(length);
    const bool right = message_crc_fits({at, size});
    const std::size_t head = message_format::header_size(at[message_format::magic.at]);
    const bool believed = right || (plausible({at, size}) && (at[message_format::magic.at] == 0 || (size >= head && plausible_time(at + message_format::timestamp.at))));
    if (at[message_format::magic.at] > 1 || size < head || !believed) {
      fill(at, at + size);
      break;  // where the next one begins is not sure
    }
    key_and_value(at + head, at + size, right);
    mend(at, size, false, right);
    at += size;
  }
  fill(at, end);
}

void RecordRedactor::closed(Bytes entry, Writer& out) {
  const std::size_t start = out.size();
  out.bytes(entry);
  if (!out.ok()) return;
  std::uint8_t* const copy = writable(out.view()) + start;
  fill(copy + (plausible(entry) ? common : 0), copy + entry.size());
  // A Fetch response may end within the offset and length of a batch. After a wrong length, these bytes are a record's.
  if (limits_.keep_lengths && entry.size() < common && entry.size() >= 2 && entry[0] == 0 && entry[1] == 0) {
    constexpr std::array<std::uint8_t, message_crc> offset_and_length{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0};
    std::copy_n(offset_and_length.begin(), std::min(entry.size(), message_crc), copy);
  }
  // The checksum of an old message could be used to test guesses of its content.
  if (plausible(entry) && batch_format::magic.read(entry) < 2) fill(copy + message_crc, copy + message_checked);
}

template <class F>
bool RecordRedactor::reopened(Bytes payload, const Batch& b, F inside, Writer& out) {
  const Lz4Header header = b.magic == 0 ? Lz4Header::lenient : Lz4Header::either;
  const Decompressed d = decompress(b.codec, payload, scratch_, {.max_out = limits_.max_batch, .max_ratio = limits_.max_ratio}, header);
  const bool over_limit = d.error.code == Code::tooLarge || d.error.code == Code::tooDense;
  if (extract_mark::is_filler(payload) || (over_limit && limits_.keep_lengths)) {
    marked_filler(payload.size(), out);
    return true;
  }
  if (d.error) return false;
  const std::pair number(number_, digits_left_);
  opened_.clear();
  opened_.bytes(d.data);
  if (!opened_.ok()) return false;
  dense_ = d.data.size() > dense_from && !limits_.keep_lengths;
  inside(writable(opened_.view()), writable(opened_.view()) + opened_.size());
  dense_ = false;
  CompressOptions how{.xerial = d.xerial};
  if (d.xerial) {
    how.xerial_version = d.xerial_version;
    how.xerial_compatible = d.xerial_compatible;
  }
  how.lz4_header = d.lz4_wrong_header_checksum ? Lz4Header::lenient : Lz4Header::checked;
  const std::size_t start = out.size();
  if (compress(b.codec, opened_.view(), scratch_, out, how)) return false;
  ++recompressed_;
  std::tie(number_, digits_left_) = number;
  if (limits_.keep_lengths) pad(b.codec, payload, start, out);
  return true;
}

void RecordRedactor::batch(Bytes entry, const Batch& b, Writer& out) {
  const std::size_t start = out.size();
  const bool right = batch_crc_fits(entry);
  out.bytes(entry.first(batch_header));
  const Bytes payload = entry.subspan(batch_header);
  const auto inside = [&](std::uint8_t* at, std::uint8_t* end) { records(at, end, b, right); };
  const bool known = static_cast<unsigned>(b.attributes & batch_format::compression_bits) <= 4;
  if (b.codec == Codec::none || payload.empty() || !known || !reopened(payload, b, inside, out)) {
    out.bytes(payload);
    if (!out.ok()) return;
    std::uint8_t* const at = writable(out.view()) + start + batch_header;
    if (b.codec == Codec::none && known) {
      inside(at, at + payload.size());
    } else {
      closed_ += payload.empty() ? 0 : 1;
      fill(at, at + payload.size());
    }
  }
  if (!out.ok()) return;
  const std::size_t size = out.size() - start;
  out.patch_be(start + batch_format::batch_length.at, static_cast<std::int32_t>(size - log_overhead));
  mend(writable(out.view()) + start, size, true, right);
}

void RecordRedactor::message(Bytes entry, const Batch& b, Writer& out) {
  const std::size_t start = out.size(), head = header_of(b);
  const bool right = message_crc_fits(entry);
  const bool known = (b.attributes & batch_format::compression_bits) <= 3;
  bool done = false;
  if (b.codec != Codec::none && known && entry.size() >= head + 8 && b.payload.data() != nullptr) {
    // Key, then the length of the value: copied as far as the value, whose length changes.
    const std::size_t value_at = static_cast<std::size_t>(b.payload.data() - entry.data());
    out.bytes(entry.first(value_at));
    if (out.ok()) {
      std::uint8_t* const copy = writable(out.view()) + start;
      fill(copy + head + 4, copy + value_at - 4);  // a key of a wrapper, which Kafka never has
      done = reopened(b.payload, b, [this](std::uint8_t* at, std::uint8_t* end) { messages(at, end); }, out);
      if (done) out.patch_be(start + value_at - 4, static_cast<std::int32_t>(out.size() - start - value_at));
    }
    if (!done) {
      out.truncate(start);
      ++closed_;
    }
  }
  if (!done) {
    out.bytes(entry);
    if (!out.ok()) return;
    std::uint8_t* const copy = writable(out.view()) + start;
    key_and_value(copy + std::min(head, entry.size()), copy + entry.size(), right);
  }
  if (!out.ok()) return;
  const std::size_t size = out.size() - start;
  out.patch_be(start + batch_format::batch_length.at, static_cast<std::int32_t>(size - log_overhead));
  mend(writable(out.view()) + start, size, false, right);
}

// Its checksum fits, else it wouldn't have been taken for one.
void RecordRedactor::draft(std::uint8_t* entry, std::size_t size) {
  DraftMessage m;
  if (limits_.draft && !read_draft_message({entry, size}, *limits_.draft, m)) {
    if (m.form == DraftForm::none) fill(m.headers);  // a map, or none
    IntHeaderReader headers(m);
    for (IntHeader h; headers.next(h);) fill(h.value);
    fill(m.key);
    fill(m.value);
  } else {
    ++closed_;
    fill(entry + draft_header, entry + size);
  }
  mend(entry, size, false, true);
}

void RecordRedactor::redact(Bytes set, Writer& out) {
  Entries entries;
  read_records(set, {.verify_crc = true, .open = false}, scratch_, entries);
  std::uint64_t at = 0;
  for (const Batch& b : entries.all) {
    at = b.position;
    const std::uint64_t size = std::min<std::uint64_t>(log_overhead + static_cast<std::uint64_t>(std::max(b.batch_length, 0)), set.size() - at);
    const Bytes entry = set.subspan(at, size);
    at += size;
    number_batch(entry, b);
    const bool known = b.readable && !b.draft && b.magic >= 0 && b.magic <= 2 && size >= header_of(b);
    if (entry.size() >= draft_header && batch_format::magic.read(entry) == 2 && plausible(entry) && message_crc_fits(entry)) {
      const std::size_t start = out.size();
      out.bytes(entry);
      if (out.ok()) draft(writable(out.view()) + start, size);
    } else if (!known || !(b.crc_valid || plausible_header(entry, b))) {
      closed(entry, out);
      ++closed_;
    } else if (b.magic == 2) {
      batch(entry, b, out);
    } else {
      message(entry, b, out);
    }
  }
  digits_left_ = 0;
  closed(set.subspan(at), out);
}

}  // namespace kparse::cli
