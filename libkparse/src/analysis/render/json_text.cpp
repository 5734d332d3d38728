// SPDX-License-Identifier: MIT
#include "analysis/render/json_text.h"

#include <rapidjson/memorystream.h>
#include <rapidjson/reader.h>

#include "kparse/schema.h"
#include "base/support/json_dom.h"
#include "analysis/render/null_text.h"
#include "analysis/render/short_escapes.h"

#include <charconv>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace kparse::analysis {
namespace {

using rapidjson::SizeType;

/// The first pass: what the line of an array has to know before its elements come.
struct ArraySizes : rapidjson::BaseReaderHandler<rapidjson::UTF8<>, ArraySizes> {
  static constexpr std::size_t an_object = SIZE_MAX;
  std::vector<SizeType> sizes;    ///< in the order of their beginnings; 0: it has scalars only
  std::vector<std::size_t> open;  ///< places in `sizes`

  bool StartObject() { return enter(an_object); }
  bool StartArray() {
    sizes.push_back(0);
    return enter(sizes.size() - 1);
  }
  bool EndObject(SizeType) {
    open.pop_back();
    return true;
  }
  bool EndArray(SizeType size) {
    if (sizes[open.back()] != 0) sizes[open.back()] = size;
    return EndObject(size);
  }
  bool enter(std::size_t place) {
    if (!open.empty() && open.back() != an_object) sizes[open.back()] = 1;
    open.push_back(place);
    return true;
  }
};

class IndentedLines : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, IndentedLines> {
 public:
  IndentedLines(Output& out, const SizeType* sizes, std::size_t indent, const Painter& paint)
      : out_(out), sizes_(sizes), paint_(paint), open_{{Shape::outside, indent}} {}

  bool Null() { return scalar("null"); }
  bool Bool(bool v) { return scalar(v ? "true" : "false"); }
  bool Int(int v) { return error_code_ && v != 0 ? named_error(v) : number(v); }
  bool Uint(unsigned v) { return v <= INT16_MAX ? Int(static_cast<int>(v)) : number(v); }
  bool Int64(std::int64_t v) { return number(v); }
  bool Uint64(std::uint64_t v) { return number(v); }
  bool Double(double v) { return number(v); }
  bool String(const char* at, SizeType size, bool) {
    const std::string_view text(at, size);
    if (needs_quotes(text)) return scalar('"' + std::string(text) + '"');
    if (printable_ascii_prefix(text) == size) return scalar(text);
    if (open_.back().shape == Shape::object && text.find('\n') != text.npos) return lines(text);
    return scalar(printable(text));
  }
  bool Key(const char* at, SizeType size, bool) {
    error_code_ = std::string_view(at, size).ends_with("rrorCode");
    begin_line();
    key_.clear();
    append_printable(key_, {at, size});
    paint_.apply(Style::cyan, key_);
    out_.write(key_);
    return true;
  }
  bool StartObject() {
    const Open around = open_.back();
    if (around.shape == Shape::object) out_.write('\n');
    dash_ = around.shape == Shape::list;
    open_.push_back({Shape::object, around.indent + (around.shape == Shape::object ? 2 : 0)});
    return true;
  }
  bool StartArray() {
    begin_value();
    const SizeType size = *sizes_++;
    out_.write(size == 0 ? "[" : std::to_string(size) + '\n');
    open_.push_back({size == 0 ? Shape::line : Shape::list, open_.back().indent + 4});
    comma_ = false;
    return true;
  }
  bool EndObject(SizeType) {
    dash_ = false;
    open_.pop_back();
    return true;
  }
  bool EndArray(SizeType size) {
    if (open_.back().shape == Shape::line) out_.write("]\n");
    return EndObject(size);
  }

 private:
  enum class Shape : std::uint8_t { outside, object, list, line };
  struct Open {
    Shape shape;
    std::size_t indent;  ///< of what is inside
  };

  void begin_line() {
    blanks_.assign(open_.back().indent, ' ');
    if (std::exchange(dash_, false) || open_.back().shape == Shape::list) blanks_[blanks_.size() - 2] = '-';
    out_.write(blanks_);
  }
  void begin_value() {
    if (open_.back().shape == Shape::list) begin_line();
    out_.write("  ");
  }
  bool scalar(std::string_view text) {
    const bool in_line = open_.back().shape == Shape::line;
    if (!in_line) begin_value();
    if (in_line && std::exchange(comma_, true)) out_.write(", ");
    out_.write(text);
    if (!in_line) out_.write('\n');
    return true;
  }
  /// The bar keeps a value's lines from passing for fields.
  bool lines(std::string_view text) {
    out_.write('\n');
    for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
      end = std::min(text.find('\n'), text.size());
      out_.write(std::string(open_.back().indent + 2, ' ') + "| " + with_short_escapes(text.substr(0, end)) + '\n');
    }
    return true;
  }
  bool named_error(int code) {
    const std::string_view name = error_name(code);
    return name.empty() ? number(code) : scalar(std::to_string(code).append(" (").append(name) + ')');
  }
  bool number(auto v) {
    char digits[32];
    return scalar({digits, std::to_chars(digits, digits + sizeof digits, v).ptr});
  }

  Output& out_;
  const SizeType* sizes_;
  const Painter& paint_;
  std::vector<Open> open_;
  std::string blanks_, key_;
  bool error_code_ = false;  ///< the last key is that of a Kafka error code
  bool dash_ = false;   ///< the next line is the first of a list's element
  bool comma_ = false;  ///< the line has an element already
};

// Iterative: the nesting of record sets inside payloads inside bodies is bounded, but costs no trust this way.
bool read_json(std::string_view json, auto& handler) {
  rapidjson::MemoryStream in(json.data(), json.size());
  return !JsonReader().Parse<rapidjson::kParseIterativeFlag>(in, handler).IsError();
}

}  // namespace

// Twice through the text: as a document it would take ten times its size.
void write_json_as_text(Output& out, std::string_view json, int indent, const Painter& paint) {
  ArraySizes arrays;
  if (!json.starts_with('{') || !read_json(json, arrays)) {
    out.write(json);
    out.write('\n');
    return;
  }
  IndentedLines lines(out, arrays.sizes.data(), static_cast<std::size_t>(indent), paint);
  read_json(json, lines);
}

}  // namespace kparse::analysis
