// SPDX-License-Identifier: MIT
// Takes the events of all connections, and passes them to their Routes in capture order.
// Usually that is a direct call. While any connection holds data back, events wait in a queue. With several threads,
// they go on through LaterStages.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "analysis/pipeline/later_stages.h"
#include "analysis/pipeline/route.h"
#include "base/support/hash_table.h"
#include "capture/elapsed.h"
#include "capture/tcp/waits.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

class Dispatcher {
 public:
  /// `stages` is null with one thread. All arguments must outlive this object.
  Dispatcher(StreamFacts& facts, const Criteria& criteria, LaterStages* stages, ProxyCorrections* corrections = nullptr)
      : stages_(stages), facts_(facts), paths_(facts.paths, criteria, corrections) {}

  /// Before the first event. `on_closed` runs after the Closed event of a route that had to wait.
  void start(capture::Waits& waits, std::function<void(const Route&)> on_closed);

  /// `event` is an alternative of ConnectionEvent. It is copied only if it must wait.
  template <class E>
  void emit(Route& route, const E& event) {
    if (waits_->active()) [[unlikely]]
      return enqueue_copy(route, event);
    deliver(route, event);
  }
  /// Call it after each change to Route::info.
  void publish_info(Route& route);
  /// Delivers the first queued event from before `horizon` (see capture::Waits). False if there is none.
  bool deliver_next(std::uint64_t horizon);

  /// True from when the queue exceeds most_queued_bytes until it has shrunk to half of that.
  [[nodiscard]] bool is_queue_full() noexcept;
  [[nodiscard]] bool holds_events() const noexcept { return waits_ != nullptr && waits_->active(); }
  /// Whether this "ip:port" has responded to a Kafka request.
  [[nodiscard]] bool is_kafka_server(const std::string& address) const { return servers_.contains(address); }
  [[nodiscard]] capture::Waits& waits() const noexcept { return *waits_; }
  [[nodiscard]] LaterStages* stages() const noexcept { return stages_; }

 private:
  struct Queued {
    Route* route;
    ConnectionEvent event;
    std::vector<std::uint8_t> bytes;  ///< What the event refers to.

    [[nodiscard]] std::size_t memory() const noexcept { return sizeof(Queued) + 64 + bytes.capacity(); }
  };
  struct Entry {
    std::uint64_t position, sequence;
    std::unique_ptr<Queued> queued;
  };
  static bool is_later(const Entry& a, const Entry& b) noexcept;

  [[gnu::noinline]] void enqueue_copy(Route& route, const auto& event) { enqueue(route, event); }
  void enqueue(Route& route, const ConnectionEvent& event);

  template <class E>
  void deliver(Route& route, const E& event) {
    note(route, event);
    if (stages_ != nullptr) {
      if (route.info.tls != nullptr) [[unlikely]]  // Its TlsInfo changes with every record.
        publish_info(route);
      if (stages_->add(route, event)) return;
    }
    route.analyse(event);
  }

  // These keep the facts that need the events of all connections in order.
  void note(Route& route, const Request& request) {
    note_time(route, request.frame);
    const bool was_proxy_leg = route.info.proxy_leg;
    paths_.request(route.leg, route.info, request);
    if (route.info.proxy_leg != was_proxy_leg) [[unlikely]]
      publish_info(route);
  }
  void note(Route& route, const Response& response) {
    constexpr std::size_t most_servers = 4096;
    note_time(route, response.frame);
    paths_.response(route.leg, route.info, response);
    if (response.serial == 0 && response.matched && servers_.size() < most_servers) [[unlikely]]
      servers_.insert(std::string(route.info.server));
  }
  void note(Route& route, const Closed& /*closed*/) { paths_.close(route.leg, route.info); }
  void note(Route& /*route*/, const auto& /*event*/) noexcept {}
  void note_time(Route& route, const Frame& frame) noexcept {
    constexpr std::int64_t noticeable_ns = 1'000'000'000;
    route.has_message = true;
    if (!frame.whole()) return;
    const std::int64_t now_ns = frame.completed.time_ns, before_ns = std::exchange(newest_message_ns_, now_ns);
    if (now_ns < before_ns && capture::elapsed_ns(now_ns, before_ns) > noticeable_ns) [[unlikely]]
      ++facts_.steps_back;
  }

  capture::Waits* waits_ = nullptr;
  LaterStages* const stages_;
  std::int64_t newest_message_ns_ = 0;
  StreamFacts& facts_;
  PathFinder paths_;
  capture::HashSet<std::string> servers_;
  std::function<void(const Route&)> on_closed_;
  std::vector<Entry> heap_;
  std::uint64_t enqueued_ = 0;
  std::size_t queued_bytes_ = 0;
  bool is_queue_full_ = false;
};

}  // namespace kparse::analysis
