// SPDX-License-Identifier: MIT
#include "analysis/report/tables.h"
#include "base/support/saturate.h"

namespace kparse::analysis::report {

Histogram ApiRow::latency() const {
  Histogram all = own_latency;
  all.merge(other_latency);
  return all;
}

void ApiRow::merge(ApiRow&& o) {
  requests += o.requests;
  responses += o.responses;
  no_answer_due += o.no_answer_due;
  failed += o.failed;
  request_bytes += o.request_bytes;
  response_bytes += o.response_bytes;
  for (const auto& [version, n] : o.versions) versions[version] += n;
  for (const auto& [code, n] : o.errors) errors[code] += n;
  other_latency.merge(o.other_latency);
  own_latency.merge(o.own_latency);
  first_byte.merge(o.first_byte);
  long_polls += o.long_polls;
  for (const auto& [ahead, ns] : o.queued_behind) queued_behind[ahead] = saturated_sum(queued_behind[ahead], ns);
  queue_measured += o.queue_measured;
}

LiveApi& Apis::look_up(std::int16_t key) {
  LiveApi& row = rows_[key];
  row.key = key;
  if (key >= 0 && static_cast<std::size_t>(key) < known_.size()) known_[static_cast<std::size_t>(key)] = &row;
  return row;
}

}  // namespace kparse::analysis::report
