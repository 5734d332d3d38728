// SPDX-License-Identifier: MIT
#include "protocol/dump/records_json.h"

#include <algorithm>

#include "protocol/dump/easy_run.h"
#include "protocol/dump/masked_decoder.h"
#include "protocol/dump/payloads.h"
#include "kparse/framing.h"
#include "protocol/dump/payload.h"
#include "kparse/record_walk.h"
#include "kparse/value_decoder.h"
#include "protocol/records/cut_batch.h"
#include "protocol/records/entry_fields.h"
#include "base/support/extract_comments.h"
#include "protocol/records/unread_bytes.h"

namespace kparse {
namespace {

// JSON (batch object): The `framing` of a compressed batch is `"gzip"`, `"xerial"` or `"raw"` (both snappy),
// `"lz4-frame"`, `"zstd-frame"` or `"unknown"`. Messages of magic 0 and 1 omit the fields that their format lacks.
// KIP-82 drafts add `draft` and `draftIntegers`.
class RecordsSink : public RecordSink {
 public:
  RecordsSink(JsonDump::Impl& shared, JsonWriter& out, std::string_view topic) noexcept
      : shared_(shared), out_(out), topic_(topic), internal_(is_internal_topic(topic)) {}

  [[nodiscard]] const Error& first_error() const noexcept { return first_error_; }
  [[nodiscard]] std::uint64_t partial_bytes() const noexcept { return partial_bytes_; }

  bool begin_batch(const Batch& b) noexcept {
    out_.begin_object();
    integer("baseOffset", b.base_offset);
    integer("batchLength", b.batch_length);
    if (b.readable) {
      header(b);
    } else {
      integer("magic", b.magic);
    }
    listed_ = b.readable && shared_.options.records == RecordsAs::full;
    if (listed_) {
      out_.key("records");
      out_.begin_array();
    }
    unlisted_ = false;
    return listed_ && has_room();
  }

  void record(const Batch& b, const Record& original) {
    if (!has_room()) return;
    const Record& r = shared_.options.show_secrets ? original : shared_.mask.apply(original);
    out_.begin_object();
    integer("offset", r.offset);
    integer("timestamp", r.timestamp);
    if (b.magic == 2 && !b.draft) integer("sequence", r.sequence);
    if (b.control) {
      out_.key("control");
      (void)out_.string(control_type_name(r.control_type));
    }
    integer("keySize", r.key.data() ? static_cast<std::int64_t>(r.key.size()) : -1);
    integer("valueSize", r.value.data() ? static_cast<std::int64_t>(r.value.size()) : -1);
    const std::size_t key_from = bytes("key", r.key), key_to = out_.size();
    const std::size_t value_from = bytes("value", r.value), value_to = out_.size();
    if (b.magic == 2) {
      out_.key("headers");
      write_headers(out_, b, r, shared_.options.bytes, shared_.options.record_limits.draft);
    }
    if (shared_.options.decoded) decoded(b, r, {key_from, key_to}, {value_from, value_to});
    out_.end_object();
  }

  void end_batch(const Batch& b, Error error) {
    throw_if_no_memory(error);
    if (unlisted_)
      error = {.code = Code::tooLarge, .limit = Limit::frame, .offset = b.position, .need = shared_.options.max_listed};
    shared_.broken_batch =
        shared_.broken_batch || (error && error.code != Code::redacted) || (b.crc_checked && !b.crc_valid);
    if (listed_) out_.end_array();
    if (error) {
      out_.key("error");
      write_error(out_, error);
      if (!first_error_ && error.code != Code::redacted) first_error_ = error;
    }
    out_.end_object();
  }

  void partial(std::uint64_t bytes, std::uint64_t need) noexcept {
    shared_.partial_batch = true;
    partial_bytes_ = bytes;
    partial_need_ = need;
  }

  void finish() noexcept {
    if (partial_bytes_ == 0) return;
    out_.key("partial");
    out_.begin_object();
    out_.key("bytes");
    out_.unsigned_integer(partial_bytes_);
    out_.key("need");
    out_.unsigned_integer(partial_need_);
    out_.end_object();
  }

 private:
  struct Span {
    std::size_t from, to;
  };

  bool has_room() noexcept {
    unlisted_ = out_.size() - std::min(out_.size(), shared_.begun_at) > shared_.options.max_listed;
    return !unlisted_;
  }

