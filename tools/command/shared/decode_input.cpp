// SPDX-License-Identifier: MIT
#include "command/shared/decode_input.h"

#include <algorithm>

#include "base/support/format.h"
#include "base/support/url.h"
#include "capture/file/head.h"
#include "capture/file/other_files.h"
#include "command/shared/byte_input.h"
#include "paste/readings.h"
#include "platform/files.h"

namespace kparse::cli {
namespace {

bool is_file(const std::string& argument) { return argument == "-" || platform::exists(argument); }

int read_file(Context& context, const std::string& name, bool binary, PasteResult& result) {
  const std::string shown = name == "-" ? "standard input" : name;
  std::string content;
  const InputFile in = open_input(name);
  if (!in || !read_all(in.get(), content)) {
    context.diagnostics.error(shown, platform::error_text());
    return status_input;
  }
  const Bytes bytes = bytes_of(content);
  if (!binary && bytes.size() >= 24 && capture::starts_capture(bytes))
    return usage_error(context, "decode",
                       format_text("{} is a capture. To see its messages, run: kparse dump {}", shown, name));
  const std::string_view advice = capture::other_file_advice(bytes);
  result = binary ? only_reading(paste_of("binary", std::move(content))) : read_pasted_file(std::move(content));
  if (result.error.empty()) return status_done;
  context.diagnostics.error(shown, advice.empty() ? result.error : advice);
  return status_input;
}

int read_argument(Context& context, const std::string& argument, bool binary, PasteResult& result) {
  if (binary || is_file(argument)) return read_file(context, argument, binary, result);
  result = read_paste(argument);
  if (result.error.empty()) return status_done;
  if (result.recognised) {
    context.diagnostics.error("", result.error);
  } else {
    const std::string shown = url::without_credentials(argument);
    context.diagnostics.error(shown.size() > 200 ? shown.substr(0, 40) + "..." : shown,
                              "No such file, and not hex, a hex dump, base64 or a byte array either");
  }
  return status_input;
}

}  // namespace

int read_decode_input(Context& context, std::vector<std::string> arguments, bool binary, std::vector<Paste>& readings) {
  if (context.input) {
    readings = only_reading(paste_of("binary", std::string(*context.input))).readings;
    return status_done;
  }
  if (arguments.empty() || arguments == std::vector<std::string>{""}) arguments = {"-"};
  // Bytes that were pasted without quotes arrive in pieces.
  constexpr std::size_t shortest_message = 12;
  if (std::ranges::none_of(arguments, is_file) &&
      std::ranges::any_of(arguments, [](const std::string& a) { return a.size() < shortest_message; }))
    arguments = {join_text(arguments, " ")};
  for (const std::string& argument : arguments) {
    PasteResult result;
    if (const int wrong = read_argument(context, argument, binary, result)) return wrong;
    if (readings.empty()) {
      readings = std::move(result.readings);
      continue;
    }
    readings.resize(1);
    if (!result.readings[0].warning.empty()) readings[0].warning = result.readings[0].warning;
    std::ranges::move(result.readings[0].chunks, std::back_inserter(readings[0].chunks));
  }
  return status_done;
}

}  // namespace kparse::cli
