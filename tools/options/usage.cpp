// SPDX-License-Identifier: MIT
#include "options/usage.h"

#include <cstdio>

#include "base/support/format.h"
#include "options/command.h"
#include "analysis/render/text.h"
#include "base/support/url.h"
#include "platform/descriptors.h"

namespace kparse::cli {

int usage(const std::string& command, std::string_view message) {
  const std::string help = command.empty() ? "kparse --help" : format_text("kparse {} --help", command);
  const std::string line = format_text("kparse{}{}: {}", command.empty() ? "" : " ", command,
                                       printable(url::shown_message(message)));
  platform::write(platform::standard_error, format_text("{}Try '{}'.\n", fit_to_standard_error(line), help));
  return status_usage;
}

int usage_error(Context& context, std::string_view command, std::string_view message) {
  context.out.discard();
  if (!context.diagnostics.redirected()) return usage(std::string(command), message);
  context.diagnostics.error("", message);
  return status_usage;
}

int unrecognised_input(Context& context, std::string_view command, std::string_view message) {
  const int status = usage_error(context, command, message);
  return context.input ? status_findings : status;
}

}  // namespace kparse::cli