  void integer(std::string_view name, std::int64_t v) noexcept {
    out_.key(name);
    out_.integer(v);
  }
  void boolean(std::string_view name, bool v) noexcept {
    out_.key(name);
    out_.boolean(v);
  }

  void header(const Batch& b) noexcept {
    if (b.magic == 2 && !b.draft) integer("partitionLeaderEpoch", b.partition_leader_epoch);
    integer("magic", b.magic);
    integer("crc", b.crc);
    out_.key("crcValid");
    if (b.crc_checked) {
      out_.boolean(b.crc_valid);
    } else {
      out_.null();
    }
    out_.key("codec");
    (void)out_.string(name_of(b.codec));
    if (b.codec != Codec::none && !extract_mark::is_filler(b.payload)) {
      out_.key("framing");
      (void)out_.string(name_of(framing_of(b.codec, b.payload)));
    }
    out_.key("timestampType");
    (void)out_.string(name_of(b.timestamp_type));
    if (b.draft && shared_.options.record_limits.draft) {
      out_.key("draft");
      (void)out_.string(shared_.options.record_limits.draft->profile_name());
      out_.key("draftIntegers");
      (void)out_.string(name_of(b.draft_form));
    }
    if (b.magic != 2 || b.draft) return;
    boolean("transactional", b.transactional);
    boolean("control", b.control);
    out_.key("deleteHorizon");
    if (b.has_delete_horizon) {
      out_.integer(b.base_timestamp);
    } else {
      out_.null();
    }
    integer("lastOffsetDelta", b.last_offset_delta);
    integer("baseTimestamp", b.base_timestamp);
    integer("maxTimestamp", b.max_timestamp);
    integer("producerId", b.producer_id);
    integer("producerEpoch", b.producer_epoch);
    integer("baseSequence", b.base_sequence);
    integer("count", b.count);
  }

  /// Returns where the value's text begins.
  std::size_t bytes(std::string_view name, Bytes v) noexcept {
    if (shared_.options.bytes == BytesAs::nothing) return out_.size();
    out_.key(name);
    const std::size_t from = out_.size();
    write_bytes(out_, v, shared_.options.bytes);
    return from;
  }

  void decoded(const Batch& b, const Record& r, Span key, Span value) {
    const PayloadOut to{shared_, out_, true, 1};
    if (b.control) {
      (void)member("valueDecoded", [&] { return control_value(to, r.control_type, r.value); });
      return;
    }
    ValueDecoder* const values = shared_.options.record_limits.values;
    if (values != nullptr && shared_.options.bytes != BytesAs::nothing) {
      MaskedDecoder masked;
      for (const RecordPart part : {RecordPart::key, RecordPart::value})
        write_decoded_members(out_, part, decode_part(masked.around(values, shared_.options.show_secrets), topic_, b, r, part));
    }
    if (!internal_) return;
    const bool value_secret = member("valueDecoded", [&] { return internal_value(to, topic_, r.key, r.value); });
    const bool key_secret = member("keyDecoded", [&] { return internal_key(to, topic_, r.key); });
    if (shared_.options.bytes == BytesAs::nothing) return;
    if (value_secret && r.value.data()) (void)out_.replace(value.from, value.to, redacted_text);
    if (key_secret && r.key.data()) (void)out_.replace(key.from, key.to, redacted_text);
  }

  template <class F>
  bool member(std::string_view name, F write) {
    const std::size_t before = out_.size();
    out_.key(name);
    const PayloadResult result = write();
    if (!result.any) out_.truncate(before);
    return result.secret;
  }

  JsonDump::Impl& shared_;
  JsonWriter& out_;
  std::string_view topic_;
  bool internal_;
  bool listed_ = false;
  bool unlisted_ = false;  ///< records of this batch found no room
  std::uint64_t partial_bytes_ = 0, partial_need_ = 0;
  Error first_error_;
};

/// Adds the mark to a batch, and counts its records.
struct CutBatchSink : RecordSink {
  RecordsSink& json;
  JsonWriter& out;
  std::uint64_t records = 0;

