// SPDX-License-Identifier: MIT
#include "command/shared/batch.h"

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/wire/parse_double.h"
#include "command/shared/byte_input.h"
#include "command/shared/json_brackets.h"
#include "platform/process/interrupt.h"
#include "process/memory_file.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include <rapidjson/error/en.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

namespace kparse::cli {
namespace {

constexpr int deepest = 1000;  // RapidJSON writes values by recursion

/// Deepest nesting of arrays and objects, roughly where the text is no JSON.
int nesting(std::string_view text) {
  int most = 0;
  for_each_bracket(text, [&most](std::size_t, int depth) { most = std::max(most, depth); });
  return most;
}

/// Where a second half of a surrogate pair has no first: RapidJSON looks only for the second. npos: nowhere. `text` is JSON.
std::size_t lone_surrogate(std::string_view text) {
  for (std::size_t i = text.find('\\'); i != text.npos; i = text.find('\\', i)) {
    unsigned code = 0;
    if (text[i + 1] == 'u') std::from_chars(text.data() + i + 2, text.data() + i + 6, code, 16);
    if (code >= 0xdc00 && code < 0xe000) return i;
    i += code >= 0xd800 && code < 0xdc00 ? 12 : 2;
  }
  return text.npos;
}

/// Where a number is that no double holds: RapidJSON makes NaN of 2e308, and something small of 9e308. npos: nowhere.
std::size_t huge_number(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') i = closing_quote(text, i);
    if (c < '0' || c > '9') continue;
    const std::size_t end = std::min(text.find_first_not_of("0123456789.eE+-", i), text.size());
    const std::string_view number = text.substr(i, end - i);
    // Without an exponent it takes 309 digits.
    const bool large = number.size() > 300 || number.find_first_of("eE") != number.npos;
    double value = 0;
    if (large) parse_double(number.data(), number.data() + number.size(), value);
    if (std::isinf(value)) return i;
    i = end - 1;
  }
  return text.npos;
}

void pass_through(const Json& line, std::string_view input, JsonWriter& out) {
  rapidjson::StringBuffer buffer;
  for (const auto& m : line.GetObject()) {
    if (view(m.name) == input) continue;
    out.escaped_key(view(m.name));
    buffer.Clear();
    rapidjson::Writer<rapidjson::StringBuffer, rapidjson::UTF8<>, rapidjson::UTF8<>, rapidjson::CrtAllocator,
                      rapidjson::kWriteNanAndInfFlag>
        writer(buffer);
    m.value.Accept(writer);
    out.raw({buffer.GetString(), buffer.GetSize()});
  }
}

}  // namespace

std::string parse_json(std::string_view text, rapidjson::Document& to) {
  if (nesting(text) > deepest) return format_text("JSON nested deeper than {}", deepest);
  if (const std::size_t at = huge_number(text); at != text.npos)
    return format_text("not JSON at byte {}: {}", at, rapidjson::GetParseError_En(rapidjson::kParseErrorNumberTooBig));
  to.Parse<rapidjson::kParseIterativeFlag | rapidjson::kParseFullPrecisionFlag | rapidjson::kParseValidateEncodingFlag>(
      text.data(), text.size());
  std::size_t at = to.GetErrorOffset();
  rapidjson::ParseErrorCode wrong = to.GetParseError();
  if (!to.HasParseError()) {
    at = lone_surrogate(text);
    if (at == text.npos) return "";
    wrong = rapidjson::kParseErrorStringUnicodeSurrogateInvalid;
  }
  return format_text("not JSON at byte {}: {}", at, rapidjson::GetParseError_En(wrong));
}

std::string take_number(const Json& line, const char* name, int& to) {
  const auto at = line.FindMember(name);
  if (at == line.MemberEnd()) return "";
  if (!at->value.IsInt()) return format_text("'{}' is not a number", name);
  to = at->value.GetInt();
  return "";
}

std::string take_text(const Json& line, const char* name, std::string& to) {
  const auto at = line.FindMember(name);
  if (at == line.MemberEnd()) return "";
  if (!at->value.IsString()) return format_text("'{}' is not a string", name);
  to = view(at->value);
  return "";
}

bool say_error(JsonWriter& out, std::string_view error) {
  out.key("error");
  (void)out.string(error);
  return false;
}

BatchCounts for_each_line(std::FILE* in, std::string_view input, FileOutput& to,
                          const std::function<bool(const Json&, JsonWriter&)>& answer) {
  JsonWriter out;
  LineReader lines(in);
  const bool streams = platform::status_of(fileno(in)).kind != platform::FileKind::regular;
  BatchCounts counts;
  for (std::string_view text; to.wanted() && !platform::stop_flag() && lines.next(text);) {
    while (!text.empty() && (text.back() == '\n' || text.back() == '\r')) text.remove_suffix(1);
    if (text.find_first_not_of(" \t") == std::string_view::npos) continue;
    ++counts.lines;
    out.clear();
    out.begin_object();
    rapidjson::Document d;
    bool succeeded = false;
    if (const std::string wrong = parse_json(text, d); !wrong.empty()) {
      say_error(out, wrong);
    } else if (!d.IsObject()) {
      say_error(out, "not a JSON object");
    } else {
      ++counts.objects;
      pass_through(d, input, out);
      succeeded = answer(d, out);
    }
    if (!succeeded) ++counts.failed;
    out.end_object();
    out.newline();
    to.write(out.view());
    if (streams) to.flush();
  }
  return counts;
}

int end_batch(Context& context, const std::string& input, const BatchCounts& counts) {
  if (context.files != nullptr) {
    if (platform::stopped_by_keyboard() && is_pipe(input)) context.files->accept_stop();
    if (counts.lines > 0 && counts.objects == 0) context.files->mark_incomplete("no line of the input is a JSON object");
  }
  if (counts.failed == 0) return status_done;
  context.diagnostics.error(
      "", format_text("{} of {} {} an error", counts.failed, plural(counts.lines, "line"), counts.failed == 1 ? "has" : "have"));
  return status_findings;
}

}  // namespace kparse::cli
