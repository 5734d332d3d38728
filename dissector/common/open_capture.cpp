// SPDX-License-Identifier: GPL-2.0-or-later
#include "open_capture.h"

#include <utility>

namespace kparse::dissector {

namespace {
Capture* current_capture = nullptr;  // not destroyed at exit: Wireshark may still show packets while the program ends
}  // namespace

Capture* capture() {
  if (!current_capture) {
    current_capture = new Capture;
    add_configured_topic_ids(current_capture->cluster);
  }
  return current_capture;
}

bool is_capture_open() noexcept { return current_capture != nullptr; }

void close_capture() noexcept { delete std::exchange(current_capture, nullptr); }

std::string_view keep(std::string_view word) { return *capture()->words.emplace(word).first; }

void* in_file_scope(std::size_t size) {
  constexpr std::size_t small = 1024, chunk = 256 * small, alignment = 8;
  if (size > small) return wmem_alloc(wmem_file_scope(), size);
  Capture& c = *capture();
  const std::size_t taken = (size + alignment - 1) / alignment * alignment;
  if (c.spare_bytes < taken) {
    c.spare = static_cast<std::uint8_t*>(wmem_alloc(wmem_file_scope(), chunk));
    c.spare_bytes = chunk;
  }
  c.spare_bytes -= taken;
  void* const place = c.spare;
  c.spare += taken;
  return place;
}

}  // namespace kparse::dissector
