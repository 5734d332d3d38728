// SPDX-License-Identifier: MIT
#include "options/command.h"

#include <new>
#include <stdexcept>

#include "built_with.h"
#include "platform/process/terminal.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

bool is_always_refused(const Option& option, const CommandInfo& info) {
  const std::string_view name = option.name();
  for (std::string_view rest = info.refuses; !rest.empty();)
    if (take_word(rest) == name) return true;
  if (built_with::lacks("registry") && name.starts_with("--registry")) return true;
  if (built_with::lacks("capture-filters") && name == "--filter") return true;
  // The proxy takes no captures, and records its traffic without libpcap.
  return built_with::lacks("live-capture") && (info.takes & Takes::captures) &&
         std::string_view(option.group) == option_group::live;
}

}  // namespace

int exit_status(const Status& status) {
  switch (status.failure) {
    case Failure::none:
      return status_done;
    case Failure::unreadable_input:
      return status_input;
    case Failure::bad_filter:
      return status_usage;
    case Failure::out_of_memory:
      throw std::bad_alloc();
    case Failure::bad_summary:
    case Failure::bad_argument:
    case Failure::internal:
      break;
  }
  throw std::runtime_error(std::string(status.message()));
}

void declare_options(OptionTable& table, Command& command, CommonOptions& options) {
  const CommandInfo info = command.info();
  command.declare(table);
  add_common_options(table, options, info.takes, info.formats, info.writes);
  for (Option& option : table.rows) {
    option.listed = !is_always_refused(option, info);
    if (!info.capture_help.empty() && option.names == "CAPTURE") option.help = info.capture_help;
  }
}

std::size_t Context::width() const noexcept { return out.is_terminal() ? platform::terminal_size(1).columns : 0; }

void Context::show(const Summary& summary, RenderOptions how) const {
  how.format = options.format;
  how.color = color();
  how.width = width();
  (void)exit_status(render(summary, how, out));
}

}  // namespace kparse::cli
