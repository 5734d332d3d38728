// SPDX-License-Identifier: MIT
// The fuzz targets of kparse proxy.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "input.h"
#include "proxy/conform/judge.h"
#include "proxy/java_store.h"
#include "proxy/properties.h"
#include "proxy/relay.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

/// Counts the payload bytes that each side has sent.
struct CountedPackets final : cli::PacketSink {
  std::array<std::size_t, 2> payload{};

  void add(const capture::Packet& packet, std::string_view /*comment*/) override {
    const Bytes tcp = packet.data.subspan(20);
    payload.at(tcp[1] - 1U) += tcp.size() - (tcp[12] >> 4U) * 4U;
  }
  void note(std::string_view message) override { KPARSE_HOLDS(!message.empty()); }
};

std::vector<proxy::FaultRule> chosen_fault_rules(unsigned choice) {
  static constexpr std::array texts = {"error=6",
                                       "topic=t,partition=0,error=3",
                                       "every=2,refuse=6",
                                       "refuse=35",
                                       "delay=2s",
                                       "throttle=1s",
                                       "nth=3,cut",
                                       "nth=4,cut=request",
                                       "nth=3,blackhole",
                                       "nth=4,blackhole=request",
                                       "api=Fetch,max-version=4",
                                       "api=ApiVersions,error=35"};
  std::vector<proxy::FaultRule> rules;
  for (std::size_t n = 0; n < texts.size(); ++n)
    if ((choice >> n & 1U) != 0) KPARSE_HOLDS(!proxy::parse_fault_rule(texts.at(n), rules.emplace_back()));
  return rules;
}

/// A response that was rewritten decodes, and names no other address than the listener's.
void check_rewriting(const Message& response, int version, Bytes body) {
  static proxy::AddressRewriter rewriter;
  std::vector<std::uint8_t> frame(8);
  frame.insert(frame.end(), body.begin(), body.end());
  proxy::Address listener{"127.0.0.1", 19092};
  bool routed = false;
  const proxy::Router first = [&](const proxy::Address&) {
    routed = true;
    return listener;
  };
  const proxy::Router second = [&](const proxy::Address& address) {
    KPARSE_HOLDS(address == listener);
    return address;
  };
  proxy::Buffer once, twice;
  if (rewriter.rewrite(response, version, frame, 8, first, once) != proxy::AddressRewriter::Result::done) return;
  KPARSE_HOLDS(routed ? load_be<std::uint32_t>(once.view().data()) == once.size() - 4
                      : std::ranges::equal(once.view(), frame));
  KPARSE_HOLDS(rewriter.rewrite(response, version, once.view(), 8, second, twice) ==
               proxy::AddressRewriter::Result::done);
  KPARSE_HOLDS(std::ranges::equal(once.view(), twice.view()));
}

}  // namespace

void fault_rules(Bytes input) {
  proxy::FaultRule rule;
  if (const auto error = proxy::parse_fault_rule(text(input), rule)) {
    KPARSE_HOLDS(!error->message.empty());
    return;
  }
  KPARSE_HOLDS(rule.nth > 0 && rule.every > 0 && rule.chance.value_or(0) >= 0 && rule.chance.value_or(0) <= 1);
  KPARSE_HOLDS(rule.action != proxy::FaultRule::Action::none || rule.delay || rule.throttle_ms);
  KPARSE_HOLDS(rule.action != proxy::FaultRule::Action::max_version || rule.api != nullptr);
}

void broker_settings(Bytes input) {
  proxy::TlsOptions tls;
  const std::string wrong = proxy::read_tls_properties(proxy::parse_properties(text(input)), "", tls);
  KPARSE_HOLDS(wrong.size() < 200);
  const proxy::JavaStore store = proxy::parse_java_store(text(input));
  KPARSE_HOLDS(store.damaged || store.has_secret_key || store.content.size() + 20 <= input.size());
  std::vector<proxy::ListedBroker> brokers;
  if (!proxy::parse_broker_list(text(input), brokers).empty()) brokers.clear();
  for (const proxy::ListedBroker& broker : brokers)
    KPARSE_HOLDS(proxy::parse_broker(broker.address.text()) == broker.address);
  proxy::AddressMap map;
  if (map.add(text(input))) KPARSE_HOLDS(map.reachable({"kafka", 9092}).port != 0);
}

