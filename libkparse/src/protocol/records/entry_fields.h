// SPDX-License-Identifier: MIT
// Splits a batch, a record or an old message into its fields, as far as its bytes go. Nothing is verified.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <utility>

#include "protocol/records/record_cursor.h"
#include "protocol/schema/value_credentials.h"

namespace kparse {

struct EntryField {
  std::string_view name;
  Bytes encoded;
  std::int64_t number = 0;  ///< Of data: its declared size, which is negative for null.
  bool is_data = false;
  Bytes data = {};
  bool holds_credential = false;  ///< Of a key, a value or a header's value.

  [[nodiscard]] bool is_cut() const noexcept { return is_data && number > std::ssize(data); }
};

/// Each function reports fields and removes them from rest(). It returns false if the bytes end before its last field.
class EntryFields {
 public:
  EntryFields(Bytes bytes, std::function<void(const EntryField&)> report) : rest_(bytes), report_(std::move(report)) {}

  [[nodiscard]] Bytes rest() const noexcept { return rest_; }

  /// With a negative `magic`, only the fields that all formats share.
  bool header(int magic) {
    std::span<const FixedField> fields = batch_format::fields;
    if (magic < 0) fields = fields.first(2);
    if (magic == 0 || magic == 1) fields = std::span(message_format::fields).first(magic == 0 ? 5 : 6);
    for (const FixedField& field : fields) {
      if (rest_.size() < field.size) return false;
      const Bytes encoded = take(field.size);
      std::uint64_t bits = encoded[0] >= 0x80 && field.name != "crc" ? UINT64_MAX : 0;
      for (const std::uint8_t byte : encoded) bits = bits << 8 | byte;
      report_({output_name(field), encoded, static_cast<std::int64_t>(bits)});
    }
    return magic >= 0;
  }

  /// What follows the header in formats 0 and 1.
  bool key_and_value() {
    return std::ranges::all_of(std::array{"key", "value"}, [this](const char* name) {
      return rest_.size() >= 4 && data(name, 4, load_be<std::int32_t>(rest_.data()));
    });
  }

  /// Also false if the record's length is wrong.
  bool record() {
    // By RecordField::Kind. Data is reported together with its length.
    static constexpr std::string_view names[] = {
        "length", "attributes", "timestampDelta", "offsetDelta", "key", "",
        "value",  "",           "headerCount",    "header key",  "",    "header value",
        "",       "end"};
    return RecordCursor(rest_, 0,
                        [this](const RecordField& f) {
                          const auto index = static_cast<std::size_t>(f.kind);
                          if (names[index].empty()) return;
                          const bool is_int8 = f.kind == RecordField::Kind::attributes;
                          if (names[index + 1].empty())
                            data(names[index], f.bytes.size(), f.number);
                          else
                            report_({names[index], take(f.bytes.size()),
                                     is_int8 ? static_cast<std::int8_t>(f.number) : f.number});
                        })
        .read_leniently();
  }

  /// The size of the next record with its length, or 0 unless all of it is there.
  [[nodiscard]] std::size_t whole_record_size() const noexcept {
    const std::uint8_t* const end = rest_.data() + rest_.size();
    std::int64_t length = 0;
    const std::uint8_t* const body = rest_.empty() ? nullptr : read_varlong(rest_.data(), end, length);
    return body && length > 0 && length <= end - body ? static_cast<std::size_t>(body - rest_.data() + length) : 0;
  }
  void skip_whole_records() noexcept {
    while (const std::size_t size = whole_record_size()) take(size);
  }

 private:
  Bytes take(std::size_t size) noexcept {
    const Bytes taken = rest_.first(size);
    rest_ = rest_.subspan(size);
    return taken;
  }

  /// Reports a length of `width` bytes, and as much of its data as is there.
  bool data(std::string_view name, std::size_t width, std::int64_t length) {
    const auto size = std::clamp<std::int64_t>(length, 0, std::ssize(rest_.subspan(width)));
    const Bytes encoded = take(width + static_cast<std::size_t>(size));
    const std::string_view content = text(encoded.subspan(width));
    const bool secret = name == "header value" ? is_secret_header(last_key_, content)
                        : name == "key"        ? key_holds_credential(content)
                                               : name == "value" && value_holds_credential(last_key_, content);
    last_key_ = content;
    report_({name, encoded, length, true, encoded.subspan(width), secret});
    return length <= size;
  }

  Bytes rest_;
  std::string_view last_key_;  ///< The data before a value is its key.
  std::function<void(const EntryField&)> report_;
};

/// What the start of a batch or message says about its layout.
struct EntryStart {
  int magic = -1;  ///< Negative if the bytes end before it.
  int codec = 0;
  /// False for other bytes, such as a KIP-82 draft's message, and for a batch that the broker has cut.
  bool is_cut = false;

  /// `missing` is how many bytes the record set lacks after `bytes`.
  EntryStart(Bytes bytes, std::uint64_t missing) noexcept {
    if (bytes.size() < log_overhead) return;
    const std::int64_t lacks = batch_format::batch_length.read(bytes) - std::ssize(bytes.subspan(log_overhead));
    if (bytes.size() >= batch_format::magic.end) magic = batch_format::magic.read(bytes);
    // The bytes may end inside the attributes, whose last byte has the codec.
    const FixedField attributes = magic == 2 ? FixedField(batch_format::attributes) : message_format::attributes;
    const std::size_t codec_at = attributes.at + attributes.size - 1;
    if (bytes.size() > codec_at) codec = bytes[codec_at] & (batch_format::unused_bits | batch_format::compression_bits);
    const bool unused_attributes = magic == 2 && bytes.size() > attributes.at && bytes[attributes.at] != 0;
    is_cut =
        lacks > 0 && static_cast<std::uint64_t>(lacks) <= missing && magic <= 2 && codec <= 4 && !unused_attributes;
  }
};

}  // namespace kparse
