// SPDX-License-Identifier: MIT
#include "stream/session/consumer_protocol.h"

#include <algorithm>

#include "kparse/node.h"
#include "protocol/decode/fit.h"

namespace kparse {
namespace {

const Message& consumer_message(ConsumerProtocol::Payload payload) {
  static const Message* const subscription = find_message("ConsumerProtocolSubscription");
  static const Message* const assignment = find_message("ConsumerProtocolAssignment");
  return payload == ConsumerProtocol::Payload::assignment ? *assignment : *subscription;
}

class ConsumerProtocolSink : public Sink {
 public:
  explicit ConsumerProtocolSink(const ConsumerProtocol::Visitor& visitor) noexcept : visitor_(visitor) {}

  void string(NodeId id, std::string_view value, Bytes /*span*/) {
    topic_ = kept_name(value);
    if (id == node::consumer_protocol_subscription::topics) visitor_({.topic = {.name = topic_}});
  }
  void integer(NodeId id, std::int64_t value, Bytes /*span*/) {
    if (id == node::consumer_protocol_subscription::generation_id) return;
    visitor_({.topic = {.name = topic_}, .partition = static_cast<std::int32_t>(value)});
  }

 private:
  const ConsumerProtocol::Visitor& visitor_;
  std::string_view topic_;
};

}  // namespace

Error ConsumerProtocol::read(Payload payload, Bytes bytes, const Visitor& visitor) {
  if (bytes.empty()) return {};
  if (bytes.size() < 2) return {.code = Code::truncated, .need = 2, .have = bytes.size()};
  const int version = load_be<std::int16_t>(bytes.data());
  if (version < 0) return {.code = Code::badValue};
  // Newer versions only add fields at the end, so the newest known layout reads them.
  const Message& message = consumer_message(payload);
  ConsumerProtocolSink sink(visitor);
  return walk(programs_.require(message, std::min<int>(version, message.versions.hi)), bytes.subspan(2), sink);
}

bool ConsumerProtocol::only_ends_early(const Error& error) noexcept {
  namespace subscription = node::consumer_protocol_subscription;
  constexpr NodeId later_fields[] = {subscription::user_data, subscription::owned_partitions::self,
                                     subscription::generation_id, subscription::rack_id,
                                     node::consumer_protocol_assignment::user_data};
  return error.code == Code::truncated && error.have == 0 && std::ranges::count(later_fields, error.node) > 0;
}

bool ConsumerProtocol::lacks_version(Payload payload, Bytes bytes) {
  return fits_exactly(programs_.require(consumer_message(payload), 0), bytes);
}

}  // namespace kparse
