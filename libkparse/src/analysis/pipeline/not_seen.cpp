// SPDX-License-Identifier: MIT
#include "analysis/pipeline/not_seen.h"

#include <algorithm>
#include <string>
#include <utility>

#include "analysis/pipeline/capture_notes.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t encapsulations_named = 8;

// JSON (Not seen): Each entry has a `.what`, a `.count`, and a `.message` that explains it. These values of `.what`
// concern packets:
// - `"linkType"`, `"tunnel"` and `"malformedPackets"` count packets that are in an unsupported encapsulation, or
//   broken.
// - `"kernelDrops"` and `"analysisDrops"` count packets that a live capture dropped.
// - `"fragments"` counts datagrams with missing IP fragments.
void add_packets(const RunStats& s, std::vector<NotSeen>& list) {
  std::vector<std::pair<capture::Encapsulation, std::uint64_t>> unread(s.unread.begin(), s.unread.end());
  sort_rows(unread, [](const auto& a, const auto& b) { return a.second > b.second; });
  std::uint64_t malformed = s.undecodable;
  std::uint64_t unnamed = 0;
  for (std::size_t i = 0; i < unread.size(); ++i) {
    const auto& [what, n] = unread[i];
    const bool link_type = what.kind == capture::Encapsulation::Kind::link_type;
    if (link_type) malformed -= std::min(malformed, n);
    if (i >= encapsulations_named) {
      unnamed += n;
      continue;
    }
    list.push_back({link_type ? "linkType" : "tunnel", n,
                    format_text("{} of {}, which kparse does not read", plural(n, "packet"), text_of(what))});
  }
  if (unnamed > 0)
    list.push_back(
        {"tunnel", unnamed, plural(unnamed, "packet") + " of other link types and tunnels that are not read"});
  if (malformed > 0)
    list.push_back({"malformedPackets", malformed,
                    plural(malformed, "packet") + " with truncated or malformed link, IP or TCP headers"});
  if (const std::uint64_t n = s.drops.by_kernel; n > 0)
    list.push_back(
        {"kernelDrops", n, plural(n, "packet") + " that the kernel dropped (raise --buffer, or narrow --port)"});
  if (const std::uint64_t n = s.drops.by_analysis; n > 0)
    list.push_back(
        {"analysisDrops", n, plural(n, "packet") + " dropped because the analysis or its output was too slow"});
  if (const std::uint64_t n = s.incomplete_datagrams; n > 0)
    list.push_back({"fragments", n, plural(n, "IP datagram") + " with missing fragments"});
}

// JSON (Not seen): These values concern TCP:
// - `"acks"`, `"syns"` and `"fins"` mean that a filter removed these packets. The count is always 0.
// - `"clocks"` counts segments that were acknowledged before they were captured, as when the clocks differ.
void add_tcp(const capture::TcpStats& tcp, std::vector<NotSeen>& list) {
  if (tcp.filtered.acks)
    list.push_back({"acks", 0,
                    "TCP acknowledgements without data (check the capture filter), and so round trips, full windows "
                    "and most packet loss"});
  if (tcp.filtered.syns)
    list.push_back({"syns", 0, "SYN packets (check the capture filter), and so new and refused connections"});
  if (tcp.filtered.fins)
    list.push_back({"fins", 0, "FIN packets (check the capture filter), and so the ends of connections"});
  if (has_two_clocks(tcp))
    list.push_back({"clocks", tcp.early_acks,
                    format_text("true latencies and order: {} acknowledged before being captured, so the clocks of the "
                                "two directions differ by {} or more",
                                plural(tcp.early_acks, "segment was", "segments were"),
                                human_duration(static_cast<std::int64_t>(tcp.early_ack_ns / tcp.early_acks)))});
}

// JSON (Not seen): These values concern files:
// - `"unreadableFile"` and `"damagedFile"` have an entry for each file, so the count is always 1.
// - `"snaplen"` counts packets that the snapshot length truncated.
// - `"stopped"` means that a signal ended the reading. The count is always 0.
void add_files(const RunStats& s, std::vector<NotSeen>& list) {
  std::uint64_t cut = 0;
  std::vector<std::string> cut_files;
  for (const capture::FileInfo& f : s.inputs) {
    const std::string name = printable(f.name);
    if (!f.error.empty()) list.push_back({"unreadableFile", 1, name + ": not read: " + printable(f.error)});
    if (f.damage)
      list.push_back(
          {"damagedFile", 1, name + ": " + printable(text_of(*f.damage)) + "; the rest of the file was not read"});
    cut += f.snaplen_cut;
    if (f.snaplen_cut > 0) cut_files.push_back(name);
  }
  if (cut > 0)
    list.push_back(
        {"snaplen", cut,
         format_text("{} in {} truncated by the snapshot length (capture with tcpdump -s 0)", plural(cut, "packet"),
                     cut_files.size() == 1 ? cut_files[0] : plural(cut_files.size(), "file"))});
  if (s.stopped) list.push_back({"stopped", 0, "the rest of the input: reading was stopped"});
}