  bool begin_batch(const Batch& b) noexcept { return json.begin_batch(b); }
  [[gnu::noinline]] void record(const Batch& b, const Record& r) {
    ++records;
    json.record(b, r);
  }
  void end_batch(const Batch& b, const Error& error) {
    json.end_batch(b, error);
    out.truncate(out.size() - 1);  // The object stays open for the mark.
  }
};

[[gnu::cold, gnu::noinline]] void write_cut_batch(JsonDump::Impl& shared, JsonWriter& out, const CutBatch& cut,
                                                  std::string_view topic, const RecordOptions& options) {
  if (!cut.readable() && !cut.is_old_wrapper()) return;
  RecordsSink json(shared, out, topic);
  CutBatchSink sink{{}, json, out};
  out.key("cutBatch");
  if (!cut.readable()) out.begin_object();
  cut.read(options, shared.records_scratch, sink);
  out.key("unverified");
  out.boolean(true);
  if (const std::string_view remark = cut.remark(sink.records); options.open && !remark.empty()) {
    out.key("remark");
    (void)out.string(remark);
  }
  out.end_object();
}

void write_entry_field(JsonWriter& out, const EntryField& f, BytesAs as) {
  out.begin_object();
  out.key("name");
  (void)out.string(f.name);
  out.key(f.is_data ? "size" : "value");
  out.integer(f.number);
  if (f.is_data && as != BytesAs::nothing) {
    out.key(f.is_cut() ? "start" : "value");
    write_bytes(out, f.number < 0 ? Bytes() : f.data, as);
  }
  out.end_object();
}

/// The fields of the header, record or old message in which `entry` ends.
[[gnu::cold, gnu::noinline]] void write_cut_fields(const JsonOptions& options, JsonWriter& out, Bytes entry,
                                                   std::uint64_t missing, std::string_view topic) {
  const EntryStart start(entry, missing);
  if (!start.is_cut || options.records != RecordsAs::full) return;
  // Secrets are found only in whole records, and a topic without a name may be an internal one.
  const bool secret = !options.show_secrets && (is_internal_topic(topic) || (topic.empty() && start.magic == 2));
  const bool in_records = start.magic == 2 && entry.size() >= batch_format::header_size;
  constexpr int most_fields = 1000;
  int count = 0;
  EntryFields fields(entry.subspan(in_records ? batch_format::header_size : 0), [&](const EntryField& f) {
    if (count == 0) {
      out.key("cutFields");
      out.begin_array();
    }
    const bool hidden = secret || start.codec != 0 || (f.holds_credential && !options.show_secrets);
    if (++count <= most_fields) write_entry_field(out, f, hidden ? BytesAs::nothing : options.bytes);
  });
  if (!in_records && fields.header(start.magic)) fields.key_and_value();
  if (in_records && start.codec == 0) {
    fields.skip_whole_records();
    fields.record();
  }
  if (count > 0) out.end_array();
}

}  // namespace

/// What stands between the outer brackets. False: not all of it is printable ASCII, and nothing was written.
static bool write_easy_headers(JsonWriter& out, const Record& r) noexcept {
  // At worst a header of two bytes gives eight.
  char* to = r.headers.size() <= 4096 ? out.reserve(4 * r.headers.size() + easy_slack) : nullptr;
  if (!to) return false;
  const auto put = [&to](std::string_view t) __attribute__((always_inline)) { to += t.copy(to, t.size()); };
  const auto easy = [&to](std::string_view t) __attribute__((always_inline)) {
    const EasyRun run =
        copy_short(t.data(), t.size(), to) ? EasyRun{to + t.size(), t.size()} : easy_run(t.data(), t.size(), to);
    to = run.end;
    return run.took == t.size();
  };
  const char* end = to;
  HeaderReader reader(r);
  for (RecordHeader h; reader.next(h); end = to - 1) {
    put(R"([")");
    if (!h.value.data() || !easy(h.name)) return false;
    put(R"(",")");
    if (!easy(text(h.value))) return false;
    put(R"("],)");
  }
  out.commit(end);
  return true;
}

void write_headers(JsonWriter& out, const Batch& b, const Record& r, BytesAs as, const DraftDecoder* draft) noexcept {
  const bool int_keys = b.draft && draft && draft->int_keys();
  out.begin_array();
  if (as == BytesAs::text && !int_keys && write_easy_headers(out, r)) return out.end_array();
  HeaderReader reader(r);
  for (RecordHeader h; reader.next(h);) {
    out.begin_array();
    if (int_keys) {
      out.raw(h.name);
    } else {
      (void)out.string(h.name);
    }
    // An encoded "(redacted)" would pass for the value.
    if (as != BytesAs::nothing) write_bytes(out, h.value, text(h.value) == redacted_text ? BytesAs::text : as);
    if (int_keys) {
      if (const std::string_view name = draft->key_name(h.name); !name.empty()) (void)out.string(name);
    }
    out.end_array();
  }
  out.end_array();
}

