// SPDX-License-Identifier: MIT
#include "frame/pending.h"

#include <algorithm>
#include <new>

namespace kparse::frame {

namespace {
constexpr std::uint32_t patience = 32;    // answers after which a request that was passed over is given up
constexpr std::size_t silent_limit = 64;  // acks=0 requests whose ids are remembered
}  // namespace

inline void PendingTable::close(std::size_t place, State state) noexcept {
  Entry& e = entries_[head_ + place];
  if (e.state == State::waits) --waiting_;
  if (e.state == State::silent) --silent_;
  if (open_ && state == State::done) --(*open_)[bucket(ids_[head_ + place])];
  if (state == State::done && e.ends != same) {
    free_ends_.push_back(e.ends);
    e.ends = same;
  }
  e.state = state;
}

std::uint32_t PendingTable::keep_ends(const Frame& f) noexcept {
  if (free_ends_.empty()) {
    ends_.push_back({f.first, f.last});
    return static_cast<std::uint32_t>(ends_.size() - 1);
  }
  const std::uint32_t place = free_ends_.back();
  free_ends_.pop_back();
  ends_[place] = {f.first, f.last};
  return place;
}

void PendingTable::drop_front() noexcept {
  while (head_ < entries_.size() && entries_[head_].state == State::done) ++head_;
  if (head_ == entries_.size()) {
    entries_.clear();
    ids_.clear();
    ends_.clear();
    free_ends_.clear();
    head_ = 0;
    first_waiting_ = 0;
    open_.reset();
  } else if (head_ >= 16 && head_ > entries_.size() - head_) {  // one is moved for each that goes, at most
    entries_.erase(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(head_));
    ids_.erase(ids_.begin(), ids_.begin() + static_cast<std::ptrdiff_t>(head_));
    first_waiting_ -= std::min(first_waiting_, head_);
    head_ = 0;
  }
  first_waiting_ = std::max(first_waiting_, head_);
}

// The oldest makes room, whatever it is.
void PendingTable::make_room(bool silent) noexcept {
  const auto oldest = [this](State wanted) {
    for (std::size_t i = 0; head_ + i < entries_.size(); ++i)
      if (entries_[head_ + i].state == wanted) return i;
    return none;
  };
  if (silent && silent_ >= silent_limit)
    if (const std::size_t i = oldest(State::silent); i != none) close(i, State::done);
  if (entries_.size() - head_ >= limit_) {
    if (entries_[head_].state != State::silent) given_up_.push_back(entries_[head_].serial);
    close(0, State::done);
  }
  drop_front();
}

void PendingTable::push(const Request& r) noexcept {
  const bool silent = !r.answer_expected;
  if (silent || ids_.size() - head_ >= limit_) make_room(silent);
  const Frame& f = r.frame;
  ids_.push_back(r.correlation_id);
  entries_.emplace_back() = {.serial = r.serial,
                             .offset = f.offset,
                             .completed_ns = f.completed.time_ns,
                             .completed_packet = f.completed.packet,
                             .completed_file = f.completed.file,
                             .ends = f.first == f.completed && f.last == f.completed ? same : keep_ends(f),
                             .passed_at = 0,
                             .key = r.api_key,
                             .version = r.version,
                             .state = silent ? State::silent : State::waits,
                             .whole = f.whole(),
                             .silent = silent};
  if (open_) ++(*open_)[bucket(r.correlation_id)];
  ++(silent ? silent_ : waiting_);
}

void PendingTable::make_filter() const noexcept {
  open_.reset(new (std::nothrow) Filter{});
  if (!open_) return;  // it only saves time
  for (std::size_t i = head_; i < entries_.size(); ++i)
    if (entries_[i].state != State::done) ++(*open_)[bucket(ids_[i])];
}

std::size_t PendingTable::search(std::int32_t id, std::size_t from) const noexcept {
  if (!open_ && ids_.size() - head_ > filter_from) make_filter();
  if (open_ && (*open_)[bucket(id)] == 0) return none;
  std::size_t second = none;
  const std::int32_t* const begin = ids_.data() + head_;
  const std::int32_t* const end = ids_.data() + ids_.size();
  for (const std::int32_t* p = begin + std::min<std::size_t>(from, static_cast<std::size_t>(end - begin));
       (p = std::find(p, end, id)) != end; ++p) {
    const auto place = static_cast<std::size_t>(p - begin);
    const State state = entries_[head_ + place].state;
    if (state == State::waits) return place;
    if (state != State::done && second == none) second = place;
  }
  return second;
}

std::size_t PendingTable::oldest() const noexcept {
  for (std::size_t i = std::max(first_waiting_, head_); i < entries_.size(); ++i)
    if (entries_[i].state == State::waits) return i - head_;
  return none;
}

void PendingTable::answer(std::size_t place) noexcept {
  ++answers_;
  close(place, State::done);
  for (std::size_t i = first_waiting_; i < head_ + place; ++i) {
    Entry& e = entries_[i];
    if (e.state == State::silent) close(i - head_, State::done);
    if (e.state != State::waits) continue;
    close(i - head_, State::passed);
    e.passed_at = static_cast<std::uint32_t>(answers_);
  }
  first_waiting_ = std::max(first_waiting_, head_ + place);
  while (true) {
    drop_front();
    if (head_ >= entries_.size()) return;
    const Entry& front = entries_[head_];
    if (front.state != State::passed || static_cast<std::uint32_t>(answers_) - front.passed_at < patience) return;
    given_up_.push_back(front.serial);
    close(0, State::done);
  }
}

void PendingTable::give_up_all() noexcept {
  for (std::size_t i = head_; i < entries_.size(); ++i) {
    if (entries_[i].state == State::waits || entries_[i].state == State::passed)
      given_up_.push_back(entries_[i].serial);
    if (entries_[i].state != State::done) close(i - head_, State::done);
  }
  drop_front();
}

bool PendingTable::take_given_up(std::uint64_t& serial) noexcept {
  if (given_up_.empty()) return false;
  if (given_up_read_ < given_up_.size()) {
    serial = given_up_[given_up_read_++];
    return true;
  }
  given_up_.clear();
  given_up_read_ = 0;
  return false;
}

}  // namespace kparse::frame
