// SPDX-License-Identifier: MIT
// The names and the first blocks of a recording's files.

#include "base/support/format.h"
#include "kparse/version.h"
#include "live/recorder.h"
#include "platform/paths.h"

namespace kparse::cli {

std::string ring_file(std::string_view path, std::uint32_t number) {
  const std::string_view extension = platform::extension(path);
  return format_text("{}-{:02}{}", path.substr(0, path.size() - extension.size()), number, extension);
}

std::string recording_header(std::string_view comment, std::uint16_t link_type) {
  std::string header;
  capture::PcapngWriter writer([&header](std::string_view block) { header += block; });
  // The last word keeps origin_of_capture() from taking the file for a result that may be replaced.
  writer.section(comment, "kparse " KPARSE_VERSION_STRING " (recording)");
  writer.interface(link_type, 0);
  return header;
}

}  // namespace kparse::cli