// JSON (decode --records): The object has `batches` and `.findings`. If the input ends inside a batch, it also has
// `partial` (with `bytes` and `need`), and [`cutBatch` and `cutFields`](#dump).
Error write_record_set(JsonDump::Impl& shared, JsonWriter& out, Bytes records, std::string_view topic,
                       std::uint64_t set_size) {
  RecordsSink sink(shared, out, topic);
  RecordOptions options = shared.options.record_limits;
  options.open = shared.options.records == RecordsAs::full;
  out.key("batches");
  out.begin_array();
  read_records(records, options, shared.records_scratch, sink);
  out.end_array();
  sink.finish();
  if (sink.partial_bytes() > 0) [[unlikely]] {
    write_cut_batch(shared, out, CutBatch(records, sink.partial_bytes(), set_size), topic, options);
    write_cut_fields(shared.options, out, records.last(sink.partial_bytes()), set_size - records.size(), topic);
  }
  return sink.first_error();
}

bool records_hold_secret(JsonDump::Impl& shared, Bytes records, std::string_view topic) {
  struct Search : RecordSink {
    JsonDump::Impl& shared;
    std::string_view topic;
    Bytes all;
    bool found = false;
    void end_batch(const Batch& b, const Error& error) noexcept {
      const Bytes rest = all.subspan(b.position);
      const std::size_t size = b.batch_length < 0 ? rest.size() : log_overhead + static_cast<std::size_t>(b.batch_length);
      if (error && error.code != Code::redacted) check_unread(rest.first(std::min(size, rest.size())));
    }
    void partial(std::uint64_t bytes, std::uint64_t /*need*/) noexcept { check_unread(all.last(bytes)); }
    void check_unread(Bytes batch) noexcept { found = found || unread_batches_may_be_secret(batch); }
    void record(const Batch& /*batch*/, const Record& r) {
      JsonWriter unseen;
      found = found || &shared.mask.apply(r) != &r || internal_value({shared, unseen, true, 1}, topic, r.key, r.value).secret;
    }
  } search{{}, shared, topic, records};
  read_records(records, shared.options.record_limits, shared.records_scratch, search);
  return search.found;
}

void write_records_field(JsonDump::Impl& shared, JsonWriter& out, Bytes records, std::string_view topic,
                         bool whole) {
  out.begin_object();
  out.key("sizeInBytes");
  out.unsigned_integer(records.size());
  if (!records.empty() && whole && shared.options.records != RecordsAs::nothing)
    (void)write_record_set(shared, out, records, topic, records.size());
  out.end_object();
}

// JSON (dump): A records field that the capture cut has `capturedBytes`, `cutBatch` and `cutFields`. Whole batches
// before the first missing byte are listed and counted as usual. A partial batch with which the broker itself ended a
// Fetch response is ignored, as consumers do.
// - `cutBatch` is the batch in which the captured bytes end, with a `remark` if nothing can be decompressed. Its whole
//   records are `unverified`, because its CRC cannot be checked.
// - With gzip, nearly all captured records can be recovered. With lz4, zstd and framed snappy, only those in whole
//   compression blocks can, and a block often holds 32 KiB or more. With raw snappy, or any codec in message format 0
//   or 1, none can.
// - `cutFields` has the fields of the incomplete batch header or record. Record data in it needs `--secrets show` if
//   the topic is internal, or if a batch of magic 2 belongs to a topic whose name is unknown.
void write_cut_records_field(JsonDump::Impl& shared, JsonWriter& out, const CutRecords& cut, std::string_view topic,
                             bool whole) {
  out.begin_object();
  out.key("sizeInBytes");
  out.unsigned_integer(cut.size);
  out.key("capturedBytes");
  out.unsigned_integer(cut.bytes.size());
  if (!cut.bytes.empty() && whole && shared.options.records != RecordsAs::nothing)
    (void)write_record_set(shared, out, cut.bytes, topic, cut.size);
  out.end_object();
}

}  // namespace kparse
