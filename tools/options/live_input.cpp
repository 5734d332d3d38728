// SPDX-License-Identifier: MIT
#include "options/live_input.h"

#include <algorithm>

#include "analysis/pipeline/connection_split.h"
#include "analysis/pipeline/not_seen.h"
#include "base/support/format.h"
#include "built_with.h"
#include "options/option_kinds.h"
#include "options/parse.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

bool parse_ring(std::string_view text, RecordingOptions& recording) {
  const std::size_t times = text.find_first_of("xX");
  if (times == std::string_view::npos) return false;
  const auto files = parse_size(trimmed(text.substr(0, times))), bytes = parse_size(trimmed(text.substr(times + 1)));
  if (!files || !bytes || *files < 2 || *files > RecordingOptions::max_files || *bytes < 1024) return false;
  recording.files = static_cast<std::uint32_t>(*files);
  recording.file_bytes = *bytes;
  return true;
}

}  // namespace

void add_interface_options(OptionTable& table, CommonOptions& o) {
  add_value(table,
            {"--interface,-i", "INTERFACE",
             "Capture from this network interface until Ctrl-C; the name any means all interfaces", option_group::live,
             "the name of an interface, such as eth0, lo or any"},
            [&o](const std::string& text) { return !(o.interface.name = text).empty(); })
      .command_line_only();
  add_value(table,
            {"--buffer", "SIZE", "Size of the kernel's capture buffer (default: 64M)", option_group::live,
             "a size from 1M to 1G"},
            [&o](const std::string& text) {
              o.interface.buffer_bytes = parse_size(text).value_or(0);
              return o.interface.buffer_bytes >= 1'000'000 && o.interface.buffer_bytes <= std::uint64_t{1} << 30;
            })
      .command_line_only();
  add_text(
      table,
      {"--user", "NAME",
       "Run as this user once the interface is open (default for root: the user who ran sudo, or else the user nobody)",
       option_group::live},
      o.interface.user)
      .command_line_only();
}

void add_recording_options(OptionTable& table, CommonOptions& o) {
  add_value(table,
            {"--duration", "TIME", "Stop after this time, such as 30s or 2h", option_group::live,
             "a number and a unit, such as 30s or 2h"},
            [&o](const std::string& text) { return (o.duration_ns = parse_duration(text)).value_or(0) > 0; })
      .command_line_only();
  add_value(table,
            {"--write,-w", "FILE", "Also record the packets in a pcapng file", option_group::live,
             "a file name; standard output has the results"},
            [&o](const std::string& text) { return !(o.recording.path = text).empty() && text != "-"; })
      .output(Content::capture, [&o] {
        Paths files{o.recording.path};
        for (std::uint32_t i = 0; i < o.recording.files; ++i) files.push_back(ring_file(o.recording.path, i));
        return files;
      });
  add_value(
      table,
      {"--ring", "NxSIZE", "With -w, keep only the newest N files of SIZE each, such as 10x100M", option_group::live,
       format_text("2 to {} files of at least 1K, such as 10x100M", RecordingOptions::max_files)},
      [&o](const std::string& text) { return parse_ring(text, o.recording); })
      .command_line_only()
      .needs = "--write";
}

std::string check_input_arguments(const OptionTable& table, Command& command, CommonOptions& o) {
  if (!(command.info().takes & Takes::captures)) return command.check_arguments(o);
  if (std::string wrong = wrong_with(o.split); !wrong.empty()) return wrong;
  for (const auto& time : {o.from, o.to})
    if (time && time->kind != TypedTime::Kind::absolute && !o.split.captured_on.empty())
      return "with --captured-on, --from and --to need a date, since the hosts' captures begin at different times";
  if (o.interface.name.empty()) {
    constexpr bool can_capture = !built_with::lacks("live-capture");
    for (const char* name : {"--duration", "--write", "--buffer", "--user"})
      if (table.was_given(name))
        return format_text("{} is for a live capture{}", name,
                           can_capture ? ": add -i INTERFACE" : ", which this build of kparse lacks");
    if (!o.captures.empty() || command.runs_without_capture()) return command.check_arguments(o);
    return format_text("missing capture file (use - for standard input{})", can_capture ? ", or -i INTERFACE" : "");
  }
  for (const auto& time : {o.from, o.to})
    if (time && time->kind == TypedTime::Kind::before_end)
      return "a live capture has no last packet to count back from";
  const std::size_t beside = command.captures_beside_interface();
  if (o.captures.size() < beside) return "missing the capture to compare the interface with";
  o.captures.insert(o.captures.begin() + static_cast<std::ptrdiff_t>(beside), o.interface.name);
  if (std::string wrong = command.check_arguments(o); !wrong.empty()) return wrong;
  if (o.captures.size() == beside + 1) return "";
  return format_text("-i cannot be combined with the capture '{}'; a capture filter goes in --filter",
                     o.captures.back());
}

int LiveInput::open(CommonOptions& options, Diagnostics& diagnostics) {
  const std::string& name = options.interface.name;
  OpenedInterface opened = open_interface(options.interface, options.ports, options.packet_filter);
  if (!opened.producer) {
    diagnostics.error(opened.bad_filter ? "--filter" : name, opened.error);
    return opened.bad_filter ? status_usage : status_input;
  }
  interface_ = std::move(opened.producer);
  options.live = &feed_.emplace(*interface_, diagnostics, options.stop, options.duration_ns);
  options.idle_timeout_ns = live_idle_timeout_ns;
  options.packet_filter.clear();  // The kernel applies it.
  if (!feed_->record(options.recording, "Captured on " + name)) return status_input;
  diagnostics.warning("", format_text("capturing on {}{}", name, options.duration_ns ? "" : "; press Ctrl-C to stop"));
  return status_done;
}

int LiveInput::capture_to_memory(CommonOptions& options, Diagnostics& diagnostics) {
  MemoryFile& copy = copy_.emplace(std::uint64_t{1} << 30);
  copy.write(recording_header("", interface_->link_type()));
  capture::PcapngWriter writer([&copy](std::string_view block) { copy.write(block); });
  for (capture::Packet packet; copy.whole() && !feed_.value().ended();)
    if (feed_.value().next(packet) == LiveSource::Next::packet)
      writer.packet(0, packet.stamp.time_ns, {packet.data}, packet.wire_length);
  if (!copy.whole())
    diagnostics.error(options.interface.name,
                      "this command keeps live traffic in memory, and stopped at the limit of 1 GiB. Use -w for more");
  RunStats losses;
  losses.drops = feed_.value().drops();
  explain(losses);
  warn_of_not_seen(losses, false, diagnostics);
  options.live = nullptr;
  options.stop =
      nullptr;  // Ctrl-C has ended the capture, and must not end its analysis. A second one ends the process.
  options.captures.back() = copy.name();
  const int status = finish();
  return copy.whole() ? status : status_input;
}

int LiveInput::finish() {
  const bool complete = !feed_ || feed_->finish();
  feed_.reset();
  return complete ? status_done : status_input;
}

}  // namespace kparse::cli
