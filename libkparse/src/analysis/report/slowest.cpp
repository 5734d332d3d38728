// SPDX-License-Identifier: MIT
#include "analysis/report/tables.h"

#include <algorithm>
#include <utility>

namespace kparse::analysis::report {
namespace {

bool slower(const SlowExchange& a, const SlowExchange& b) noexcept {
  if (a.latency_ns != b.latency_ns) return a.latency_ns > b.latency_ns;
  if (earlier(a.request, b.request) || earlier(b.request, a.request)) return earlier(a.request, b.request);
  if (a.conversation != b.conversation) return a.conversation < b.conversation;
  return earlier(a.last, b.last);
}

}  // namespace

void Slowest::add(SlowExchange e) {
  rows_.insert(std::upper_bound(rows_.begin(), rows_.end(), e, slower), std::move(e));
  if (rows_.size() > limit) rows_.pop_back();
  if (rows_.size() == limit) least_ns_ = rows_.back().latency_ns;
}

}  // namespace kparse::analysis::report
