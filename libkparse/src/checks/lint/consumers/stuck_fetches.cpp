// SPDX-License-Identifier: MIT
#include "checks/lint/consumers/stuck_fetches.h"

#include "checks/lint/engine/registry.h"
#include "stream/session/cluster_state.h"

namespace kparse::lint {

StuckFetches::StuckFetches(model::Model& model, const LintOptions& options)
    : min_times_(values_of(options, *find_rule(rule)).front()),
      quota_(model.budget().rows(50'000)),
      places_(model, "stuck readers") {
  model.listen<&StuckFetches::on_repeated>(this);
}

void StuckFetches::on_repeated(const model::FetchRepeated& repeat) {
  if (static_cast<double>(repeat.times) < min_times_ || repeat.client == nullptr) return;
  std::size_t* const place = places_.get(*repeat.reader.partition, repeat.client->number);
  if (place == nullptr) return;
  if (*place == 0) {
    if (!quota_.has_room(rows_.size())) return;
    StuckFetch& added = rows_.emplace_back();
    added.client_id = repeat.connection.client_id;
    added.host = repeat.connection.client_host();
    added.topic = kept(repeat.result.topic);
    added.partition = repeat.result.partition;
    *place = rows_.size();
  }
  StuckFetch& row = rows_[*place - 1];
  if (repeat.times < row.responses) return;
  row.offset = repeat.result.asked_offset;
  row.behind = repeat.end > row.offset ? repeat.end - row.offset : 0;
  row.responses = repeat.times;
  row.first = repeat.first;
  row.last = repeat.last;
}

}  // namespace kparse::lint