// JSON (Not seen): `"selected"`, `"redacted"` and `"redactedNames"` count files that `kparse extract` wrote.
// - A selection of messages gives only the lint findings that a single request or response proves, and the events
//   that a message states, such as `"throttled"`. An error code that other
//   messages would have explained is reported as KP-ERR-REFUSED or KP-ERR-DEGRADED.
// - A redacted copy gives everything that follows from times, sizes, offsets, names and error codes. `kparse trace`
//   matches its records only by offset, and a compressed batch is counted without its record headers.
// - If you read or merge an extract together with ordinary captures, its restrictions also apply to the incidents and
//   header values of those captures. All lint rules still run on them.
void add_extracts(const RunStats& s, std::vector<NotSeen>& list) {
  const auto add = [&](const char* what, bool capture::FileInfo::* mark, std::string_view sentence) {
    const auto n = static_cast<std::uint64_t>(std::ranges::count(s.inputs, true, mark));
    if (n == 0) return;
    const std::string files = s.inputs.size() == 1 ? "the capture"
                              : n == 1             ? printable(std::ranges::find(s.inputs, true, mark)->name)
                                                   : plural(n, "file");
    list.push_back({what, n, format_runtime(sentence, files)});
  };
  add("selected", &capture::FileInfo::selected,
      "the network, and the messages that kparse extract left out of {}: it is a selection with generated TCP packets. "
      "Counts are partial, and only what a single request or response proves is judged");
  add("redacted", &capture::FileInfo::redacted,
      "keys, values, header values, secrets and error messages, which kparse extract redacted in {}. Their filler is "
      "not judged, nor is compressed data or the layout of malformed messages");
  add("redactedNames", &capture::FileInfo::redacted_names,
      "the real names and addresses, which kparse extract replaced in {}");
}

std::string_view remedy(TlsSealed reason) noexcept {
  return reason == TlsSealed::noSecret || reason == TlsSealed::wrongSecret
             ? " (--keylog FILE decrypts those opened after key logging began)"
             : "";
}

// JSON (Not seen): These values concern connections. `--port`, `--host` and `--conversation` narrow their counts, but
// `--topic` does not, because the topic of lost bytes is unknown.
// - `"lost"` counts bytes of Kafka connections that are missing from the capture.
// - `"unreadBytes"` counts bytes of Kafka connections in which kparse could not find where the next message begins.
// - `"droppedBodies"` counts messages of which only the start was kept, because `--memory-budget` was spent.
// - `"requestsOnly"` and `"answersOnly"` count Kafka or TLS connections of which only the client's packets, or only the
//   server's, were captured.
// - `"oneDirection"` counts connections of an unknown protocol with packets in only one direction.
// - `"tls"` counts connections that were not fully decrypted, with one entry for each reason.
// - `"draftMessages"` means that the capture has records in the format of a [KIP-82 draft](../kip82.md). The count is
//   always 0. kparse searches only a sample for them, so it can miss a few.
void add_connections(const ConnectionCounts& c, std::vector<NotSeen>& list) {
  if (c.lost_bytes > 0) {
    std::string text = format_text("{} lost in {}", plural(c.lost_bytes, "byte"), plural(c.lossy, "connection"));
    if (c.cut_bytes > 0) text += format_text(", {} of them truncated by the snapshot length", human_count(c.cut_bytes));
    list.push_back({"lost", c.lost_bytes, std::move(text)});
  }
  if (const std::uint64_t n = c.unplaced_bytes; n > 0)
    list.push_back({"unreadBytes", n, plural(n, "byte") + " on Kafka connections where no message boundary was found"});
  if (const std::uint64_t n = c.dropped_bodies; n > 0)
    list.push_back(
        {"droppedBodies", n,
         format_text("the bodies of {}, dropped to save memory and counted as truncated (raise --memory-budget)",
                     plural(n, "large message"))});
  // A filter affects most connections, and the acknowledgements that it keeps make the other side's bytes count as
  // lost.
  std::uint64_t followed = c.kafka;
  for (const auto& [reason, n] : c.encrypted) followed += n;
  const std::uint64_t one_way = c.client_only + c.server_only;
  const bool filtered = one_way >= followed || (2 * one_way > followed && c.lossy > 0);
  const std::string_view hint =
      filtered ? "check the capture filter" : "the other side sent none, or they did not reach the capture";
  const auto one_direction = [&](const char* what, std::uint64_t n, std::string_view missing, std::string_view side) {
    if (n > 0)
      list.push_back({what, n,
                      format_text("{} on {}: only packets from {} were captured ({})", missing, plural(n, "connection"),
                                  side, hint)});
  };
  one_direction("requestsOnly", c.client_only, "responses", "the client");
  one_direction("answersOnly", c.server_only, "requests", "the server");
  // Responses without their requests may not be recognisable as Kafka. Beside Kafka traffic this would only be noise.
  if (c.kafka == 0) one_direction("oneDirection", c.other_one_way, "half of the traffic", "one side");
  for (const auto& [reason, n] : c.encrypted) {
    if (hides_data(reason))
      list.push_back(
          {"tls", n,
           format_text("the encrypted content of {}: {}{}", plural(n, "TLS connection"),
                       reason == TlsSealed::noSecret ? "no matching TLS secret" : reason_of(reason), remedy(reason))});
  }
  if (c.draft_messages)
    list.push_back({"draftMessages", 0,
                    "records in the format of a KIP-82 draft (report, records, dump and lint read them with "
                    "--draft-headers PROFILE)"});
}

