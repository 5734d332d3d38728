// SPDX-License-Identifier: MIT
#include "rewrite/extract/stream_redactor.h"

#include <algorithm>
#include <new>

#include "stream/frame/detect.h"

namespace kparse::cli {
namespace {

constexpr std::size_t max_servers = std::size_t{1} << 16;

StreamId stream_of(const ConversationInfo& c, Side from) {
  const int client = std::max(c.client_direction, 0);
  return {c.number, from == Side::client ? client : 1 - client};
}

/// How many bytes at the start of a stream show what is there in place of a message.
std::size_t understood_start(const NotAFrame& n, bool names_stay) {
  if (const Foreign foreign = name_foreign(n.bytes); foreign.sure) {
    if (foreign.what == "TLS") return 5;  // the record header
    if (foreign.what == "HTTP") return std::min<std::size_t>(text(n.bytes).find_first_of(" /"), 7) + 1;
    return foreign.what == "SSH" ? 4 : 0;
  }
  // A malformed request up to the length of its client id, which may be part of that id. No text or SASL token begins
  // like this.
  const Bytes b = n.bytes;
  return names_stay && n.malformed_request() && b.size() >= 14 && b[0] == 0 && b[4] == 0 && b[6] == 0 && b[7] < ' ' ? 14
                                                                                                                    : 0;
}

}  // namespace

StreamRedactor::StreamRedactor(FrameRedactor& redactor, StreamStore& store, const analysis::PortSet& given_ports)
    : redactor_(redactor), store_(store) {
  for (const auto& [first, last] : given_ports.ranges()) ports_.add(first, last);
}

void StreamRedactor::on_conversation(const ConversationInfo& c) {
  store_.update(c.number, [](ConnectionFacts& facts) { facts.kafka = true; });
  ports_.add_broker(c.server);
  if (servers_.size() < max_servers) servers_.emplace(c.server);
}

void StreamRedactor::on_broker(const BrokerSeen& broker) {
  const std::string address = std::string(broker.host) + ':' + std::to_string(broker.port);
  ports_.add_broker(address);
  if (servers_.size() < max_servers && address.size() < 64) servers_.insert(address);
}

void StreamRedactor::store(const ConversationInfo& c, const auto& message) {
  if (!frame_.ok()) throw std::bad_alloc();
  decrypted_ = decrypted_ || (c.tls != nullptr && c.tls->opened());
  if (decrypted_) return;
  const StreamId stream = stream_of(c, message.frame.from);
  store_.put(stream, message.frame.offset, frame_.view());
  store_.update(c.number, [&](ConnectionFacts& facts) { facts.streams[stream.direction].has_messages = true; });
  messages_.add(c, message, frame_.view().subspan(4));
}

void StreamRedactor::end_request(const ConversationInfo& c, const Request& r, const Error&) {
  if (decrypted_) return;
  frame_.clear();
  redactor_.request(c.number, r, frame_);
  store(c, r);
}

void StreamRedactor::end_response(const ConversationInfo& c, const Response& r, const Error&) {
  if (decrypted_) return;
  frame_.clear();
  redactor_.response(c.number, r, frame_);
  store(c, r);
}

void StreamRedactor::on_sasl(const ConversationInfo& c, const SaslToken& t) {
  frame_.clear();
  redactor_.token(t, frame_);
  store(c, t);
}

void StreamRedactor::on_other(const ConversationInfo& c, Side, std::string_view what, Stamp) {
  if (what != "TLS" && what != "unknown")
    store_.update(c.number, [](ConnectionFacts& facts) { facts.other_protocol = true; });
}

void StreamRedactor::on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) {
  if (!n.first || (c.tls != nullptr && c.tls->opened())) return;
  store_.put(stream_of(c, n.from), n.offset,
             n.bytes.first(std::min(n.bytes.size(), understood_start(n, redactor_.names() == nullptr))));
}

void StreamRedactor::on_close(const ConversationInfo& c, Stamp) {
  redactor_.forget(c.number);
  store_.update(c.number, [&](ConnectionFacts& facts) {
    facts.read = true;
    facts.tls = c.tls != nullptr;
    if (facts.tls) facts.hellos = {c.tls->version, c.tls->suite, !c.tls->sni.empty(), c.tls->resumed.value_or(false)};
  });
}

bool StreamRedactor::is_wanted(const ConnectionFacts& facts, const std::string& server) const {
  if (!facts.read) return false;
  if (facts.kafka || servers_.contains(server)) return true;
  // Other services use some of Kafka's ports too, but hardly 9092.
  return facts.other_protocol ? model::port_of(server) == 9092 : ports_.has(server);
}

}  // namespace kparse::cli
