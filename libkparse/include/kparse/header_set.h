// SPDX-License-Identifier: MIT
// The headers that end a record of format 2, to bytes and back. The bytes are the number of headers, and then each
// name and value after its length. All these integers are zigzag varints, and a null value has the length -1.
//
//   const auto [bytes, error] = kparse::encode_header_set({{"id", "7"}, {"empty", ""}, {"null", std::nullopt}});
//
// The functions keep no state and may be called on any thread. kparse/diagnosis.h names the mistake in bytes that do
// not decode. To read headers without copying them, see kparse/headers.h.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/owned.h"
#include "kparse/records.h"

namespace kparse {

/// A header that owns its bytes. Like a string, it may throw std::bad_alloc when it is made or copied.
struct OwnedHeader {
  std::string name;                  ///< Any bytes. Kafka reads them as UTF-8.
  std::optional<std::string> value;  ///< std::nullopt is Kafka's null, which differs from an empty value.

  OwnedHeader() = default;
  OwnedHeader(std::string header_name, std::optional<std::string> header_value) noexcept
      : name(std::move(header_name)), value(std::move(header_value)) {}
  /// A null value. Without this constructor, a std::string would be made from the null pointer.
  OwnedHeader(std::string header_name, std::nullptr_t) noexcept : name(std::move(header_name)) {}
  /// With it, `HeaderSet(headers.begin(), headers.end())` copies the Headers of a record.
  explicit OwnedHeader(const RecordHeader& header);

  /// For Headers::add() and NewRecord::headers. It is valid until this header is changed, moved or destroyed.
  [[nodiscard]] RecordHeader view() const noexcept;

  friend bool operator==(const OwnedHeader&, const OwnedHeader&) = default;
};

/// In the order of the wire. Names may repeat.
using HeaderSet = std::vector<OwnedHeader>;

/// The errors are tooLarge, for a length or a count above 2^31 - 1, and noMemory. The result is empty then.
[[nodiscard]] Owned<std::string> encode_header_set(const HeaderSet& headers) noexcept;

/// `bytes` must be one whole set. Like Kafka's reader, it takes any negative length of a value for null.
/// The errors are truncated, badVarint, badCount, badLength, surplus and noMemory. After all but the last, the result
/// has the headers before the error.
[[nodiscard]] Owned<HeaderSet> decode_header_set(Bytes bytes) noexcept;
[[nodiscard]] Owned<HeaderSet> decode_header_set(std::string_view bytes) noexcept;

}  // namespace kparse
