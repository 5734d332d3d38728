// SPDX-License-Identifier: MIT
#include "tls/record_stream.h"

#include <algorithm>
#include <utility>

#include "tls/record_cipher.h"

namespace kparse::tls {
namespace {

constexpr std::size_t max_pieces = 4096;  // of one record: beyond, packets of a few bytes share a mark

std::size_t size_of(Bytes header) noexcept { return header_size + load_be<std::uint16_t>(header.data() + 3); }

bool is_header(Bytes b) noexcept {
  return b[0] >= change_cipher_spec && b[0] <= 24 && b[1] == 3 && b[2] <= 4 && size_of(b) > header_size &&
         size_of(b) <= max_record;
}

/// Inside a connection all records say version 3.3, or 3.1 in a first hello.
bool is_header_found(Bytes b) noexcept {
  return b[0] >= change_cipher_spec && b[0] <= application_data && (b[2] == 3 || b[2] == 1) && is_header(b);
}

/// Whether these bytes, however few, may be the start of a header.
bool may_begin_header(Bytes b) noexcept {
  std::array<std::uint8_t, header_size> header{application_data, 3, 3, 0, 1};
  std::copy_n(b.begin(), std::min(b.size(), header_size), header.begin());
  return is_header_found(header);
}

Stamp last_packet_of(const RawRecord& r) noexcept {
  std::size_t last = 0;
  while (last + 1 < r.piece_count && r.pieces[last + 1].at < r.base + r.bytes.size()) ++last;
  return r.pieces[last].by;
}

}  // namespace

void RecordStream::end_record(Bytes front, Stamp first, Stamp last) {
  const auto size = static_cast<std::uint16_t>(size_of(front) - header_size);
  host_.on_record_end({first, last, direction_, size, front[0], std::exchange(after_gap_, false)},
                      front.first(std::min(front.size(), front_size)));
}

/// The buffer has the start of a record.
void RecordStream::begin_skip() noexcept {
  skip_ = size_of(buffer_) - buffer_.size();
  phase_ = Phase::skipping;
  front_bytes_ = static_cast<std::uint8_t>(std::min(buffer_.size(), front_size));
  std::copy_n(buffer_.begin(), front_bytes_, front_.begin());
  front_stamp_ = pieces_.front().by;
}

void RecordStream::skip(std::uint64_t bytes, Stamp now) {
  skip_ -= bytes;
  if (skip_ > 0) return;
  phase_ = Phase::reading;
  end_record(Bytes(front_).first(front_bytes_), front_stamp_, now);
}

void RecordStream::keep(Bytes b, Stamp carried) {
  if (pieces_.empty() || (pieces_.size() < max_pieces && pieces_.back().by != carried))
    pieces_.push_back({buffer_.size(), carried});
  // A record over many packets grows once, to what the largest one needs.
  if (buffer_.size() + b.size() > buffer_.capacity() && !buffer_.empty() && buffer_.size() + b.size() <= max_record &&
      !skips_bodies_)
    buffer_.reserve(max_record);
  buffer_.insert(buffer_.end(), b.begin(), b.end());
}

void RecordStream::drop(std::size_t n) {
  if (n == buffer_.size()) {
    buffer_.clear();  // its memory stays: most records span packets
    pieces_.clear();
    return;
  }
  if (n == 0) return;
  buffer_.erase(buffer_.begin(), buffer_.begin() + static_cast<std::ptrdiff_t>(n));
  std::size_t first = 0;
  while (first + 1 < pieces_.size() && pieces_[first + 1].at <= n) ++first;
  pieces_.erase(pieces_.begin(), pieces_.begin() + static_cast<std::ptrdiff_t>(first));
  for (Carried& c : pieces_) c.at = c.at > n ? c.at - n : 0;
}

RawRecord RecordStream::record(std::size_t at, std::size_t size, Stamp now) const noexcept {
  const auto after =
      std::upper_bound(pieces_.begin(), pieces_.end(), at, [](std::size_t a, const Carried& c) { return a < c.at; });
  const auto first = after == pieces_.begin() ? after : after - 1;
  return {Bytes(buffer_).subspan(at, size),
          next_ - buffer_.size() + at,
          now,
          &*first,
          static_cast<std::size_t>(pieces_.end() - first),
          at};
}

/// Takes whole records out of the buffer. `last`: nothing will follow without a gap.
void RecordStream::work(Stamp now, bool last) {
  std::size_t at = 0;
  while (!stopped_ && buffer_.size() - at >= header_size) {
    const Bytes rest = Bytes(buffer_).subspan(at);
    if (phase_ == Phase::reading) {
      if (!is_header(rest)) {
        if (!host_.on_lost_place(direction_, rest, now)) {
          stop();
          break;
        }
        phase_ = Phase::searching;
        continue;
      }
      const std::size_t size = size_of(rest);
      if (rest.size() < size) break;
      const RawRecord r = record(at, size, now);
      host_.on_record(direction_, r);
      end_record(r.bytes, r.pieces->by, last_packet_of(r));
      at += size;
      continue;
    }
    after_gap_ = true;
    const std::size_t size = is_header_found(rest) ? size_of(rest) : 0;
    if (size == 0) {
      ++at;
    } else if (rest.size() < size) {
      if (!last) break;
      ++at;
    } else if (const RawRecord r = record(at, size, now);
               host_.try_record(direction_, r, may_begin_header(rest.subspan(size)))) {
      phase_ = Phase::reading;
      end_record(r.bytes, r.pieces->by, last_packet_of(r));
      at += size;
    } else {
      ++at;
    }
  }
  drop(stopped_ ? buffer_.size() : at);
  if (!skips_bodies_ || phase_ != Phase::reading) return;
  if (buffer_.size() >= front_size) {
    begin_skip();
    drop(buffer_.size());
  }
  if (buffer_.empty() && buffer_.capacity() > 2 * front_size) buffer_ = std::vector<std::uint8_t>();
}

void RecordStream::data(std::uint64_t offset, Bytes b, Stamp carried, Stamp now) {
  if (stopped_) return;
  received_ = offset + b.size();
  if (offset < next_) {
    const std::uint64_t known = next_ - offset;
    if (known >= b.size()) return;
    b = b.subspan(static_cast<std::size_t>(known));
  } else if (offset > next_) {
    gap(offset - next_, now);
  }
  while (!b.empty() && !stopped_) {
    std::size_t used = b.size();
    if (phase_ == Phase::skipping) {
      used = static_cast<std::size_t>(std::min<std::uint64_t>(skip_, b.size()));
      next_ += used;
      skip(used, carried);
    } else if (phase_ == Phase::reading && buffer_.empty() && b.size() >= header_size && is_header(b) &&
               size_of(b) <= b.size()) {  // whole, in one packet: no copy
      used = size_of(b);
      const Carried whole{0, carried};
      const RawRecord r{b.first(used), next_, now, &whole, 1, 0};
      next_ += used;
      host_.on_record(direction_, r);
      end_record(r.bytes, carried, carried);
    } else {
      if (phase_ == Phase::reading) {
        const std::size_t have = buffer_.size();
        std::size_t want = have >= header_size ? size_of(buffer_) : header_size;
        if (skips_bodies_ && have < front_size) want = std::min(want, front_size);
        used = std::min(want - have, b.size());
      }
      next_ += used;
      keep(b.first(used), carried);
      work(now, false);
    }
    b = b.subspan(used);
  }
}

void RecordStream::gap(std::uint64_t bytes, Stamp now) {
  if (!stopped_ && phase_ == Phase::searching) work(now, true);
  if (!stopped_) {
    if (phase_ == Phase::reading && buffer_.size() >= header_size) {
      begin_skip();
      host_.on_damaged(direction_, buffer_);
    }
    drop(buffer_.size());
    const bool place_kept = phase_ == Phase::skipping && bytes <= skip_;
    if (phase_ == Phase::skipping) skip(std::min(bytes, skip_), now);
    if (!place_kept) phase_ = Phase::searching;
  }
  next_ += bytes;
}

void RecordStream::end(Stamp now) {
  if (!stopped_ && phase_ == Phase::searching) work(now, true);
  drop(buffer_.size());
  stop();
}

}  // namespace kparse::tls
