// SPDX-License-Identifier: MIT
#include "rewrite/extract/stream_store.h"

#include <algorithm>
#include <cstddef>

namespace kparse::cli {

std::uint64_t StreamStore::append(const Piece& piece, Bytes bytes) {
  const std::uint64_t at = std::max<std::uint64_t>(pieces_.size(), 1);
  pieces_.store(at, piece);
  pieces_.append(bytes);
  return at;
}

std::uint64_t StreamStore::seek(StreamId stream, std::int64_t offset, bool writing) {
  using Cursors = std::array<std::uint64_t, 2>;
  const std::uint64_t place = (stream.connection * 2 + static_cast<unsigned>(stream.direction)) * sizeof(Cursors);
  auto cursors = cursors_.load<Cursors>(place);
  if (cursors[0] == 0) cursors.fill(append({.offset = INT64_MIN}, {}));
  std::uint64_t& cursor = cursors[writing ? 1 : 0];
  std::uint64_t at = cursor;
  auto piece = pieces_.load<Piece>(at);
  const bool goes_back = piece.offset > offset;
  while (piece.offset > offset && piece.previous != 0) {
    const bool jumps = pieces_.load<Piece>(piece.jump).offset > offset;
    piece = pieces_.load<Piece>(at = jumps ? piece.jump : piece.previous);
  }
  while (piece.next != 0) {
    const auto next = pieces_.load<Piece>(piece.next);
    if (next.offset > offset) break;
    at = piece.next;
    piece = next;
  }
  if (!goes_back) cursor = at;
  cursors_.store(place, cursors);
  return at;
}

void StreamStore::put(StreamId stream, std::uint64_t offset, Bytes bytes) {
  if (bytes.empty()) return;
  const std::uint64_t previous = seek(stream, static_cast<std::int64_t>(offset), true);
  const auto before = pieces_.load<Piece>(previous);
  const std::uint64_t next = before.next;
  // Two jumps of equal length become one, as in a skew-binary number.
  std::uint64_t jump = previous;
  if (const Piece first = before.jump != 0 ? pieces_.load<Piece>(before.jump) : Piece(); first.jump != 0) {
    if (before.depth - first.depth == first.depth - pieces_.load<Piece>(first.jump).depth) jump = first.jump;
  }
  const std::uint64_t at =
      append({static_cast<std::int64_t>(offset), std::ssize(bytes), previous, next, jump, before.depth + 1}, bytes);
  pieces_.store(previous + offsetof(Piece, next), at);
  if (next != 0) pieces_.store(next + offsetof(Piece, previous), at);
}

void StreamStore::get(StreamId stream, std::int64_t offset, std::span<std::uint8_t> to) {
  const std::int64_t end = offset + std::ssize(to);
  for (std::uint64_t at = seek(stream, offset, false); at != 0;) {
    const auto piece = pieces_.load<Piece>(at);
    if (piece.offset >= end) break;
    const std::int64_t from = std::max(offset, piece.offset), until = std::min(end, piece.offset + piece.size);
    if (from < until) {
      pieces_.read(at + sizeof piece + static_cast<std::uint64_t>(from - piece.offset),
                   to.subspan(static_cast<std::size_t>(from - offset), static_cast<std::size_t>(until - from)));
    }
    at = piece.next;
  }
}

std::string StreamStore::error() const {
  for (const TemporaryFile* file : {&facts_, &cursors_, &pieces_})
    if (!file->error().empty()) return file->error();
  return {};
}

}  // namespace kparse::cli
