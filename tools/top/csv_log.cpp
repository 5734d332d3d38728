// SPDX-License-Identifier: MIT
#include "top/csv_log.h"

#include <algorithm>

#include "analysis/sheets/columns.h"

namespace kparse::top {
namespace {

using sheets::SheetColumn;

constexpr SheetColumn interval_columns[] = {{"time"}, {"by"}};
constexpr SheetColumn window_columns[] = {{"windowMs"}, {"traffic"}};
constexpr SheetColumn by_topic_columns[] = {{"topic"}, {"topicId"}, {"nameInferred"}};
constexpr SheetColumn by_client_columns[] = {{"clientId"}};
constexpr SheetColumn by_broker_columns[] = {{"brokerId", "broker"}, {"address", "server"}};
constexpr SheetColumn by_group_columns[] = {{"group"}, {"members"}, {"lagOffsets", "lag"}, {"lagPartial", "partial"}};
constexpr SheetColumn request_columns[] = {
    {"other"},           {"requests"},  {"requestsPerSecond"},     {"errors"},
    {"errorsPerSecond"}, {"lastError"}, {"latencyP50Ms", "p50Ms"}, {"latencyP99Ms", "p99Ms"}};
constexpr SheetColumn record_columns[] = {
    {"producedRecords"}, {"producedRecordsPerSecond"}, {"producedBytes"}, {"producedBytesPerSecond"},
    {"fetchedRecords"},  {"fetchedRecordsPerSecond"},  {"fetchedBytes"},  {"fetchedBytesPerSecond"}};
constexpr SheetColumn commit_columns[] = {{"commits"}, {"commitsPerSecond"}};
constexpr SheetColumn state_columns[] = {
    {"connections"}, {"causes", "incidents.cause"}, {"notSeen", "notSeen.message"}};

sheets::Sheet sheet_by(By by, FieldVisitor& out) {
  using Part = sheets::SheetColumns;
  const auto of_traffic = [&out](Part name, Part records, Part commits) {
    return sheets::Sheet(out,
                         {interval_columns, window_columns, name, request_columns, records, commits, state_columns});
  };
  switch (by) {
    case By::topic:
      return of_traffic(by_topic_columns, record_columns, {});
    case By::client:
      return of_traffic(by_client_columns, record_columns, commit_columns);
    case By::broker:
      return of_traffic(by_broker_columns, record_columns, commit_columns);
    case By::group:
      break;
  }
  return of_traffic(by_group_columns, {}, commit_columns);
}

/// Whether the zeros of these totals may only mean that the traffic is encrypted.
bool saw_only_tls(const sheets::FieldTree& totals) {
  const auto is_tls = [](const sheets::FieldTree& entry) { return entry["what"].text() == "tls"; };
  return totals["connections"].as<std::uint64_t>() == 0 && totals["requests"].as<std::uint64_t>() == 0 &&
         std::ranges::any_of(totals["notSeen"].items, is_tls);
}

}  // namespace

CsvLog::CsvLog(Output& out, By by) : csv_(out), sheet_(sheet_by(by, csv_)) {}

void CsvLog::add(const sheets::Description& rows) {
  const auto as_list = [&rows](FieldVisitor& visitor) {
    visitor.begin("rows", Nesting::list);
    rows(visitor);
    visitor.end(Nesting::list);
  };
  sheet_.read_rows(as_list, "rows", [this](sheets::FieldTree& row, const sheets::FieldTree& /*owner*/) {
    if (saw_only_tls(row)) {
      row.forget_zeros();
      std::erase_if(row.items, [](const sheets::FieldTree& rate) {
        return rate.type == FieldType::number && rate.as<double>() == 0;
      });
    }
    sheet_.add_row({&row});
  });
}

}  // namespace kparse::top
