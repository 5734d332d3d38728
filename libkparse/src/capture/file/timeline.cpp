// SPDX-License-Identifier: MIT
#include "capture/file/timeline.h"

#include <algorithm>
#include <utility>

#include "base/support/saturate.h"

namespace kparse::capture {

struct Timeline::Later {
  bool operator()(const Input* a, const Input* b) const noexcept {
    const std::int64_t x = a->head.stamp.time_ns, y = b->head.stamp.time_ns;
    return x != y ? x > y : a->rank > b->rank;
  }
};

Timeline::Timeline(std::vector<std::string> names, TimelineOptions options) : options_(options), files_(names.size()) {
  for (std::size_t i = 0; i < names.size(); ++i) files_[i].name = std::move(names[i]);
}

Timeline::~Timeline() = default;

void Timeline::open() {
  for (std::uint32_t i = 0; i < files_.size(); ++i) {
    auto in = std::make_unique<Input>();
    in->number = i;
    peek(*in);
    if (!in->source) continue;
    in->regular = in->source->regular();
    if (in->regular) in->source.reset();
    inputs_.push_back(std::move(in));
  }
  align_clocks();
  sort_unopened();
}

void Timeline::sort_unopened() {
  const auto earlier = [](const auto& a, const auto& b) { return a->first_time < b->first_time; };
  const auto first = inputs_.begin() + static_cast<std::ptrdiff_t>(unopened_);
  std::stable_sort(first, inputs_.end(), earlier);
  // Of files that begin at the same time, one that holds nothing later goes first: it may have been split off there.
  for (auto from = first; from != inputs_.end();) {
    const auto to = std::upper_bound(from, inputs_.end(), *from, earlier);
    if (to - from > 1) std::stable_partition(from, to, [this](const auto& in) { return one_instant(*in); });
    from = to;
  }
  for (std::size_t i = unopened_; i < inputs_.size(); ++i) inputs_[i]->rank = i;
}

/// Leaves a source in `in` if there is a packet.
void Timeline::peek(Input& in) {
  constexpr std::size_t small = 4u << 10;
  FileInfo& info = files_[in.number];
  auto s = std::make_unique<Source>(info.name, in.number, options_.stop, small, options_.archive_limits);
  s->set_on_wait(options_.on_wait);
  const bool opened = s->open();
  const bool packet = opened && s->next(in.head);
  if (packet) {
    in.first_time = in.head.stamp.time_ns;
    if (s->regular()) {
      s->close_between_reads();
    } else {
      ++holding_;
    }
    info.format = s->info().format;
    in.source = std::move(s);
  } else {
    info = s->info();
    for (const Secret& x : opened && info.error.empty() ? s->secrets() : std::vector<Secret>()) secrets_.push_back(x);
  }
}

bool Timeline::one_instant(const Input& in) const {
  if (!in.regular) return false;
  constexpr int enough = 1 << 16;
  Source s(files_[in.number].name, in.number, options_.stop, 64u << 10);
  Packet p;
  if (!s.open()) return false;
  for (int i = 0; i < enough; ++i) {
    if (!s.next(p)) return true;
    if (saturated_difference(p.stamp.time_ns, in.offset_ns) != in.first_time) return false;
  }
  return false;
}

bool Timeline::start(Input& in) {
  if (in.source) return !in.adjusted || adjust(in);  // a pipe: open since the start, its first packet waits
  // With very many files open at once each gets less memory as well.
  const bool crowded = holding_ >= options_.max_open;
  in.source = std::make_unique<Source>(files_[in.number].name, in.number, options_.stop,
                                       crowded ? 64u << 10 : Window::large_read, options_.archive_limits);
  if (crowded) {
    in.source->close_between_reads();
  } else {
    ++holding_;
  }
  if (in.source->open()) {
    if (options_.read_ahead && !crowded && holding_ <= 2) in.source->read_ahead();  // rotated files may just touch
    return advance(in);
  }
  close(in);
  return false;
}

[[gnu::always_inline]] inline bool Timeline::advance(Input& in) {
  const bool packet = in.source->next(in.head) && (!in.adjusted || adjust(in));
  if (in.secrets < in.source->secrets().size()) copy_secrets(in);
  if (!packet) close(in);
  return packet;
}

void Timeline::copy_secrets(Input& in) {
  for (const auto& s = in.source->secrets(); in.secrets < s.size(); ++in.secrets) secrets_.push_back(s[in.secrets]);
}

void Timeline::count_read(const Input& in) noexcept {
  std::uint64_t& counted = offsets_[in.number];
  const std::uint64_t offset = in.source ? std::max(in.source->file_offset(), counted) : counted;
  bytes_read_ += offset - std::exchange(counted, offset);
}

std::uint64_t Timeline::bytes_read() noexcept {
  if (current_ != nullptr) count_read(*current_);
  for (const Input* in : open_) count_read(*in);
  return bytes_read_;
}

void Timeline::close(Input& in) {
  count_read(in);
  store_info(in);
  if (in.source->holds()) --holding_;
  in.source.reset();
}

[[gnu::always_inline]] inline const Packet* Timeline::next_any() {
  if (current_ != nullptr && !advance(*current_)) current_ = nullptr;
  const bool alone = current_ != nullptr && open_.empty() &&
                     (unopened_ == inputs_.size() || inputs_[unopened_]->first_time > current_->head.stamp.time_ns);
  return alone ? &current_->head : earliest();
}

const Packet* Timeline::earliest() {
  sole_ = nullptr;
  if (current_ != nullptr) {
    open_.push_back(std::exchange(current_, nullptr));
    std::push_heap(open_.begin(), open_.end(), Later());
  }
  while (unopened_ < inputs_.size() &&
         (open_.empty() || inputs_[unopened_]->first_time <= open_.front()->head.stamp.time_ns)) {
    if (clocks_partial_ && !open_.empty()) {
      // Rotated files may meet at one instant. The open one goes first then, so the next can wait.
      if (inputs_[unopened_]->first_time == open_.front()->head.stamp.time_ns) break;
      align_clocks_late();
      continue;
    }
    Input& in = *inputs_[unopened_++];
    if (!start(in)) continue;
    open_.push_back(&in);
    std::push_heap(open_.begin(), open_.end(), Later());
  }
  if (open_.empty()) return nullptr;
  std::pop_heap(open_.begin(), open_.end(), Later());
  current_ = open_.back();
  open_.pop_back();
  if (open_.empty() && current_->source->regular()) sole_ = current_->source.get();
  if (open_.empty() && unopened_ == inputs_.size() && filter_.empty() && !current_->adjusted) only_ = current_;
  return &current_->head;
}

std::size_t Timeline::preview(std::span<Packet> out) const noexcept {
  return current_ != nullptr && open_.empty() && filter_.empty() ? current_->source->preview(out) : 0;
}

const Packet* Timeline::next_of_many() {
  if (only_ != nullptr) {  // it has ended
    only_ = nullptr;
    copy_secrets(*current_);
    close(*std::exchange(current_, nullptr));
  }
  while (const Packet* p = next_any()) {
    if (filter_.empty() || filter_.passes(*p)) return p;
    if (!filter_.error().empty()) break;
  }
  // ended early by `stop`: what the open files gave so far counts
  for (Input* in : open_) {
    if (in->source) store_info(*in);
  }
  return nullptr;
}

}  // namespace kparse::capture
