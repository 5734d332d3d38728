// SPDX-License-Identifier: MIT
#include "checks/lint/records/partitioners.h"

#include <cstdlib>

#include "kparse/crc.h"

namespace kparse::lint {
namespace {

constexpr Partitioners by_murmur2 = 1, by_crc32 = 2, by_fnv1a = 4;

/// MurmurHash2 with the seed of Kafka's Java client.
std::uint32_t murmur2(Bytes key) noexcept {
  constexpr std::uint32_t seed = 0x9747b28c, multiplier = 0x5bd1e995;
  const auto little_endian = [](Bytes bytes) {
    std::uint32_t word = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) word |= std::uint32_t{bytes[i]} << (8 * i);
    return word;
  };
  std::uint32_t hash = seed ^ static_cast<std::uint32_t>(key.size());
  for (; key.size() >= 4; key = key.subspan(4)) {
    const std::uint32_t word = little_endian(key.first(4)) * multiplier;
    hash = (hash * multiplier) ^ ((word ^ (word >> 24)) * multiplier);
  }
  if (!key.empty()) hash = (hash ^ little_endian(key)) * multiplier;
  hash = (hash ^ (hash >> 13)) * multiplier;
  return hash ^ (hash >> 15);
}

std::uint32_t fnv1a(Bytes key) noexcept {
  std::uint32_t hash = 0x811c9dc5;
  for (const std::uint8_t byte : key) hash = (hash ^ byte) * 0x01000193;
  return hash;
}

}  // namespace

Partitioners partitioners_for(Bytes key, std::int32_t partition, std::int32_t count) noexcept {
  if (count <= 0) return 0;
  const std::int64_t partitions = count;
  Partitioners set = 0;
  if ((murmur2(key) & 0x7fffffff) % partitions == partition) set |= by_murmur2;
  if (crc32(key) % partitions == partition) set |= by_crc32;
  // Sarama takes the remainder of the signed hash and drops its sign.
  if (std::abs(static_cast<std::int32_t>(fnv1a(key)) % partitions) == partition) set |= by_fnv1a;
  return set;
}

std::string_view partitioner_name(Partitioners set) noexcept {
  switch (set) {
    case by_murmur2:
      return "murmur2";
    case by_crc32:
      return "CRC-32";
    case by_fnv1a:
      return "FNV-1a";
    default:
      return {};
  }
}

}  // namespace kparse::lint
