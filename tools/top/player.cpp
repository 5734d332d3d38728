// SPDX-License-Identifier: MIT
#include "top/player.h"

#include <algorithm>
#include <utility>

namespace kparse::top {
namespace {

/// Of a gap between packets, so many empty windows are shown, and the rest is skipped.
constexpr std::int64_t shown_empty_windows = 3;
/// A replay spends no more of the user's time on a gap, unless a single interval takes longer.
constexpr double longest_pause_seconds = 2;

}  // namespace

Player::Player(Monitor& monitor, Display& display, const Options& options)
    : monitor_(monitor), display_(display), options_(options) {
  monitor.on_event_time = [this](std::int64_t time_ns, bool of_packet) { move_to(time_ns, of_packet); };
}

std::int64_t Player::interval_start(std::int64_t time_ns) const noexcept {
  const std::int64_t length = options_.interval_ns;
  return time_ns - (time_ns % length + length) % length;
}

void Player::start_at(std::int64_t time_ns) {
  started_ = true;
  first_ns_ = now_ns_ = time_ns;
  begin_ns_ = interval_start(time_ns);
  due_ = Clock::now();
}

bool Player::wait_until_due(std::int64_t silent_intervals) {
  using std::chrono::milliseconds;
  if (!options_.speed || !wanted_) return true;
  const std::chrono::duration<double> step(static_cast<double>(options_.interval_ns) / 1e9 / *options_.speed);
  if (static_cast<double>(silent_intervals) * step.count() > longest_pause_seconds) return true;
  // After falling behind, the replay goes on at its speed and does not race to catch up.
  due_ = std::max(due_ + std::chrono::duration_cast<Clock::duration>(step), Clock::now());
  do {
    const Clock::time_point before = Clock::now();
    const bool paused = display_.paused();
    const milliseconds left = std::max(std::chrono::ceil<milliseconds>(due_ - before), milliseconds(0));
    if (!display_.attend(paused ? milliseconds(100) : std::min(left, milliseconds(100)))) return false;
    if (paused) due_ += Clock::now() - before;
  } while (display_.paused() || Clock::now() < due_);
  return true;
}

void Player::show(Sample sample) {
  const std::int64_t from_ns = std::max(first_ns_, begin_ns_ - (options_.intervals - 1) * options_.interval_ns);
  // One request in the last millisecond of a capture is not a thousand a second.
  sample.span_ns = std::max(sample.time_ns - from_ns, std::min(options_.interval_ns, second_ns / 10));
  sample.skipped_ns = std::exchange(skipped_ns_, 0);
  display_.show(std::move(sample));
}

void Player::follow_input(std::int64_t time_ns, bool of_packet) {
  const bool first = !started_;
  if (first) start_at(time_ns);
  if (first || interval_start(time_ns) != interval_start(input_ns_)) {
    monitor_.advance(interval_start(time_ns));
    monitor_.refresh();
  }
  input_ns_ = time_ns;
  if (!monitor_.holds_events()) move_to(time_ns, of_packet);
}

void Player::before_packet(std::int64_t time_ns) {
  previewed_ = false;
  follow_input(time_ns, true);
}

void Player::on_idle(std::int64_t time_ns) {
  if (started_ && time_ns < input_ns_) return;
  monitor_.advance(time_ns);
  follow_input(time_ns, false);
  display_.set_delay(input_ns_ - now_ns_);
}

void Player::move_to(std::int64_t time_ns, bool of_packet) {
  if (!started_) return;
  if (of_packet && now_ns_ - time_ns > second_ns) {
    // The clock was set back. Waiting for it to catch up would pile all that traffic into one interval.
    show(monitor_.sample(now_ns_));
    monitor_.window().advance(options_.intervals);
    start_at(time_ns);
  }
  for (std::int64_t silent = 0; time_ns - begin_ns_ >= options_.interval_ns; ++silent) {
    if (silent == options_.intervals + shown_empty_windows) {
      skipped_ns_ = interval_start(time_ns) - begin_ns_;
      monitor_.window().advance(skipped_ns_ / options_.interval_ns);
      begin_ns_ += skipped_ns_;
      break;
    }
    wanted_ = wait_until_due(silent) && wanted_;
    now_ns_ = begin_ns_ + options_.interval_ns;
    show(silent == 0 ? monitor_.sample(now_ns_) : monitor_.sample_again(now_ns_));
    monitor_.window().advance(1);
    begin_ns_ = now_ns_;
  }
  now_ns_ = std::max(now_ns_, time_ns);
}

void Player::preview() {
  if (!started_ || std::exchange(previewed_, true)) return;
  monitor_.refresh();
  show(monitor_.sample(now_ns_));
}

void Player::finish() {
  monitor_.refresh();
  monitor_.drain();
  move_to(input_ns_, false);
  Sample last = monitor_.finish(now_ns_);
  if (started_ && monitor_.status().failure != Failure::bad_filter) show(std::move(last));
}

}  // namespace kparse::top
