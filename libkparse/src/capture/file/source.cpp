// SPDX-License-Identifier: MIT
#include "capture/file/source.h"

#include <algorithm>

#include "capture/file/head.h"
#include "capture/file/log_segment.h"

namespace kparse::capture {

Source::Source(std::string name, std::uint32_t number, const std::atomic<bool>* stop, std::size_t read_size,
               const DecompressLimits& archive_limits)
    : number_(number), stop_(stop), read_size_(read_size), raw_(name, stop), archive_limits_(archive_limits) {
  info_.name = std::move(name);
}

bool Source::open() {
  info_.error = raw_.open();
  if (!info_.error.empty()) return false;
  // After a stop, any file seems to end where the reading did.
  const auto fail = [this] {
    if (stop_ != nullptr && stop_->load(std::memory_order_relaxed)) info_.error.clear();
    return false;
  };
  unwrapped_ = std::make_unique<UnpackedInput>(raw_, archive_limits_);
  info_.error = unwrapped_->error();
  if (!info_.error.empty()) return fail();
  // What can't be opened again is read to its end by this one, also where it was meant for a first look.
  window_ = std::make_unique<Window>(unwrapped_->bytes(), raw_.regular() ? read_size_ : Window::large_read);
  OpenReader r = open_reader(*window_);
  reader_ = std::move(r.reader);
  info_.error = std::move(r.error);
  if (reader_ == nullptr && log_file_suffix(info_.name).starts_with(".log")) info_.error = log_segment_advice;
  info_.format = std::move(r.format);
  if (!info_.format.empty()) info_.format += unwrapped_->suffix();
  if (reader_ == nullptr) return fail();
  note_marks();
  return true;
}

void Source::note_marks() noexcept {
  const extract_mark::Marks marks = reader_->marks();
  info_.selected = info_.selected || marks.selected;
  info_.redacted = info_.redacted || marks.content;
  info_.redacted_names = info_.redacted_names || marks.names;
}

bool Source::next_of_another(Packet& p) {
  // Only the pcapng reader sets these.
  p.comment = {};
  p.selected = p.redacted = false;
  note_marks();
  while (reader_->damage() && reader_->damage()->offset == window_->offset() && !window_->damage()) {
    if (!starts_capture(window_->rest())) (void)window_->need(head_size);
    const Bytes rest = window_->rest();
    if (is_closing_text(rest)) return false;
    if (!starts_capture(rest) && leading_text_size(rest) == 0) break;
    const std::uint64_t start = window_->offset();
    OpenReader another = open_reader(*window_);
    if (!another.reader || window_->offset() == start) break;
    another.reader->inherit_secrets(*reader_);
    reader_ = std::move(another.reader);
    note_marks();
    if (reader_->next(p)) return true;
  }
  const bool stopped = stop_ != nullptr && stop_->load(std::memory_order_relaxed);
  if (!stopped) info_.damage = reader_->damage();  // who ends the reading himself didn't find damage
  return false;
}

}  // namespace kparse::capture
