// SPDX-License-Identifier: GPL-2.0-or-later
// Statistics > Kafka (kparse) Record Headers, `-z kparse_headers,tree`: the records that have each header, by topic
// and direction.
#include <algorithm>
#include <vector>

#include "draft_items.h"
#include "items.h"
#include "kparse/record_walk.h"
#include "listeners.h"
#include "no_memory.h"

namespace kparse::dissector {
namespace {

struct HeaderCounter : RecordSink {
  stats_tree* statistics = nullptr;
  packet_info* pinfo = nullptr;
  const char *topic = "", *direction = "";

  void count(const char* name, int parent) const {
    const int header = tick_stat_node(statistics, name, parent, TRUE);
    tick_stat_node(statistics, direction, tick_stat_node(statistics, topic, header, TRUE), FALSE);
  }

  void record(const Batch& batch, const Record& r) const {
    if (batch.control) return;
    const int records = tick_stat_node(statistics, "Records", 0, TRUE);
    if (r.header_count == 0) count("(no headers)", records);
    static std::vector<std::string_view>& names = *new std::vector<std::string_view>;
    names.clear();
    HeaderReader reader(r);
    for (RecordHeader header; reader.next(header);) names.push_back(header.name);
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
    for (const std::string_view name : names) {
      const std::string_view registered = batch.draft ? draft_reader()->key_name(name) : std::string_view{};
      const char* const shown = name.empty() ? "(empty name)" : one_line(name, pinfo);
      count(registered.empty() ? shown
                               : wmem_strdup_printf(pinfo->pool, "%s (%s)", shown, text_for_item(registered, pinfo)),
            records);
    }
  }

  void end_batch(const Batch&, const Error& error) const {
    if (error) tick_stat_node(statistics, "Batches that could not be read", 0, FALSE);
  }
};

void count_header_names(void* with, const RecordSet& set) {
  auto& counter = *static_cast<HeaderCounter*>(with);
  counter.topic = one_line(topic_label(set, counter.pinfo), counter.pinfo);
  const Exchange* const exchange = set.message->exchange;
  const bool by_follower = exchange != nullptr && exchange->by_follower.value_or(false);
  counter.direction = set.produced() ? "produced" : by_follower ? "replicated" : "fetched";
  read_records(set.bytes, record_options(), listener_scratch(), counter);
}

tap_packet_status count_headers_of(stats_tree* statistics, packet_info* pinfo, epan_dissect_t*, const void* data,
                                   tap_flags_t) {
  const auto& tap = *static_cast<const FrameTap*>(data);
  if (!tap.body.message || !carries_record_sets(tap.pdu->api_key)) return TAP_PACKET_DONT_REDRAW;
  if (!counts_for(statistics, *tap.pdu, pinfo)) return TAP_PACKET_DONT_REDRAW;
  HeaderCounter counter;
  counter.statistics = statistics;
  counter.pinfo = pinfo;
  visit_record_sets(decoded(tap), &counter, count_header_names);
  return TAP_PACKET_REDRAW;
}

void reset_statistics(stats_tree* statistics) noexcept { begin_counting(statistics); }

}  // namespace

void register_header_statistics() {
  constexpr guint most_first = (ST_SORT_COL_COUNT << ST_FLG_SRTCOL_SHIFT) | ST_FLG_SORT_DESC;
  stats_tree_register_plugin("kparse", "kparse_headers", "Kafka (kparse) Record Headers", most_first,
                             guarded<count_headers_of>, reset_statistics, reset_statistics);
}

}  // namespace kparse::dissector
