// SPDX-License-Identifier: MIT
#include "proxy/relay.h"

#include <limits>
#include <utility>

#include "base/support/format.h"
#include "base/support/proxy_comments.h"
#include "protocol/decode/read_fields.h"
#include "proxy/redact.h"
#include "stream/frame/detect.h"

namespace kparse::proxy {

RelayContext::RelayContext(cli::PacketSink& sink, std::vector<FaultRule> rules, std::uint64_t seed, bool shows_secrets,
                           Router route)
    : recording{sink},
      plan(std::move(rules), seed),
      show_secrets(shows_secrets),
      router(std::move(route)),
      request_programs(interest_in({}, {Mark::acks, Mark::mechanism})) {}

void RelayContext::note_once(const std::string& message) {
  constexpr std::size_t max_remembered = 1000;
  if (noted.size() >= max_remembered) noted.clear();
  if (noted.insert(message).second) recording.sink.note(message);
}

Relay::Relay(RelayContext& context, const capture::Endpoint& client, const capture::Endpoint& broker)
    : context_(context), recorded_(context.recording, client, broker) {
  recorded_.open(context.uses_tls ? model::proxy_comment::tls_broker : std::string_view());
}

Relay::~Relay() {
  try {
    abandon_pending();
  } catch (...) {  // Only a lack of memory is possible, and the proxy then ends anyway.
  }
}

void Relay::abandon_pending() {
  for (const Pending& pending : std::exchange(pending_, {})) {
    const bool withheld = pending.replacement != nullptr && pending.replacement->before_forwarding;
    const std::string effect = format_text("{}, and the connection ended {}", withheld ? "not forwarded" : "forwarded",
                                           pending.due ? "during the delay" : "before the response was due");
    std::string comment;
    for (const FaultRule* rule : pending.faults) mark_fault(pending, *rule, effect, comment);
    recorded_.send(Side::broker, {}, comment);
  }
}

void Relay::receive(Side from, Bytes bytes, Clock::time_point now) {
  if (is_cut() || (from == Side::broker && is_black_hole())) return;
  (from == Side::client ? requests_ : responses_).buffer.append(bytes);
  advance(now);
}

void Relay::end(Side from, bool reset, Clock::time_point now) {
  Input& input = from == Side::client ? requests_ : responses_;
  input.ended = true;
  input.reset = reset;
  advance(now);
  if (from == Side::client) reset ? recorded_.reset(from) : recorded_.close(from);
}

void Relay::mark_tls_failure(std::string_view reason) {
  recorded_.send(Side::broker, {}, format_text("{}{}", model::proxy_comment::tls_failed, reason));
}

void Relay::advance(Clock::time_point now) {
  read_requests(now);
  read_responses(now);
}

std::optional<Clock::time_point> Relay::wake_time() const noexcept {
  if (state_ != State::forwarding) return std::nullopt;
  if (!pending_.empty()) return pending_.front().due;
  return !seen_request_ && forwarded_ < requests_.buffer.size() ? hold_until_ : std::nullopt;
}

bool Relay::wants_bytes(Side from) const noexcept {
  if (state_ != State::forwarding) return true;
  const bool has_room = (from == Side::client ? to_broker_ : to_client_).size() < max_unsent_bytes;
  if (from == Side::broker) return has_room && (pending_.empty() || !pending_.front().due);
  // Refusals pile up without the broker's help when a client does not read them.
  const bool refusals_pile_up = context_.plan.withholds_requests() && to_client_.size() >= max_message_bytes;
  return has_room && pending_.size() < max_pending_requests && !refusals_pile_up;
}

bool Relay::output_ended(Side to) const noexcept {
  if (is_cut()) return true;
  if (to == Side::broker) return requests_.ended;
  return is_black_hole() ? requests_.ended : responses_done_;
}

void Relay::record(Side from, Bytes bytes, std::string_view comment) {
  // Small messages are better sent together.
  constexpr std::size_t large = std::size_t{32} << 10;
  const std::int64_t time_ns = cli::wall_clock_ns();
  if (bytes.size() >= large && on_output) on_output(from == Side::client ? Side::broker : Side::client);
  recorded_.send(from, bytes, comment, time_ns);
}

void Relay::record_passing(Side from, MutableBytes bytes) {
  Input& input = from == Side::client ? requests_ : responses_;
  if (bytes.empty()) return;
  const bool redacts = input.redact_passing && !context_.show_secrets;
  if (redacts) redact_all(bytes);
  record(from, bytes, redacts ? model::proxy_comment::overwritten : std::exchange(input.comment, {}));
  input.passing -= bytes.size();
}

void Relay::pass_foreign_protocol(Side from) {
  constexpr std::uint64_t forever = std::numeric_limits<std::uint64_t>::max();
  Input& input = from == Side::client ? requests_ : responses_;
  const std::string_view protocol = name_foreign(input.buffer.view()).what;
  if (protocol == "TLS") {
    if (from == Side::client) input.comment = model::proxy_comment::tls_client;
    context_.note_once(from == Side::client ? "a client connected with TLS, so the proxy can neither read nor redirect "
                                              "it. Configure the client for plaintext, and give the proxy --tls"
                                            : "a broker responded with TLS; add --tls");
  } else {
    context_.note_once(format_text("a {} sent {}; the rest of that connection is forwarded unchanged",
                                   from == Side::client ? "client" : "broker",
                                   protocol.empty() ? "bytes that are not a Kafka message" : protocol));
  }
  input.passing = forever;
  input.redact_passing = from == Side::client ? client_authenticates_ || seen_request_ : broker_authenticates_;
  if (!seen_request_) requests_.passing = responses_.passing = forever;
  // Nothing tells any more which requests have had their response.
  if (from == Side::broker) abandon_pending();
}

void Relay::mark_encryption(std::string& comment) const {
  if (context_.uses_tls) comment.append(comment.empty() ? "" : "\n").append(model::proxy_comment::tls_broker);
}

std::string Relay::name_of(const Pending& pending) {
  return format_text("{} v{}", pending.api != nullptr ? pending.api->name : "unknown API", pending.version);
}

void Relay::mark_fault(const Pending& pending, const FaultRule& rule, std::string_view effect, std::string& comment) {
  const std::string line = format_text("fault: {}: {}, correlation id {} from {}: {}", rule.text, name_of(pending),
                                       pending.correlation_id, recorded_.client().text(), effect);
  // Every connection asks for the versions. The recording still has a comment for each.
  if (rule.action == FaultRule::Action::max_version)
    context_.note_once(format_text("fault: {}: {}", rule.text, effect));
  else
    context_.recording.sink.note(line);
  const bool overtaken = effect.starts_with("forwarded") && effect.ends_with("before the response was due");
  if (!effect.starts_with("no ") && !overtaken) context_.plan.count_effect(rule);
  comment += format_text("{}kparse {}", comment.empty() ? "" : "\n", line);
}

}  // namespace kparse::proxy
