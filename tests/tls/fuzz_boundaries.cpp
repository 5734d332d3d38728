// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>

#include "fuzz.h"
#include "model/network/record_pattern.h"
#include "support.h"

namespace kparse::fuzz {
namespace {

void require(bool condition) {
  if (!condition) std::abort();
}

void estimate(const std::vector<TlsRecordSeen>& records) {
  model::RecordPattern pattern;
  for (TlsRecordSeen record : records) {
    record.first.time_ns = record.at.time_ns *= 20'000;
    pattern.add(record.direction == 0 ? Side::client : Side::server, record);
  }
  pattern.finish();
  const model::Estimate e = pattern.take(pattern.role(records.size() % 2 == 0));
  require(e.requests <= 2 * records.size() && e.latencies_ns.size() <= records.size());
  require(std::ranges::all_of(e.latencies_ns, [](std::int64_t ns) { return ns >= 0; }));
}

}  // namespace

// The first byte chooses the key log and the size of packets. Then pairs of bytes say what comes, and how much.
void boundaries(Bytes input) {
  if (input.empty()) return;
  // With keys of 256 bits, no time goes into the search for ChaCha20's record numbers.
  test::Peer peer({.suite = 0x1302});
  KeyLog log = test::log_of((input[0] & 1) != 0 ? peer.key_log() : "");
  const std::size_t packet = 1 + (input[0] >> 1) * std::size_t{12};
  test::Talk talk(log);
  std::array<std::size_t, 2> bytes{};
  for (const int side : {0, 1}) peer.traffic_keys(side);
  for (input = input.subspan(1); input.size() >= 2 && bytes[0] + bytes[1] < 100'000;) {
    const int side = input[0] & 1, step = input[0] >> 1 & 7;
    const std::size_t n = input[1];
    input = input.subspan(2);
    std::string sent;
    if (step == 0) {
      sent = text(input.first(std::min(n, input.size())));
      input = input.subspan(sent.size());
    } else if (step <= 4) {
      sent = peer.data(side, std::string(step == 4 ? n * 64 : n, 'k'));
      if (step == 3) sent.erase(0, sent.size() / 2);
    } else if (step == 5) {
      talk.lose(side, n + 1);
      bytes[side] += n + 1;
    } else if (step == 6) {
      peer.update_keys(side);
    } else {
      talk.stop_waiting();
    }
    for (std::size_t at = 0; at < sent.size(); at += packet) talk.send(side, sent.substr(at, packet));
    bytes[side] += sent.size();
  }
  talk.finish();
  require(!talk.waits());
  for (const std::string& plain : talk.inner) require(plain.find_first_not_of('k') == std::string::npos);
  // No two records have the same header.
  for (const TlsRecordSeen& record : talk.records) {
    require(bytes[record.direction] >= 5);
    bytes[record.direction] -= 5;
  }
  estimate(talk.records);
}

}  // namespace kparse::fuzz
