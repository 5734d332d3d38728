// SPDX-License-Identifier: MIT
#include "pipeline/event_queue.h"

#include <algorithm>
#include <functional>
#include <tuple>

#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {
namespace {

/// Copies what an event's views refer to, and points them at the copy.
class Copier {
 public:
  explicit Copier(std::vector<std::uint8_t>& bytes) : bytes_(bytes) {}

  void operator()(Request& r) {
    copy(r.frame.data, r.client_id);
    r.body = moved(r.body);
  }
  void operator()(Response& r) {
    copy(r.frame.data);
    r.body = moved(r.body);
  }
  void operator()(SaslToken& t) { copy(t.frame.data, t.mechanism); }
  void operator()(NotAFrame& n) { copy(n.bytes); }
  void operator()(OtherProtocol& o) {
    Bytes none;
    copy(none, o.what);
  }
  void operator()(const auto&) {}

 private:
  void copy(Bytes& data) {
    std::string_view none;
    copy(data, none);
  }
  void copy(Bytes& data, std::string_view& name) {
    original_ = data;
    bytes_.reserve(data.size() + name.size() + 1);  // never a null pointer, which some readers take for "no value"
    bytes_.assign(data.begin(), data.end());
    const Bytes name_in_data = moved({reinterpret_cast<const std::uint8_t*>(name.data()), name.size()});
    if (name_in_data.size() != name.size()) bytes_.insert(bytes_.end(), name.begin(), name.end());
    name = text(name_in_data.size() == name.size() ? name_in_data : Bytes(bytes_).subspan(data.size()));
    data = Bytes(bytes_).first(data.size());
  }
  /// The same part of the copy; empty if it is no part of the original.
  [[nodiscard]] Bytes moved(Bytes part) const {
    const std::less<const std::uint8_t*> before;
    if (part.data() == nullptr || before(part.data(), original_.data()) ||
        before(original_.data() + original_.size(), part.data() + part.size()))
      return {};
    return Bytes(bytes_).subspan(static_cast<std::size_t>(part.data() - original_.data()), part.size());
  }

  std::vector<std::uint8_t>& bytes_;
  Bytes original_;
};

std::size_t memory_of(const EventQueue::Item& item) noexcept { return sizeof item + 64 + item.bytes.capacity(); }

}  // namespace

bool EventQueue::later(const Entry& a, const Entry& b) noexcept {
  return std::tie(a.position, a.sequence) > std::tie(b.position, b.sequence);
}

void EventQueue::push(std::uint64_t position, Dialog& dialog, const Event& event) {
  auto item = std::make_unique<Item>(Item{&dialog, event, {}});
  std::visit(Copier(item->bytes), item->event);
  bytes_ += memory_of(*item);
  heap_.push_back({position, pushed_++, std::move(item)});
  std::ranges::push_heap(heap_, later);
}

std::unique_ptr<EventQueue::Item> EventQueue::pop(std::uint64_t horizon) {
  if (heap_.empty() || heap_.front().position >= horizon) return nullptr;
  std::ranges::pop_heap(heap_, later);
  std::unique_ptr<Item> item = std::move(heap_.back().item);
  heap_.pop_back();
  bytes_ -= memory_of(*item);
  return item;
}

bool EventQueue::full() noexcept {
  full_ = bytes_ > (full_ ? most_queued_bytes / 2 : most_queued_bytes);
  return full_;
}

}  // namespace kparse::analysis
