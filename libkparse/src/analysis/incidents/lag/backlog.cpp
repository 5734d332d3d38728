// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/backlog.h"

#include "kparse/analysis/packet.h"

namespace kparse::analysis::incidents::readers {
namespace {

/// No real lag is this large, and with these bounds no sum overflows.
constexpr std::int64_t largest_lag = std::int64_t{1} << 40, largest_sum = std::int64_t{1} << 60;
/// A trend ends without a new extreme in this time, which is longer than Kafka Connect's commit interval.
constexpr std::int64_t longest_plateau = 70 * second;
/// A trend also ends when it shrinks to a quarter of its peak. Bursts can undo half.
constexpr std::int64_t remaining_divisor = 4;
/// A change in lag may be noise if it is below slight_share of the arrivals, or below both clear_share of the arrivals
/// and slight_share of the lag. The delay must then change by slight_factor times least_wait.
constexpr double slight_share = 0.05, slight_factor = 3, clear_share = 0.5;
constexpr int least_rises = 10;  ///< A partition whose end rises less often gets bursts, and has no rate of its own.

void add_to(std::int64_t& sum, std::int64_t amount) noexcept {
  sum = std::clamp(sum + std::clamp(amount, -largest_lag, largest_lag), -largest_sum, largest_sum);
}

}  // namespace

void add_late_read(Log& log, Subject reader, const Stamp& at, std::int64_t wait_ns) {
  const auto track = log.track(late_reads, std::move(reader));
  const bool same_round = !track.empty() && track.newest().time_ns / step_time == at.time_ns / step_time;
  auto e = same_round ? track.newest() : log.begin(track, at, at);
  e.time_ns = at.time_ns;
  e.wait_ns.raise(wait_ns, at);
}

std::int64_t Place::lag() const noexcept { return std::clamp<std::int64_t>(end - position, 0, largest_lag); }

bool Backlog::Trend::is_notable() const noexcept {
  if (size_at(last) < least_change) return false;
  const double share =
      static_cast<double>(size_at(last)) / std::max(static_cast<double>(last.arrived - first.arrived), 1.0);
  // The change, as the time in which that many records arrive.
  const double change_ns = share * static_cast<double>(last.at.time_ns - first.at.time_ns);
  const bool slight = share < slight_share || (share < clear_share && static_cast<double>(size_at(last)) <
                                                                          slight_share * static_cast<double>(last.lag));
  if (change_ns < (slight ? slight_factor : 1) * static_cast<double>(least_wait)) return false;
  if (sign < 0) return steps >= least_steps - 1;
  // One jump, and then noise, is no steady loss.
  if (largest_jump > size_at(last) - size_at(last) / remaining_divisor) return false;
  return overdue && steps >= least_steps && last.at.time_ns - first_step_ns >= least_trend;
}

void Backlog::add(Log& log, Place& place, const Sample& sample) {
  const std::int64_t now_ns = sample.at.time_ns;
  if (std::abs(now_ns - round_ns_) >= step_time / 2 && now_ns != now_.at.time_ns) {
    if (now_.at.packet != 0) end_round(log);
    round_ns_ = now_ns;
  }
  const bool known = place.position >= 0;
  const bool continues = known && sample.position >= place.position && now_ns >= place.seen.time_ns;
  const bool behind = !continues || sample.position < place.end;
  if (sample.position != place.position || place.lag() == 0) {
    add_standstill(log, place, {place.seen, place.position, place.end, sample.partition, sample.client}, {});
    place.still_since = sample.at;
    place.still_end = sample.end;
  }
  if (sample.position >= place.mark || !continues) {
    place.mark = behind && continues ? place.end : sample.end;
    place.mark_ns = behind && continues ? place.seen.time_ns : now_ns;
  }
  const std::int64_t arrived = continues ? sample.end - place.end : 0, before = place.counted;
  if (before == 0 || arrived < 0) {
    place.first_end = sample.end;
    place.first_ns = place.grew_ns = now_ns;
    place.rises = 0;
  } else if (arrived > 0) {
    place.grew_ns = now_ns;
    ++place.rises;
  }
  place.position = sample.position;
  place.end = sample.end;
  place.seen = now_.at = sample.at;
  place.counted = behind && place.lag() >= least_lag ? place.lag() : 0;

  add_to(now_.lag, place.counted - before);
  if (known) add_to(now_.change, place.counted - before);
  if (place.counted + before > 0) add_to(now_.arrived, std::max<std::int64_t>(arrived, 0));
  overdue_ = overdue_ || place.wait_ns() >= least_wait;
  if (place.counted < worst_lag_ && worst_.first != &sample.partition) return;
  worst_lag_ = place.counted;
  const decltype(worst_) party(&sample.partition, sample.client);
  if (worst_lag_ > 0 && std::exchange(worst_, party) != party) now_.worst = subject_of(sample);
}

std::shared_ptr<const Subject> Backlog::subject_of(const Sample& sample) const {
  Subject subject = owner_;
  if (sample.client != nullptr)
    std::tie(subject.client_id, subject.host) = std::tie(sample.client->id, sample.client->host);
  subject.topic = sample.partition.topic->kept();
  subject.number = sample.partition.number;
  return std::make_shared<const Subject>(std::move(subject));
}

// The sum is judged only between messages, when all their partitions are in it.
void Backlog::end_round(Log& log) {
  const std::int64_t now_ns = now_.at.time_ns;
  if (now_.lag == 0 || caught_up_.at.packet == 0) caught_up_ = now_;
  for (Trend& trend : trends_) {
    const std::int64_t size = trend.size_at(now_), largest = trend.size_at(trend.last);
    if (trend.first.at.packet == 0 || size <= largest / remaining_divisor ||
        std::abs(now_ns - trend.last.at.time_ns) > longest_plateau) {
      record(log, trend, false);
      trend = {trend.sign, now_, now_};
    } else if (size > largest) {
      trend.last = now_;
      trend.largest_jump = std::max(trend.largest_jump, size - largest);
      trend.overdue = trend.overdue || overdue_;
      if (trend.steps > 0 && now_ns - trend.last_step_ns < step_time) continue;
      if (++trend.steps == 1) trend.first_step_ns = now_ns;
      trend.last_step_ns = now_ns;
    }
  }
  overdue_ = false;
}

void Backlog::record(Log& log, const Trend& trend, bool open) const {
  if (!trend.is_notable()) return;
  const auto& type = trend.sign > 0 ? signals_->behind : signals_->catching_up;
  auto e = log.begin(log.track(type, trend.last.worst ? *trend.last.worst : owner_), trend.first.at, trend.last.at);
  e.follower_id = owner_.number;
  e.steps = trend.steps;
  e.records = trend.size_at(trend.last);
  e.kind = LagChange::advancing;
  e.open = open;
  e.final_lag.raise(trend.last.lag, trend.last.at);
}

void Backlog::add_standstill(Log& log, const Place& place, const Sample& sample, const Unfinished& state) const {
  if (place.still_end <= place.position || sample.end - place.still_end < least_change ||
      sample.at.time_ns - place.still_since.time_ns < least_standstill)
    return;
  auto e = log.begin(log.track(signals_->still, *subject_of(sample)), place.still_since, sample.at);
  e.follower_id = owner_.number;
  e.steps = least_steps;
  e.records = sample.end - place.still_end;
  e.kind = state.deserted ? LagChange::left : LagChange::still;
  e.open = state.open;
  e.final_lag = {sample.end - place.position, state.last_commit != nullptr ? *state.last_commit : sample.at};
}

void Backlog::include(const Place& place) noexcept {
  if (now_.at.time_ns - place.seen.time_ns > longest_plateau) return;  // Another reader likely has the partition.
  add_to(included_, place.counted);
  longest_wait_ns_ = std::max(longest_wait_ns_, place.wait_ns());
  if (place.counted == 0 || place.grew_ns - place.first_ns < step_time || place.end <= place.first_end) return;
  const double rate =
      1e9 * static_cast<double>(place.end - place.first_end) / static_cast<double>(place.grew_ns - place.first_ns);
  growing_ += static_cast<double>(place.counted);
  rate_ += rate;
  if (place.rises >= least_rises) longest_delay_ = std::max(longest_delay_, static_cast<double>(place.counted) / rate);
}

void Backlog::finish(Log& log, bool outdated) {
  if (now_.at.packet == 0) return;
  end_round(log);
  for (const Trend& trend : trends_)
    record(log, trend, now_.lag > 0 && trend.size_at(now_) >= trend.size_at(trend.last) / 2);
  if (included_ == 0) return;
  Subject subject = now_.worst ? *now_.worst : owner_;
  subject.number = owner_.number;
  auto e = log.begin(log.track(signals_->backlog, std::move(subject)), caught_up_.at, now_.at);
  e.overdue = included_;
  e.outdated = outdated;
  e.arrived = static_cast<std::uint64_t>(now_.arrived - caught_up_.arrived);
  e.change = now_.change - caught_up_.change;
  e.longest_wait_ns = longest_wait_ns_;
  e.oldest_write = now_.at;
  const double delay = std::max(longest_delay_, rate_ > 0 ? growing_ / rate_ : 0);
  e.oldest_write.time_ns =
      std::max(now_.at.time_ns - static_cast<std::int64_t>(std::min(delay * 1e9, 1e18)), -capture::max_time_ns);
}

}  // namespace kparse::analysis::incidents::readers
