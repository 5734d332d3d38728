// SPDX-License-Identifier: MIT
// The inputs, what was seen of them, and what was not.
#include <algorithm>
#include <map>
#include <set>

#include "analysis/pipeline/not_seen.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

std::uint64_t tls_conversations(const Seen& s) {
  const auto tls = s.others.find("TLS");
  return tls == s.others.end() ? 0 : tls->second;
}

/// "02:46:31" where the day is that of `from`.
std::string until(std::int64_t from, std::int64_t to) {
  const std::string a = human_time(from), b = human_time(to);
  return b.substr(0, 10) == a.substr(0, 10) ? b.substr(11, 8) : b.substr(0, 19);
}

std::string span_of(const std::vector<capture::FileInfo>& inputs) {
  std::optional<std::int64_t> first, last;
  for (const capture::FileInfo& f : inputs) {
    if (f.first_time && (!first || *f.first_time < *first)) first = f.first_time;
    if (f.last_time && (!last || *f.last_time > *last)) last = f.last_time;
  }
  if (!first || !last) return {};
  if (*first == *last) return human_time(*first).substr(0, 19) + " UTC";
  return format_text("{} – {} UTC ({})", human_time(*first).substr(0, 19), until(*first, *last), human_duration(*last - *first));
}

/// Brokers by their ids; where an id is missing, addresses, of which a broker may have several.
std::string brokers_shown(const Report& r) {
  std::size_t brokers = 0, addresses = 0, controllers = 0;
  bool all = true;
  for (const Node& node : r.nodes.all) {
    const auto used = std::ranges::count_if(node.addresses, [&](const std::string& a) { return r.nodes.at(a).traffic != nullptr; });
    if (used == 0) continue;
    ++(node.controller ? controllers : brokers);
    if (node.controller) continue;
    addresses += static_cast<std::size_t>(used);
    all = all && node.id;
  }
  if (addresses == 0 && controllers > 0) return plural(controllers, "controller");
  return (all ? plural(brokers, "broker") : plural(addresses, "broker address", "broker addresses")) +
         (controllers > 0 ? ", " + plural(controllers, "controller") : "");
}

/// Encrypted connections may well be Kafka.
std::string without_kafka(const Report& r) {
  const Seen& s = r.data.seen;
  const std::uint64_t all = std::max(r.summary.tcp.conversations, s.conversations);
  const std::uint64_t encrypted = tls_conversations(s) - std::min(tls_conversations(s), s.tls_opened);
  if (all == 0) return "No TCP connections";
  if (encrypted == 0) return plural(all, "TCP connection") + ", no Kafka traffic found";
  return format_text("{}, {} encrypted with TLS: no Kafka traffic could be read", plural(all, "TCP connection"), human_count(encrypted));
}

}  // namespace

void describe_inputs(Fields& f, const Report& r) {
  f.rows("inputs", r.summary.inputs, [&](const capture::FileInfo& file) {
    f.text("file", file.name);
    f.text_or_null("format", file.format);
    f.count("packets", file.packets);
    f.bytes("bytes", file.bytes);
    f.bytes("wireBytes", file.wire_bytes);
    f.time("firstTime", file.first_time.value_or(0), file.first_time.has_value());
    f.time("lastTime", file.last_time.value_or(0), file.last_time.has_value());
    f.count("snaplenCut", file.snaplen_cut);
    f.text_or_null("damaged", file.damage ? capture::text_of(*file.damage) : "");
    if (!file.error.empty()) f.text("error", file.error);
  });
}

