// SPDX-License-Identifier: MIT
// Sizes are TLS length fields. TLS 1.3 adds 17 bytes to the content, or 33 from Java, which pads. TLS 1.2 with AES-GCM
// adds 24. Java and librdkafka write each buffer of a message as its own record, and other clients the whole message.
#include "model/network/record_pattern.h"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <utility>

namespace kparse::model {
namespace {

constexpr std::int64_t millisecond = 1'000'000, second = 1'000 * millisecond;
constexpr std::uint8_t handshake_type = 22, data_type = 23;
constexpr std::uint16_t full_record = 16'384;
constexpr std::uint64_t least_requests = 4;
constexpr std::size_t max_gathered = 256;

bool is_any(std::uint16_t size, std::initializer_list<int> sizes) noexcept {
  return std::ranges::find(sizes, size) != sizes.end();
}

bool is_alert(std::uint16_t size) noexcept { return is_any(size, {19, 35}); }
bool is_finished(std::uint16_t size) noexcept { return is_any(size, {53, 69, 85}); }
/// In a flexible Produce or Fetch message, three empty lists of tagged fields follow the last records.
bool is_java_end(std::uint16_t size) noexcept { return is_any(size, {20, 27, 36}); }
/// A broker pads, or uses TLS 1.2.
bool is_broker_end(std::uint16_t size) noexcept { return is_any(size, {27, 36}); }
/// The same, after the last record's header count.
bool is_librdkafka_end(std::uint16_t size) noexcept { return is_any(size, {21, 28}); }
/// What a further partition adds to a Produce response, since version 5.
bool is_partition_step(int bytes) noexcept { return bytes % 30 == 0 || bytes % 33 == 0 || bytes % 36 == 0; }
/// Responses of 14 and 16 bytes.
bool is_heartbeat(std::uint16_t size) noexcept { return is_any(size, {38, 40, 47, 49}); }
/// Responses of 21 and 22 bytes.
bool is_empty_fetch(std::uint16_t size) noexcept { return is_any(size, {45, 46, 54, 55}); }

}  // namespace

bool RecordPattern::is_handshake(Side from, const TlsRecordSeen& record) noexcept {
  if (record.type == handshake_type && phase_ != Phase::tls12) {
    // Only in TLS 1.2 does the client send a handshake record that is too small for a hello: its Finished.
    constexpr std::uint16_t largest_finished = 96;
    phase_ = from == Side::client && record.size <= largest_finished ? Phase::tls12 : Phase::hellos;
  }
  if (record.type != data_type) return true;
  if (phase_ == Phase::hellos || phase_ == Phase::client_flight) {
    if (from == Side::client) phase_ = is_finished(record.size) ? Phase::ticket : Phase::client_flight;
    if (from == Side::server && phase_ == Phase::client_flight) phase_ = Phase::data;
    return true;
  }
  if (is_alert(record.size)) return true;
  if (phase_ != Phase::ticket || from == Side::client) return false;
  // Go asks for no ticket, so after a request this may be its response. If it is not, the pairing drops it.
  phase_ = Phase::data;
  return all_.turns == 0;
}

RecordPattern::Step RecordPattern::add(Side from, const TlsRecordSeen& record) {
  if (is_handshake(from, record)) return {};
  if (record.after_gap && last_ns_ != 0) {
    ++all_.gaps;
    pairing_.lose_count();
    turn_ = {};
    last_ns_ = record.first.time_ns;
  }
  const Step step = from == Side::client ? add_from_client(record) : add_from_server(record);
  last_ns_ = record.at.time_ns;
  return step;
}

/// 0 if the client seems to write whole requests.
std::uint16_t RecordPattern::produce_end() const noexcept {
  const std::uint16_t size = signs_.smallest_request;
  return is_java_end(size) || is_librdkafka_end(size) ? size : 0;
}

void RecordPattern::end_request(std::int64_t time_ns, bool doubtful) {
  in_request_ = false;
  parts_ = 0;
  ++all_.requests;
  all_.doubtful += doubtful ? 1 : 0;
  if (expects_responses()) pairing_.request_ends(time_ns);
}

RecordPattern::Step RecordPattern::add_from_client(const TlsRecordSeen& record) {
  // librdkafka ends some requests with their last values, so the next header has to show the end.
  if (in_request_ && is_librdkafka_end(produce_end()) && std::abs(record.size - header_size_) <= 3)
    end_request(turn_.client_records > 0 ? turn_.sent_ns : last_ns_, true);
  if (std::exchange(after_end_, record.size == produce_end()) && record.size >= 100 && record.size <= 200)
    header_size_ = std::min<std::uint16_t>(header_size_, record.size);
  if (turn_.server_records > 0) {
    if (!in_request_) pairing_.client_resumes(record.first.time_ns - last_ns_);
    end_turn(&record);
  }
  const bool first = ++turn_.client_records == 1;
  if (first) {
    ++all_.turns;
    turn_.first_request = record.size;
    turn_.begun_ns = record.first.time_ns;
  }
  turn_.sent_ns = record.at.time_ns;
  signs_.client_bytes += record.size;
  ++parts_;
  const std::uint16_t earlier_end = produce_end();
  signs_.smallest_request = std::min(signs_.smallest_request, record.size);
  if (produce_end() != earlier_end) {
    // The turn's earlier records were parts of this request.
    const std::uint64_t parts = pairing_.take_back(turn_.client_records - 1);
    all_.requests -= std::min(parts, all_.requests - taken_.requests);
    all_.doubtful -= std::min(parts, all_.doubtful - taken_.doubtful);
  }
  if (record.size == produce_end()) {
    signs_.produce_ends += parts_ > 2 ? 1 : 0;  // A header, records and the end.
    end_request(record.at.time_ns, !is_java_end(record.size));
  } else if (produce_end() != 0 || record.size >= full_record) {
    in_request_ = true;
  } else {
    // Records that follow each other at once may be parts of one request.
    end_request(record.at.time_ns, !in_request_ && record.first.time_ns - last_ns_ < millisecond);
  }
  return {.request = first};
}

RecordPattern::Step RecordPattern::add_from_server(const TlsRecordSeen& record) {
  constexpr std::uint16_t least_batch = 110;
  Step step;
  const bool first = ++turn_.server_records == 1;
  step.service_ns = last_ns_ != 0 ? std::max<std::int64_t>(0, record.first.time_ns - last_ns_) : 0;
  step.has_records = !first && record.size >= least_batch && !std::exchange(turn_.has_records, true);
  step.response = last_ns_ != 0 && (first || (record.size < full_record && signs_.fetch_ends == 0));
  // The parts of a Fetch response differ in size. librdkafka asks for the offsets of all partitions singly and at once.
  turn_.uniform = first || (turn_.uniform && record.size == last_response_ && record.size < full_record);
  if (!first && turn_.uniform && all_.requests > all_.turns + all_.pipelined) ++all_.pipelined;
  if (const int step_size = record.size - std::exchange(last_response_, record.size); step_size != 0) {
    ++signs_.size_changes;
    signs_.partition_steps += is_partition_step(step_size) ? 1 : 0;
  }
  signs_.server_bytes += record.size;
  signs_.smallest_response = std::min(signs_.smallest_response, record.size);
  if (first)
    usual_wait_ns_ = std::max(usual_wait_ns_, std::min(step.service_ns, std::exchange(last_wait_ns_, step.service_ns)));
  if (record.size >= full_record || all_.turns == 0) return step;
  ++all_.responses;
  // Requests without records have no mark at their end.
  if (in_request_ && pairing_.in_flight() == 0) end_request(turn_.sent_ns, false);
  pairing_.response_ends(record.at.time_ns, step.service_ns);
  return step;
}

void RecordPattern::end_turn(const TlsRecordSeen* next) {
  const Turn turn = std::exchange(turn_, {});
  if (turn.client_records == 0 || turn.server_records == 0) return;
  const std::int64_t latency_ns = std::max<std::int64_t>(0, last_ns_ - turn.sent_ns);
  turn_latencies_ns_.push_back(latency_ns);
  const bool single = turn.server_records == 1;
  const bool late = latency_ns >= 90 * millisecond;
  // An HTTP response may end in a body of the same size, but it comes at once and has only its header before that.
  const bool fetch_end = is_broker_end(last_response_) && (late || turn.server_records > 2);
  if (single ? late && is_empty_fetch(last_response_) : fetch_end) {
    ++signs_.fetch_ends;
  } else if (turn.client_records == 1 && turn.first_request < full_record &&
             (!single || (late && next != nullptr && next->first.time_ns - last_ns_ < latency_ns / 4))) {
    ++signs_.polls;
  }
  if (single && is_heartbeat(last_response_)) {
    const std::int64_t pause_ns = turn.begun_ns - std::exchange(heartbeat_ns_, turn.begun_ns);
    const std::int64_t change_ns = std::abs(pause_ns - std::exchange(heartbeat_pause_ns_, pause_ns));
    signs_.heartbeats += pause_ns >= 90 * millisecond ? 1 : 0;
    signs_.regular_heartbeats += pause_ns >= second && change_ns < pause_ns / 10 ? 1 : 0;
  }
  // The heartbeats of the consumer protocol (KIP-848) have no size of their own.
  const std::int64_t interval_ns = turn.begun_ns - periodic_ns_;
  const bool again = turn.first_request == periodic_size_;
  if (!again && interval_ns < 6 * second) return;
  const bool in_time = again && std::abs(interval_ns - 5 * second) < second / 4;
  signs_.periodic = in_time ? signs_.periodic + 1 : 0;
  periodic_size_ = turn.first_request;
  periodic_ns_ = in_time || !again ? turn.begun_ns : 0;
  if (periodic_ns_ == 0) periodic_size_ = 0;
}

void RecordPattern::finish() {
  end_turn(nullptr);
  pairing_.finish();
}

bool RecordPattern::expects_responses() const noexcept {
  return all_.requests < 8 || all_.responses > all_.requests / 8 || all_.responses > 64 + all_.requests / 100;
}

bool RecordPattern::is_kafka() const noexcept {
  return (signs_.fetch_ends >= 3 && signs_.fetch_ends >= all_.turns / 2) ||
         (signs_.size_changes >= 16 && signs_.partition_steps >= signs_.size_changes * 3 / 4 && sends_more()) ||
         (signs_.produce_ends >= least_requests && signs_.produce_ends >= all_.requests / 2 &&
          signs_.smallest_response >= 45);
}

ClientRole RecordPattern::role(bool known_broker) const noexcept {
  if (all_.gaps > 4 && all_.gaps > all_.turns / 4 && !is_kafka()) return ClientRole::unknown;
  known_broker = known_broker || is_kafka();
  if (!expects_responses()) return known_broker ? ClientRole::producer : ClientRole::unknown;
  if (all_.turns < least_requests && (all_.responses < least_requests || all_.requests < least_requests))
    return ClientRole::idle;
  // Requests for Metadata and offsets come before the first Fetch.
  if (signs_.fetch_ends >= 2 && signs_.fetch_ends >= all_.turns / 4) return ClientRole::consumer;
  if (known_broker ? signs_.heartbeats >= 2 : signs_.regular_heartbeats >= 2) return ClientRole::group;
  if (signs_.produce_ends >= 2 && sends_more() && known_broker) return ClientRole::producer;
  const bool small_requests = signs_.client_bytes < 4'096 * all_.turns;
  const bool one_at_a_time = all_.requests <= all_.turns + all_.turns / 10;
  if (signs_.polls > all_.turns * 3 / 4 && small_requests && one_at_a_time &&
      signs_.client_bytes < 2 * signs_.server_bytes)
    return known_broker ? ClientRole::consumer : ClientRole::unknown;
  if (known_broker && signs_.periodic >= 3 && small_requests) return ClientRole::group;
  // A Produce response for one partition has 45 to 110 bytes, which is less than the headers of most HTTP responses.
  const bool like_produce = signs_.smallest_response >= 45 + 17 && signs_.smallest_response <= 110 + 33;
  return sends_more() && (known_broker || like_produce) ? ClientRole::producer : ClientRole::unknown;
}

bool RecordPattern::shows_produce() const noexcept {
  constexpr std::uint16_t least_response = 45 + 17;
  return signs_.produce_ends >= 2 ||
         (signs_.smallest_response >= least_response && signs_.client_bytes > 2 * signs_.server_bytes);
}

bool RecordPattern::is_full() const noexcept {
  return turn_latencies_ns_.size() >= max_gathered || pairing_.latencies_ns.size() >= max_gathered;
}

Estimate RecordPattern::take(ClientRole role) {
  const Counts before = std::exchange(taken_, all_);
  const std::uint64_t turns = all_.turns - before.turns, responses = all_.responses - before.responses;
  std::vector<std::int64_t> by_turns = std::exchange(turn_latencies_ns_, {});
  Estimate e{.role = role,
             .requests = responses,
             .unpaired = std::exchange(pairing_.unpaired, 0),
             .latencies_ns = std::exchange(pairing_.latencies_ns, {})};
  if (!expects_responses()) {
    e = {.role = role,
         .requests = all_.requests - before.requests,
         .uncounted = all_.doubtful - before.doubtful,
         .latencies_ns = {}};
  } else if (role == ClientRole::consumer) {
    const std::uint64_t others = all_.pipelined - before.pipelined;
    e = {.role = role, .requests = turns + others, .unpaired = others, .latencies_ns = std::move(by_turns)};
  } else if (role == ClientRole::group && responses <= turns + turns / 5) {
    e = {.role = role,
         .requests = std::min(responses, all_.requests - before.requests),
         .latencies_ns = std::move(by_turns)};
  } else if (role == ClientRole::idle) {
    e.requests = turns;
  }
  e.uncounted += all_.gaps - before.gaps;
  // Consumers are counted differently from all others.
  if (before.turns > 0 && taken_as_consumer_ != (role == ClientRole::consumer))
    e.unpaired = e.uncounted = taken_requests_ + e.requests;
  taken_as_consumer_ = role == ClientRole::consumer;
  taken_requests_ += e.requests;
  return e;
}

}  // namespace kparse::model
