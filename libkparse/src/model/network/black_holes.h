// SPDX-License-Identifier: MIT
// Tells a path MTU black hole (RFC 2923, 2.1) from an outage, by comparing all connections between two hosts.
// The lint rule and the incident detector share it, so that they agree.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/network/connections.h"

namespace kparse::model {

/// `Context` is what the user needs to describe a connection after it has closed.
template <class Context>
class BlackHoles {
 public:
  static constexpr std::size_t max_suspects = 10'000;

  /// Adds one direction of a connection that was followed until `end_ns`. `context()` is called only for a suspect.
  /// Returns false if there was no room for one.
  template <class F>
  bool add(const Flow& flow, std::string_view sender, std::string_view receiver, std::int64_t end_ns,
           const F& context) {
    const Stall* const stall = flow.stall.get();
    const bool suspect = stall != nullptr && is_suspect(flow, *stall, end_ns);
    const bool outage = stall != nullptr && !stall->hole && stall->retransmissions >= 2 && !is_size_related(*stall);
    const bool shrunk = stall != nullptr && !suspect && may_have_shrunk(flow, *stall, end_ns);
    if (!suspect && !outage && flow.largest_delivered == 0) return true;
    if ((suspect || shrunk) && suspects_.size() >= max_suspects) return false;
    Hosts hosts(without_port(sender), without_port(receiver));
    if (!suspect && paths_.size() >= max_suspects && !paths_.contains(hosts)) {
      complete_ = false;
      return true;
    }
    Path& path = paths_[hosts];
    path.outage = path.outage || outage;
    path.last_full_ns = std::max(path.last_full_ns, flow.full_segment_ns);
    if (shrunk) {
      ++path.shrunk;
      suspects_.push_back({*stall, hosts, context(), true});
    }
    if (!suspect) {
      path.largest_delivered = std::max(path.largest_delivered, flow.largest_delivered);
      return true;
    }
    path.first_stall_ns = std::min(path.first_stall_ns, stall->first.time_ns);
    if (flow.progress) path.last_progress_ns = std::max(path.last_progress_ns, flow.acknowledged_ns);
    suspects_.push_back({*stall, std::move(hosts), context()});
    return true;
  }

  /// Calls `f(stall, context, certain)` for each black hole. It is certain if the receiver was seen to be reachable
  /// after large segments had begun to get lost.
  template <class F>
  void each(const F& f) const {
    for (const Suspect& suspect : suspects_) {
      const Stall& stall = suspect.stall;
      const Path& path = paths_.at(suspect.hosts);
      if (suspect.shrunk) {
        if (complete_ && path.shrunk > 1 && path.last_full_ns < stall.first.time_ns + second && !path.outage)
          f(stall, suspect.context, true);
        continue;
      }
      // A later connection worked until its own first large segment.
      const bool repeated = path.last_progress_ns > path.first_stall_ns + second;
      const bool possible = complete_ && path.largest_delivered < segment_size(stall);
      if (repeated || stall.recovered || (possible && stall.receiver_alive)) {
        f(stall, suspect.context, true);
      } else if (possible && !stall.hole && stall.quiet_ns < max_quiet_ns && !has_outage(suspect.hosts)) {
        f(stall, suspect.context, false);
      }
    }
  }

 private:
  static constexpr std::int64_t second = 1'000'000'000;
  /// After a longer silence, a firewall may have forgotten the connection.
  static constexpr std::int64_t max_quiet_ns = 60 * second;
  /// Ordinary loss is repaired sooner: as the receiver sees a hole, and as the sender retransmits.
  static constexpr std::int64_t least_hole_ns = 2 * second, least_retransmitting_ns = second / 2;

  using Hosts = std::pair<std::string, std::string>;  ///< The sender and the receiver.
  struct Path {
    std::int64_t first_stall_ns = std::numeric_limits<std::int64_t>::max() - second;
    std::int64_t last_progress_ns = std::numeric_limits<std::int64_t>::min();  ///< Of the suspects.
    std::uint32_t largest_delivered = 0;                                       ///< Of the other connections.
    std::int64_t last_full_ns = 0;                                             ///< Of the newest full segment.
    std::size_t shrunk = 0;  ///< Connections for which may_have_shrunk() holds.
    bool outage = false;     ///< Segments that should fit went unacknowledged too.
  };
  struct Suspect {
    Stall stall;
    Hosts hosts;
    Context context;
    bool shrunk = false;
  };

  static std::string_view without_port(std::string_view address) { return address.substr(0, address.rfind(':')); }

  /// A hole does not show the size of its segments.
  static std::uint64_t segment_size(const Stall& stall) noexcept {
    return stall.hole ? std::min<std::uint64_t>(stall.size, Flow::full_segment) : stall.size;
  }
  static bool is_size_related(const Stall& stall) noexcept {
    const bool small_ones_fail =
        stall.reduced_size < Flow::large && stall.reduced_retransmissions >= Stall::least_retransmissions;
    return stall.size >= Flow::large && segment_size(stall) > stall.largest_delivered && !small_ones_fail;
  }
  static bool is_suspect(const Flow& flow, const Stall& stall, std::int64_t end_ns) noexcept {
    if (!is_size_related(stall) || !(flow.progress || stall.receiver_alive)) return false;
    if (stall.hole) return flow.acknowledged == stall.offset && end_ns - stall.since_ns >= least_hole_ns;
    return stall.retransmissions >= Stall::least_retransmissions &&
           stall.last.time_ns - stall.first.time_ns >= least_retransmitting_ns;
  }
  /// The path's MTU may have shrunk if large segments used to arrive, and now only the small rest of a message does.
  static bool may_have_shrunk(const Flow& flow, const Stall& stall, std::int64_t end_ns) noexcept {
    return flow.stuck_ns(end_ns) > 0 && end_ns - stall.first.time_ns >= Stall::lasting_ns &&
           stall.size >= Flow::large && flow.full_segment_ns < stall.first.time_ns;
  }

  [[nodiscard]] bool has_outage(const Hosts& hosts) const {
    const auto back = paths_.find({hosts.second, hosts.first});
    return paths_.at(hosts).outage || (back != paths_.end() && back->second.outage);
  }

  std::map<Hosts, Path> paths_;
  std::vector<Suspect> suspects_;
  bool complete_ = true;  ///< False if evidence against a black hole may have been left out.
};

}  // namespace kparse::model
