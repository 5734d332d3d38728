// SPDX-License-Identifier: MIT
#include "process/capture_origin.h"

#include <algorithm>

#include "process/words.h"

namespace kparse::cli {
namespace {

std::string_view after(std::string_view bytes, std::size_t offset) noexcept {
  return bytes.substr(std::min(offset, bytes.size()));
}

/// Up to 0.4.0, only the comment tells a recording from a crafted capture.
bool is_comment_of_recording(std::string_view comment) noexcept {
  return comment.starts_with("Recorded by kparse ") ||
         (take_prefix(comment, "Captured on ") && !contains(comment, " "));
}

}  // namespace

CaptureOrigin origin_of_capture(std::string_view head) noexcept {
  constexpr std::size_t first_option = 24, first_secret = 16;
  constexpr std::size_t comment_code = 1, application_code = 4, secrets_block_type = 10;
  if (head.size() < first_option || !head.starts_with("\n\r\r\n")) return CaptureOrigin::unknown;
  const bool big_endian = head[8] == '\x1a';
  const auto number = [big_endian](std::string_view bytes, std::size_t width) {
    std::size_t value = 0;
    for (std::size_t i = 0; i < width && width <= bytes.size(); ++i)
      value = value << 8U | static_cast<std::uint8_t>(bytes[big_endian ? i : width - 1 - i]);
    return value;
  };
  const std::size_t section_size = number(head.substr(4), 4);
  std::string_view comment, application;
  for (std::string_view options = after(head.substr(0, section_size), first_option); number(options, 2) != 0;) {
    const std::size_t code = number(options, 2), size = number(after(options, 2), 2);
    if (code == comment_code) comment = after(options, 4).substr(0, size);
    if (code == application_code) application = after(options, 4).substr(0, size);
    options = after(options, 4 + (size + 3) / 4 * 4);
  }
  // A recording has more words after the version.
  const bool is_result = take_prefix(application, "kparse ") && !contains(application, " ");
  if (is_result && comment.starts_with("Written by kparse")) return CaptureOrigin::extracted;
  const std::string_view next = after(head, section_size);
  const bool embedded =
      number(next, 4) == secrets_block_type && after(next, first_secret).starts_with(embedded_secrets_mark);
  return embedded || (is_result && !is_comment_of_recording(comment)) ? CaptureOrigin::generated
                                                                      : CaptureOrigin::unknown;
}

}  // namespace kparse::cli
