// SPDX-License-Identifier: MIT
// The way from the broker to the client. A response is held until it is complete only if it may have to be changed.
#include <algorithm>

#include "base/support/format.h"
#include "kparse/api_key.h"
#include "proxy/patch.h"
#include "proxy/redact.h"
#include "proxy/refusal.h"
#include "proxy/relay.h"

namespace kparse::proxy {
namespace {

std::string error_text(std::int16_t code) {
  return error_name(code).empty() ? format_text("error {}", code) : std::string(error_name(code));
}

bool may_hold_addresses(const Message& response, int version) {
  return any_field_below(response.root,
                         [version](const Field& f) { return f.mark == Mark::host && f.versions.has(version); }) ||
         (version > response.versions.hi && has_mark(response, Mark::host));
}

/// A client that used a newer version than the schema has would get addresses that cannot be rewritten.
void cap_versions_to_schema(const ResponsePatch& patch, RelayContext& context) {
  for (const Api& api : apis()) {
    const std::int16_t newest = api.response->versions.hi;
    if (has_mark(*api.response, Mark::host) && patch.cap_version(api.key, newest))
      context.note_once(
          format_text("clients are offered {} only up to v{}, the newest that kparse can rewrite", api.name, newest));
  }
}

/// What the rule did, or "" if there was nothing to do.
std::string patch_response(const FaultRule& rule, const ResponsePatch& patch, const FaultPlan& plan) {
  if (rule.action == FaultRule::Action::error)
    return patch.set_error(rule, plan) ? "forwarded, and the response changed to " + error_text(rule.error_code)
                                       : "no error was set, because the response has no matching error field";
  if (rule.action != FaultRule::Action::max_version) return "";
  const std::optional<Versions> former = patch.cap_version(rule.api->key, rule.max_version);
  if (!former) return "";
  return format_text("{} is offered up to v{}; the broker supports v{} to v{}", rule.api->name, rule.max_version,
                     former->lo, former->hi);
}

}  // namespace

bool Relay::Pending::response_may_hold_secrets(Bytes start) const noexcept {
  if (api == nullptr) return false;
  if (may_hold_secrets(*api->response, start)) return true;
  return may_hold_secrets(*api->request) && any_field_below(api->response->root, is_free_text);
}

void Relay::read_responses(Clock::time_point now) {
  while (state_ == State::forwarding && take_response(now)) {
  }
  if (state_ != State::forwarding) return responses_.buffer.clear();
  if (!responses_.ended || responses_done_ || !responses_.buffer.empty()) return;
  // A broker closes when the client has, but a delayed refusal is still due then.
  if (!pending_.empty() && pending_.front().due) return;
  abandon_pending();
  responses_done_ = true;
  responses_.reset ? recorded_.reset(Side::broker) : recorded_.close(Side::broker);
}

bool Relay::is_delayed(Pending& pending, Clock::time_point now) {
  if (!pending.due) {
    std::chrono::nanoseconds delay{};
    for (const FaultRule* rule : pending.faults) delay += rule->delay.value_or(std::chrono::nanoseconds());
    if (delay.count() == 0) return false;
    pending.due = now + delay;
  }
  return now < *pending.due;
}

bool Relay::take_response(Clock::time_point now) {
  if (responses_done_) return false;
  const MutableBytes bytes = responses_.buffer.view();
  if (responses_.passing > 0) {
    const MutableBytes part = bytes.first(std::min<std::uint64_t>(responses_.passing, bytes.size()));
    to_client_.append(part);
    record_passing(Side::broker, part);
    responses_.buffer.consume(part.size());
    return !part.empty();
  }
  if (!pending_.empty() && pending_.front().is_local) {
    if (is_delayed(pending_.front(), now)) return false;
    respond({});
    return true;
  }
  if (bytes.empty()) return false;
  // Read as a size, the start of a TLS alert is too large but not negative.
  const bool is_tls = bytes.size() >= 2 && bytes[0] == 0x15 && bytes[1] == 3;
  if (!seen_request_ || bytes[0] >= 0x80 || is_tls || (bytes.size() < 4 && responses_.ended)) {
    pass_foreign_protocol(Side::broker);
    read_requests(now);
    return true;
  }
  if (bytes.size() < 4) return false;
  const std::uint64_t size = 4 + std::uint64_t{load_be<std::uint32_t>(bytes.data())};
  const bool too_large = size > 4 + max_message_bytes;
  const auto pass = [&](bool redact) {
    // The size and the correlation id stay readable, so that the recording can be followed.
    const MutableBytes start = bytes.first(redact ? std::min<std::uint64_t>({size, bytes.size(), 8}) : 0);
    to_client_.append(start);
    recorded_.send(Side::broker, start);
    responses_.buffer.consume(start.size());
    responses_.passing = size - start.size();
    responses_.redact_passing = redact;
    return true;
  };
  if (bytes.size() < std::min<std::uint64_t>(size, 8)) return responses_.ended && pass(broker_authenticates_);

  const auto request =
      size < 8 ? pending_.end()
               : std::ranges::find_if(
                     pending_,
                     [&](const Pending& pending) {
                       return !pending.is_local && pending.correlation_id == load_be<std::int32_t>(&bytes[4]);
                     });
  if (request == pending_.end()) {
    if (!broker_authenticates_ || too_large) return pass(broker_authenticates_);
    if (bytes.size() < size) return responses_.ended && pass(true);
    const MutableBytes token = bytes.first(size);
    to_client_.append(token);
    if (!context_.show_secrets) redact_token(mechanism_, token.subspan(4), false);
    recorded_.send(Side::broker, token);
    responses_.buffer.consume(size);
    return true;
  }
  if (request != pending_.begin()) {
    // Older requests have been passed over. They may still get their responses, so only the order changes: first
    // come the proxy's own responses to earlier requests, and then this one.
    const auto next = std::find_if(pending_.begin(), request, [](const Pending& p) { return p.is_local; });
    std::rotate(pending_.begin(), next, next + 1);
    // Requests that never get a response must not use up the limit.
    if (pending_.size() > max_pending_requests / 2 && !pending_[1].is_local) pending_.erase(pending_.begin() + 1);
    return true;
  }

  Pending& pending = pending_.front();
  const Message* const message = pending.api != nullptr ? pending.api->response : nullptr;
  if (message != nullptr && message->api_key == api_key::fetch && !responses_.ended &&
      bytes.size() < std::min<std::size_t>(size, bytes_that_show_secrets))
    return false;
  const bool has_secrets = pending.response_may_hold_secrets(bytes.first(std::min<std::size_t>(size, bytes.size())));
  if (message != nullptr && message->api_key != api_key::sasl_handshake && message->api_key != api_key::api_versions)
    broker_authenticates_ = false;
  const bool examined = !pending.faults.empty() || has_secrets ||
                        (message != nullptr &&
                         (message->api_key == api_key::api_versions || may_hold_addresses(*message, pending.version)));
  if (examined && too_large)
    context_.note_once(format_text("{} responses over {} MiB are forwarded without faults or rewritten addresses",
                                   name_of(pending), max_message_bytes >> 20));
  if (!examined || too_large || (bytes.size() < size && responses_.ended)) {
    pending_.pop_front();
    return pass(has_secrets);
  }
  if (bytes.size() < size || is_delayed(pending, now)) return false;
  respond(bytes.first(size));
  responses_.buffer.consume(size);
  return true;
}

void Relay::respond(MutableBytes frame) {
  Pending pending = std::move(pending_.front());
  pending_.pop_front();
  std::string comment;
  for (const FaultRule* rule : pending.faults)
    if (rule->delay)
      mark_fault(pending, *rule, format_text("delayed by {} ms", *rule->delay / std::chrono::milliseconds(1)), comment);

  if (const FaultRule* const rule = pending.replacement; rule != nullptr && rule->action != FaultRule::Action::refuse) {
    const bool cuts = rule->action == FaultRule::Action::cut;
    mark_fault(pending, *rule,
               format_text("{}, and the connection {}", rule->before_forwarding ? "not forwarded" : "forwarded",
                           cuts ? "cut" : "black-holed"),
               comment);
    cuts ? recorded_.close(Side::broker, comment) : recorded_.send(Side::broker, {}, comment);
    state_ = cuts ? State::cut : State::black_hole;
    drops_requests_ = true;
    if (cuts) recorded_.close(Side::client);
    return abandon_pending();
  }

  if (pending.api != nullptr && !pending.refusal.empty()) {
    if (pending.api->key == api_key::metadata) add_broker_list(pending.refusal, pending.version, frame, context_.body);
    frame = pending.refusal;
  }
  std::size_t body_offset = 8;
  if (pending.api != nullptr) {
    const ResponseHeader header =
        decode_response_header(frame.subspan(4), response_header_version(*pending.api, pending.version));
    if (!header.error) body_offset = 4 + header.size;
    if (pending.api->key == api_key::metadata)
      context_.plan.read_metadata_response(pending.version, frame.subspan(body_offset));
  }
  apply_faults(pending, frame.subspan(body_offset), comment);
  deliver(pending, frame, body_offset, comment);
}

void Relay::apply_faults(const Pending& pending, MutableBytes body, std::string& comment) {
  const bool lists_versions = pending.api != nullptr && pending.api->key == api_key::api_versions;
  if (pending.faults.empty() && !lists_versions) return;
  std::optional<ResponsePatch> patch;
  if (pending.api != nullptr && context_.body.decode(*pending.api->response, pending.version, body))
    patch.emplace(ResponsePatch{*pending.api->response, context_.body, body});
  for (const FaultRule* rule : pending.faults) {
    std::string effect;
    if (rule->action == FaultRule::Action::refuse) {
      effect = "not forwarded, and refused with " + error_text(rule->error_code);
      bool has_error = !patch;
      for (Body::Row row = 0; !has_error && row < context_.body.rows(); ++row)
        has_error = context_.body.is(row, Mark::error);
      if (!has_error) effect = "not forwarded; the response is empty, because it has no error field";
    } else if (rule->action == FaultRule::Action::error && !pending.refusal.empty() && !pending.is_local) {
      effect = "forwarded, and the response changed to " + error_text(rule->error_code);
    } else if (patch) {
      effect = patch_response(*rule, *patch, context_.plan);
    } else if (rule->action != FaultRule::Action::none) {
      effect = "no effect, because the response cannot be decoded";
    }
    if (!effect.empty()) mark_fault(pending, *rule, effect, comment);
    if (rule->throttle_ms)
      mark_fault(pending, *rule,
                 patch && patch->set_throttle_time(*rule->throttle_ms)
                     ? format_text("throttle time set to {} ms", *rule->throttle_ms)
                     : "no throttle time was set, because the response has none",
                 comment);
  }
  if (lists_versions && patch) cap_versions_to_schema(*patch, context_);
}

void Relay::deliver(const Pending& pending, MutableBytes frame, std::size_t body_offset, std::string_view comment) {
  const Message* const message = pending.api != nullptr ? pending.api->response : nullptr;
  const MutableBytes body = frame.subspan(body_offset);
  if (message == nullptr || !may_hold_addresses(*message, pending.version)) {
    to_client_.append(frame);
  } else {
    switch (context_.rewriter.rewrite(*message, pending.version, frame, body_offset, context_.router, to_client_)) {
      case AddressRewriter::Result::done:
        break;
      case AddressRewriter::Result::undecodable:
        context_.note_once(format_text(
            "a {} response cannot be decoded and was forwarded unchanged; its addresses may lead the client past the "
            "proxy",
            name_of(pending)));
        to_client_.append(frame);
        break;
      case AddressRewriter::Result::no_listener:
        // The real address would let the client bypass the proxy unnoticed.
        state_ = State::cut;
        recorded_.close(Side::broker, "kparse proxy: closed, because an advertised broker got no listener");
        return recorded_.close(Side::client);
    }
  }
  // The client has its copy, so the secrets can be overwritten where they stand.
  std::string marked(comment);
  if (message != nullptr && pending.response_may_hold_secrets(frame)) {
    if (!context_.show_secrets &&
        redact_body(*message, pending.version, mechanism_, pending.secrets, body, context_.body))
      mark_overwritten(marked);
    mark_encryption(marked);
  }
  record(Side::broker, frame, marked);
}

}  // namespace kparse::proxy
