// SPDX-License-Identifier: MIT
// Keys of rules' tables.
#pragma once

#include <cstdint>
#include <cstring>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>

#include "kparse/topic_ref.h"
#include "checks/lint/engine/connection.h"

namespace kparse::lint {

/// Without its names: two topics that fall together by chance are one in 2^64.
struct PartitionKey {
  std::uint64_t topic = 0;
  std::int32_t partition = -1;
  friend bool operator==(const PartitionKey&, const PartitionKey&) = default;
};

/// After MurmurHash64A, in line: topics' names are short, and asked for several times a partition.
[[nodiscard, gnu::always_inline]] inline std::uint64_t text_hash(std::string_view t) noexcept {
  constexpr std::uint64_t odd = 0xc6a4a7935bd1e995;
  const auto fold = [](std::uint64_t v) { return v ^ v >> 47; };
  const auto load = [&t](auto word, std::size_t at) -> std::uint64_t {
    std::memcpy(&word, t.data() + at, sizeof word);
    return word;
  };
  std::uint64_t h = 0xc70f6907 ^ t.size() * odd;
  if (t.size() >= 4 && t.size() <= 16) {
    const auto w = detail::ends_of(t);
    h = (h ^ fold((std::uint64_t{w[0]} << 32 | w[1]) * odd)) * odd;
    return fold((fold(h) ^ (std::uint64_t{w[2]} << 32 | w[3])) * odd);
  }
  for (; t.size() >= 8; t.remove_prefix(8)) h = (h ^ fold(load(std::uint64_t{}, 0) * odd) * odd) * odd;
  if (!t.empty()) {
    std::uint64_t rest = t.size() & 1 ? load(std::uint8_t{}, t.size() - 1) : 0;
    if (t.size() & 2) rest = rest << 16 | load(std::uint16_t{}, t.size() & 4);
    if (t.size() & 4) rest = rest << 32 | load(std::uint32_t{}, 0);
    h = (h ^ rest) * odd;
  }
  return fold(fold(h) * odd);
}

/// By its id where there is one.
[[nodiscard]] inline std::uint64_t topic_key(const TopicRef& t) noexcept {
  return text_hash(wire_form(t));
}
[[nodiscard]] inline PartitionKey partition_key(const TopicRef& t, std::int32_t partition) noexcept {
  return {topic_key(t), partition};
}

[[nodiscard]] constexpr std::uint64_t mixed(std::uint64_t a, std::uint64_t b) noexcept {
  return (a ^ (b + 0x9e3779b97f4a7c15u + (a << 6) + (a >> 2))) * 0xff51afd7ed558ccdu;
}

struct KeyHash {
  std::size_t operator()(const PartitionKey& k) const noexcept {
    return mixed(k.topic, static_cast<std::uint32_t>(k.partition));
  }
};

/// Address without its port, and client id. Several clients may share both.
[[nodiscard]] inline std::string client_key(const Conn& c) {
  std::string key(c.client_host());
  key += c.info->proxy_leg ? '\1' : '\0';  // a sidecar has its client's host and id
  return key += c.client_id;
}

[[nodiscard]] inline std::uint64_t client_hash(const Conn& c) noexcept {
  if (c.from) return mixed(c.from->number, 0);
  return mixed(text_hash(c.client_host()) + c.info->proxy_leg, text_hash(c.client_id));
}

/// Keys of several texts.
[[nodiscard]] inline std::string joined(std::initializer_list<std::string_view> parts) {
  std::string key;
  for (const std::string_view p : parts) {
    key += p;
    key += '\0';
  }
  return key;
}

[[nodiscard]] inline double seconds_between(const Stamp& from, const Stamp& to) noexcept {
  return static_cast<double>(to.time_ns - from.time_ns) / 1e9;
}

}  // namespace kparse::lint
