// SPDX-License-Identifier: MIT
// Source: Kafka's LogValidator and DefaultRecord.readPartiallyFrom. A broker that keeps the producer's compression only
// skips through the fields of each record, and never compares them with the record's length.
#include "checks/lint/records/broker_outcome.h"

#include <cstdint>

#include "kparse/varint.h"

namespace kparse::lint {
namespace {

class FieldSkipper {
 public:
  explicit FieldSkipper(Bytes records) noexcept : at_(records.data()), end_(records.data() + records.size()) {}

  /// Whether the fields of `count` records fill the bytes.
  bool fills(std::int32_t count) noexcept {
    for (std::int32_t index = 0; index < count && at_ != nullptr; ++index) skip_record(index);
    return count > 0 && at_ == end_;
  }

 private:
  void skip_record(std::int32_t index) noexcept {
    number();  // The length.
    skip(1);
    std::uint64_t timestamp_delta = 0;
    if (at_ != nullptr) at_ = read_uvarlong(at_, end_, timestamp_delta);
    require(number() == index);
    skip(number());
    skip(number());
    const std::int64_t headers = number();
    require(headers >= 0);
    for (std::int64_t header = 0; header < headers && at_ != nullptr; ++header) {
      const std::int64_t key_length = number();
      require(key_length >= 0);
      skip(key_length);
      skip(number());
    }
  }

  std::int64_t number() noexcept {
    std::uint32_t bits = 0;
    if (at_ != nullptr) at_ = read_uvarint(at_, end_, bits);
    return zigzag(bits);
  }
  void skip(std::int64_t size) noexcept {
    require(at_ != nullptr && size <= end_ - at_);
    if (at_ != nullptr && size > 0) at_ += size;
  }
  void require(bool condition) noexcept {
    if (!condition) at_ = nullptr;
  }

  const std::uint8_t* at_;  ///< Null after a failure.
  const std::uint8_t* end_;
};

}  // namespace

std::string_view broker_outcome(const Batch& batch, const Error& error, bool is_alone) noexcept {
  const bool is_decompressed = batch.codec != Codec::none && error.limit != Limit::payload && !batch.opened.empty();
  const bool has_right_header = is_alone && std::int64_t{batch.last_offset_delta} + 1 == batch.count;
  if (is_decompressed && has_right_header && FieldSkipper(batch.opened).fills(batch.count))
    return "Kafka does not check the lengths of compressed records, so it can store this batch. Consumers stop there.";
  return "Kafka refuses this batch.";
}

}  // namespace kparse::lint
