// SPDX-License-Identifier: MIT
// The clients that produce and fetch, and the group that each fetching connection belongs to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/common/people.h"
#include "kparse/analysis/trace.h"

namespace kparse::analysis::trace {

/// A Fetch request does not name its group, so the group comes from other connections with the same host and client id.
/// An actor is an index into actors(). A reader is one connection on which an actor receives records.
class Clients {
 public:
  explicit Clients(std::size_t max_actors) : max_actors_(max_actors) {}

  /// Returns the actor for this host and client id. Clients beyond the limit share one actor named "(others)".
  std::uint32_t actor(Person who);
  /// Notes that the client acts as a member of the group, or leaves it.
  void note_membership(const Person& who, std::string_view group, const Stamp& at, bool leaves);

  /// Returns a new reader. Beyond max_readers, all further connections of an actor share one.
  std::uint32_t add_reader(std::uint32_t actor, const Stamp& at);
  void note_activity(std::uint32_t reader, const Stamp& at) noexcept {
    if (earlier(readers_[reader].last, at)) readers_[reader].last = at;
  }
  /// Returns the actor of each reader, with its group as far as that is known by now.
  [[nodiscard]] std::vector<std::uint32_t> actors_of_readers();

  [[nodiscard]] std::vector<Actor>& actors() noexcept { return actors_; }
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }

 private:
  static constexpr std::size_t max_readers = 100'000;
  static constexpr std::size_t max_groups_per_client = 8;

  using HostAndClientId = std::pair<std::string, std::string>;
  struct Membership {
    Stamp first;
    Stamp left;  ///< Packet 0 while the client is still a member.
  };
  struct Reader {
    std::uint32_t actor = 0;
    Stamp first, last;
  };

  std::uint32_t actor_with_group(const Reader&);

  std::size_t max_actors_;
  std::uint64_t left_out_ = 0;
  std::vector<Actor> actors_;
  std::map<HostAndClientId, std::uint32_t> numbers_;
  /// By the actor without a group, the group, and whether several groups fit.
  std::map<std::tuple<std::uint32_t, std::string, bool>, std::uint32_t> with_group_;
  std::map<HostAndClientId, std::map<std::string, Membership>> memberships_;
  std::vector<Reader> readers_;
  std::map<std::uint32_t, std::uint32_t> shared_readers_;  ///< By actor.
};

}  // namespace kparse::analysis::trace
