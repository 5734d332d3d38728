// SPDX-License-Identifier: MIT
#include "common/options/result_name.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include "capture/file/head.h"
#include "common/process/memory_file.h"
#include "common/process/words.h"

namespace kparse::cli {
namespace {

std::string head_of_file(const std::string& name) {
  if (name == "-" || is_pipe(name)) return "";
  std::string head(capture::head_size, '\0');
  std::ifstream file(name, std::ios::binary);
  file.read(head.data(), static_cast<std::streamsize>(head.size()));
  head.resize(static_cast<std::size_t>(file.gcount()));
  return head;
}

}  // namespace

std::string take_result_name(CommonOptions& options) {
  if (options.captures.size() < 2) return "missing the name of the result: give it after the capture, or with -o";
  options.output_file = options.captures.back();
  options.captures.pop_back();
  const std::string head = head_of_file(options.output_file);
  if (!capture::may_be_capture({reinterpret_cast<const std::uint8_t*>(head.data()), head.size()}) ||
      contains(head, "Written by kparse"))
    return "";
  return fmt::format(
      "the last name is that of the result, but {} is a capture that kparse did not write. Name the result with -o",
      options.output_file);
}

std::string format_hint(const CommonOptions& options, const std::vector<Format>& formats) {
  constexpr std::pair<std::string_view, Format> extensions[] = {
      {".html", Format::html},    {".htm", Format::html},    {".json", Format::json}, {".ndjson", Format::ndjson},
      {".jsonl", Format::ndjson}, {".sarif", Format::sarif}, {".csv", Format::csv},   {".md", Format::markdown}};
  if (formats.size() < 2) return "";
  const std::string gets = fmt::format("gets the format {}", name_of(options.format));
  if (capture::is_named_like_capture(options.output_file))
    return gets + ", not packets. kparse extract copies packets, and -w records live traffic";
  const std::string extension = std::filesystem::path(options.output_file).extension();
  const auto offered = [&formats](Format format) { return std::ranges::count(formats, format) > 0; };
  for (auto [known, format] : extensions) {
    if (!equal_ignoring_case(known, extension) || format == options.format) continue;
    if (format == Format::json && (options.format == Format::ndjson || options.format == Format::sarif)) return "";
    if (format == Format::json && !offered(format) && offered(Format::ndjson)) format = Format::ndjson;
    return offered(format) ? fmt::format("{}; did you mean --format {}?", gets, name_of(format))
                           : fmt::format("{}; this command cannot write {}", gets, name_of(format));
  }
  return "";
}

}  // namespace kparse::cli
