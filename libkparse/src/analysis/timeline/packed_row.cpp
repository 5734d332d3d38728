// SPDX-License-Identifier: MIT
// A packed bucket is its distance from the one before, a bit for each number that is not zero, and those numbers.
#include "analysis/timeline/packed_row.h"

#include <array>
#include <bit>

#include "analysis/timeline/buckets.h"

namespace kparse::analysis::timeline {
namespace {

using Numbers = std::array<std::uint64_t, sizeof(Counts) / sizeof(std::uint64_t)>;

void put_number(std::vector<std::uint8_t>& to, std::uint64_t number) {
  for (; number >= 0x80; number >>= 7) to.push_back(static_cast<std::uint8_t>(number | 0x80));
  to.push_back(static_cast<std::uint8_t>(number));
}

std::uint64_t take_number(std::vector<std::uint8_t>::const_iterator& from) {
  std::uint64_t number = 0;
  for (unsigned shift = 0;; shift += 7) {
    number |= std::uint64_t{*from & 0x7fU} << shift;
    if (*from++ < 0x80) return number;
  }
}

}  // namespace

void PackedRow::pack(std::int64_t step, const Counts& counts) {
  const auto numbers = std::bit_cast<Numbers>(counts);
  std::uint64_t present = 0;
  for (std::size_t i = 0; i < numbers.size(); ++i) present |= numbers[i] != 0 ? 1U << i : 0U;
  put_number(packed_, static_cast<std::uint64_t>(step - packed_step_));
  put_number(packed_, present);
  for (const std::uint64_t number : numbers)
    if (number != 0) put_number(packed_, number);
  packed_step_ = step;
  ++packed_buckets_;
}

Buckets<Counts> PackedRow::unpack(int doublings) const {
  Buckets<Counts> buckets;
  buckets.values.reserve(Timeline::max_buckets);
  std::int64_t step = 0;
  for (auto next = packed_.begin(); next != packed_.end();) {
    step += static_cast<std::int64_t>(take_number(next));
    Numbers numbers{};
    for (std::uint64_t present = take_number(next); present != 0; present &= present - 1)
      numbers[static_cast<std::size_t>(std::countr_zero(present))] = take_number(next);
    bucket_at(buckets, step >> doublings).merge(std::bit_cast<Counts>(numbers));
  }
  if (step_ != no_step) bucket_at(buckets, step_ >> doublings).merge(newest_);
  return buckets;
}

void PackedRow::open(const Moment& moment) {
  if (packed_buckets_ >= 2 * Timeline::max_buckets) {
    const Buckets<Counts> wider = unpack(moment.doublings);
    packed_.clear();
    packed_step_ = packed_buckets_ = 0;
    std::int64_t number = wider.first;
    for (const Counts& counts : wider.values) pack(number++ << moment.doublings, counts);
  } else if (step_ != no_step) {
    pack(step_, newest_);
  }
  step_ = moment.step;
  newest_ = {};
}

void PackedRow::add_to(Row& row, int doublings) const {
  add_buckets(row.buckets, unpack(doublings));
  row.latency.merge(latency);
}

}  // namespace kparse::analysis::timeline
