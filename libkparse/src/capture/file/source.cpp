// SPDX-License-Identifier: MIT
#include "capture/file/source.h"

#include <algorithm>

namespace kparse::capture {

Source::Source(std::string name, std::uint32_t number, const std::atomic<bool>* stop, std::size_t read_size)
    : number_(number), stop_(stop), read_size_(read_size), raw_(name, stop) {
  info_.name = std::move(name);
}

bool Source::open() {
  info_.error = raw_.open();
  if (!info_.error.empty()) return false;
  std::uint8_t head[4];
  std::size_t n = 0;
  for (std::size_t got = 0; n < 4 && (got = raw_.read(head + n, 4 - n)) != 0;) n += got;
  raw_.unread({head, n});
  const Packing packing = packing_of({head, n});
  unpacked_ = unpacker(packing, raw_);
  // What can't be opened again is read to its end by this one, also where it was meant for a first look.
  window_ = std::make_unique<Window>(unpacked_ ? *unpacked_ : raw_, raw_.regular() ? read_size_ : Window::large_read);
  OpenReader r = open_reader(*window_);
  reader_ = std::move(r.reader);
  info_.error = std::move(r.error);
  info_.format = std::move(r.format);
  if (!info_.format.empty() && packing != Packing::none) info_.format += packing == Packing::gzip ? ".gz" : ".zst";
  return reader_ != nullptr;
}

void Source::ended() {
  const bool stopped = stop_ != nullptr && stop_->load(std::memory_order_relaxed);
  if (!stopped) info_.damage = reader_->damage();  // who ends the reading himself didn't find damage
}

}  // namespace kparse::capture
