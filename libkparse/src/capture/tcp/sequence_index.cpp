// SPDX-License-Identifier: MIT
#include "capture/tcp/sequence_index.h"

#include <algorithm>
#include <utility>

namespace kparse::capture {
namespace {

constexpr int most_tried = 16;

/// The same for both orders of the numbers, and never 0.
std::uint32_t cell_of(std::uint32_t a, std::uint32_t b) noexcept {
  a >>= SequenceIndex::cell_bits;
  b >>= SequenceIndex::cell_bits;
  return 1 + (std::min(a, b) << (32 - SequenceIndex::cell_bits) | std::max(a, b));
}

}  // namespace

void SequenceIndex::add_syn(Conn& c, std::uint32_t isn) {
  by_syn_[isn] = &c;
  c.index_.isn = isn;
}

Conn* SequenceIndex::find_syn(std::uint32_t isn) const noexcept {
  const auto found = by_syn_.find(isn);
  return found == by_syn_.end() ? nullptr : found->second;
}

void SequenceIndex::update(Conn& c) {
  const auto& [a, b] = c.directions_;
  if (!a.known || !b.known) return;
  const std::uint32_t cell = cell_of(static_cast<std::uint32_t>(a.high), static_cast<std::uint32_t>(b.high));
  if (cell == c.index_.cell) return;
  unlink(c);
  c.index_.next = std::exchange(by_cell_[cell], &c);
  c.index_.cell = cell;
  if (c.index_.next != nullptr) c.index_.next->index_.previous = &c;
}

Conn* SequenceIndex::find_near(std::uint32_t seq, std::uint32_t ack, absl::FunctionRef<bool(Conn&)> accept) const {
  const std::uint32_t cells[] = {cell_of(seq - reach, ack - reach), cell_of(seq - reach, ack + reach),
                                 cell_of(seq + reach, ack - reach), cell_of(seq + reach, ack + reach)};
  for (const std::uint32_t& cell : cells) {
    if (std::find(cells, &cell, cell) != &cell) continue;
    const auto head = by_cell_.find(cell);
    Conn* c = head == by_cell_.end() ? nullptr : head->second;
    for (int tried = 0; c != nullptr && tried < most_tried; c = c->index_.next, ++tried)
      if (accept(*c)) return c;
  }
  return nullptr;
}

void SequenceIndex::remove(Conn& c) noexcept {
  unlink(c);
  if (find_syn(c.index_.isn) == &c) by_syn_.erase(c.index_.isn);
}

void SequenceIndex::unlink(Conn& c) noexcept {
  auto& entry = c.index_;
  if (entry.cell == 0) return;
  if (entry.next != nullptr) entry.next->index_.previous = entry.previous;
  if (entry.previous != nullptr) {
    entry.previous->index_.next = entry.next;
  } else if (entry.next != nullptr) {
    by_cell_.find(entry.cell)->second = entry.next;
  } else {
    by_cell_.erase(entry.cell);
  }
  entry.cell = 0;
  entry.next = entry.previous = nullptr;
}

}  // namespace kparse::capture
