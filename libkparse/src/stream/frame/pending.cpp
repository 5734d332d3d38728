// SPDX-License-Identifier: MIT
#include "stream/frame/pending.h"

#include <algorithm>
#include <new>
#include <numeric>

namespace kparse::frame {

namespace {
constexpr std::uint32_t patience = 32;    // answers after which a request that was passed over is given up
constexpr std::size_t silent_limit = 64;  // acks=0 requests whose ids are remembered
}  // namespace

inline void PendingTable::close(std::size_t place, State state) {
  Entry& e = entries_[head_ + place];
  if (e.state == State::waits) --waiting_;
  if (e.state == State::silent) --silent_;
  if (index_ && state == State::done) --index_->open[bucket(e.id)];
  if (state == State::done && e.ends != same) {
    free_ends_.push_back(e.ends);
    e.ends = same;
  }
  e.state = state;
}

void PendingTable::keep_ends(const Frame& f, Entry& e) {
  std::uint32_t ns = 0, packets = 0;
  if (began_before(f, ns, packets)) {
    e.began_ns = ns;
    e.began_packets = packets;
  } else if (free_ends_.empty()) {
    e.ends = static_cast<std::uint32_t>(ends_.size());
    ends_.push_back({f.first, f.last});
  } else {
    e.ends = free_ends_.back();
    free_ends_.pop_back();
    ends_[e.ends] = {f.first, f.last};
  }
}

[[gnu::always_inline]] inline PendingTable::Entry& PendingTable::enter(const Asked& a, bool silent) {
  if (silent || entries_.size() - head_ >= limit_ || entries_.size() == entries_.capacity()) make_room(silent);
  if (index_) index_->add(a.id);
  ++(silent ? silent_ : waiting_);
  return entries_.emplace_back() = {a, silent ? State::silent : State::waits, silent};
}

void PendingTable::enter_newest() {
  for (; newest_.size() > 0; newest_.pop()) enter(newest_.front(), false);
  if (newest_.large()) newest_ = {};  // else both keep memory for so many
}

void PendingTable::push(const Request& r) {
  const bool cut = r.frame.error.code == Code::cut;
  if (cut && r.answer_expected && !full() && newest_.push_cut(r)) return;
  enter_newest();
  const Stamp& at = r.frame.completed;
  Entry& e =
      enter({r.serial, r.frame.offset, at.time_ns, at.packet, at.file, r.correlation_id, 0, 0, r.api_key, r.version},
            !r.answer_expected);
  e.whole = r.frame.whole();
  e.lost = !r.frame.timed();
  keep_ends(r.frame, e);
}

void PendingTable::match(std::size_t place, Response& r) const noexcept {
  const Entry& e = entries_[head_ + place];
  tell(e, r);
  r.api_key = e.key;
  r.version = e.version;
  r.expected = !e.silent;
  if (e.ends == same) return;
  r.request_first = ends_[e.ends].first;
  r.request_last = ends_[e.ends].last;
}

bool PendingTable::answer_first_entry(Response& r) {
  if (waiting_ == 0 || entries_[head_].state != State::waits || !is_for(entries_[head_], r)) return false;
  match(0, r);
  const Entry* const e = &entries_[head_];
  if (waiting_ == 1 || e[1].state != State::waits || e->ends != same || index_) {
    answer(0);
  } else {
    ++answers_;
    --waiting_;
    first_waiting_ = ++head_;
  }
  return true;
}

void PendingTable::drop_front() noexcept {
  while (head_ < entries_.size() && entries_[head_].state == State::done) ++head_;
  if (head_ == entries_.size()) {
    entries_.clear();
    ends_.clear();
    free_ends_.clear();
    head_ = 0;
    first_waiting_ = 0;
    index_.reset();
    if (entries_.capacity() > most_idle) [[unlikely]] {
      entries_.shrink_to_fit();
      ends_.shrink_to_fit();
      free_ends_.shrink_to_fit();
    }
  }
  first_waiting_ = std::max(first_waiting_, head_);
}

// The oldest makes room, whatever it is.
void PendingTable::make_room(bool silent) {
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
  if (entries_.size() < entries_.capacity()) return;
  if (head_ <= entries_.size() / 4) return entries_.reserve(grown(entries_.size()));
  // Three are moved for each that goes, at most.
  const auto gone = static_cast<std::ptrdiff_t>(head_);
  entries_.erase(entries_.begin(), entries_.begin() + gone);
  if (index_) index_->ids.erase(index_->ids.begin(), index_->ids.begin() + gone);
  first_waiting_ -= head_;
  head_ = 0;
}

void PendingTable::Index::add(std::int32_t id) {
  sorted = sorted && (ids.empty() || ids.back() <= id);
  ids.push_back(id);
  ++open[bucket(id)];
}

void PendingTable::make_index() {
  index_ = std::make_unique<Index>();
  index_->ids.resize(entries_.size());
  for (std::size_t i = head_; i < entries_.size(); ++i) {
    index_->ids[i] = entries_[i].id;
    if (entries_[i].state != State::done) ++index_->open[bucket(entries_[i].id)];
  }
  index_->sorted = std::is_sorted(index_->ids.begin() + static_cast<std::ptrdiff_t>(head_), index_->ids.end());
}

std::size_t PendingTable::search(std::int32_t id, std::size_t from) {
  if (!index_ && entries_.size() - head_ > index_from) make_index();
  if (index_ && index_->open[bucket(id)] == (from > 0 && due(id) ? 1 : 0)) return none;
  const auto next = [&](std::size_t i) -> std::size_t {
    const auto at = static_cast<std::ptrdiff_t>(std::min(i, entries_.size()));
    if (index_ && index_->sorted) {
      const auto found = std::lower_bound(index_->ids.begin() + at, index_->ids.end(), id);
      return found != index_->ids.end() && *found == id ? found - index_->ids.begin() : entries_.size();
    }
    if (index_) return std::find(index_->ids.begin() + at, index_->ids.end(), id) - index_->ids.begin();
    return std::ranges::find(entries_.begin() + at, entries_.end(), id, &Entry::id) - entries_.begin();
  };
  std::size_t second = none;
  for (std::size_t i = next(head_ + from); i < entries_.size(); i = next(i + 1)) {
    if (entries_[i].state == State::waits) return i - head_;
    if (entries_[i].state != State::done && second == none) second = i - head_;
  }
  return second;
}

std::size_t PendingTable::oldest() {
  enter_newest();
  for (std::size_t i = std::max(first_waiting_, head_); i < entries_.size(); ++i)
    if (entries_[i].state == State::waits) return i - head_;
  return none;
}

void PendingTable::answer(std::size_t place) {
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

void PendingTable::give_up_all() {
  given_up_.reserve(given_up_.size() + entries_.size() - head_ + newest_.size());
  for (; head_ < entries_.size(); ++head_)
    if (const Entry& e = entries_[head_]; e.state == State::waits || e.state == State::passed)
      given_up_.push_back(e.serial);
  const std::ptrdiff_t newest = newest_.size();
  given_up_.resize(given_up_.size() + newest);
  std::iota(given_up_.end() - newest, given_up_.end(), newest_.clear());
  waiting_ = silent_ = 0;
  drop_front();
}

bool PendingTable::take_given_up(std::uint64_t& serial) noexcept {
  if (given_up_.empty()) return false;
  if (given_up_read_ < given_up_.size()) {
    serial = given_up_[given_up_read_++];
    return true;
  }
  given_up_.clear();
  if (given_up_.capacity() > patience) given_up_.shrink_to_fit();  // so many seldom go at once
  given_up_read_ = 0;
  return false;
}

}  // namespace kparse::frame
