// SPDX-License-Identifier: MIT
#include "analysis/common/blind_spot.h"

#include <algorithm>

#include "analysis/pipeline/not_seen.h"
#include "base/support/extract_inputs.h"
#include "base/support/format.h"

namespace kparse::analysis {
namespace {

/// With this share of the bytes missing, so are the errors and offsets of many partitions.
constexpr double most_missing = 1.0 / 3;
constexpr const char* lacks_responses_text = "the capture lacks most responses";

std::optional<MessageCounts> counts_in(const Summary& summary) {
  return summary.traffic ? counts_of(*summary.traffic) : summary.message_counts;
}

const Summary& before_filters(const Summary& summary) {
  return summary.unselected.empty() ? summary : summary.unselected.front();
}

bool lacks_most_responses(const MessageCounts& counts) {
  return counts.matched < counts.requests / 2 - std::min(counts.requests / 2, counts.no_answer_due);
}

bool has_requests(const RunStats& run) { return !run.analysed_nothing() && run.connections.with_requests > 0; }

}  // namespace

report::EncryptedShare report::encrypted_share(const Traffic& traffic) {
  EncryptedShare share;
  for (const auto& [key, row] : traffic.tls.by_key) {
    std::uint64_t hidden = 0;
    for (const auto& [why, n] : row.sealed) hidden += hides_data(why) ? n : 0;
    share.connections += hidden;
    share.bytes += hidden > 0 ? row.sealed_bytes : 0;
  }
  for (const auto& [key, row] : traffic.servers.by_key) share.read_bytes += row.request_bytes + row.response_bytes;
  return share;
}

MessageCounts counts_of(const report::Traffic& traffic) {
  const report::Seen& seen = traffic.seen;
  const report::EncryptedShare share = report::encrypted_share(traffic);
  return {.requests = seen.requests,
          .responses = seen.responses,
          .matched = seen.matched,
          .no_answer_due = seen.no_answer_due,
          .undecoded = seen.undecoded,
          .resyncs = seen.resyncs,
          .lost_bytes = seen.lost_bytes,
          .cut_bytes = seen.cut_bytes,
          .message_bytes = share.read_bytes,
          .encrypted_bytes = share.bytes};
}

Losses losses_of(const MessageCounts& counts, std::uint64_t undelivered_bytes) {
  const auto cut = static_cast<double>(counts.cut_bytes);
  // The count of lost bytes has all three kinds.
  const double lost =
      std::max(static_cast<double>(counts.lost_bytes) - cut - static_cast<double>(undelivered_bytes), 0.0);
  const double seen = static_cast<double>(counts.encrypted_bytes) + static_cast<double>(counts.message_bytes);
  const double all = std::max({seen, cut, 1.0}) + lost;
  return {lost / all, cut / all};
}

std::string share_text(double share) { return format_text("about {:.0f} %", std::max(100 * share, 1.0)); }

std::string blind_spot(const RunStats& run, const std::optional<MessageCounts>& counts,
                       std::uint64_t undelivered_bytes) {
  if (!has_requests(run)) return "";
  if (extract_mark::of_inputs(run).selected) return "a selection by kparse extract lacks messages and the network";
  if (has_two_clocks(run.tcp)) return "the capture's two directions have different clocks";
  if (run.connections.dropped_bodies > 0) return "large messages exceeded --memory-budget";
  if (run.tcp.evicted > 0) return "open connections exceeded --memory-budget";
  if (!counts) return "";
  if (counts->encrypted_bytes > counts->message_bytes) return "most of the traffic stayed encrypted";
  if (const Losses losses = losses_of(*counts, undelivered_bytes); losses.dropped + losses.cut >= most_missing)
    return format_text("the capture lacks {} of the bytes", share_text(losses.dropped + losses.cut));
  if (lacks_most_responses(*counts)) return lacks_responses_text;
  const bool damaged = counts->undecoded + counts->resyncs > (counts->requests + counts->responses) / 4 ||
                       counts->matched < counts->responses / 2;
  return damaged ? "much of the traffic could not be decoded" : "";
}

std::string blind_spot(const Summary& summary, std::uint64_t undelivered_bytes) {
  std::string why = blind_spot(summary.run, counts_in(before_filters(summary)), undelivered_bytes);
  if (!why.empty() || summary.unselected.empty() || !has_requests(summary.run)) return why;
  const std::optional<MessageCounts> selected = counts_in(summary);
  return selected && lacks_most_responses(*selected) ? lacks_responses_text : "";
}

std::string blind_spot_in_batches(const Summary& summary) {
  // Under a filter, the selected batches may all be cut although most others are whole.
  for (const Summary* part : {&before_filters(summary), &summary}) {
    const std::optional<MessageCounts>& counts = part->message_counts;
    if (!counts || counts->cut_bytes == 0 || counts->record_message_bytes == 0) continue;
    const double share = static_cast<double>(counts->incomplete_record_message_bytes) /
                         static_cast<double>(counts->record_message_bytes);
    if (share >= most_missing)
      return format_text("the snapshot length cut the messages that hold {} of the records' bytes", share_text(share));
  }
  return "";
}

}  // namespace kparse::analysis
