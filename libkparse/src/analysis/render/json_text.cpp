// SPDX-License-Identifier: MIT
// RapidJSON reads only the rare tokens here. Reading all of the text with it takes five times as long as making the text.
#include "analysis/render/json_text.h"

#include <rapidjson/memorystream.h>
#include <rapidjson/reader.h>

#include "kparse/schema.h"
#include "base/support/json_dom.h"
#include "analysis/render/null_text.h"
#include "analysis/render/short_escapes.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#ifdef __SSE2__
#include <immintrin.h>
#endif

namespace kparse::analysis {
namespace {

using rapidjson::SizeType;

/// Sixteen bytes that are compared at once. A comparison gives all ones or all zeros for each.
using JsonBlock = std::int8_t __attribute__((vector_size(16)));

JsonBlock block_at(const char* at) noexcept {
  JsonBlock block;
  std::memcpy(&block, at, sizeof block);
  return block;
}

/// The number of bytes before the first that has passed a comparison.
std::size_t leading_zeros(JsonBlock block) noexcept {
#ifdef __SSE2__
  const auto passed = static_cast<unsigned>(_mm_movemask_epi8(std::bit_cast<__m128i>(block)));
  return static_cast<std::size_t>(std::countr_zero(passed | 1U << sizeof block));
#else
  const auto [low, high] = std::bit_cast<std::array<std::uint64_t, 2>>(block);
  const auto bits = [](std::uint64_t half) {
    return std::endian::native == std::endian::little ? std::countr_zero(half) : std::countl_zero(half);
  };
  return static_cast<std::size_t>(low != 0 ? bits(low) : 64 + bits(high)) / 8;
#endif
}

struct JsonString {
  const char* end;       ///< Its closing quote, or the end of the text.
  bool is_ascii = true;  ///< Printable, too.
  bool escapes_only_quotes = true;
};

/// `at` follows an opening quote. JSON in a string has a quote every few bytes, so those must not end a block.
/// Without `checks_ascii`, is_ascii is false.
[[gnu::always_inline]] inline JsonString scan_string(const char* at, const char* end, bool checks_ascii) noexcept {
  JsonString found{end, checks_ascii};
  for (; at < end; ++at) {
    for (; end - at > std::ptrdiff_t{sizeof(JsonBlock)} + 1; at += sizeof(JsonBlock)) {
      const JsonBlock before = block_at(at - 1), block = block_at(at), after = block_at(at + 1);
      JsonBlock stops = ((block == '"') & (before != '\\')) | ((block == '\\') & (after != '"'));
      if (found.is_ascii) stops |= (block < ' ') | (block == 0x7f);
      if (const std::size_t skipped = leading_zeros(stops); skipped < sizeof stops) {
        at += skipped;
        break;
      }
    }
    if (*at == '"' && at[-1] != '\\') return {at, found.is_ascii, found.escapes_only_quotes};
    if (*at < ' ' || *at >= 0x7f) found.is_ascii = false;
    if (*at != '\\' || end - at < 2 || at[1] == '"') continue;
    found.escapes_only_quotes = false;
    // The quote after an escaped backslash is not escaped itself.
    if (++at; end - at > 1 && at[1] == '"') return {at + 1, found.is_ascii, false};
  }
  return found;
}

/// The first pass: the number of elements of each array, in the order of their beginnings, or 0 if it has only scalars.
/// Nothing if the text is not one whole object.
std::optional<std::vector<SizeType>> array_sizes(std::string_view json) {
  static constexpr std::size_t an_object = SIZE_MAX;
  struct Open {
    std::size_t place;
    SizeType commas = 0;
    bool nests = false;
  };
  if (!json.starts_with('{')) return std::nullopt;
  std::vector<SizeType> sizes;
  std::vector<Open> open;
  open.reserve(16);
  open.push_back({an_object});
  for (const char *at = json.data() + 1, *const end = json.data() + json.size(); at < end; ++at) {
    if (*at == '"') {
      if ((at = scan_string(at + 1, end, false).end) == end) break;
    } else if (*at == ',') {
      ++open.back().commas;
    } else if (*at == '{' || *at == '[') {
      open.back().nests = true;
      open.push_back({*at == '{' ? an_object : sizes.size()});
      if (*at == '[') sizes.push_back(0);
    } else if (*at == '}' || *at == ']') {
      const Open closed = open.back();
      if (closed.place != an_object && closed.nests) sizes[closed.place] = closed.commas + 1;
      open.pop_back();
      if (open.empty()) return at + 1 == end ? std::optional(std::move(sizes)) : std::nullopt;
    }
  }
  return std::nullopt;
}

/// The second pass.
class IndentedLines : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, IndentedLines> {
 public:
  IndentedLines(Output& out, const SizeType* sizes, std::size_t indent, const Painter& paint)
      : out_(out), sizes_(sizes), paint_(paint), open_{Shape::outside, indent} {
    around_.reserve(16);
  }

