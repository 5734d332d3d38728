// SPDX-License-Identifier: MIT
// The tables that the report counts into. Their rows are those of traffic.h, with what only counting needs.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/common/bounded_table.h"
#include "analysis/common/people.h"
#include "analysis/report/headers/headers.h"
#include "analysis/report/key.h"
#include "analysis/report/topic_clients.h"
#include "analysis/report/topics.h"
#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

struct LiveApi : ApiRow {
  std::pair<const std::int16_t, std::uint64_t>* last_version = nullptr;  ///< Points into `versions`.

  void count_version(std::int16_t version) {
    if (last_version == nullptr || last_version->first != version) [[unlikely]]
      find_version(version);
    ++last_version->second;
  }
  [[gnu::noinline]] void find_version(std::int16_t version) { last_version = &*versions.try_emplace(version).first; }
};

/// At most one row for each of the 65,536 possible keys.
class Apis {
 public:
  LiveApi& row(std::int16_t key) {
    const auto at = static_cast<std::size_t>(key);
    return at < known_.size() && known_[at] != nullptr ? *known_[at] : look_up(key);
  }
  [[nodiscard]] std::map<std::int16_t, ApiRow> copy() const { return {rows_.begin(), rows_.end()}; }

 private:
  [[gnu::cold]] LiveApi& look_up(std::int16_t key);

  std::array<LiveApi*, 128> known_{};
  std::map<std::int16_t, LiveApi> rows_;
};

/// Keeps the `limit` slowest exchanges: by latency, then by which came first.
class Slowest {
 public:
  static constexpr std::size_t limit = 20;
  /// A cheap test before a SlowExchange is made. Equal latencies need the other overload too.
  [[nodiscard]] bool may_enter(std::int64_t latency_ns) const noexcept { return latency_ns >= least_ns_; }
  [[nodiscard]] bool may_enter(std::int64_t latency_ns, const Stamp& request) const noexcept {
    return latency_ns > least_ns_ || rows_.size() < limit || !earlier(rows_.back().request, request);
  }
  void add(SlowExchange exchange);
  /// The slowest first.
  [[nodiscard]] std::vector<SlowExchange> copy() const { return {rows_.begin(), rows_.end()}; }

 private:
  std::deque<SlowExchange> rows_;  ///< While a queue builds up, each new one goes to the front.
  std::int64_t least_ns_ = std::numeric_limits<std::int64_t>::min();  ///< Of the last row, once there are enough.
};

using ClientTable = BoundedTable<ClientRow>;
using GroupTable = BoundedTable<GroupRow>;
using ServerTable = BoundedTable<ServerRow>;
using EndpointTable = BoundedTable<EndpointRow>;
using ErrorTable = BoundedTable<ErrorRow>;
using TlsTable = BoundedTable<TlsRow>;

/// As BoundedTable::find_or_add.
[[nodiscard]] ClientRow* find_client_row(ClientTable& table, const ClientIdentity& who, std::uint64_t calls,
                                         KeyBuilder& key);
/// Counts a connection in its row.
void add_tls(TlsTable& table, KeyBuilder& key, std::string_view server, const TlsInfo& tls);

struct ReportData {
  explicit ReportData(const model::Budget& of = {}) : budget(of) {}

  model::Budget budget;
  Seen seen;
  Apis apis;
  TopicTable topics{budget};
  TopicClientTable topic_clients{budget};
  HeaderTables headers{HeaderTable(budget), BoundedTable<LiveClientHeader>(budget)};
  ClientTable clients{budget};
  GroupTable groups{budget};
  ServerTable servers{budget};
  EndpointTable endpoints{budget};
  ErrorTable errors{budget};
  Slowest slowest;
  TlsTable tls{budget};
  std::map<std::string, TableLimit, std::less<>> event_limits;

  [[nodiscard]] Traffic copy() const;
  /// Moves the rows. The tables must not be used afterwards.
  [[nodiscard]] Traffic take();
};

}  // namespace kparse::analysis::report
