// SPDX-License-Identifier: MIT
#include "analysis/run/message_counter.h"

#include <utility>

#include "analysis/pipeline/not_seen.h"
#include "kparse/api_key.h"

namespace kparse::analysis {
namespace {

std::uint64_t hidden_bytes(const TlsInfo& tls) {
  return hides_data(tls.why()) ? tls.client.sealed + tls.server.sealed : 0;
}

}  // namespace

void MessageCounter::snapshot(Summary& summary) const {
  MessageCounts& counts = summary.message_counts.emplace(counts_);
  for (const auto& [number, tls] : open_tls_) counts.encrypted_bytes += hidden_bytes(*tls);
  counts.lost_bytes = summary.run.connections.lost_bytes;
  counts.cut_bytes = summary.run.connections.cut_bytes;
}

void MessageCounter::begin_request(const ConversationInfo& /*connection*/, const Request& request) {
  ++counts_.requests;
  if (!request.answer_expected) ++counts_.no_answer_due;
}

void MessageCounter::end_request(const ConversationInfo& /*connection*/, const Request& request, const Error& error) {
  count(request.frame, error, request.api_key == api_key::produce);
}

void MessageCounter::begin_response(const ConversationInfo& /*connection*/, const Response& response) {
  ++counts_.responses;
  if (!response.matched) return;
  ++counts_.matched;
  if (!response.expected && counts_.no_answer_due > 0) --counts_.no_answer_due;
}

void MessageCounter::end_response(const ConversationInfo& /*connection*/, const Response& response,
                                  const Error& error) {
  const bool fetch = response.api_key == api_key::fetch || response.api_key == api_key::share_fetch;
  count(response.frame, error, response.matched && fetch);
}

void MessageCounter::count(const Frame& frame, const Error& error, bool may_have_records) {
  const std::uint64_t bytes = frame.size + sizeof(std::int32_t);
  counts_.message_bytes += bytes;
  if (error) ++counts_.undecoded;
  // The cut may come before the first batch.
  const bool incomplete = may_have_records && !frame.whole();
  if (std::exchange(has_records_, false) || incomplete) counts_.record_message_bytes += bytes;
  if (incomplete) counts_.incomplete_record_message_bytes += bytes;
}

void MessageCounter::on_resync(const ConversationInfo& /*connection*/, Side /*side*/, std::uint64_t /*skipped*/) {
  ++counts_.resyncs;
}

void MessageCounter::on_other(const ConversationInfo& connection, Side /*side*/, std::string_view what, Stamp /*at*/) {
  if (connection.tls != nullptr && what == "TLS") open_tls_[connection.number] = connection.tls;
}

void MessageCounter::on_close(const ConversationInfo& connection, Stamp /*at*/) {
  if (connection.tls != nullptr && open_tls_.erase(connection.number) > 0)
    counts_.encrypted_bytes += hidden_bytes(*connection.tls);
}

}  // namespace kparse::analysis
