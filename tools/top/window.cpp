// SPDX-License-Identifier: MIT
#include "top/window.h"

#include <algorithm>

namespace kparse::top {

Window::Window(std::int64_t intervals, std::int64_t interval_ns) noexcept
    : intervals_(intervals), interval_ns_(interval_ns) {}

void Window::add_to(Series& series, const Counts& counts, std::optional<std::int64_t> latency_ns) const {
  if (series.slots.empty() || series.slots.back().interval != current_) series.slots.push_back({.interval = current_});
  series.last_interval = current_;
  series.slots.back().counts.add(counts);
  if (latency_ns) series.slots.back().latency_ns.add(*latency_ns);
}

void Window::add_total(Traffic traffic, const Counts& counts, std::optional<std::int64_t> latency_ns) {
  add_to(totals_[place(traffic)], counts, latency_ns);
}

void Window::add(By by, const RowKey& key, const Counts& counts, std::optional<std::int64_t> latency_ns) {
  auto& table = tables_[place(by)];
  auto row = table.find(key);
  if (row == table.end())
    row = table.try_emplace(table.size() < max_rows ? key : RowKey{key.traffic, RowKey::Kind::other}).first;
  add_to(row->second, counts, latency_ns);
}

void Window::advance(std::int64_t intervals) {
  current_ += intervals;
  const auto trim = [this](Series& series) {
    std::erase_if(series.slots, [this](const Slot& slot) { return current_ - slot.interval >= intervals_; });
  };
  std::ranges::for_each(totals_, trim);
  for (std::size_t by = 0; by < tables_.size(); ++by) {
    // A group whose consumers have stopped is of interest for longer, because its lag grows.
    const std::int64_t kept = (by == place(By::group) ? 600 : 60) * second_ns / interval_ns_;
    for (auto& [key, series] : tables_[by]) trim(series);
    std::erase_if(tables_[by], [&](const auto& row) {
      return row.second.slots.empty() && current_ - row.second.last_interval > kept;
    });
  }
}

bool Window::has_topic_ids() const noexcept {
  return std::ranges::any_of(tables_[place(By::topic)],
                             [](const auto& row) { return row.first.kind == RowKey::Kind::topic_id; });
}

void Window::name_topic(const std::string& id, const std::string& name) {
  auto& table = tables_[place(By::topic)];
  std::vector<RowKey> keys;
  for (const Traffic traffic : {Traffic::application, Traffic::replication}) {
    const auto end = table.upper_bound({traffic, RowKey::Kind::topic_id, id, UINT32_MAX});
    for (auto row = table.lower_bound({traffic, RowKey::Kind::topic_id, id}); row != end; ++row)
      keys.push_back(row->first);
  }
  for (const RowKey& key : keys) {
    auto by_id = table.extract(key);
    Series& named = table[{key.traffic, RowKey::Kind::named, name, key.cluster}];
    named.last_interval = std::max(named.last_interval, by_id.mapped().last_interval);
    for (Slot& slot : by_id.mapped().slots) {
      const auto same = std::ranges::lower_bound(named.slots, slot.interval, {}, &Slot::interval);
      if (same == named.slots.end() || same->interval != slot.interval) {
        named.slots.insert(same, std::move(slot));
        continue;
      }
      same->counts.add(slot.counts);
      same->latency_ns.merge(slot.latency_ns);
    }
  }
}

Row Window::summarize(const RowKey& key, const Series& series) {
  Row row{.key = key, .active = !series.slots.empty()};
  Histogram latency_ns;
  for (const Slot& slot : series.slots) {
    row.counts.add(slot.counts);
    latency_ns.merge(slot.latency_ns);
  }
  if (latency_ns.count() > 0) {
    row.p50_ns = latency_ns.percentile(50);
    row.p99_ns = latency_ns.percentile(99);
  }
  return row;
}

void Window::fill(Sample& sample) const {
  for (std::size_t traffic = 0; traffic < totals_.size(); ++traffic)
    sample.totals[traffic] = summarize({.traffic = static_cast<Traffic>(traffic)}, totals_[traffic]);
  for (std::size_t by = 0; by < tables_.size(); ++by)
    for (const auto& [key, series] : tables_[by]) sample.tables[by].push_back(summarize(key, series));
}

}  // namespace kparse::top
