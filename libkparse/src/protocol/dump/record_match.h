// SPDX-License-Identifier: MIT
// Matches topics and records against what the user typed. The command and the Wireshark plugin share this code.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/value_decoder.h"

namespace kparse {

/// Accepts base64 in either alphabet, with or without padding, and 32 hex digits with or without dashes.
[[nodiscard]] std::optional<std::array<std::uint8_t, 16>> topic_id_of(std::string_view text) noexcept;

/// Removes the text up to the first comma from `list`, and returns it without spaces around it.
[[nodiscard]] std::string_view take_item(std::string_view& list) noexcept;

/// Whether a value of --client, --group or --topic selects `name`. A value is a pattern, and if it has commas also a
/// list of patterns. No values select every name.
[[nodiscard]] bool matches_name(std::span<const std::string> values, std::string_view name) noexcept;

/// The values of --topic. No values select every topic.
class TopicMatcher {
 public:
  explicit TopicMatcher(std::vector<std::string> values);

  [[nodiscard]] bool empty() const noexcept { return values_.empty(); }
  /// `name` is empty if it is unknown. `id` has 16 bytes, or is null.
  [[nodiscard]] bool matches(std::string_view name, const std::uint8_t* id) const noexcept;
  /// The same for an id as Kafka prints it, or "".
  [[nodiscard]] bool matches_label(std::string_view name, std::string_view id) const noexcept;

 private:
  std::vector<std::string> values_;
  std::vector<std::array<std::uint8_t, 16>> ids_;  ///< A value that looks like an id may also be a name.
};

/// Whether RecordMatcher compares a value for this header.
[[nodiscard]] inline bool has_header_value(std::string_view form) noexcept {
  return form.find('=') != std::string_view::npos || form.find(": ") != std::string_view::npos;
}

/// Whether RecordMatcher takes this header for one exact name, with any value.
[[nodiscard]] inline bool is_plain_header(std::string_view form) noexcept {
  return form.find_first_of("*?") == std::string_view::npos && !has_header_value(form);
}

class HeaderTypes;
class HeaderValue;

/// A record must match one entry of each list that is not empty.
class RecordMatcher {
 public:
  /// The strings must outlive this object. A header is NAME, NAME=VALUE or "NAME: VALUE", and matches by its bytes or
  /// by its typed value. `types` may be null, and must otherwise outlive this object too.
  RecordMatcher(std::span<const std::string> keys, std::span<const std::string> values,
                std::span<const std::string> headers, const HeaderTypes* types = nullptr);

  [[nodiscard]] bool empty() const noexcept { return keys_.empty() && values_.empty() && headers_.empty(); }
  /// With a `decoder`, the decoded key and value are searched too.
  /// `internal` is the JSON of the key and of the value, if the topic is one of Kafka's own.
  [[nodiscard]] bool matches(ValueDecoder* decoder, std::string_view topic, const Batch& batch, const Record& record,
                             std::array<std::string_view, 2> internal = {}) const;
  /// The part of matches() for a key that the caller has tried to decode.
  [[nodiscard]] bool matches_key(Bytes key, const DecodedValue& decoded) const;

 private:
  /// As typed, the bytes that it stands for if it starts with "0x", and the text without the escapes of a listing.
  struct Wanted {
    explicit Wanted(std::string_view typed);
    [[nodiscard]] bool is_whole(Bytes bytes) const noexcept;
    [[nodiscard]] bool is_part(Bytes bytes) const noexcept;
    [[nodiscard]] bool is_value(const HeaderValue& value) const noexcept;

    std::string_view text;
    std::optional<std::string> binary, unescaped;
  };
  using Test = bool (Wanted::*)(Bytes) const noexcept;
  [[nodiscard]] static bool in_bytes(const std::vector<Wanted>& wanted, Test test, Bytes bytes);
  [[nodiscard]] static bool in_decoded(const std::vector<Wanted>& wanted, Test test, const DecodedValue& decoded);

  struct WantedHeader {
    std::string_view name;
    std::optional<Wanted> value;
  };

  std::vector<Wanted> keys_, values_;
  std::vector<WantedHeader> headers_;
  const HeaderTypes* types_;
};

}  // namespace kparse