  /// `json` has passed array_sizes().
  void write(std::string_view json) {
    for (const char *at = json.data(), *const end = at + json.size(); at < end; ++at) {
      switch (*at) {
        case '"':
          at = string(at, end);
          break;
        case '{':
          begin_object();
          break;
        case '[':
          begin_array();
          break;
        case '}':
        case ']':
          end_scope();
          break;
        case ',':
          expects_key_ = open_.shape == Shape::object;
          break;
        default:
          if (!ends_word(*at)) at = word(at);
      }
    }
    flush();
  }

  // For RapidJSON.
  bool Int(int v) { return number(v); }
  bool Uint(unsigned v) { return number(v); }
  bool Int64(std::int64_t v) { return number(v); }
  bool Uint64(std::uint64_t v) { return number(v); }
  bool Double(double v) { return number(v); }
  bool String(const char* at, SizeType size, bool) {
    const std::string_view text(at, size);
    if (expects_key_) {
      key(printable(text));
    } else if (needs_quotes(text)) {
      scalar('"' + std::string(text) + '"');
    } else if (open_.shape == Shape::object && text.find('\n') != text.npos) {
      lines(text);
    } else {
      printable_ascii_prefix(text) == size ? scalar(text) : scalar(printable(text));
    }
    return true;
  }

 private:
  enum class Shape : std::uint8_t { outside, object, list, line };
  struct Open {
    Shape shape;
    std::size_t indent;  ///< of what is inside
  };

  static bool ends_word(char c) noexcept {
    return c == ',' || c == '}' || c == ']' || c == ':' || c == '"' || c == '{' || c == '[' || c <= ' ';
  }

  void parse(std::string_view token) {
    rapidjson::MemoryStream in(token.data(), token.size());
    if (reader_.Parse(in, *this).IsError()) scalar(printable(token));
  }

  /// Returns the closing quote.
  const char* string(const char* quote, const char* end) {
    const JsonString found = scan_string(quote + 1, end, true);
    const std::string_view text(quote + 1, found.end);
    if (!found.escapes_only_quotes) {
      parse({quote, found.end + 1});
    } else if (!found.is_ascii || text.starts_with('\\') || (expects_key_ ? paint_.on() : needs_quotes(text))) {
      std::string plain(text);
      std::erase(plain, '\\');
      String(plain.data(), static_cast<SizeType>(plain.size()), false);
    } else if (expects_key_) {
      begin_key(text);
      put_unescaped(text);
    } else {
      begin_scalar();
      put_unescaped(text);
      end_scalar();
    }
    return found.end;
  }

  /// A number, true, false or null. Returns its last character.
  const char* word(const char* begin) {
    const char* end = begin;
    bool is_integer = true;
    for (; !ends_word(*end); ++end) is_integer = is_integer && *end <= '9' && *end != '.';
    const std::string_view text(begin, end);
    constexpr std::size_t most_exact_digits = 18;
    int code = 0;
    if (*begin <= '9' && (!is_integer || text.size() > most_exact_digits || text == "-0")) {
      parse(text);
    } else if (error_code_ && std::from_chars(begin, end, code).ptr == end && code != 0 && code <= INT16_MAX &&
               !error_name(code).empty()) {
      scalar(std::string(text).append(" (").append(error_name(code)) + ')');
    } else {
      scalar(text);
    }
    return end - 1;
  }

