// SPDX-License-Identifier: MIT
// --batch: ndjson in, ndjson out, line by line in order; what a line has besides the task is passed through.
#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <rapidjson/document.h>

#include "kparse/json.h"
#include "options/command.h"

namespace kparse::cli {

using Json = rapidjson::Value;

[[nodiscard]] inline std::string_view view(const Json& v) { return {v.GetString(), v.GetStringLength()}; }

/// Parses a text as the commands need it: numbers exact, UTF-8 checked, at most 1000 levels. "" or what is wrong.
[[nodiscard]] std::string parse_json(std::string_view text, rapidjson::Document& to);

/// The member's number or text into `to`, which stays where there is none; "" or what is wrong.
[[nodiscard]] std::string take_number(const Json& line, const char* name, int& to);
[[nodiscard]] std::string take_text(const Json& line, const char* name, std::string& to);

/// Writes the member "error". It returns false, the result of a line that failed.
bool say_error(JsonWriter& out, std::string_view error);

struct BatchCounts {
  std::uint64_t lines = 0;
  std::uint64_t objects = 0;  ///< The lines that were JSON objects.
  std::uint64_t failed = 0;   ///< The lines whose output has an error.
};

/// For each line: its members but `input` to the answer, then what `answer` adds, which is called with the line only
/// if that is an object, and returns false after an error. Blank lines are skipped. Ends early after a signal, or when
/// nobody reads any more.
BatchCounts for_each_line(std::FILE* in, std::string_view input, FileOutput& to,
                          const std::function<bool(const Json& line, JsonWriter& out)>& answer);

/// Says how the input ended, for the rule on output files, and returns the exit status of its lines.
[[nodiscard]] int end_batch(Context& context, const std::string& input, const BatchCounts& counts);

}  // namespace kparse::cli