// JSON (totals object): This is the member `seen`.
// - `unanswered` excludes requests with acks=0.
// - `undecoded` includes `incomplete`, and `unknown` counts messages that are newer than kparse.
// - `lostBytes` includes `cutBytes`, which the snapshot length removed.
// - `uncompressedBytes` covers only compressed batches.
// - `notSeen` lists [what was not seen](#not-seen).
// - Each entry of `limits` has the `name` of a table that became full, its `limit`, the unit `of` that limit, and
//   `leftOut`.
// JSON (report, merged): `parts` is the number of merged summaries, and `caveats` say what may differ from a single
// run.
void describe_seen(Fields& f, const Report& r) {
  const Seen& s = r.data.seen;
  f.object("seen", [&] {
    f.count("packets", r.summary.packets);
    f.count("duplicatePackets", r.summary.tcp.duplicate_packets);
    f.count("conversations", std::max(r.summary.tcp.conversations, s.conversations));
    f.count("kafkaConversations", s.kafka_conversations);
    f.count("tlsConversations", tls_conversations(s));
    f.count("tlsOpened", s.tls_opened);
    f.counts("otherConversations", s.others, std::identity());
    f.count("requests", s.requests);
    f.count("responses", s.responses);
    f.count("matched", s.matched);
    f.count("unanswered", s.unanswered());
    f.count("orphanResponses", s.responses - s.matched);
    f.count("undecoded", s.undecoded);
    f.count("incomplete", s.incomplete);
    f.count("unknown", s.unknown);
    f.count("saslTokens", s.sasl_tokens);
    f.bytes("lostBytes", s.lost_bytes);
    f.bytes("cutBytes", s.cut_bytes);
    f.count("resyncs", s.resyncs);
    f.count("oneWay", s.one_way);
    f.count("roleGuessed", s.roles_guessed);
    f.count("throttled", s.throttled);
    f.count("batches", s.batches);
    f.count("batchesUnread", s.batches_unread);
    f.count("batchesRedacted", s.batches_redacted);
    f.count("records", s.records);
    f.count("recordsProduced", s.records_produced);
    f.count("recordsFetched", s.records_fetched);
    f.count("controlRecords", s.control_records);
    f.count("headers", s.headers);
    f.count("crcBad", s.crc_bad);
    f.bytes("keyBytes", s.key_bytes);
    f.bytes("valueBytes", s.value_bytes);
    f.bytes("headerBytes", s.header_bytes);
    f.bytes("compressedBytes", s.compressed_bytes);
    f.bytes("uncompressedBytes", s.uncompressed_bytes);
    f.bytes("unreadSnapshotBytes", s.unread_snapshot_bytes);
    f.bytes("retransmittedBytes", r.summary.tcp.retransmitted_bytes);
    f.bytes("conflictingBytes", r.summary.tcp.conflicting_bytes);
    f.count("strayPackets", r.summary.tcp.stray_packets);
    f.count("ignoredResets", r.summary.tcp.ignored_resets);
    f.count("translatedConnections", r.summary.streams.paths.translated_connections);
    f.count("proxyConnections", r.summary.streams.paths.repeated.connections);
    f.count("proxyRequests", r.summary.streams.paths.repeated.requests);
    f.count("outOfOrder", r.summary.streams.steps_back);
    f.count("packetsNotTcp", r.summary.not_tcp);
    f.count("packetsUndecodable", r.summary.undecodable);
    f.each("notes", Nesting::list, r.summary.notes, [&](const CaptureNote& note) { f.text({}, note.message); });
    f.flag("stopped", r.summary.stopped);
    f.rows("notSeen", r.summary.not_seen, [&](const NotSeen& entry) {
      f.text("what", entry.what);
      f.count("count", entry.count);
      f.text("message", entry.message);
    });
    f.texts("unmatched", r.summary.unmatched);
    f.rows("limits", r.full, [&](const TableLimit& t) {
      f.text("name", t.name);
      f.count("limit", t.limit);
      f.count("leftOut", t.left_out);
      f.text("of", unit_of(t));
    });
  });
  if (r.summary.merged.parts == 0) return;
  f.object("merged", [&] {
    f.count("parts", r.summary.merged.parts);
    f.texts("caveats", r.summary.merged.caveats);
  });
}

std::string inputs_line(const Report& r) {
  const auto& inputs = r.summary.inputs;
  std::uint64_t bytes = 0;
  for (const capture::FileInfo& f : inputs) bytes += f.bytes;
  std::string line = styled(Style::bold, files_shown(inputs)) + ": ";
  if (inputs.size() > 1) line += format_text("{} files, ", inputs.size());
  line += format_text("{}, {}", human_bytes(bytes), plural(r.summary.packets, "packet"));
  if (const std::string span = span_of(inputs); !span.empty()) line += ", " + span;
  return line;
}

void text_totals(Page& page, const Report& r) {
  for (const std::string& sentence : r.summary.unmatched) page.line(0, Style::yellow, sentence);
  if (!r.summary.unmatched.empty()) return;

  const Seen& s = r.data.seen;
  const std::uint64_t clients = distinct_clients(r);
  std::string line = plural(s.kafka_conversations, "Kafka connection");
  if (s.kafka_conversations == 0) {
    line = without_kafka(r);
  } else {
    line += format_text(", {}{}, {}{}", r.data.clients.left_out > 0 ? "at least " : "", plural(clients, "client"),
                        r.data.servers.left_out > 0 ? "at least " : "", brokers_shown(r));
    line += format_text(", {}, {}", plural(s.requests, "request"), plural(s.responses, "response"));
    if (s.records > 0) line += format_text(", {}", plural(s.records, "record"));
  }
  page.line(0, "{}", line);
  if (const EncryptedShare hidden = encrypted_share(r.data); hidden.bytes > 0 && s.kafka_conversations > 0)
    page.line(0, Style::yellow,
              format_text("Still encrypted: {} of the traffic ({} on {})", human_share(hidden.bytes, hidden.bytes + hidden.read_bytes),
                          human_bytes(hidden.bytes), plural(hidden.connections, "TLS connection")));
}

}  // namespace kparse::analysis::report