// JSON (Not seen): `"unpairedTopics"` counts records that `--topic` skipped because their topic's name or id is
// unknown, although they might belong to the selected topic. They make `headers --require` inconclusive. They make
// `--fail-on` and `--fail-on-incident` inconclusive only if kparse also saw no record of the selected topic.
void add_skipped_records(const RunStats& s, std::vector<NotSeen>& list) {
  std::uint64_t records = 0;
  for (const auto& entry : s.skipped_records) records += entry.second;
  if (records == 0) return;
  const bool by_id = s.skipped_records.rbegin()->first.has_id;
  list.push_back({std::string(unpaired_topics), records,
                  format_text("{} that --topic may select, in {} known only by {} (--topic-ids FILE gives {})",
                              plural(records, "record"), plural(s.skipped_records.size(), "topic"),
                              by_id ? "id" : "name", by_id ? "names" : "ids")});
}

/// What there was instead of Kafka traffic.
std::string found_instead(const RunStats& s) {
  if (s.packets == 0) return "there are no packets";
  if (s.connections.all == 0) return "no TCP connection was found in " + plural(s.packets, "packet");
  std::string protocols;
  for (const auto& [name, n] : s.connections.other_protocols)
    protocols += format_text("{}{} {}", protocols.empty() ? " (" : ", ", human_count(n), name);
  return format_text("no Kafka message was found in {}{}{}", plural(s.connections.all, "TCP connection"), protocols,
                     protocols.empty() ? "" : ")");
}

}  // namespace

bool hides_data(TlsSealed reason) noexcept {
  return reason != TlsSealed::no && reason != TlsSealed::plainClient && reason != TlsSealed::noAnswer &&
         reason != TlsSealed::refused;
}

std::string batch_limit_advice(std::uint64_t over_limit) {
  return over_limit > 0 ? format_text(" (raise --max-batch or --max-ratio for {})", human_count(over_limit)) : "";
}

bool has_two_clocks(const capture::TcpStats& tcp) noexcept {
  constexpr std::uint64_t least_early_acks = 3;
  if (tcp.early_acks < least_early_acks) return false;
  // A host's queues often delay a few packets a little, and seldom for long. Two clocks affect many packets.
  constexpr std::uint64_t long_ns = 10'000'000, beyond_queues_ns = 1'000'000'000;
  const std::uint64_t lead_ns = tcp.early_ack_ns / tcp.early_acks, packets_for_each = lead_ns >= long_ns ? 500 : 50;
  return lead_ns >= beyond_queues_ns || tcp.early_acks >= tcp.packets / packets_for_each;
}

void explain(RunStats& stats) {
  stats.not_seen = stats.merged.missing;
  add_extracts(stats, stats.not_seen);
  add_connections(stats.connections, stats.not_seen);
  add_skipped_records(stats, stats.not_seen);
  add_packets(stats, stats.not_seen);
  add_tcp(stats.tcp, stats.not_seen);
  add_files(stats, stats.not_seen);
  stats.notes = list_capture_notes(stats);
  for (const std::string& sentence : stats.unmatched_names) stats.notes.push_back({sentence, true});
}

void warn_of_not_seen(const RunStats& summary, bool expects_kafka, DiagnosticHandler& diagnostics) {
  const std::string file = summary.inputs.size() == 1 ? summary.inputs[0].name : "";
  for (const NotSeen& entry : summary.not_seen) {
    const bool reported_while_reading = entry.what == "unreadableFile" || entry.what == "damagedFile";
    if (!reported_while_reading) diagnostics.warning(file, "not seen: " + entry.message);
  }
  for (const CaptureNote& note : summary.notes)
    if (note.warning) diagnostics.warning(file, note.message);
  for (const std::string& sentence : summary.unmatched) diagnostics.warning(file, sentence);
  if (expects_kafka && summary.analysed_nothing() && summary.unmatched.empty() && !read_nothing(summary))
    diagnostics.warning(file, "No Kafka traffic was read: " + found_instead(summary));
}

std::string_view nothing_analysed_line(const RunStats& summary) noexcept {
  return summary.unmatched.empty() ? "Nothing was analysed: no Kafka traffic was read."
                                   : "Nothing was analysed: the selection matches no Kafka traffic.";
}

}  // namespace kparse::analysis
