// SPDX-License-Identifier: MIT
#include "analysis/incidents/harm/lag_trend.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace kparse::analysis::incidents {
namespace {

constexpr std::int64_t least_delay_ns = 5 * second;

}  // namespace

bool LagTrend::Run::is_notable() const noexcept {
  if (std::abs(growth()) < 2 * least_lag) return false;
  const double arrived = std::max(static_cast<double>(last.end - first.end), 1.0);
  const double share = std::abs(static_cast<double>(growth())) / arrived;
  // The change, as the time in which that many records arrive.
  const double change_ns = share * static_cast<double>(last.at.time_ns - first.at.time_ns);
  if (change_ns < (share < 0.05 ? 3 : 1) * static_cast<double>(least_delay_ns)) return false;
  if (growth() < 0) return steps >= 2;
  return overdue ? steps >= 3 && last.at.time_ns - first_step_ns >= 8 * second : slowing;
}

std::optional<LagTrend::Run> LagTrend::add(const Sample& sample) {
  const std::int64_t now_ns = sample.at.time_ns, lag = lag_of(sample);
  const bool continues = mark_ >= 0 && now_ns >= checked_ns_ && sample.position >= run_.last.position;
  const bool overdue = sample.position < mark_ && now_ns - mark_ns_ >= least_delay_ns;
  if (sample.position >= mark_ || !continues) {
    mark_ = sample.end;
    mark_ns_ = now_ns;
  }
  const std::int64_t previous = lag_of(run_.last), growth = run_.growth();
  const bool reversed = growth > 0 ? lag < previous - growth / 2 : growth < 0 && lag > previous - growth / 2;
  if (continues && !reversed && lag >= least_lag && now_ns - checked_ns_ < 2 * second) return std::nullopt;
  checked_ns_ = now_ns;
  const bool is_step = continues && lag != previous && (growth == 0 || (growth > 0) == (lag > previous));
  if (is_step) {
    if (++run_.steps == 1) run_.first_step_ns = now_ns;
    run_.overdue = run_.overdue || overdue;
    run_.slowing = sample.pause_ns >= least_delay_ns && sample.pause_ns / 5 >= run_.last.pause_ns / 4;
    run_.still_steps = sample.position == run_.last.position ? run_.still_steps + 1 : 0;
    run_.last = sample;
    misses_ = 0;
  }
  if (continues && !reversed && lag >= least_lag && (is_step || ++misses_ < (run_.is_notable() ? 15U : 4U)))
    return std::nullopt;
  misses_ = 0;
  const Run ended = std::exchange(run_, {sample, sample});
  return ended.is_notable() ? std::optional(ended) : std::nullopt;
}

}  // namespace kparse::analysis::incidents
