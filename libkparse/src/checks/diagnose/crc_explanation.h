// SPDX-License-Identifier: MIT
// A checksum that doesn't fit: which wrong way of computing it, or which change after it, would give the stored value.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "base/wire/batch_header.h"
#include "kparse/records.h"

namespace kparse::diagnose {

class CrcExplanation {
 public:
  /// `rest`: the records from the batch or message on, `size` bytes of which are it.
  CrcExplanation(Bytes rest, std::size_t size, const Batch& batch, std::int64_t largest_time)
      : rest_(rest),
        entry_(rest.first(size)),
        decompressed_(batch.codec != Codec::none ? batch.opened : Bytes()),
        legacy_(batch.magic < 2),
        time_(largest_time) {
    crc_at_ = legacy_ ? message_format::crc.at : batch_format::crc.at;
    from_ = crc_at_ + 4;
    stored_ = load_be<std::uint32_t>(entry_.data() + crc_at_);
    range_ = entry_.subspan(from_);
  }

  [[nodiscard]] std::uint32_t computed() const noexcept { return crc(range_); }

  struct Cause {
    std::string text;            ///< Empty if nothing fits.
    bool data_is_right = false;  ///< The mistake is in the checksum, so the computed one corrects it.
  };

  /// Cost: some twenty checksums of the batch.
  [[nodiscard]] Cause cause() {
    work_.assign(range_.begin(), range_.end());
    for (const auto way : {&CrcExplanation::other_kind, &CrcExplanation::other_range, &CrcExplanation::edited})
      if (std::string s = (this->*way)(); !s.empty()) return {std::move(s), true};
    const std::string damage = one_bit();
    return {damage.empty() ? zeros() : damage};
  }

 private:
  [[nodiscard]] std::uint32_t crc(Bytes b) const noexcept { return legacy_ ? crc32(b) : crc32c(b); }

  std::string other_kind() {
    const std::uint32_t right = crc(range_);
    if (stored_ == 0) return "the field may never have been filled in";
    if (__builtin_bswap32(right) == stored_) return "it is the correct value with its bytes reversed";
    if (~right == stored_) return "it is the correct value without the final inversion";
    if (std::popcount(stored_ ^ right) == 1) return "one bit of the checksum field is flipped";
    // The initial value changes a CRC by what depends only on the number of bytes.
    const std::uint32_t from_zero = right ^ crc(std::vector<std::uint8_t>(range_.size()));
    if (stored_ == from_zero || stored_ == ~from_zero) return "it matches if the CRC starts at 0 instead of 0xffffffff";
    if (legacy_ && crc32c(range_) == stored_)
      return "it is the CRC-32C of the same bytes, but legacy messages use CRC-32";
    if (!legacy_ && crc32(range_) == stored_) return "it is the CRC-32 of the same bytes, but batches use CRC-32C";
    return {};
  }

  std::string other_range() {
    const std::size_t end = entry_.size();
    struct Range {
      std::size_t from, to;
      std::string_view text;
    };
    const Range ranges[] = {
        {from_ - 4, end, "it matches if the range starts 4 bytes early, at the checksum field"},
        {from_ + 4, end, "it matches if the range starts 4 bytes late"},
        {from_, end - 4, "it matches if the range ends 4 bytes early"},
        {from_ + 1, end, "it matches if the range starts 1 byte late"},
        {batch_format::partition_leader_epoch.at, end, "it matches if the range starts at the leader epoch"},
        {batch_format::magic.at, end, "it matches if the range starts at the magic byte"},
        {batch_format::batch_length.at, end, "it matches if the range starts at the length field"},
        {0, end, "it matches if the range is the whole batch"},
    };
    // A writer whose range includes the checksum field has not filled it in yet.
    std::vector<std::uint8_t> unsealed(entry_.begin(), entry_.end());
    std::fill_n(unsealed.begin() + static_cast<std::ptrdiff_t>(crc_at_), 4, 0);
    for (const Range& r : ranges)
      if (r.from < r.to && r.to <= end && fits(Bytes(unsealed).subspan(r.from, r.to - r.from))) return std::string(r.text);
    if (!legacy_ && end > batch_format::header_size && fits(entry_.subspan(batch_format::header_size)))
      return "it matches if the range is only the records";
    if (!legacy_ && !decompressed_.empty() && fits_uncompressed())
      return "it matches if it is computed before the records are compressed";
    if (rest_.size() >= end + 4 && fits(rest_.subspan(from_, end + 4 - from_)))
      return "it matches if the range ends 4 bytes past the batch";
    if (!legacy_) {
      for (const std::size_t to :
           {batch_format::crc.at, batch_format::magic.at}) {  // what is before the field, and what is after it
        std::vector<std::uint8_t> joined(entry_.begin() + log_overhead, entry_.begin() + static_cast<std::ptrdiff_t>(to));
        joined.insert(joined.end(), range_.begin(), range_.end());
        if (fits(joined)) return "it matches if the range includes the leader epoch";
      }
    }
    return {};
  }
  /// The codec may or may not have been in the attributes by then.
  [[nodiscard]] bool fits_uncompressed() const {
    constexpr std::uint8_t codec_bits = 7;
    const Bytes header = entry_.first(batch_format::header_size).subspan(from_);
    std::vector<std::uint8_t> plain(header.begin(), header.end());
    plain.insert(plain.end(), decompressed_.begin(), decompressed_.end());
    if (fits(plain)) return true;
    plain[1] &= static_cast<std::uint8_t>(~codec_bits);
    return fits(plain);
  }
  [[nodiscard]] bool fits(Bytes b) const noexcept { return crc(b) == stored_; }

