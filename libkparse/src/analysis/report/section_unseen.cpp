// SPDX-License-Identifier: MIT
// What the report can't know: said right at the top, so that nobody takes the numbers below for the whole.
#include <algorithm>
#include <set>

#include "analysis/common/phrases.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "analysis/render/human.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

/// The messages that lack bytes or their other half, apart from those that the edges of the capture have cut.
std::vector<std::string> partial_messages(const Seen& s, const Report::Edges& edges, bool with_unfinished = true) {
  std::vector<std::string> out;
  if (with_unfinished && s.incomplete > edges.truncated) out.push_back(plural(s.incomplete - edges.truncated, "truncated message"));
  if (s.responses > s.matched + edges.responses)
    out.push_back(plural(s.responses - s.matched - edges.responses, "response") + " without a request");
  if (with_unfinished && s.unanswered() > edges.requests)
    out.push_back(plural(s.unanswered() - edges.requests, "request") + " without a response");
  return out;
}

std::vector<std::string> of_the_streams(const Report& r) {
  const Seen& s = r.data.seen;
  std::vector<std::string> out;
  // If no byte is missing, a connection was closed with a message in flight, or the wait for a response is an event.
  const bool lacks_bytes = s.lost_bytes > 0 || s.one_way > 0;
  if (r.edges) out = partial_messages(s, *r.edges, lacks_bytes || r.least_rows == SIZE_MAX);
  if (const std::uint64_t resyncs = s.resyncs - std::min(s.resyncs, s.resyncs_at_start); resyncs > 0)
    out.push_back(format_text("resynchronized {}", resyncs == 1 ? "once" : human_count(resyncs) + " times"));
  const std::uint64_t broken = s.undecoded - std::min(s.undecoded, s.incomplete + s.unknown_frames);
  if (broken > 0) out.push_back(format_text("{} only partly decoded", plural(broken, "message")));
  if (s.unknown_frames > 0) out.push_back(format_text("{} with an API or version that kparse does not know", plural(s.unknown_frames, "message")));
  if (s.batches_redacted > 0)
    out.push_back(format_text("the records and headers of {}, which count by their batch header",
                              plural(s.batches_redacted, "redacted batch", "redacted batches")));
  if (s.batches_unread > 0)
    out.push_back(plural(s.batches_unread, "batch", "batches") + " not fully readable" + batch_limit_advice(s.batches_over_limit));
  if (s.unread_snapshot_bytes > 0) out.push_back(format_text("{} of metadata snapshots whose beginning is missing", human_bytes(s.unread_snapshot_bytes)));
  if (s.roles_guessed > 0) out.push_back(format_text("client and broker roles guessed for {}", plural(s.roles_guessed, "connection")));
  for (const TableLimit& t : r.full)
    // Lint skips the same batches, and its entry has only one of the two limits.
    if (!follows_budget(t) && !(s.batches_over_limit > 0 && t.name.ends_with("bytes of a batch"))) out.push_back(not_seen(t));
  return out;
}

/// Whether a server that got a ClientHello and left it without a response has completed no other handshake.
bool may_have_plaintext_listener(const Report& r) {
  std::set<std::string_view> silent, speaking;
  for (const auto& [key, row] : r.data.tls.by_key) {
    if (row.sealed.contains(TlsSealed::noAnswer) && !(r.edges && r.edges->unreached.contains(row.server)))
      silent.insert(row.server);
    if (row.version != 0) speaking.insert(row.server);
  }
  return !std::ranges::includes(speaking, silent);
}

std::vector<std::string> strange(const Report& r) {
  const Seen& s = r.data.seen;
  const capture::TcpStats& tcp = r.summary.tcp;
  std::vector<std::string> out;
  if (s.crc_bad > 0) out.push_back(format_text("{} with a wrong CRC", plural(s.crc_bad, "batch", "batches")));
  if (s.throttled > 0) out.push_back(plural(s.throttled, "throttled response"));
  if (tcp.conflicting_bytes > 0) out.push_back(format_text("{} retransmitted with different content", plural(tcp.conflicting_bytes, "byte")));
  std::map<TlsSealed, std::uint64_t> sealed;
  for (const auto& [key, row] : r.data.tls.by_key)
    for (const auto& [why, n] : row.sealed) sealed[why] += n;
  if (const auto found = sealed.find(TlsSealed::plainClient); found != sealed.end())
    out.push_back(format_text("{} on a TLS port", plural(found->second, "plaintext client")));
  if (const auto found = sealed.find(TlsSealed::noAnswer); found != sealed.end())
    out.push_back(format_text("{} that got no TLS response{}", plural(found->second, "TLS client"),
                              may_have_plaintext_listener(r) ? " (a plaintext listener?)" : ""));
  if (const auto found = sealed.find(TlsSealed::refused); found != sealed.end())
    out.push_back(plural(found->second, "failed TLS handshake"));
  if (s.proxied > 0) out.push_back(format_text("{} with a PROXY protocol header", plural(s.proxied, "connection")));
  std::uint64_t nameless = 0;
  for (const NamedTopic& t : r.topics) nameless += t.label.name.empty() && !t.label.id.empty();
  if (nameless > 0) out.push_back(format_text("{} known only by id (--topic-ids FILE gives names)", plural(nameless, "topic")));
  return out;
}

}  // namespace

void text_seen(Page& page, const Report& r) {
  std::vector<std::string> others;
  for (const auto& [what, n] : r.data.seen.others) {
    const std::uint64_t opened = what == "TLS" ? std::min(n, r.data.seen.tls_opened) : 0;
    if (n > opened) others.push_back(format_text("{} {}", human_count(n - opened), what == "TLS" ? "TLS (encrypted)" : printable(what)));
  }
  if (!others.empty()) page.items(0, "Not read as Kafka: ", others);
  const std::vector<std::string> odd = strange(r);
  if (!odd.empty()) page.items(0, "Note: ", odd);
  for (const CaptureNote& note : r.summary.notes) page.paragraph(note.message + ".", 6, "Note: ");
  if (const MergeFacts& merged = r.summary.merged; merged.parts > 1 || !merged.caveats.empty()) {
    page.line(0, "Merged from {}.", plural(merged.parts, "saved summary", "saved summaries"));
    for (const std::string& caveat : merged.caveats) page.paragraph(printable(caveat), 4, "  - ");
  }

  std::vector<std::string> missing;
  for (const NotSeen& entry : r.summary.not_seen) missing.push_back(entry.message);
  const std::vector<std::string> incomplete = of_the_streams(r);
  if (!missing.empty()) page.items(0, styled(Style::yellow, "Not seen:") + " ", missing);
  if (!incomplete.empty()) page.items(0, styled(Style::yellow, "Incomplete:") + " ", incomplete);
  const std::string full = beyond_budget(r.full);
  if (!full.empty()) page.paragraph(full, 2, styled(Style::yellow, "Incomplete:") + " ");
  const std::vector<std::string> partial = partial_messages(r.data.seen, {});
  const bool is_complete = missing.empty() && incomplete.empty() && full.empty() && r.data.seen.kafka_conversations > 0;
  if (!r.edges && !partial.empty()) {
    page.items(0, "Missing, or in flight at the start or the end: ", partial);
  } else if (is_complete && (!r.edges || r.least_rows == SIZE_MAX)) {
    page.line(0, Style::plain,
              !partial.empty() || r.data.seen.resyncs > 0
                  ? "The capture is complete, apart from requests in flight at the start or the end."
                  : "The capture is complete: no lost bytes, undecoded messages or missing responses.");
  }
}

}  // namespace kparse::analysis::report
