// SPDX-License-Identifier: MIT
// RapidJSON's writer is not used, because it is much slower on strings: see json_escape.cpp.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "kparse/convert.h"
#include "base/wire/decimal.h"
#include "kparse/json.h"

namespace kparse {

JsonWriter::~JsonWriter() { std::free(data_); }

JsonWriter::JsonWriter(JsonWriter&& other) noexcept
    : data_(std::exchange(other.data_, nullptr)),
      size_(std::exchange(other.size_, 0)),
      capacity_(std::exchange(other.capacity_, 0)),
      failed_(std::exchange(other.failed_, false)) {}

JsonWriter& JsonWriter::operator=(JsonWriter&& other) noexcept {
  std::swap(data_, other.data_);
  std::swap(size_, other.size_);
  std::swap(capacity_, other.capacity_);
  std::swap(failed_, other.failed_);
  return *this;
}

bool JsonWriter::grow(std::size_t n) noexcept {
  const std::size_t wanted = std::max({std::size_t{4096}, size_ + n, capacity_ * 2});
  auto* bigger = failed_ ? nullptr : static_cast<char*>(std::realloc(data_, wanted));
  if (!bigger) {
    failed_ = true;
    return false;
  }
  data_ = bigger;
  capacity_ = wanted;
  return true;
}

void JsonWriter::shrink(std::size_t keep) noexcept {
  if (capacity_ <= keep || size_ > keep) return;
  if (auto* smaller = static_cast<char*>(std::realloc(data_, keep))) {
    data_ = smaller;
    capacity_ = keep;
  }
}

std::ptrdiff_t JsonWriter::replace(std::size_t from, std::size_t to, std::string_view string) noexcept {
  const std::size_t length = string.size() + 2, tail = size_ - to;
  if (!room(length)) return 0;
  std::memmove(data_ + from + length, data_ + to, tail);
  data_[from] = '"';
  std::memcpy(data_ + from + 1, string.data(), string.size());
  data_[from + length - 1] = '"';
  size_ = from + length + tail;
  return static_cast<std::ptrdiff_t>(length) - static_cast<std::ptrdiff_t>(to - from);
}

void JsonWriter::key(std::string_view name, std::string_view suffix) noexcept {
  comma();
  put('"');
  append(name);
  append(suffix);
  append("\":");
}

void JsonWriter::escaped_key(std::string_view name) noexcept {
  (void)string(name);
  put(':');
}

void JsonWriter::integer(std::int64_t v) noexcept {
  if (room(decimal_room + 1)) commit(write_decimal(after_comma(), v));
}

void JsonWriter::unsigned_integer(std::uint64_t v) noexcept {
  if (room(decimal_room + 1)) commit(write_decimal(after_comma(), v));
}

void JsonWriter::float64(double v) noexcept {
  if (std::isnan(v)) return literal("\"NaN\"");
  if (std::isinf(v)) return literal(v > 0 ? "\"Infinity\"" : "\"-Infinity\"");
  char text[40];
  const auto end = std::to_chars(text, text + sizeof text, v).ptr;
  const std::string_view number(text, static_cast<std::size_t>(end - text));
  literal(number);
  if (number.find_first_of(".e") == std::string_view::npos) append(".0");
}

void JsonWriter::base64(Bytes b) noexcept {
  comma();
  if (!room(base64_text_size(b.size()) + 2)) return;
  char* out = data_ + size_;
  *out++ = '"';
  out = write_base64(b, out);
  *out++ = '"';
  size_ = static_cast<std::size_t>(out - data_);
}

void JsonWriter::hex(Bytes b) noexcept {
  comma();
  if (!room(b.size() * 2 + 2)) return;
  char* out = data_ + size_;
  *out++ = '"';
  out = write_hex(b, out);
  *out++ = '"';
  size_ = static_cast<std::size_t>(out - data_);
}

void JsonWriter::uuid(const std::uint8_t* id) noexcept {
  comma();
  if (!room(26)) return;
  char* out = data_ + size_;
  *out++ = '"';
  out = write_base64({id, 16}, out, Base64::url);
  *out++ = '"';
  size_ = static_cast<std::size_t>(out - data_);
}

}  // namespace kparse
