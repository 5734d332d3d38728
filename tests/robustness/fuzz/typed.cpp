// SPDX-License-Identifier: MIT
// What people paste and type, and the containers that captures come in.
#include <string>

#include "analysis/pipeline/selection_values.h"
#include "analysis/records/record_template.h"
#include "base/support/url.h"
#include "capture/file/source.h"
#include "command/shared/json_brackets.h"
#include "kparse/analysis/inputs.h"
#include "kparse/convert.h"
#include "memory_file.h"
#include "paste/paste.h"
#include "paste/readings.h"
#include "paste/recognise.h"
#include "platform/paths.h"
#include "platform/patterns.h"
#include "platform/wildcards.h"
#include "process/capture_origin.h"
#include "process/key_files.h"
#include "process/time_text.h"
#include "protocol/dump/record_match.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void annotate(const cli::Paste& paste, const cli::MessageHints& hints) {
  std::string joined;
  const cli::Interpretation found = cli::find_messages(paste.chunks, hints, joined);
  analysis::StringOutput out;
  analysis::HexView view(out, analysis::Painter(false), 80,
                         {.show_secrets = joined.size() % 2 == 0, .record_limits = {.max_batch = 1U << 20}});
  std::size_t covered = 0;
  for (const cli::FoundMessage& message : found.messages) {
    covered += message.bytes.size() + (message.size ? 4 : 0);
    view.message(message.for_view());
  }
  KPARSE_HOLDS(covered == joined.size() || found.fit == cli::Fit::none);
  view.record_batches(kparse::bytes_of(joined), "");
  view.header_set(kparse::bytes_of(joined));
  KPARSE_HOLDS(out.text().find('\x1b') == std::string::npos);
}

}  // namespace

void pasted(Bytes input) {
  const cli::Recognised other = cli::recognise_bytes(input);
  KPARSE_HOLDS(other.advice.empty() == (other.kind == cli::Recognised::Kind::unknown));
  const cli::PasteResult result = cli::read_pasted_file(std::string(text(input)));
  KPARSE_HOLDS(result.readings.empty() != result.error.empty());
  for (cli::Paste paste : result.readings) {
    std::size_t size = 0;
    cli::strip_packet_headers(paste.chunks);
    for (const std::string& chunk : paste.chunks) size += chunk.size();
    if (size <= 1U << 16) annotate(paste, {});
    if (size <= 1U << 10) annotate(paste, {.api = find_api(static_cast<int>(size % 20)), .abbreviated = true});
  }
  const cli::PasteResult hex = cli::read_paste(to_hex(input));
  KPARSE_HOLDS(!hex.readings.empty() && hex.readings[0].chunks == std::vector{std::string(text(input))});
}

void option_values(Bytes input) {
  const std::string_view typed = text(input);
  if (const auto time = cli::parse_typed_time(typed))
    KPARSE_HOLDS(time->ns >= 0 || time->kind == cli::TypedTime::Kind::absolute ||
                 time->kind == cli::TypedTime::Kind::time_of_day);
  KPARSE_HOLDS(cli::parse_duration(typed).value_or(0) >= 0);
  (void)analysis::topic_id_of(typed);
  (void)analysis::HostPattern(typed).matches("10.0.0.1:9092");
  KPARSE_HOLDS(platform::matches_wildcards(typed, typed));
  const std::string key(typed);
  KPARSE_HOLDS(key.empty() || RecordMatcher({&key, 1}, {}, {}).matches_key(input, {}));
  std::size_t split = 0;
  for (const std::string_view value : cli::split_json_values(typed)) split += value.size();
  KPARSE_HOLDS(typed.find_first_not_of(" \t\r\n", split) == std::string_view::npos);
  std::vector<analysis::TemplatePart> parts;
  (void)analysis::parse_record_template(typed, parts);
  KPARSE_HOLDS(parts.size() <= typed.size());
  const std::string shown = url::without_credentials(typed);
  KPARSE_HOLDS(typed.find(":/") != std::string_view::npos || (shown == typed && url::shown_message(typed) == typed));
  (void)url::shown_message(typed);
  const std::string with_password = "https://user:" + std::string(typed) + "@host";
  const std::string without = url::without_credentials(with_password);
  KPARSE_HOLDS(without == "https://host" || without == "https://...");
  const std::string_view half = typed.substr(typed.size() / 2, 200);
  (void)platform::matches_wildcards(typed.substr(0, std::min<std::size_t>(typed.size() / 2, 200)), half,
                                    platform::Brackets::sets);
  KPARSE_HOLDS(platform::has_wildcard(half) || platform::matches_wildcards(std::string(half) + '*', half));
  KPARSE_HOLDS(std::string(platform::folder_prefix(typed)).append(platform::file_name(typed)) == typed);
  KPARSE_HOLDS(platform::parent_of(typed).size() < typed.size() || platform::path_parts(typed).empty());
}

void containers(Bytes input) {
  // The guard of outputs looks at any file that a result would replace.
  (void)cli::origin_of_capture(text(input));
  (void)cli::is_key_store(text(input));
  (void)cli::is_der_private_key(text(input));
  (void)cli::has_private_key(text(input));
  const MemoryFile file(input);
  std::vector<std::string> names{file.name()};
  const analysis::PipelineOptions options{.archive_limits = {.max_out = 1U << 20}};
  const bool listed = analysis::expand_inputs(names, options).ok();
  KPARSE_HOLDS(!listed || !names.empty());
  for (const std::string& name : names) {
    capture::Source source(name, 0, nullptr, capture::Window::large_read, options.archive_limits);
    if (!source.open()) continue;
    std::uint64_t count = 0;
    for (capture::Packet packet; source.next(packet); count = packet.stamp.packet)
      KPARSE_HOLDS(packet.stamp.packet > count);
  }
}

}  // namespace kparse::fuzz
