// SPDX-License-Identifier: MIT
// The time that an answer took, without what the request asked to wait.
#pragma once

#include <algorithm>

#include "kparse/api_key.h"
#include "checks/lint/engine/family.h"
#include "model/error_code.h"
#include "model/network/time_split.h"

namespace kparse::lint {

struct Latency {
  double ms = 0;          ///< end of request to end of response
  double wait_ms = 0;     ///< that the request, or a throttle, asked for
  double behind_ms = 0;   ///< that the answer before it took: a broker takes one request of a connection after the other
  double first_ms = 0;    ///< to the response's first byte
  double queued_ms = 0;   ///< the part of behind_ms that no earlier request had asked to wait
  double ahead_ms = 0;    ///< the longest net() among the requests that it was behind
  [[nodiscard]] double net() const noexcept { return std::max(0.0, ms - behind_ms - wait_ms); }
};

/// Calls answered() at the end of each response whose request was seen whole. Of other hooks a rule may have
/// on_finish only.
class LatencyRule : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return these(Hook::on_produce_answered); }

  virtual void answered(const Conn&, const Response&, const Latency&) = 0;

  void on_throttle(std::int32_t ms) override { throttle_ms_ = std::max(throttle_ms_, ms); }
  void on_produce_answered(const ProduceAnswered& p) override {
    timed_out_ = timed_out_ || p.error == error_code::request_timed_out ||
                 p.error == error_code::not_enough_replicas_after_append;
  }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    const Asked* const asked = frames().asked;
    if (r.timed() && asked && r.frame.whole() && asked->whole) {
      Latency l;
      l.ms = static_cast<double>(r.latency_ns) / 1e6;
      l.first_ms = static_cast<double>(r.first_byte_ns) / 1e6;
      l.behind_ms = static_cast<double>(r.queued_ns) / 1e6;
      l.wait_ms = static_cast<double>(c.allowed_wait_ms(*asked)) + throttle_ms_;
      // The request is gone; brokers time out at the producer's request.timeout.ms, by default 30 s.
      if (r.api_key == api_key::produce && asked->acks == -1 && timed_out_) l.wait_ms += produce_timeout_ms;
      follow_queue(state_[c], r, l);
      for (LatencyRule* rule : family_) rule->answered(c, r, l);
    }
    throttle_ms_ = 0;
    timed_out_ = false;
  }

 protected:
  /// In answered(): a sentence on where the time went, unless the broker took nearly all of it.
  [[nodiscard]] std::string time_split_text(const Conn& c, const Response& r, double overdue_ms) const {
    const model::Arrival arrival{r.frame.first.time_ns, r.frame.completed.time_ns,
                                 static_cast<std::int64_t>(std::min(overdue_ms * 1e6, 1e18))};
    const model::TimeSplit split = model::split_time(c, *frames().asked, arrival);
    return split.broker_ns >= split.total_ns() / 10 * 9 ? "" : " It spent " + split.text() + '.';
  }

 private:
  static constexpr double produce_timeout_ms = 30'000;
  struct State {
    std::int64_t waited_ns = 0;      ///< the newest response to a request that asked to wait
    std::int64_t slowest_ns = 0;     ///< the response with the longest net() of those that requests may still be behind
    double slowest_ms = 0;
  };

  static void follow_queue(State& s, const Response& r, Latency& l) noexcept {
    const std::int64_t sent_ns = r.request_completed.time_ns, since_ns = std::max(sent_ns, s.waited_ns);
    const std::int64_t before_ns = sent_ns + r.queued_ns;
    if (before_ns > since_ns) l.queued_ms = static_cast<double>(before_ns - since_ns) / 1e6;
    if (s.slowest_ns > sent_ns) l.ahead_ms = s.slowest_ms;
    if (l.wait_ms > 0) s.waited_ns = r.frame.completed.time_ns;
    if (l.net() < l.ahead_ms) return;
    s.slowest_ns = r.frame.completed.time_ns;
    s.slowest_ms = l.net();
  }

  Family<LatencyRule> family_{*this, desk_, ~these(Hook::on_finish)};
  PerConnection<State> state_{model()};
  std::int32_t throttle_ms_ = 0;
  bool timed_out_ = false;
};

}  // namespace kparse::lint
