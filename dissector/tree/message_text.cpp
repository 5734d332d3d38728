// SPDX-License-Identifier: GPL-2.0-or-later
#include "message_text.h"

#include <algorithm>
#include <cinttypes>
#include <string>

#include "body_values.h"
#include "error_place.h"
#include "items.h"
#include "listeners.h"
#include "record_filter.h"

namespace kparse::dissector {
namespace {

const char* plural(std::uint64_t count) noexcept { return count == 1 ? "" : "s"; }

/// Wireshark's errors skip destructors, so this is never destroyed.
std::string& empty_scratch_text() {
  static std::string& text = *new std::string;
  text.clear();
  return text;
}

/// " (payments-7, stock-0 and 3 more)"
void append_places(wmem_strbuf_t* line, const BodySummary::ErrorCount& error) {
  const std::size_t named = std::min<std::size_t>(error.place_count, error.places.size());
  constexpr std::size_t longest_place = 260;  // The longest topic has 249 bytes, and the partition must not be cut off.
  std::string& places = empty_scratch_text();
  for (std::size_t i = 0; i < named; ++i) {
    places += i == 0 ? " (" : ", ";
    append_info_text(places, error.places[i], longest_place);
  }
  wmem_strbuf_append(line, places.c_str());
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
      return "SASL token";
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
  InfoSource source = info_source(body);
  source.has_error = summary.errors[0].count > 0;
  // Beside an error, a healthy topic would look like the one that failed.
  source.omits_topics = summary.has_placed_error;
  std::string& info = empty_scratch_text();
  append_info(info, *body.message, source);
  wmem_strbuf_append(line, info.c_str());
  if (summary.has_records || summary.records.records > 0) append_records(line, summary.records);
  return wmem_strbuf_get_str(line);
}

const char* summary_of_token(const Pdu& p, Bytes token, packet_info* pinfo) {
  if (!*p.words->mechanism) return "";
  std::string& login = empty_scratch_text();
  append_login(login, p.words->mechanism, p.whole() ? token : Bytes{});
  return wmem_strdup_printf(pinfo->pool, " · %s", login.c_str());
}

}  // namespace kparse::dissector
