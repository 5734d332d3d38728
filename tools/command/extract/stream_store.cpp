// SPDX-License-Identifier: MIT
#include "command/extract/stream_store.h"

#include <algorithm>
#include <cstddef>

namespace kparse::cli {

std::uint64_t StreamStore::append(const Piece& piece, Bytes bytes) {
  const std::uint64_t at = std::max<std::uint64_t>(pieces_.size(), 1);
  pieces_.store(at, piece);
  pieces_.append(bytes);
  return at;
}

std::uint64_t StreamStore::seek(StreamId stream, std::int64_t offset) {
  const std::uint64_t cursor = (stream.connection * 2 + static_cast<unsigned>(stream.direction)) * sizeof(cursor);
  auto at = cursors_.load<std::uint64_t>(cursor);
  if (at == 0) at = append({.offset = INT64_MIN}, {});
  auto piece = pieces_.load<Piece>(at);
  while (piece.offset > offset && piece.previous != 0) piece = pieces_.load<Piece>(at = piece.previous);
  while (piece.next != 0) {
    const auto next = pieces_.load<Piece>(piece.next);
    if (next.offset > offset) break;
    at = piece.next;
    piece = next;
  }
  cursors_.store(cursor, at);
  return at;
}

void StreamStore::put(StreamId stream, std::uint64_t offset, Bytes bytes) {
  if (bytes.empty()) return;
  const std::uint64_t previous = seek(stream, static_cast<std::int64_t>(offset));
  const std::uint64_t next = pieces_.load<Piece>(previous).next;
  const std::uint64_t at = append({static_cast<std::int64_t>(offset), std::ssize(bytes), previous, next}, bytes);
  pieces_.store(previous + offsetof(Piece, next), at);
  if (next != 0) pieces_.store(next + offsetof(Piece, previous), at);
}

void StreamStore::get(StreamId stream, std::int64_t offset, std::span<std::uint8_t> to) {
  const std::int64_t end = offset + std::ssize(to);
  for (std::uint64_t at = seek(stream, offset); at != 0;) {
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