// The first byte is the size of the pieces in which the rest arrives.
void producer_results(Bytes input) {
  constexpr std::size_t count = 5;
  Input in(input);
  const std::size_t piece = 1 + in.u8();
  conform::Evidence evidence{conform::Results(count)};
  conform::Results whole(count);
  whole.read(text(input).substr(input.empty() ? 0 : 1));
  while (!in.done()) evidence.results.read(text(in.take(piece)));
  KPARSE_HOLDS(whole.other_line == evidence.results.other_line &&
               whole.contradiction == evidence.results.contradiction);
  for (std::size_t n = 0; n < count; ++n) KPARSE_HOLDS(whole.of(n) == evidence.results.of(n));
  // With nothing stored and no fault applied, whatever it says is no pass.
  for (const conform::Scenario& scenario : conform::scenarios)
    KPARSE_HOLDS(judge(scenario, evidence, false).verdict() != conform::Verdict::pass);
}

// The input is a set of rules in two bytes, and then pieces: flags, a length of two bytes, and the bytes. Flag 1 means
// that the broker sends it, and flag 2 that it gets a correct size field.
void relay(Bytes bytes) {
  using proxy::Side;
  Input input(bytes);
  const std::vector<proxy::FaultRule> rules = chosen_fault_rules(input.u16());
  CountedPackets packets;
  bool may_change = false;
  proxy::RelayContext context(packets, rules, 1, false, [&may_change](const proxy::Address&) {
    may_change = true;
    return proxy::Address{"127.0.0.1", 19092};
  });
  proxy::Relay connection(context, {.port = 1}, {.port = 2});
  proxy::Clock::time_point now;
  std::array<std::vector<std::uint8_t>, 2> sent;
  RequestHeader request;
  while (!input.done()) {
    const std::uint8_t flags = input.u8();
    const Bytes piece = input.take(input.u16());
    const bool from_broker = (flags & 1) != 0;
    std::vector<std::uint8_t>& stream = sent.at(from_broker ? 1 : 0);
    const std::size_t begin = stream.size();
    if ((flags & 2) != 0)
      stream.insert(stream.end(),
                    {0, 0, static_cast<std::uint8_t>(piece.size() >> 8), static_cast<std::uint8_t>(piece.size())});
    stream.insert(stream.end(), piece.begin(), piece.end());
    connection.receive(from_broker ? Side::broker : Side::client, Bytes(stream).subspan(begin), now);
    now += std::chrono::milliseconds(600);
    if (!from_broker) {
      request = decode_request_header(piece);
    } else if (request.known) {
      const ResponseHeader header =
          decode_response_header(piece, response_header_version(*request.api, request.version));
      if (!header.error && proxy::has_mark(*request.api->response, Mark::host))
        check_rewriting(*request.api->response, request.version, piece.subspan(header.size));
    }
  }
  connection.end(Side::client, false, now);
  connection.end(Side::broker, false, now);
  while (const auto wake = connection.wake_time()) connection.advance(*wake);
  KPARSE_HOLDS(connection.output_ended(Side::client) && connection.output_ended(Side::broker));
  if (!rules.empty()) return;
  KPARSE_HOLDS(std::ranges::equal(connection.output(Side::broker).view(), sent[0]));
  KPARSE_HOLDS(packets.payload[0] == sent[0].size() && packets.payload[1] == sent[1].size());
  for (const std::string& note : context.noted) may_change = may_change || note.starts_with("clients are offered");
  KPARSE_HOLDS(may_change || std::ranges::equal(connection.output(Side::client).view(), sent[1]));
}

}  // namespace kparse::fuzz