  [[nodiscard]] std::span<const FixedField> fields() const noexcept {
    if (!legacy_) return batch_format::fields;
    return std::span(message_format::fields).first(range_[0] == 1 ? 6 : 5);
  }

  std::string edited() {
    work_[1] ^= batch_format::timestamp_type_bit;
    if (fits(work_))
      return "it matches if attribute bit 3 (LogAppendTime) is flipped: the header was edited after the checksum was "
             "computed";
    if (!legacy_ && with_time())
      return "it matches if attribute bit 3 is flipped and maxTimestamp is the largest record timestamp: the header "
             "was edited after the checksum was computed";
    work_[1] ^= batch_format::timestamp_type_bit;
    if (!legacy_ && with_time())
      return "it matches if maxTimestamp is the largest record timestamp: that field was edited after the checksum "
             "was computed";
    for (const FixedField& f : fields()) {
      if (f.at <= std::max(crc_at_, batch_format::magic.at)) continue;
      if (f.at - from_ + f.size > work_.size()) break;
      for (const auto byte : {std::uint8_t{0}, std::uint8_t{0xff}})
        if (filled(f.at - from_, f.size, byte))
          return "it matches if " + std::string(f.name) + (byte ? " is -1" : " is 0") +
                 ": that field was written after the checksum was computed";
    }
    if (!legacy_ && filled(batch_format::producer_id.at - from_, batch_format::base_sequence.end - batch_format::producer_id.at, 0xff))
      return "it matches without the producer id, epoch and sequence: they were written after the checksum was "
             "computed";
    if (!legacy_ && filled(batch_format::base_timestamp.at - from_, 2 * batch_format::base_timestamp.size, 0x00))
      return "it matches if both timestamps are 0: they were written after the checksum was computed";
    return {};
  }
  bool with_time() {
    constexpr std::size_t at = batch_format::max_timestamp.at - batch_format::crc.end;
    std::uint8_t kept[8];
    std::copy_n(work_.data() + at, 8, kept);
    for (int i = 0; i < 8; ++i)
      work_[at + static_cast<std::size_t>(i)] = static_cast<std::uint8_t>(time_ >> (56 - 8 * i));
    const bool ok = fits(work_);
    std::copy_n(kept, 8, work_.data() + at);
    return ok;
  }
  bool filled(std::size_t at, std::size_t size, std::uint8_t byte) {
    const std::vector<std::uint8_t> kept(work_.begin() + static_cast<std::ptrdiff_t>(at),
                                         work_.begin() + static_cast<std::ptrdiff_t>(at + size));
    std::fill_n(work_.begin() + static_cast<std::ptrdiff_t>(at), size, byte);
    const bool ok = fits(work_);
    std::ranges::copy(kept, work_.begin() + static_cast<std::ptrdiff_t>(at));
    return ok;
  }

  /// The checksum is linear: a flipped bit changes it by what depends on the bit's distance from the end only.
  std::string one_bit() {
    constexpr std::size_t most = 16u << 20;
    const std::uint32_t change = stored_ ^ crc(range_);
    const std::uint32_t polynomial = legacy_ ? 0xedb88320u : 0x82f63b78u;
    std::uint32_t r = polynomial;
    for (std::size_t at = range_.size(); at > 0 && range_.size() <= most; --at) {
      for (int bit = 7; bit >= 0; --bit) {
        if (r == change)
          return "it matches if bit " + std::to_string(bit) + " of byte " + std::to_string(from_ + at - 1) +
                 " is flipped";
        r = (r >> 1) ^ (r & 1 ? polynomial : 0);
      }
    }
    return {};
  }

  /// Lost pages and sectors read as zeros.
  std::string zeros() {
    constexpr std::size_t smallest = 32;
    std::size_t best = 0, best_at = 0;
    for (std::size_t at = 0; at < range_.size();) {
      std::size_t n = 0;
      while (at + n < range_.size() && range_[at + n] == 0) ++n;
      if (n > best) best = n, best_at = at;
      at += n + 1;
    }
    if (best < smallest) return {};
    return std::to_string(best) + " bytes of the batch, starting at byte " + std::to_string(from_ + best_at) +
           ", are zeros";
  }

  Bytes rest_, entry_, decompressed_, range_;
  bool legacy_;
  std::int64_t time_;
  std::size_t crc_at_ = 0, from_ = 0;
  std::uint32_t stored_ = 0;
  std::vector<std::uint8_t> work_;
};

}  // namespace kparse::diagnose
