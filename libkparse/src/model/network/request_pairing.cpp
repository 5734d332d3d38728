// SPDX-License-Identifier: MIT
#include "model/network/request_pairing.h"

#include <algorithm>

namespace kparse::model {
namespace {

constexpr std::int64_t least_idle_ns = 5'000'000;
/// A request that still seems to wait after this long, or after so many idle times, was probably counted twice.
constexpr std::int64_t overdue_ns = 1'000'000'000;
constexpr std::uint32_t max_stuck = 4;
constexpr std::uint32_t max_orphans = 8;
/// What an idempotent producer may have in flight.
constexpr std::size_t usual_in_flight = 5;

}  // namespace

void RequestPairing::pair_all() {
  for (std::size_t i = 0; i < responses_.size(); ++i)
    latencies_ns.push_back(std::max<std::int64_t>(0, responses_[i] - requests_[i]));
  requests_.clear();
  responses_.clear();
  stuck_ = 0;
  aligned_ = true;
}

void RequestPairing::lose_count() {
  unpaired += responses_.size();
  requests_ = std::vector<std::int64_t>();
  responses_ = std::vector<std::int64_t>();
  orphans_ = stuck_ = 0;
  aligned_ = false;
}

void RequestPairing::client_resumes(std::int64_t silence_ns) {
  const bool idle = silence_ns >= least_idle_ns && silence_ns / 4 >= usual_service_ns_;
  if (in_flight() == 0 && (aligned_ || idle)) {
    pair_all();
  } else if (idle && (silence_ns >= overdue_ns || ++stuck_ == max_stuck)) {
    lose_count();
  }
}

void RequestPairing::request_ends(std::int64_t time_ns) {
  if (requests_.size() == max_waiting) lose_count();
  requests_.push_back(time_ns);
}

void RequestPairing::response_ends(std::int64_t time_ns, std::int64_t service_ns) {
  usual_service_ns_ += (service_ns - usual_service_ns_) / 8;
  const bool has_request = in_flight() > 0;
  responses_.push_back(time_ns);
  if (has_request) return;
  if (aligned_ || ++orphans_ > max_orphans) return lose_count();
  responses_.erase(responses_.begin());
}

void RequestPairing::finish() {
  // A few requests may well be in flight, but then nothing shows that the count is still right.
  if (aligned_ && (in_flight() == 0 || responses_.size() < usual_in_flight)) pair_all();
  lose_count();
}

}  // namespace kparse::model
