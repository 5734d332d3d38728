// SPDX-License-Identifier: MIT
// Decides which type each header of a record has. The command and the Wireshark plugin share this code.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/records.h"
#include "protocol/headers/header_value.h"

namespace kparse {

/// The types that the user gave to headers.
/// They do not change how a convention is decoded. The types "string" and "bytes" turn a known type off.
class HeaderTypes {
 public:
  HeaderTypes() = default;
  /// Each is NAME=TYPE, with * and ? as wildcards in NAME. Those that check() rejects are left out.
  explicit HeaderTypes(std::span<const std::string> assignments);

  /// What is wrong with an assignment, or "".
  [[nodiscard]] static std::string check(std::string_view assignment);

  [[nodiscard]] bool empty() const noexcept { return rows_.empty(); }
  /// The first assignment that matches counts. nullptr if none does.
  [[nodiscard]] const HeaderType* find(std::string_view header) const noexcept;

 private:
  struct Row {
    std::string pattern;
    const HeaderType* type;
  };
  std::vector<Row> rows_;
};

struct TypedHeader {
  enum class Source : std::uint8_t { none, user, framework, amqp };

  Source source = Source::none;
  std::optional<HeaderValue> value = {};  ///< Nothing without a source, or if the bytes are not of the user's type.
  const HeaderType* user_type = nullptr;
};

/// Reads the headers of one record, in time proportional to their size. Trivially destructible.
class TypedHeaders {
 public:
  /// `types` may be null. Both must outlive this object.
  TypedHeaders(const Record& record, const HeaderTypes* types) noexcept : record_(record), types_(types) {}

  /// `header` is one of the record's. A null value has no type.
  [[nodiscard]] TypedHeader read(const RecordHeader& header) noexcept;

 private:
  /// Short AMQP values look like text: "A" is true, and "US" is 83. So the whole record decides.
  enum class Amqp : std::uint8_t {
    unknown,
    none,
    some,  ///< Other headers were added, so only values that are not text are decoded.
    all,
  };
  [[nodiscard]] Amqp find_amqp() const noexcept;

  const Record& record_;
  const HeaderTypes* types_;
  Amqp amqp_ = Amqp::unknown;
};

}  // namespace kparse
