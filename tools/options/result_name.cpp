// SPDX-License-Identifier: MIT
#include "options/result_name.h"

#include <algorithm>

#include "base/support/format.h"
#include "capture/file/head.h"
#include "platform/descriptors.h"
#include "process/memory_file.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

std::string head_of_file(const std::string& name) {
  std::string head(capture_origin_bytes, '\0');
  const platform::InputStream file = platform::open_stream(name);
  head.resize(file ? std::fread(head.data(), 1, head.size(), file.get()) : 0);
  return head;
}

}  // namespace

std::string check_result_name(const std::string& name, CaptureOrigin least) {
  using platform::FileKind;
  const platform::FileStatus status = platform::status_of(name);
  // None of these has content to lose. Opening a directory fails later, with a message of its own.
  if (name == "-" || status.kind == FileKind::none || status.kind == FileKind::folder || is_pipe(name)) return "";
  if (status.kind == FileKind::regular && (status.size == 0 || origin_of_capture(head_of_file(name)) >= least))
    return "";
  return format_text(
      "{}: is not an earlier result of this kind, and would be replaced, since the last name is that of the result. "
      "To replace it on purpose, name it with -o",
      name);
}

std::string take_result_name(CommonOptions& options, CaptureOrigin least) {
  if (options.captures.size() < 2) return "missing the name of the result: give it after the capture, or with -o";
  options.output_file = options.captures.back();
  options.captures.pop_back();
  return check_result_name(options.output_file, least);
}

std::string format_hint(const CommonOptions& options, const std::vector<Format>& formats) {
  constexpr std::pair<std::string_view, Format> extensions[] = {
      {".html", Format::html},    {".htm", Format::html},    {".json", Format::json}, {".ndjson", Format::ndjson},
      {".jsonl", Format::ndjson}, {".sarif", Format::sarif}, {".csv", Format::csv},   {".md", Format::markdown}};
  if (formats.size() < 2) return "";
  const std::string gets = format_text("gets the format {}", name_of(options.format));
  if (capture::is_named_like_capture(options.output_file))
    return gets + ", not packets. kparse extract copies packets, and -w records live traffic";
  const std::string_view extension = platform::extension(options.output_file);
  const auto offered = [&formats](Format format) { return std::ranges::count(formats, format) > 0; };
  for (auto [known, format] : extensions) {
    if (!equal_ignoring_case(known, extension) || format == options.format) continue;
    if (format == Format::json && (options.format == Format::ndjson || options.format == Format::sarif)) return "";
    if (format == Format::json && !offered(format) && offered(Format::ndjson)) format = Format::ndjson;
    return offered(format) ? format_text("{}; did you mean --format {}?", gets, name_of(format))
                           : format_text("{}; this command cannot write {}", gets, name_of(format));
  }
  return "";
}

}  // namespace kparse::cli
