// SPDX-License-Identifier: MIT
// Keys of tables: several values in one string, so that equal keys are equal bytes and all of them sort alike.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/common/topic_clusters.h"
#include "kparse/events.h"

namespace kparse::analysis::report {

/// Puts a key together in memory that is used again.
class KeyBuilder {
 public:
  KeyBuilder& clear() noexcept {
    size_ = 0;
    return *this;
  }
  /// In place of clear(), for a row about a topic.
  KeyBuilder& in_cluster(std::uint32_t cluster) { return cluster == 0 ? clear() : clear().append(cluster_prefix(cluster)); }
  /// Integers so that keys sort as the numbers do.
  KeyBuilder& number(std::int64_t v) {
    const std::uint64_t u = static_cast<std::uint64_t>(v) ^ (std::uint64_t{1} << 63);
    const auto big_endian = load_be<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(&u));
    std::memcpy(extend(8), &big_endian, 8);
    return *this;
  }
  /// Ends itself: what follows is never taken for a part of it. Of any length.
  KeyBuilder& text(std::string_view v) {
    for (std::size_t zero = 0; (zero = v.find('\0')) != v.npos; v.remove_prefix(zero + 1))
      append(v.substr(0, zero), '\1');
    append(v, '\0');
    return *this;
  }
  KeyBuilder& optional(bool null, std::string_view v) {
    *extend(1) = null ? '0' : '1';
    return text(v);
  }
  /// Another whole key.
  KeyBuilder& append(std::string_view key) {
    std::copy(key.begin(), key.end(), extend(key.size()));
    return *this;
  }
  [[nodiscard]] std::string_view view() const noexcept { return {room_.data(), size_}; }

 private:
  void append(std::string_view v, char after_zero) {
    char* const end = std::copy(v.begin(), v.end(), extend(v.size() + 2));
    end[0] = '\0';
    end[1] = after_zero;
  }
  char* extend(std::size_t n) {
    size_ += n;
    if (size_ > room_.size()) [[unlikely]]
      room_.resize(size_);
    return room_.data() + (size_ - n);
  }

  std::string room_;
  std::size_t size_ = 0;
};

// A topic as the wire named it. The id wins: whether its name is known already must not change which row it is.
inline void add_topic(KeyBuilder& key, const TopicRef& t) {
  if (t.id) {
    key.number(1).text({reinterpret_cast<const char*>(t.id), 16});
  } else {
    key.number(0).text(t.name);
  }
}

}  // namespace kparse::analysis::report
