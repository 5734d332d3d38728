// SPDX-License-Identifier: GPL-2.0-or-later
#include "message_text.h"

#include <algorithm>
#include <cinttypes>
#include <cstring>

#include "body_values.h"
#include "error_place.h"
#include "items.h"
#include "listeners.h"
#include "record_filter.h"

namespace kparse::dissector {
namespace {

const char* plural(std::uint64_t count) noexcept { return count == 1 ? "" : "s"; }

/// " [0-2,5]"
void append_partitions(wmem_strbuf_t* line, BodySummary::Topic& topic) {
  const std::size_t count = topic.partition_count;
  if (count == 0) return;
  if (count > topic.partitions.size()) return wmem_strbuf_append_printf(line, " [%zu partitions]", count);
  auto& numbers = topic.partitions;
  std::sort(numbers.begin(), numbers.begin() + count);
  for (std::size_t first = 0, last = 0; first < count; first = ++last) {
    while (last + 1 < count && std::int64_t{numbers[last + 1]} - numbers[last] <= 1) ++last;
    wmem_strbuf_append_printf(line, first == 0 ? " [%d" : ",%d", numbers[first]);
    if (numbers[last] != numbers[first]) wmem_strbuf_append_printf(line, "-%d", numbers[last]);
  }
  wmem_strbuf_append_c(line, ']');
}

void append_topics(wmem_strbuf_t* line, BodySummary& summary) {
  const std::size_t named = std::min(summary.topic_count, summary.topics.size());
  for (std::size_t i = 0; i < named; ++i) {
    wmem_strbuf_append(line, i == 0 ? " · " : ", ");
    wmem_strbuf_append(line, summary.topics[i].name);
    append_partitions(line, summary.topics[i]);
  }
  if (const std::size_t more = summary.topic_count - named; more > 0)
    wmem_strbuf_append_printf(line, " and %zu more topic%s", more, plural(more));
}

/// " (payments-7, stock-0 and 3 more)"
void append_places(wmem_strbuf_t* line, const BodySummary::ErrorCount& error) {
  const std::size_t named = std::min<std::size_t>(error.place_count, error.places.size());
  for (std::size_t i = 0; i < named; ++i) wmem_strbuf_append_printf(line, i == 0 ? " (%s" : ", %s", error.places[i]);
  if (error.place_count > named) wmem_strbuf_append_printf(line, " and %zu more", error.place_count - named);
  wmem_strbuf_append_c(line, ')');
}

void append_errors(wmem_strbuf_t* line, const BodySummary& summary, packet_info* pinfo) {
  const char* separator = " · ";
  for (const BodySummary::ErrorCount& error : summary.errors) {
    if (error.count == 0) break;
    wmem_strbuf_append_printf(line, "%s%s", separator, text_of_error_code(error.code, pinfo));
    if (error.place_count > 0)
      append_places(line, error);
    else if (error.count > 1)
      wmem_strbuf_append_printf(line, " (%u times)", error.count);
    separator = ", ";
  }
  if (summary.other_errors > 0)
    wmem_strbuf_append_printf(line, " and %u other error%s", summary.other_errors, plural(summary.other_errors));
}

bool is_malformed(const Body& body) noexcept {
  if (body.error && !ends_with_capture(body)) return true;
  // Brokers refuse a null that the schema does not allow, although they send some themselves.
  return body.tree && body.message->kind == Kind::request &&
         std::ranges::any_of(body.tree->notes(),
                             [](const Note& note) { return note.rule == Note::Rule::nullNotAllowed; });
}

void append_records(wmem_strbuf_t* line, const RecordCount& count) {
  if (count.records > 0 || count.unreadable == 0)
    wmem_strbuf_append_printf(line, " · %" PRIu64 " record%s", count.records, plural(count.records));
  if (count.aborted > 0) wmem_strbuf_append_printf(line, " (%" PRIu64 " aborted)", count.aborted);
  if (count.filtered > 0)
    wmem_strbuf_append_printf(line, " (%" PRIu64 " hidden by %s)", count.filtered, record_filter_names());
  if (count.surplus > 0) wmem_strbuf_append_printf(line, " (%" PRIu64 " hidden by kparse.max_records)", count.surplus);
  if (count.unreadable > 0)
    wmem_strbuf_append_printf(line, " · %" PRIu64 " unreadable batch%s", count.unreadable,
                              count.unreadable == 1 ? "" : "es");
  if (count.bad_crc > 0)
    wmem_strbuf_append_printf(line, " · %" PRIu64 " bad CRC%s", count.bad_crc, plural(count.bad_crc));
}

}  // namespace

const char* api_name(const Pdu& p, packet_info* pinfo) {
  if (const Api* api = p.api()) return wmem_strndup(pinfo->pool, api->name.data(), api->name.size());
  return p.api_key < 0 ? "Unknown API" : wmem_strdup_printf(pinfo->pool, "API %d", p.api_key);
}

const char* title_of(const Pdu& p, packet_info* pinfo) {
  switch (p.kind) {
    case Pdu::Kind::request:
      if (!p.header_whole && p.api_key < 0) return "Request";
      return wmem_strdup_printf(pinfo->pool, "%s v%d Request", api_name(p, pinfo), p.request_version);
    case Pdu::Kind::response:
      if (p.matched) return wmem_strdup_printf(pinfo->pool, "%s v%d Response", api_name(p, pinfo), p.request_version);
      if (const Api* guess = p.guess >= 0 ? find_api(p.guess) : nullptr)
        return wmem_strdup_printf(pinfo->pool, "Response without request (%.*s?)", static_cast<int>(guess->name.size()),
                                  guess->name.data());
      return "Response without request";
    case Pdu::Kind::sasl:
      return *p.words->mechanism ? wmem_strdup_printf(pinfo->pool, "SASL token (%s)", p.words->mechanism)
                                 : "SASL token";
    case Pdu::Kind::gap:
      return wmem_strdup_printf(pinfo->pool, "%" PRIu64 " bytes %s", p.missing,
                                p.cut ? "cut by the snapshot length" : "not in this capture");
    case Pdu::Kind::skipped:
      return wmem_strdup_printf(pinfo->pool, "%" PRIu64 " bytes skipped to find the next message", p.missing);
  }
  return "";
}

const char* title_with_id(const Pdu& p, packet_info* pinfo) {
  const char* const title = title_of(p, pinfo);
  if (p.malformed_header()) return wmem_strdup_printf(pinfo->pool, "%s [Malformed]", title);
  const char* const cut = p.whole() ? "" : " [incomplete]";
  if ((p.kind != Pdu::Kind::request && p.kind != Pdu::Kind::response) || !p.header_whole)
    return wmem_strdup_printf(pinfo->pool, "%s%s", title, cut);
  if (!p.matched || p.latency_ns < 0)
    return wmem_strdup_printf(pinfo->pool, "%s (id %d)%s", title, p.correlation_id, cut);
  // Integers, because the GUI's locale would change the decimal point.
  const std::int64_t hundredths = (p.latency_ns / 1000 + 5) / 10;
  return wmem_strdup_printf(pinfo->pool, "%s (id %d, %" PRId64 ".%02d ms)%s", title, p.correlation_id, hundredths / 100,
                            static_cast<int>(hundredths % 100), cut);
}

const char* summary_of(std::span<const RecordSet> sets, packet_info* pinfo) {
  RecordCount count;
  for (const RecordSet& set : sets) count_records(set, record_options(), count);
  wmem_strbuf_t* const line = wmem_strbuf_new(pinfo->pool, "");
  if (!sets.empty()) append_records(line, count);
  return wmem_strbuf_get_str(line);
}

const char* summary_of(const Body& body, packet_info* pinfo) {
  BodySummary summary = summarise(body, pinfo);
  wmem_strbuf_t* const line = wmem_strbuf_new(pinfo->pool, "");
  if (is_malformed(body) || summary.records.malformed || summary.records.bad_crc > 0)
    wmem_strbuf_append(line, " [Malformed]");
  append_errors(line, summary, pinfo);
  const Pdu* const request = body.pdu->exchange ? body.pdu->exchange->request : nullptr;
  if (!summary.group && request && request->has_group) summary.group = text_for_item(request->words->group, pinfo);
  if (summary.group && *summary.group) wmem_strbuf_append_printf(line, " · group %s", summary.group);
  if (summary.group_count > 1) wmem_strbuf_append_printf(line, " and %zu more", summary.group_count - 1);
  // Beside an error, a healthy topic would look like the one that failed.
  if (!summary.has_placed_error) append_topics(line, summary);
  if (summary.has_records || summary.records.records > 0) append_records(line, summary.records);
  // tshark prints the Info column as it is, and names from a capture must not steer a terminal.
  char* const text = wmem_strbuf_finalize(line);
  std::replace_if(
      text, text + std::strlen(text), [](char c) { return g_ascii_iscntrl(c); }, '?');
  return text;
}

}  // namespace kparse::dissector