  void begin_key(std::string_view name) {
    error_code_ = name.ends_with("rrorCode");
    expects_key_ = false;
    begin_line();
  }
  void key(std::string name) {
    begin_key(name);
    paint_.apply(Style::cyan, name);
    put(name);
  }
  void begin_object() {
    if (open_.shape == Shape::object) put("\n");
    dash_ = open_.shape == Shape::list;
    around_.push_back(open_);
    open_ = {Shape::object, open_.indent + (open_.shape == Shape::object ? 2 : 0)};
    expects_key_ = true;
  }
  void begin_array() {
    begin_value();
    const SizeType size = *sizes_++;
    size == 0 ? put("[") : put(std::to_string(size) + '\n');
    around_.push_back(open_);
    open_ = {size == 0 ? Shape::line : Shape::list, open_.indent + 4};
    comma_ = false;
  }
  void end_scope() {
    if (open_.shape == Shape::line) put("]\n");
    dash_ = expects_key_ = false;
    open_ = around_.back();
    around_.pop_back();
  }

  void begin_line() {
    constexpr std::string_view blanks = "                                ";
    const bool dash = std::exchange(dash_, false) || open_.shape == Shape::list;
    // Copying a fixed size is faster.
    for (std::size_t left = open_.indent - (dash ? 2 : 0); left > 0;) {
      const std::size_t count = std::min(left, blanks.size());
      put(blanks);
      size_ -= blanks.size() - count;
      left -= count;
    }
    if (dash) put("- ");
  }
  void begin_value() {
    if (open_.shape == Shape::list) begin_line();
    put("  ");
  }
  void begin_scalar() {
    if (open_.shape != Shape::line) return begin_value();
    if (std::exchange(comma_, true)) put(", ");
  }
  void end_scalar() {
    if (open_.shape != Shape::line) put("\n");
  }
  void scalar(std::string_view text) {
    begin_scalar();
    put(text);
    end_scalar();
  }
  /// The bar keeps a value's lines from passing for fields.
  void lines(std::string_view text) {
    put("\n");
    for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
      end = std::min(text.find('\n'), text.size());
      put(std::string(open_.indent + 2, ' ') + "| " + with_short_escapes(text.substr(0, end)) + '\n');
    }
  }
  bool number(auto v) {
    char digits[32];
    scalar({digits, std::to_chars(digits, digits + sizeof digits, v).ptr});
    return true;
  }

  void flush() { out_.write({buffer_.data(), std::exchange(size_, 0)}); }
  [[gnu::always_inline]] void put(std::string_view text) {
    if (text.size() > buffer_.size() - size_) flush();
    if (text.size() > buffer_.size()) return out_.write(text);
    std::memcpy(buffer_.data() + size_, text.data(), text.size());
    size_ += text.size();
  }
  /// Drops each backslash.
  void put_unescaped(std::string_view text) {
    if (text.size() > sizeof(JsonBlock) && text.find('\\') == text.npos) return put(text);
    while (!text.empty()) {
      if (text.size() > buffer_.size() - size_) flush();
      const std::string_view piece = text.substr(0, buffer_.size());
      char* to = buffer_.data() + size_;
#pragma GCC unroll 4
      for (const char c : piece) {
        *to = c;
        to += c != '\\';
      }
      size_ = static_cast<std::size_t>(to - buffer_.data());
      text.remove_prefix(piece.size());
    }
  }

  Output& out_;
  const SizeType* sizes_;
  const Painter& paint_;
  JsonReader reader_;
  Open open_;
  std::vector<Open> around_;
  bool expects_key_ = false;
  bool error_code_ = false;  ///< the last key is that of a Kafka error code
  bool dash_ = false;   ///< the next line is the first of a list's element
  bool comma_ = false;  ///< the line has an element already
  std::size_t size_ = 0;
  std::array<char, 8192> buffer_;  // NOLINT(*-member-init): only size_ bytes are read
};

}  // namespace

// Twice through the text: as a document it would take ten times its size.
void write_json_as_text(Output& out, std::string_view json, int indent, const Painter& paint) {
  if (const auto sizes = array_sizes(json))
    return IndentedLines(out, sizes->data(), static_cast<std::size_t>(indent), paint).write(json);
  out.write(json);
  out.write('\n');
}

}  // namespace kparse::analysis
