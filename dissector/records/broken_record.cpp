// SPDX-License-Identifier: GPL-2.0-or-later
#include "broken_record.h"

#include <algorithm>
#include <array>

#include "protocol/records/record_cursor.h"

namespace kparse::dissector {
namespace {

/// Reads fields until it reaches the position of the library's error, so the library alone decides what is malformed.
class BrokenRecordReader {
 public:
  using Kind = BrokenRecord::Kind;

  BrokenRecordReader(Bytes bytes, std::size_t begin, std::size_t stop, const Error& error)
      : bytes_(bytes), next_(begin), stop_(stop), error_(error) {
    result_.begin = begin;
    result_.end = bytes.size();
  }

  void read_record() {
    RecordCursor cursor(bytes_, next_, [this](const RecordField& field) {
      add(kind_of(field), field.bytes.size(), field.number);
      if (kind_of(field) == Kind::header_value) ++header_;
    });
    const Error error = cursor.read();
    result_.end = cursor.end();
    if (!error || error.code == Code::surplus) return;
    if (cursor.field().bytes.empty()) return blame_unread(kind_of(cursor.field()));
    blame_length(kind_of(cursor.field()), cursor.field().number);
  }

  /// The fields up to the attributes, for a message inside a compressed one.
  void read_message_header() {
    number(Kind::offset_delta, Encoding::int64);
    const std::int64_t size = length(Kind::length, Encoding::int32);
    if (!stopped() && size >= 0) result_.end = std::clamp(next_ + static_cast<std::size_t>(size), stop_, bytes_.size());
    number(Kind::crc, Encoding::int32);
    number(Kind::magic, Encoding::int8);
    number(Kind::attributes, Encoding::int8);
  }

  /// The fields after the attributes, of the message that starts at `begin`.
  void read_message(std::size_t begin, DraftProfile profile) {
    if (stopped()) return;
    const int magic = message_format::magic.read(bytes_.subspan(begin));
    if (magic > 0) number(Kind::timestamp, Encoding::int64);
    if (magic == 2) return read_draft(bytes_.subspan(begin, result_.end - begin), profile);
    sized(Kind::key_length, Kind::key, Encoding::int32);
    sized(Kind::value_length, Kind::value, Encoding::int32);
  }

  BrokenRecord finish(std::int32_t index, std::int32_t count) {
    if (!stopped()) blame_surplus("field");
    std::string& text = result_.description;
    text = "Record [" + std::to_string(index) + "] is ";
    if (result_.begin == bytes_.size()) {
      text += "missing: the batch ends, although its record count is " + std::to_string(count);
    } else {
      text += "malformed: " + problem_;
      if (count > index + 1) text += ". The rest of the batch is not read";
    }
    return std::move(result_);
  }

 private:
  enum class Encoding : std::uint8_t { int8 = 1, int32 = 4, int64 = 8, messagepack, tfile };

  static_assert(static_cast<int>(Kind::header_value) == static_cast<int>(RecordField::Kind::header_value));
  static Kind kind_of(const RecordField& field) noexcept { return static_cast<Kind>(field.kind); }

  [[nodiscard]] bool stopped() const noexcept { return !problem_.empty(); }

  void blame(Kind kind, const std::string& problem) {
    // clang-format off
    static constexpr std::array names{"length", "attributes field", "timestamp delta", "offset delta", "key length", "key",
        "value length", "value", "header count", "key length", "key", "value length", "value",
        "key", "CRC", "magic", "timestamp", "headers length", "header map"};
    // clang-format on
    problem_ = std::string("the ") + names[static_cast<std::size_t>(kind)];
    if (kind > Kind::header_count && kind <= Kind::header_key)
      problem_ += " of header [" + std::to_string(header_) + "]";
    problem_ += problem;
  }

  void blame_surplus(const char* last) {
    problem_ =
        std::to_string(error_.have) + (error_.have == 1 ? " byte follows its last " : " bytes follow its last ") + last;
  }

  void add(Kind kind, std::size_t size, std::int64_t value) {
    if (result_.fields.size() < BrokenRecord::max_fields) result_.fields.push_back({kind, next_, size, value});
    next_ += size;
  }

  /// Returns the end of the number, or null if it does not end before the error.
  const std::uint8_t* decode(Encoding encoding, std::int64_t& value) const noexcept {
    const std::uint8_t *const at = bytes_.data() + next_, *const end = bytes_.data() + stop_;
    if (encoding <= Encoding::int64) {
      const int size = static_cast<int>(encoding);
      if (end - at < size) return nullptr;
      value = size == 1 ? *at : size == 4 ? load_be<std::int32_t>(at) : load_be<std::int64_t>(at);
      return at + size;
    }
    std::int32_t narrow = 0;
    const std::uint8_t* const after =
        encoding == Encoding::messagepack ? read_messagepack_int(at, end, narrow) : read_tfile_int(at, end, narrow);
    value = narrow;
    return after;
  }

