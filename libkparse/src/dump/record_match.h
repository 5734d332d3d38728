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

/// It has `*` or `?`, which no topic name may contain.
[[nodiscard]] bool is_topic_pattern(std::string_view text) noexcept;
[[nodiscard]] bool matches_pattern(std::string_view pattern, std::string_view name) noexcept;

class HeaderTypes;
class HeaderValue;

/// A record must match one entry of each list that is not empty.
class RecordMatcher {
 public:
  /// The strings must outlive this object. A header is NAME or NAME=VALUE, and matches by its bytes or by its typed
  /// value. `types` may be null, and must otherwise outlive this object too.
  RecordMatcher(std::span<const std::string> keys, std::span<const std::string> values,
                std::span<const std::string> headers, const HeaderTypes* types = nullptr);

  [[nodiscard]] bool empty() const noexcept { return keys_.empty() && values_.empty() && headers_.empty(); }
  /// With a `decoder`, the decoded key and value are searched too.
  /// `internal` is the JSON of the key and of the value, if the topic is one of Kafka's own.
  [[nodiscard]] bool matches(ValueDecoder* decoder, std::string_view topic, const Batch& batch, const Record& record,
                             std::array<std::string_view, 2> internal = {}) const;

 private:
  /// As typed, and the bytes that it stands for if it starts with "0x".
  struct Wanted {
    explicit Wanted(std::string_view typed);
    [[nodiscard]] bool is_whole(Bytes bytes) const noexcept;
    [[nodiscard]] bool is_part(Bytes bytes) const noexcept;
    [[nodiscard]] bool is_value(const HeaderValue& value) const noexcept;

    std::string_view text;
    std::optional<std::string> binary;
  };
  struct WantedHeader {
    std::string_view name;
    std::optional<Wanted> value;
  };

  std::vector<Wanted> keys_, values_;
  std::vector<WantedHeader> headers_;
  const HeaderTypes* types_;
};

}  // namespace kparse
