// SPDX-License-Identifier: MIT
#include "analysis/annotate/record_view.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "analysis/annotate/framing_view.h"
#include "analysis/render/human.h"
#include "base/support/ascii.h"
#include "base/support/format.h"
#include "checks/diagnose/snappy_elements.h"
#include "kparse/convert.h"
#include "kparse/headers.h"
#include "kparse/record_walk.h"
#include "protocol/decode/error_text.h"
#include "protocol/dump/payload.h"
#include "protocol/records/record_mask.h"
#include "protocol/records/unread_bytes.h"

namespace kparse::analysis {
namespace {

constexpr std::string_view zigzag_varint = "zigzag varint";

std::string record_data_text(Bytes value, BytesAs as) {
  constexpr std::size_t longest = 48;
  const Bytes start = value.first(std::min(value.size(), longest));
  const char* const more = value.size() > longest ? "…" : "";
  if (as == BytesAs::hex && !value.empty()) return to_hex(start) + more;
  if (as == BytesAs::base64 && !value.empty()) return base64_text(start) + more;
  const bool binary = std::ranges::any_of(value, [](std::uint8_t c) { return c < '\t'; });
  return binary ? plural(value.size(), "byte") : quoted_start(value);
}

bool is_header_key(const EntryField& f) noexcept { return f.name == "header key"; }

/// A header's name cannot be null.
bool is_invalid_name(const EntryField& f) noexcept { return is_header_key(f) && f.number < 0; }

/// Without its end, a credential may lack the form by which it is known, such as the "@" after a URL's password.
bool may_start_credential(Bytes start) noexcept {
  return contains(text(start), "://") || unread_bytes_may_be_secret(start);
}

/// Takes a varint off `rest`, and with `is_data` as much of the data that it announces as is there.
bool take_varint_field(Bytes& rest, EntryField& f) noexcept {
  const std::uint8_t* const end =
      rest.empty() ? nullptr : read_varlong(rest.data(), rest.data() + rest.size(), f.number);
  if (end == nullptr) return false;
  const auto width = static_cast<std::size_t>(end - rest.data());
  const std::int64_t size = f.is_data ? std::clamp<std::int64_t>(f.number, 0, std::ssize(rest.subspan(width))) : 0;
  f.encoded = take_front(rest, width + static_cast<std::size_t>(size));
  f.data = f.encoded.subspan(width);
  return true;
}

}  // namespace

struct RecordView::Verdict {
  Batch batch;
  Error error;
  bool cut = false;
  bool has_secret = false;  ///< One of the records that the reader has visited.
  std::size_t visited = 0;