  std::int64_t number(Kind kind, Encoding encoding) {
    if (stopped()) return 0;
    std::int64_t value = 0;
    if (const std::uint8_t* const after = decode(encoding, value))
      add(kind, static_cast<std::size_t>(after - bytes_.data()) - next_, value);
    else
      blame_unread(kind);
    return value;
  }

  void blame_unread(Kind kind) {
    if (error_.code == Code::surplus)
      blame_surplus("header");
    else if (error_.code == Code::badLength)
      blame(Kind::length, " is " + std::to_string(static_cast<std::int64_t>(error_.need)));
    else if (error_.code == Code::truncated)
      blame(kind, error_.have == 0 ? " is missing" : " is cut off");
    else
      blame(kind, error_.code == Code::badVarint ? " is not a valid varint" : " has a value that is not allowed");
  }

  /// The library reports a bad length or count at the position after it.
  std::int64_t length(Kind kind, Encoding encoding) {
    const std::int64_t value = number(kind, encoding);
    if (!stopped() && next_ == stop_ && static_cast<std::int64_t>(error_.need) == value) blame_length(kind, value);
    return value;
  }

  void blame_length(Kind kind, std::int64_t value) {
    const std::string is = " is " + std::to_string(value);
    if (value < 0 || error_.code == Code::badLength)
      blame(kind, is);
    else if (error_.code == Code::truncated || error_.code == Code::badCount)
      blame(kind, is + ", but only " + std::to_string(error_.have) +
                      (error_.have == 1 ? " byte is left" : " bytes are left"));
  }

  void sized(Kind length_kind, Kind kind, Encoding encoding) {
    const std::int64_t value = length(length_kind, encoding);
    if (stopped()) return;
    const auto size = static_cast<std::size_t>(std::max<std::int64_t>(value, 0));
    if (size > stop_ - next_) return blame(kind, " is cut off");
    add(kind, size, value);
  }

  void read_headers(Encoding encoding) {
    for (const std::int64_t count = length(Kind::header_count, encoding); header_ < count && !stopped(); ++header_) {
      number(Kind::header_key, encoding);
      sized(Kind::header_value_length, Kind::header_value, encoding);
    }
  }

  void read_draft(Bytes message, DraftProfile profile) {
    DraftMessage draft;
    (void)read_draft_message(message, profile, draft);
    const Encoding integers = draft.form == DraftForm::messagepack ? Encoding::messagepack
                              : draft.form == DraftForm::tfile     ? Encoding::tfile
                                                                   : Encoding::int32;
    const bool flagged = (draft.attributes & DraftMessage::headers_present) != 0;
    const bool compact = profile == DraftProfile::kip82_compact,
               literal = profile == DraftProfile::kip82_compact_literal;
    const Encoding lengths = compact || literal ? integers : Encoding::int32;
    if (compact ? (draft.attributes & DraftMessage::no_key) == 0 : !literal || flagged)
      sized(Kind::key_length, Kind::key, lengths);
    if (profile == DraftProfile::kip82_map_always || (flagged && profile == DraftProfile::kip82_map))
      sized(Kind::headers_length, Kind::header_map, Encoding::int32);
    else if (flagged && length(Kind::headers_length, integers) > 0)
      read_headers(integers);
    sized(Kind::value_length, Kind::value, lengths);
  }

  Bytes bytes_;
  std::size_t next_, stop_;
  Error error_;
  std::int64_t header_ = 0;
  std::string problem_;
  BrokenRecord result_;
};

bool lies_in_record(const Error& error) noexcept {
  return error.limit == Limit::record || error.limit == Limit::header ||
         (error.limit == Limit::batch &&
          (error.code == Code::truncated || error.code == Code::badLength || error.code == Code::badVarint));
}

}  // namespace

std::optional<BrokenRecord> read_broken_record(const OpenedBatch& opened, Bytes entry, DraftProfile profile) {
  const Batch& batch = opened.batch;
  if (!batch.readable || !lies_in_record(opened.error)) return std::nullopt;
  const bool message = batch.magic < 2 || batch.draft, compressed = batch.codec != Codec::none;
  const bool outer = message && !compressed;
  // Surplus bytes do not keep a message of magic 0 or 1 from being read.
  if (batch.magic < 2 && opened.error.code == Code::surplus) return std::nullopt;
  if (!outer && !batch.opened.data()) return std::nullopt;

  const Bytes bytes = outer ? entry : batch.opened;
  const std::size_t begin = outer ? message_format::attributes.end : opened.intact_end;
  const std::uint64_t stop =
      opened.error.offset - (compressed ? 0 : static_cast<std::size_t>(bytes.data() - entry.data()));
  if (stop < begin || stop > bytes.size()) return std::nullopt;
  // The library withholds all inner messages if it cannot find the last one, so the first one need not be at fault.
  if (message && compressed && opened.error.limit == Limit::batch && stop - begin > log_overhead) return std::nullopt;

  BrokenRecordReader reader(bytes, begin, stop, opened.error);
  if (!message) {
    reader.read_record();
  } else {
    if (compressed) reader.read_message_header();
    reader.read_message(outer ? 0 : begin, profile);
  }
  return reader.finish(opened.intact, batch.count);
}

}  // namespace kparse::dissector
