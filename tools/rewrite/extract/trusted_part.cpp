// SPDX-License-Identifier: MIT
#include "rewrite/extract/trusted_part.h"

#include <algorithm>
#include <cstdint>

#include "kparse/walker.h"
#include "protocol/schema/field_class.h"

namespace kparse::cli {
namespace {

/// Whether it has batches, and they end where it does. That confirms its position and its length.
bool consists_of_batches(Bytes set) noexcept {
  constexpr std::size_t offset_size = 8, prefix_size = 12, shortest = 14;
  do {
    const std::size_t length = set.size() > prefix_size ? load_be<std::uint32_t>(set.data() + offset_size) : 0;
    if (length < shortest || length > set.size() - prefix_size) return false;
    set = set.subspan(prefix_size + length);
  } while (!set.empty());
  return true;
}

/// Finds the signs of a wrong length, and how far the fields are in place all the same.
class WrongLengthSink : public Sink {
 public:
  explicit WrongLengthSink(Bytes body) noexcept : body_(body), confirmed_(body.data()) {}

  void integer(NodeId /*node*/, std::int64_t /*value*/, Bytes span) noexcept {
    if (span.data() == confirmed_) confirmed_ += span.size();
  }
  void string(NodeId node, std::string_view value, Bytes /*span*/) noexcept {
    const bool is_kept = class_of(node) == FieldClass::name || class_of(node) == FieldClass::word;
    odd_name_ = odd_name_ || (is_kept && printable_size(value) < value.size());
  }
  void records(NodeId /*node*/, Bytes set, Bytes span) noexcept {
    if (consists_of_batches(set)) confirmed_ = span.data() + span.size();
  }
  void note(const Note& n) noexcept {
    if (n.rule == Note::Rule::tagSize || n.rule == Note::Rule::tagOrder) shifted_ = true;
    if (n.rule == Note::Rule::surplusBytes && !is_padding(body_.last(n.have))) shifted_ = true;
  }

  [[nodiscard]] std::size_t trusted(const Error& error, bool cut) const noexcept {
    const bool ran_out = cut && !odd_name_ && (error.code == Code::truncated || error.code == Code::badCount);
    return shifted_ || (error && !ran_out) ? static_cast<std::size_t>(confirmed_ - body_.data()) : body_.size();
  }

 private:
  /// Brokers accept a request with a stray tag buffer or number at its end, or one in a larger, empty buffer.
  static bool is_padding(Bytes surplus) noexcept {
    return surplus.size() <= sizeof(std::int32_t) ||
           std::ranges::all_of(surplus, [](std::uint8_t b) { return b == 0; });
  }

  Bytes body_;
  const std::uint8_t* confirmed_;
  bool shifted_ = false, odd_name_ = false;
};

}  // namespace

std::size_t printable_size(std::string_view name) noexcept {
  return static_cast<std::size_t>(std::ranges::find_if(name, [](unsigned char c) { return c < ' '; }) - name.begin());
}

std::size_t trusted_size(const Program& program, Bytes body, bool cut) noexcept {
  WrongLengthSink sink(body);
  const Error error = walk(program, body, sink);
  return sink.trusted(error, cut);
}

}  // namespace kparse::cli
