// SPDX-License-Identifier: MIT
#include "analysis/pipeline/coverage.h"

#include "kparse/api_key.h"
#include "kparse/record_walk.h"
#include "protocol/decode/read_fields.h"

namespace kparse::analysis {
namespace {

// Not every command reads record batches, so KIP-82 draft messages are looked for here, in a sample of the Produce
// requests and Fetch responses: all of the first ones, then one in about a thousand messages. The drafts date from
// version 3 of both APIs, so fewer of the first ones are inspected when they are newer.
constexpr std::uint64_t first_samples = 128;
constexpr std::uint64_t first_samples_if_newer = 16;
constexpr int newest_draft_version = 3;
constexpr std::int32_t sample_distance = 1000;

struct DraftBatches : RecordSink {
  bool found = false;
  void end_batch(const Batch& batch, const Error& /*error*/) noexcept { found = found || batch.draft; }
};

}  // namespace

void Coverage::inspect(const ConversationInfo& connection, const Request& request) {
  selection_.request(request);
  const bool sampled = request.known && request.api_key == api_key::produce;
  if (sampled) look_for_drafts(connection, *request.api->request, request.version, request.body);
  schedule(sampled, request.version);
}

void Coverage::inspect(const ConversationInfo& connection, const Response& response) {
  selection_.response(response);
  const bool sampled = response.matched && response.known && response.api_key == api_key::fetch;
  if (sampled) look_for_drafts(connection, *response.api->response, response.version, response.body);
  schedule(sampled, response.version);
}

void Coverage::schedule(bool sampled, int version) noexcept {
  samples_ += sampled ? 1 : 0;
  const bool enough = samples_ >= (version <= newest_draft_version ? first_samples : first_samples_if_newer);
  skip_ = sampled && enough && !selection_.wants_messages() ? sample_distance : 0;
}

void Coverage::look_for_drafts(const ConversationInfo& connection, const Message& message, int version, Bytes body) {
  if (counts_.draft_messages || !selection_.criteria().connection(connection)) return;
  if (!record_programs_) record_programs_.emplace(interest_in_records());
  DraftBatches drafts;
  Scratch scratch;
  const Layout layout = layout_for(message, draft_body_version(message, version, body), body);
  (void)read_fields(record_programs_->require(layout), body, [&](const FieldValue& set) {
    read_records(set.bytes, {.verify_crc = false, .open = false}, scratch, drafts);
  });
  counts_.draft_messages = drafts.found;
}

void ConnectionCoverage::gap(const Gap& gap) noexcept {
  if (!totals_.selection_.criteria().time(gap.at)) return;
  lost_bytes_ += gap.bytes;
  if (gap.cut) cut_bytes_ += gap.bytes;
}

void ConnectionCoverage::outer_gap(std::uint64_t bytes, bool cut, const Stamp& at) noexcept {
  if (!totals_.selection_.criteria().time(at)) return;
  outer_lost_bytes_ += bytes;
  if (cut) outer_cut_bytes_ += bytes;
}

void ConnectionCoverage::other_protocol(const ConversationInfo& connection, std::string_view name) {
  if (totals_.selection_.criteria().connection(connection)) ++totals_.counts_.other_protocols[std::string(name)];
}

void ConnectionCoverage::close(const ConversationInfo& connection, const capture::Conn& tcp,
                               std::uint64_t unplaced_bytes) {
  totals_.selection_.close(connection);
  totals_.kafka_read_ = totals_.kafka_read_ || kafka_;
  count(connection, tcp, unplaced_bytes, totals_.counts_);
}

void ConnectionCoverage::count(const ConversationInfo& connection, const capture::Conn& tcp,
                               std::uint64_t unplaced_bytes, ConnectionCounts& counts) const {
  if (!totals_.selection_.criteria().connection(connection)) return;
  ++counts.all;
  if (connection.tls != nullptr && connection.tls->why() != TlsSealed::no) ++counts.encrypted[connection.tls->why()];
  if (!kafka_ && connection.tls == nullptr) {
    if (tcp.packets(1) == 0) ++counts.other_one_way;
    return;
  }
  counts.count_directions(tcp.packets(1) == 0, connection.client_direction);
  if (!kafka_ && connection.tls->opened()) return;
  const std::uint64_t lost = kafka_ ? lost_bytes_ : outer_lost_bytes_;
  counts.lost_bytes += lost;
  counts.cut_bytes += kafka_ ? cut_bytes_ : outer_cut_bytes_;
  if (lost > 0) ++counts.lossy;
  if (!kafka_) return;
  ++counts.kafka;
  if (requests_) ++counts.with_requests;
  counts.unplaced_bytes += unplaced_bytes;
}

}  // namespace kparse::analysis