  /// A count that is too low leaves records unvisited, without an error.
  [[nodiscard]] bool covers(Bytes records) const noexcept {
    if (batch.magic != 2) return true;
    for (std::size_t index = 0; index < visited; ++index)
      take_front(records, EntryFields(records, {}).whole_record_size());
    return records.empty();
  }
};

bool RecordView::is_internal() const noexcept { return is_internal_topic(topic_); }

bool RecordView::is_internal_secret(Bytes key, Bytes value) {
  if (options_.show_secrets || !is_internal()) return false;
  JsonWriter unseen;
  return decode_internal_value(json_, unseen, topic_, key, value).secret ||
         decode_internal_key(json_, unseen, topic_, key).secret;
}

RecordView::Verdict RecordView::check(Bytes batch) {
  struct Sink : RecordSink {
    RecordView* view = nullptr;
    Verdict verdict;
    RecordMask mask;
    void record(const Batch& /*batch*/, const Record& r) {
      ++verdict.visited;
      verdict.has_secret = verdict.has_secret || &mask.apply(r) != &r || view->is_internal_secret(r.key, r.value);
    }
    void end_batch(const Batch& b, const Error& error) noexcept {
      verdict.batch = b;
      verdict.error = error;
    }
  } sink;
  sink.view = this;
  RecordOptions options = options_.record_limits;
  options.open = options_.records != RecordsAs::batches;
  read_records(batch, options, checking_, sink);
  throw_if_no_memory(sink.verdict.error);
  return sink.verdict;
}

void RecordView::unread(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret) {
  if (options_.bytes == BytesAs::nothing || options_.records == RecordsAs::batches)
    return rows_.omit(bytes, depth, label);
  rows_.unread(bytes, depth, label, !options_.show_secrets && (may_be_secret || is_internal()));
}

void RecordView::record_set(Bytes set, std::size_t depth, std::string_view topic, std::uint64_t missing) {
  if (options_.records == RecordsAs::nothing) return rows_.omit(set, depth, "batches");
  topic_ = topic;
  batches(set, depth, missing);
}

void RecordView::batches(Bytes set, std::size_t depth, std::uint64_t missing) {
  while (!set.empty() && rows_.wanted()) {
    const std::int64_t length = set.size() >= log_overhead ? batch_format::batch_length.read(set) : -1;
    const bool has_length = length >= smallest_length(0);
    if (has_length && static_cast<std::size_t>(length) <= set.size() - log_overhead) {
      whole_batch(take_front(set, log_overhead + static_cast<std::size_t>(length)), depth);
      continue;
    }
    if (const EntryStart start(set, missing); has_length && start.is_cut) return cut_batch(set, start, depth);
    return unread(set, depth, "incomplete batch", unread_batches_may_be_secret(set) || may_start_credential(set));
  }
}

bool RecordView::batch_header(Bytes& rest, const Batch& b, std::size_t depth) {
  EntryFields entry(rest, [&](const EntryField& f) {
    std::string value = std::to_string(f.number);
    if (f.name == "crc") value = !b.crc_checked ? "not checked" : b.crc_valid ? "correct" : "wrong";
    if (f.name == "attributes" && b.readable)
      value += format_text(
          " (codec {}{}{})",
          (f.number & batch_format::compression_bits) == static_cast<int>(b.codec) ? name_of(b.codec) : "unknown",
          b.transactional ? ", transactional" : "", b.control ? ", control" : "");
    rows_.field(f.encoded, depth, f.name, value);
  });
  const bool known = b.magic >= 0 && b.magic <= 2 && !b.draft;
  const bool whole = entry.header(known ? b.magic : 1);
  rest = entry.rest();
  return whole;
}

void RecordView::whole_batch(Bytes bytes, std::size_t depth) {
  const Verdict verdict = check(bytes);
  const Batch& b = verdict.batch;
  const bool may_be_secret = verdict.has_secret || (verdict.error && unread_batches_may_be_secret(bytes));
  const bool is_batch = b.magic == 2 && !b.draft;
  rows_.group(depth++, is_batch ? "batch" : "message");
  const bool has_header = batch_header(bytes, b, depth);
  const bool is_readable = has_header && b.readable && verdict.error.code != Code::unknownCodec;
  if (options_.records == RecordsAs::batches) {
    rows_.omit(bytes, depth, "records");
  } else if (verdict.error.code == Code::redacted) {
    return rows_.omit(bytes, depth, "filler from kparse extract --redact");
  } else if (!is_readable || b.draft) {
    unread(bytes, depth, b.draft ? "key and value" : "not decoded", may_be_secret);
  } else if (!is_batch) {
    key_and_value(bytes, verdict, depth);
  } else if (b.codec == Codec::none) {
    records(bytes, depth, false);
  } else {
    compressed(bytes, verdict, depth);
  }
  if (verdict.error) rows_.failure("the batch is broken: " + explain_error(verdict.error));
}

void RecordView::cut_batch(Bytes bytes, const EntryStart& start, std::size_t depth) {
  const bool old = start.magic == 0 || start.magic == 1;
  Verdict verdict;
  verdict.cut = true;
  Batch& b = verdict.batch;
  if (!old && bytes.size() >= batch_format::header_size) b = detail::sound_batch(bytes, 0, {.verify_crc = false});
  b.readable = true;
  b.magic = static_cast<std::int8_t>(start.magic < 0 ? 2 : start.magic);
  b.codec = static_cast<Codec>(start.codec);
  rows_.group(depth++, old ? "message" : "batch", "cut: its records are unverified");
  if (!batch_header(bytes, b, depth)) return unread(bytes, depth, "not decoded", false);
  if (options_.records == RecordsAs::batches) return rows_.omit(bytes, depth, "records");
  if (old) return key_and_value(bytes, verdict, depth);
  if (b.codec == Codec::none) return records(bytes, depth, true);
  if (!bytes.empty()) compressed(bytes, verdict, depth);
}

void RecordView::key_and_value(Bytes rest, const Verdict& verdict, std::size_t depth) {
  const bool is_wrapper = verdict.batch.codec != Codec::none;
  std::vector<EntryField> fields;
  EntryFields entry(rest, [&fields](const EntryField& f) { fields.push_back(f); });
  const bool exact = entry.key_and_value() && entry.rest().empty();
  // With a wrong length, the key may take in the value.
  const bool in_doubt = !exact && (is_internal() || unread_bytes_may_be_secret(rest) || (is_wrapper && !verdict.cut));
  if (in_doubt && !options_.show_secrets) return unread(rest, depth, "key and value", true);
  for (const EntryField& f : fields) {
    const Bytes length = f.encoded.first(f.encoded.size() - f.data.size());
    if (f.number < 0) {
      rows_.field(length, depth, f.name, null_or_invalid(f.number));
      continue;
    }
    rows_.field(length, depth, format_text("{} length", f.name), std::to_string(f.number));
    if (is_wrapper && f.name == "value" && !f.data.empty())
      compressed(f.data, verdict, depth);
    else
      data(f, depth, is_internal() && verdict.has_secret);
  }
  unread(entry.rest(), depth, "not decoded", is_wrapper);
}

/// Whether the compressed data of a broken or cut batch can be searched for secrets, and has none.
bool RecordView::may_show_unread(Bytes payload, const Decompressed& plain, const Verdict& verdict) const {
  const Batch& b = verdict.batch;
  // With a wrong length, the payload may take in other batches. Those of the older formats also nest.
  if (topic_.empty() || is_internal() || b.magic != 2 || (!verdict.cut && !b.crc_valid)) return false;
  if (may_start_credential(payload) || may_start_credential(plain.data)) return false;
  if (!plain.error) return !verdict.cut || b.codec == Codec::snappy;
  if (plain.error.code != Code::corrupt && plain.error.code != Code::truncated) return false;
  // Only gzip gives the start of a cut block. Snappy leaves its literals as they are, so the search above saw them.
  if (b.codec != Codec::snappy) return b.codec == Codec::gzip && plain.error.code == Code::truncated;
  constexpr std::size_t longest_name = 64, most = 16U << 20U;
  std::string output(text(plain.data.last(std::min(plain.data.size(), longest_name))));
  const auto fault = diagnose::read_up_to_fault(payload.subspan(plain.error.offset), output, most);
  return fault && (!verdict.cut || fault->ends_early) && !may_start_credential(bytes_of(output));
}

void RecordView::compressed(Bytes payload, const Verdict& verdict, std::size_t depth) {
  // Kafka refuses a compressed message inside another.
  if (rows_.position.decompressed) return unread(payload, depth, "compressed records", true);
  const RecordOptions& limits = options_.record_limits;
  const Batch& b = verdict.batch;
  const Decompressed plain =
      decompress(b.codec, payload, showing_, {.max_out = limits.max_batch, .max_ratio = limits.max_ratio},
                 b.magic == 0 ? Lz4Header::lenient : limits.lz4_header);
  throw_if_no_memory(plain.error);

  const bool is_unread = verdict.cut || verdict.error || plain.error || !verdict.covers(plain.data);
  const bool has_secret_word =
      plain.error && (is_internal() || unread_bytes_may_be_secret(payload) || unread_bytes_may_be_secret(plain.data));
  const bool is_hidden =
      !options_.show_secrets && (verdict.has_secret || (is_unread && !may_show_unread(payload, plain, verdict)));
  const CompressedData shown = options_.bytes == BytesAs::nothing          ? CompressedData::omitted
                               : has_secret_word && !options_.show_secrets ? CompressedData::secret_and_broken
                               : is_hidden                                 ? CompressedData::secret
                               : plain.error && !verdict.cut               ? CompressedData::shown_and_broken
                               : options_.show_secrets || plain.error      ? CompressedData::shown
                                                                           : CompressedData::shown_if_read;
  annotate_framing(rows_, b.codec, payload, depth, shown, limits.max_batch);
  if (plain.data.empty()) return;

  rows_.group(depth, "decompressed records",
              format_text("{}{}; offsets with + count from their start", plain.error ? "only the first " : "",
                          plural(plain.data.size(), "byte")));
  const HexRows::Position outer = std::exchange(rows_.position, {.decompressed = true});
  if (b.magic == 2)
    records(plain.data, depth + 1, verdict.cut || plain.error);
  else
    batches(plain.data, depth + 1, verdict.cut || plain.error ? UINT64_MAX : 0);
  rows_.position = outer;
}

void RecordView::records(Bytes rest, std::size_t depth, bool cut) {
  const bool redacts = !options_.show_secrets;
  for (std::size_t index = 0; !rest.empty() && rows_.wanted(); ++index) {
    Bytes key, value;
    const Error error = RecordCursor(rest, 0, [&](const RecordField& f) {
                          if (f.kind == RecordField::Kind::key) key = f.bytes;
                          if (f.kind == RecordField::Kind::value) value = f.bytes;
                        }).read();
    const bool is_cut = error && cut && EntryFields(rest, {}).whole_record_size() == 0;
    const std::string title = format_text("{}record [{}]", is_cut ? "incomplete " : "", index);
    // With a wrong length, a secret can be in any field of this record and of those after it.
    if (error && redacts && (is_internal() || unread_bytes_may_be_secret(rest)))
      return unread(rest, depth, is_cut ? title : "from " + title, true);
    rows_.group(depth, title);
    // Only a whole record shows whether a topic without a name is an internal one.
    const bool hide_data = error ? redacts && is_cut && topic_.empty() : is_internal_secret(key, value);
    if (!record(rest, depth + 1, hide_data) || (error && !rest.empty()))
      return unread(rest, depth, "not decoded", hide_data);
  }
}

bool RecordView::record(Bytes& rest, std::size_t depth, bool hide_data) {
  bool broken = false;
  EntryFields entry(rest, [&](const EntryField& f) {
    if (broken) return;
    if (f.name == "attributes")
      rows_.field(f.encoded, depth, f.name, std::to_string(f.number));
    else
      varint_field(f, depth, hide_data);
    rest = rest.subspan(f.encoded.size());
    broken = is_invalid_name(f);
  });
  return entry.record() && !broken;
}

void RecordView::varint_field(const EntryField& f, std::size_t depth, bool hide_data) {
  const Bytes number = f.encoded.first(f.encoded.size() - f.data.size());
  if (!f.is_data) return rows_.encoded(number, depth, f.name, std::to_string(f.number), zigzag_varint);
  if (is_invalid_name(f)) return rows_.field(number, depth, f.name, format_text("invalid length {}", f.number));
  if (f.number < 0) return rows_.field(number, depth, f.name, null_or_invalid(f.number));
  rows_.encoded(number, depth, std::string(f.name).append(" length"), std::to_string(f.number), zigzag_varint);
  data(f, depth, hide_data);
}

void RecordView::data(const EntryField& f, std::size_t depth, bool hidden) {
  if (options_.bytes == BytesAs::nothing && !is_header_key(f)) return rows_.omit(f.data, depth, f.name);
  const bool is_secret = hidden || f.holds_credential || (f.is_cut() && may_start_credential(f.data));
  const bool redacted = is_secret && !options_.show_secrets && !f.data.empty();
  std::string value = redacted ? std::string(redacted_text)
                               : record_data_text(f.data, is_header_key(f) ? BytesAs::text : options_.bytes);
  if (f.is_cut()) value += format_text(" (only {} of {} bytes)", f.data.size(), f.number);
  rows_.field(f.data, depth, f.name, value, redacted ? 0 : SIZE_MAX);
}

void RecordView::header_set(Bytes set) {
  topic_ = {};
  Error error;
  const bool in_doubt = !Headers::read(set, error) && !options_.show_secrets && unread_bytes_may_be_secret(set);
  Bytes rest = set;
  EntryField count{.name = "headerCount", .encoded = {}};
  bool readable = !in_doubt && take_varint_field(rest, count);
  if (readable) varint_field(count, 0, false);
  for (std::int64_t index = 0; readable && index < count.number && !rest.empty(); ++index) {
    rows_.group(0, format_text("header [{}]", index));
    EntryField key{.name = "header key", .encoded = {}, .is_data = true};
    EntryField value{.name = "header value", .encoded = {}, .is_data = true};
    if (!take_varint_field(rest, key)) break;
    varint_field(key, 1, false);
    if (key.number < 0 || !take_varint_field(rest, value)) break;
    value.holds_credential = is_secret_header(text(key.data), text(value.data));
    varint_field(value, 1, false);
  }
  if (error) rows_.failure("the header set is broken: " + explain_error(error));
  unread(rest, 0, "not decoded", in_doubt);
}

}  // namespace kparse::analysis
