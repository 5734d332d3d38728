// SPDX-License-Identifier: MIT
// Small things that events of all kinds are made of.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/same.h"

namespace kparse {

/// Events have at most so many bytes of a name or other text of a body; Cluster::names_cut() tells. The wire allows
/// 32,767, once for any number of partitions, and tables copy names row by row. Kafka's own limit for topics is 249.
inline constexpr std::size_t max_name = 1024;
/// What a table keeps of a client id, which a Request has whole.
[[nodiscard]] constexpr std::string_view kept_name(std::string_view name) noexcept { return name.substr(0, max_name); }

/// A topic as the wire names it: by name, by id, or both.
struct TopicRef {
  std::string_view name;              ///< "" when only an id is on the wire and nothing has named it yet
  const std::uint8_t* id = nullptr;   ///< 16 bytes, or nullptr
};

/// Its id, if it has one, else its name: a request and its answer use the same form.
[[nodiscard]] inline std::string_view wire_form(const TopicRef& t) noexcept { return t.id ? text({t.id, 16}) : t.name; }

/// Named alike: both by the same id, or both by the same name and no id.
[[nodiscard]] inline bool same_topic(const TopicRef& a, const TopicRef& b) noexcept {
  if (a.id && b.id) return same_id(a.id, b.id);
  return !a.id && !b.id && same_name(a.name, b.name);
}

/// See cache_place() of a text. By its id where it has one.
[[nodiscard]] inline std::size_t cache_place(const TopicRef& t, unsigned bits) noexcept {
  return cache_place(wire_form(t), bits);
}

struct PartitionRef {
  TopicRef topic;
  std::int32_t partition = -1;
};

/// What an observer wants to hear of beside the events that come always. Each costs something for the frames that it is
/// about, and nothing for the others: mostly a second, small walk over the body.
enum class Wants : std::uint8_t {
  basics = 0,
  groups = 1,         ///< group_events.h
  offsets = 2,        ///< offset_events.h: committed offsets, and where partitions end
  fetches = 4,        ///< fetch_events.h: sessions, what was asked for and what came
  share = 8,          ///< share_events.h
  transactions = 16,  ///< transaction_events.h: the calls
  batches = 32,       ///< transaction_events.h: headers of record batches, markers, sequences
  cluster = 64,       ///< cluster_events.h: leaders, coordinators, advertised versions
  segments = 128,     ///< transport_events.h; only where packets are read
  everything = 255,
};
[[nodiscard]] constexpr Wants operator|(Wants a, Wants b) noexcept {
  return static_cast<Wants>(static_cast<unsigned>(a) | static_cast<unsigned>(b));
}
[[nodiscard]] constexpr bool operator&(Wants a, Wants b) noexcept {
  return (static_cast<unsigned>(a) & static_cast<unsigned>(b)) != 0;
}

}  // namespace kparse
