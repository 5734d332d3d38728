// SPDX-License-Identifier: MIT
// Requests of one kind that stand back to back in their stream and wait for their answers. A producer may have hundreds
// in flight, and a capture thousands of producers: those that came in one packet share their times.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/connection.h"
#include "kparse/prefetch.h"

namespace kparse::frame {

/// A request as its answer needs it.
struct Asked {
  std::uint64_t serial, offset;
  std::int64_t completed_ns;
  std::uint64_t completed_packet;
  std::uint32_t completed_file;
  std::int32_t id;
  std::uint32_t began_ns, began_packets;  ///< so much earlier; its last packet is the one that completed it
  std::int16_t key, version;
  bool whole = true;  ///< it has all its bytes
  bool lost = false;  ///< Unless `whole`: it is not Frame::timed().
};

/// Finds began_ns and began_packets. False: they can't tell this frame's stamps.
[[nodiscard, gnu::always_inline]] inline bool began_before(const Frame& f, std::uint32_t& ns,
                                                           std::uint32_t& packets) noexcept {
  return f.last == f.completed && f.first.file == f.completed.file &&
         !__builtin_sub_overflow(f.completed.time_ns, f.first.time_ns, &ns) &&
         !__builtin_sub_overflow(f.completed.packet, f.first.packet, &packets);
}

/// Who has more than two requests in flight mostly has five, or many.
constexpr std::size_t grown(std::size_t capacity) noexcept { return capacity * (capacity < 32 ? 4 : 2) + 2; }

/// An empty queue keeps room for so many elements at most: a burst isn't to cost a connection memory for as long as it
/// is open.
inline constexpr std::size_t most_idle = 512;

/// First in, first out; 10 to 40 bytes a request.
class Pipelined {
 public:
  [[nodiscard]] std::uint32_t size() const noexcept { return size_; }
  /// Has it memory for many, whether they are here or not?
  [[nodiscard]] bool large() const noexcept { return groups_.capacity() > 64; }

  /// Of a whole request that expects an answer, and has the next serial, the key and the version of those that are
  /// here. `one_packet`: its three stamps are the same. False: it doesn't fit.
  [[nodiscard, gnu::always_inline]] bool push(const Request& r, bool one_packet) {
    const Frame& f = r.frame;
    if (size_ == 0) [[unlikely]]
      begin(r);
    const std::uint32_t step = static_cast<std::uint32_t>(r.correlation_id) - back_id_;
    if ((f.size | step) > 0xffff || f.offset != end_offset_ || f.completed.file != file_) [[unlikely]]
      return false;
    if (!one_packet || filled_ == per_group || groups_.back().completed_packet != f.completed.packet ||
        groups_.back().completed_ns != f.completed.time_ns) {
      std::uint32_t ns = 0, packets = 0;
      if (!one_packet && !began_before(f, ns, packets)) [[unlikely]]
        return false;
      if (groups_.size() == groups_.capacity()) [[unlikely]]
        make_room();
      groups_.emplace_back(f.completed, ns, packets);
      filled_ = 0;
    }
    groups_.back().requests[filled_++] = {static_cast<std::uint16_t>(f.size), static_cast<std::uint16_t>(step)};
    back_id_ += step;
    end_offset_ += 4 + f.size;
    ++size_;
    return true;
  }
  /// Of one that lacks bytes, as the last of a capture mostly does. None fits after it.
  [[nodiscard]] bool push_cut(const Request& r) {
    if (size_ == 0 || r.serial != serial_ + size_ || r.api_key != key_ || r.version != version_ || !push(r, false))
      return false;
    end_offset_ = r.frame.timed() ? cut : unfinished;
    return true;
  }
  [[nodiscard, gnu::always_inline]] Asked front() const noexcept {
    const Group& g = groups_[head_];
    return {serial_,
            offset_,
            g.completed_ns,
            g.completed_packet,
            file_,
            static_cast<std::int32_t>(id_ + g.requests[taken_].id_step),
            g.began_ns,
            g.began_packets,
            key_,
            version_,
            end_offset_ < unfinished || size_ > 1,
            end_offset_ == unfinished};
  }
  [[gnu::always_inline]] void pop() noexcept {
    Group& g = groups_[head_];
    g.began_ns = g.began_packets = 0;
    ++serial_;
    offset_ += 4 + g.requests[taken_].size;
    id_ += g.requests[taken_].id_step;
    --size_;
    if (++taken_ < per_group && g.requests[taken_].size != 0) return;
    taken_ = 0;
    ++head_;
    if (size_ == 0 && groups_.capacity() > most_idle) [[unlikely]]
      groups_ = std::vector<Group>();
  }
  /// Takes all out; the serial of the first.
  std::uint64_t clear() noexcept {
    size_ = 0;
    return serial_;
  }
  void prefetch(Side side) const noexcept {
    if (side == Side::client) return prefetch_bytes<64>(&groups_.back());
    prefetch_bytes<128>(&groups_[head_]);
  }

 private:
  static constexpr std::uint32_t per_group = 4;
  static constexpr std::uint64_t cut = ~std::uint64_t{0}, unfinished = cut - 1;  ///< as end_offset_
  struct Group {
    Group(const Stamp& completed, std::uint32_t ns, std::uint32_t packets) noexcept
        : completed_ns(completed.time_ns), completed_packet(completed.packet), began_ns(ns), began_packets(packets) {}

    std::int64_t completed_ns;
    std::uint64_t completed_packet;
    std::uint32_t began_ns, began_packets;  ///< of its first
    struct Each {
      std::uint16_t size = 0;     ///< 0: there is none
      std::uint16_t id_step = 0;  ///< Java clients count over all their connections
    };
    std::array<Each, per_group> requests;
  };

  void begin(const Request& r) noexcept {
    groups_.clear();
    head_ = taken_ = 0;
    filled_ = per_group;
    serial_ = r.serial;
    offset_ = end_offset_ = r.frame.offset;
    id_ = back_id_ = static_cast<std::uint32_t>(r.correlation_id);
    file_ = r.frame.completed.file;
    key_ = r.api_key;
    version_ = r.version;
  }
  [[gnu::noinline]] void make_room() {
    if (head_ <= groups_.size() / 4) return groups_.reserve(grown(groups_.size()));
    groups_.erase(groups_.begin(), groups_.begin() + head_);  // three are moved for each that goes, at most
    head_ = 0;
  }

  std::vector<Group> groups_;
  std::uint32_t size_ = 0, head_ = 0;
  std::uint32_t taken_ = 0, filled_ = 0;   ///< requests of the first group, of the last
  std::uint64_t serial_ = 0, offset_ = 0;  ///< of the first
  std::uint64_t end_offset_ = 0;
  std::uint32_t id_ = 0;  ///< that the first one's step is from
  std::uint32_t back_id_ = 0, file_ = 0;
  std::int16_t key_ = -1, version_ = -1;
};

}  // namespace kparse::frame
