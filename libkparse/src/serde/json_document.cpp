// SPDX-License-Identifier: MIT
#include "serde/json_document.h"

#include <rapidjson/error/en.h>
#include <rapidjson/memorystream.h>

#include <algorithm>

#include "serde/schema.h"

namespace kparse::serde {
namespace {

std::string parse_error_text(rapidjson::ParseErrorCode code, std::size_t offset, std::string_view text) {
  const std::size_t size = text.size();
  if (size == 0) return "it is empty, and so not JSON";
  if (offset >= size) return "the JSON ends early, at byte " + std::to_string(size);
  std::string reason = rapidjson::GetParseError_En(code);
  if (reason.ends_with('.')) reason.pop_back();
  const auto breaks = std::count(text.begin(), text.begin() + offset, '\n');
  const std::string place = breaks > 0 ? "in line " + std::to_string(breaks + 1) : "at byte " + std::to_string(offset);
  return "it is not JSON " + place + " (" + reason + ")";
}

// NOLINTBEGIN(readability-identifier-naming): RapidJSON's names.
class JsonCopier : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, JsonCopier> {
 public:
  explicit JsonCopier(JsonWriter& out) : out_(out) {}

  bool Null() { return word("null"); }
  bool Bool(bool value) { return word(value ? "true" : "false"); }
  bool RawNumber(const char* text, rapidjson::SizeType size, bool /*copy*/) { return word({text, size}); }
  bool String(const char* text, rapidjson::SizeType size, bool /*copy*/) {
    (void)out_.string({text, size});
    return count();
  }
  bool Key(const char* text, rapidjson::SizeType size, bool /*copy*/) {
    out_.escaped_key({text, size});
    return true;
  }
  bool StartObject() { return open("{"); }
  bool StartArray() { return open("["); }
  bool EndObject(rapidjson::SizeType /*members*/) { return close("}"); }
  bool EndArray(rapidjson::SizeType /*items*/) { return close("]"); }

  [[nodiscard]] std::size_t values() const noexcept { return values_; }

 private:
  bool count() {
    if (++values_ > limits::elements)
      fail(ValueProblem::limit, "it has more than " + std::to_string(limits::elements) + " elements");
    return true;
  }
  bool word(std::string_view text) {
    out_.raw(text);
    return count();
  }
  bool open(std::string_view bracket) {
    if (++depth_ > limits::depth)
      fail(ValueProblem::limit, "it is nested more than " + std::to_string(limits::depth) + " levels deep");
    return word(bracket);
  }
  bool close(std::string_view bracket) {
    --depth_;
    out_.append(bracket);
    return true;
  }

  JsonWriter& out_;
  std::size_t values_ = 0;
  int depth_ = 0;
};
// NOLINTEND(readability-identifier-naming)

/// RapidJSON 1.1 overflows an int on a long exponent, and indexes a table out of bounds after very many decimals.
bool has_extreme_number(std::string_view text) noexcept {
  constexpr std::size_t most_digits = 1000, most_exponent_digits = 4;
  std::size_t digits = 0;
  bool in_string = false, in_exponent = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (in_string) {
      i += c == '\\' ? 1 : 0;
      in_string = c != '"';
    } else if (c >= '0' && c <= '9') {
      if (++digits > (in_exponent ? most_exponent_digits : most_digits)) return true;
    } else {
      in_string = c == '"';
      in_exponent = c == 'e' || c == 'E' || (in_exponent && (c == '+' || c == '-'));
      digits = 0;
    }
  }
  return false;
}

}  // namespace

std::string parse_json(std::string_view text, JsonDocument& document) {
  if (has_extreme_number(text)) return "it has a number with too many digits";
  constexpr unsigned flags =
      rapidjson::kParseIterativeFlag | rapidjson::kParseCommentsFlag | rapidjson::kParseNanAndInfFlag;
  rapidjson::MemoryStream stream(text.data(), text.size());
  document.ParseStream<flags, rapidjson::UTF8<>>(stream);
  if (!document.HasParseError()) return "";
  return parse_error_text(document.GetParseError(), document.GetErrorOffset(), text);
}

std::size_t copy_json(std::string_view text, JsonWriter& out) {
  if (has_extreme_number(text)) fail(ValueProblem::limit, "it has a number with too many digits");
  constexpr unsigned flags = rapidjson::kParseNumbersAsStringsFlag | rapidjson::kParseValidateEncodingFlag;
  JsonCopier copier(out);
  rapidjson::MemoryStream stream(text.data(), text.size());
  analysis::JsonReader reader;
  rapidjson::ParseResult result = reader.Parse<flags>(stream, copier);
  // The reader takes a zero byte for the end.
  if (!result.IsError() && stream.Tell() < text.size())
    result.Set(rapidjson::kParseErrorDocumentRootNotSingular, stream.Tell());
  if (result.Code() == rapidjson::kParseErrorNumberTooBig) fail(ValueProblem::limit, "it has a number past 1e308");
  if (result.Code() == rapidjson::kParseErrorStringUnicodeSurrogateInvalid)
    fail(ValueProblem::incomplete, "a string has half of a surrogate pair");
  if (result.IsError()) fail(ValueProblem::mismatch, parse_error_text(result.Code(), result.Offset(), text));
  return copier.values();
}

}  // namespace kparse::serde
