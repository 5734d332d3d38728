// SPDX-License-Identifier: MIT
// One direction's bytes to TLS records. Knows headers and places; what is in a record, and whether a record is one
// where the place has been lost, its host knows.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/stamp.h"
#include "kparse/transport_events.h"

namespace kparse::tls {

/// From this byte of a buffer on, this packet carried it.
struct Carried {
  std::size_t at;
  Stamp by;
};

struct RawRecord {
  Bytes bytes;                      ///< header and body
  std::uint64_t offset = 0;         ///< in the stream
  Stamp now;                        ///< made it whole
  const Carried* pieces = nullptr;  ///< ascending; the first is at or before the record's first byte
  std::size_t piece_count = 0;
  std::size_t base = 0;  ///< the record's place in what `pieces` count
};

/// The header, and the explicit nonce of TLS 1.2.
inline constexpr std::size_t front_size = 13;

class RecordHost {
 public:
  virtual ~RecordHost() = default;
  virtual void on_record(int direction, const RawRecord&) = 0;
  /// The place is unknown: is this a record? True: it was taken.
  /// `chained`: a header or the end of a packet follows it, which random bytes do less than once in 10^9.
  virtual bool try_record(int direction, const RawRecord&, bool chained) = 0;
  /// After each record whose header was seen, whole or not. `front`: up to front_size of its first bytes.
  virtual void on_record_end(const TlsRecordSeen&, Bytes front) = 0;
  /// A record whose header was seen lacks bytes; `front` is what came of it.
  virtual void on_damaged(int direction, Bytes front) = 0;
  /// No record begins where one should. False: no use in looking for the next.
  virtual bool on_lost_place(int direction, Bytes there, Stamp now) = 0;
};

/// Memory: room for one record (18 KiB), from the first that spans packets on.
class RecordStream {
 public:
  RecordStream(int direction, RecordHost& host) : direction_(direction), host_(host) {}

  void data(std::uint64_t offset, Bytes, Stamp carried, Stamp now);
  void gap(std::uint64_t bytes, Stamp now);
  void end(Stamp now);
  /// Records are of no use any more. May be called from the host.
  void stop() noexcept { stopped_ = true; }
  /// From now on only on_record_end() is needed, so records are not copied. May be called from the host.
  void skip_bodies() noexcept { skips_bodies_ = true; }
  [[nodiscard]] bool stopped() const noexcept { return stopped_; }
  [[nodiscard]] std::uint64_t next_offset() const noexcept { return next_; }
  [[nodiscard]] std::uint64_t received() const noexcept { return received_; }  ///< offset behind what data() was given
  [[nodiscard]] bool searching() const noexcept { return phase_ == Phase::searching; }
  /// Bytes that wait for the rest of their record.
  [[nodiscard]] Bytes waiting() const noexcept { return buffer_; }

 private:
  enum class Phase : std::uint8_t { reading, skipping, searching };

  void keep(Bytes, Stamp carried);
  void work(Stamp now, bool last);
  void drop(std::size_t n);
  void begin_skip() noexcept;
  void skip(std::uint64_t bytes, Stamp now);
  void end_record(Bytes front, Stamp first, Stamp last);
  [[nodiscard]] RawRecord record(std::size_t at, std::size_t size, Stamp now) const noexcept;

  int direction_;
  RecordHost& host_;
  Phase phase_ = Phase::reading;
  bool stopped_ = false, skips_bodies_ = false;
  bool after_gap_ = false;  ///< the place was lost since the last record
  std::uint8_t front_bytes_ = 0;
  std::array<std::uint8_t, front_size> front_{};  ///< skipping: of the record
  Stamp front_stamp_;
  std::uint64_t next_ = 0;  ///< offset behind the buffer
  std::uint64_t received_ = 0;
  std::uint64_t skip_ = 0;  ///< skipping: bytes left of the record
  std::vector<std::uint8_t> buffer_;
  std::vector<Carried> pieces_;
};

}  // namespace kparse::tls
