// SPDX-License-Identifier: MIT
// A header's bytes, read as a number or as text.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kparse/records.h"

namespace kparse {

/// It may point into the header's bytes. Nothing is allocated.
class HeaderValue {
 public:
  enum class Kind : std::uint8_t {
    null,
    boolean,
    integer,
    number,  ///< A finite float, or an integer above INT64_MAX. text() is valid JSON.
    time,    ///< integer() is milliseconds since 1970, and text() is RFC 3339.
    text,    ///< Not checked to be printable or UTF-8.
    bytes,
  };

  [[nodiscard]] static HeaderValue null() noexcept { return {Kind::null, "null"}; }
  [[nodiscard]] static HeaderValue of_boolean(bool value) noexcept { return {Kind::boolean, value ? "true" : "false"}; }
  [[nodiscard]] static HeaderValue of_text(Bytes value) noexcept { return {Kind::text, kparse::text(value)}; }
  [[nodiscard]] static HeaderValue of_bytes(Bytes value) noexcept { return {Kind::bytes, kparse::text(value)}; }
  /// Copies at most max_own_text characters.
  [[nodiscard]] static HeaderValue of_own_text(std::string_view value) noexcept;
  [[nodiscard]] static HeaderValue of_integer(std::int64_t value) noexcept;
  /// A time outside the years 1 to 9999 becomes an integer.
  [[nodiscard]] static HeaderValue of_time(std::int64_t ms) noexcept;
  /// These take 1 to 8 big-endian bytes.
  [[nodiscard]] static HeaderValue of_signed(Bytes value) noexcept;
  [[nodiscard]] static HeaderValue of_unsigned(Bytes value) noexcept;
  /// 4 or 8 big-endian bytes.
  [[nodiscard]] static HeaderValue of_float(Bytes value) noexcept;
  /// 16 bytes.
  [[nodiscard]] static HeaderValue of_uuid(Bytes value) noexcept;

  [[nodiscard]] Kind kind() const noexcept { return kind_; }
  [[nodiscard]] bool has_integer() const noexcept { return kind_ == Kind::integer || kind_ == Kind::time; }
  [[nodiscard]] std::int64_t integer() const noexcept { return integer_; }
  /// Every kind has one. It is valid as long as this object and the header are.
  [[nodiscard]] std::string_view text() const noexcept {
    return own_size_ > 0 ? std::string_view(own_.data(), own_size_) : view_;
  }
  [[nodiscard]] Bytes bytes() const noexcept {
    return {reinterpret_cast<const std::uint8_t*>(text().data()), text().size()};
  }

  static constexpr std::size_t max_own_text = 48;

 private:
  HeaderValue(Kind kind, std::string_view view) noexcept : kind_(kind), view_(view) {}
  template <class Number>
  [[nodiscard]] static HeaderValue written(Kind kind, Number value) noexcept;

  Kind kind_;
  std::int64_t integer_ = 0;
  std::string_view view_;
  std::array<char, max_own_text> own_{};
  std::size_t own_size_ = 0;
};

/// An encoding that a user can name.
struct HeaderType {
  std::string_view name;
  std::size_t min_size, max_size;
  std::optional<HeaderValue> (*convert)(Bytes) noexcept;

  /// Nothing if the value is null or not of this type.
  [[nodiscard]] std::optional<HeaderValue> read(Bytes value) const noexcept {
    return value.data() != nullptr && value.size() >= min_size && value.size() <= max_size ? convert(value)
                                                                                           : std::nullopt;
  }
};

/// nullptr if there is none of this name.
[[nodiscard]] const HeaderType* find_header_type(std::string_view name) noexcept;
/// All names, with commas between them.
[[nodiscard]] std::string header_type_names();

/// The value of a header whose type is fixed by a framework, such as Spring's kafka_dlt-original-offset.
[[nodiscard]] std::optional<HeaderValue> framework_value(const RecordHeader& header) noexcept;

}  // namespace kparse
