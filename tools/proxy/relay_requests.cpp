// SPDX-License-Identifier: MIT
// The way from the client to the broker. Bytes are forwarded as they come, unless a fault rule may withhold a request.
#include <algorithm>

#include "base/support/format.h"
#include "base/support/proxy_comments.h"
#include "kparse/api_key.h"
#include "protocol/decode/read_fields.h"
#include "proxy/redact.h"
#include "proxy/refusal.h"
#include "proxy/relay.h"
#include "stream/frame/sasl_mechanism.h"

namespace kparse::proxy {
namespace {

/// Tells a request from a raw SASL token, whose text gives a large key or version.
bool looks_like_request(const RequestHeader& header) noexcept {
  return !header.error && header.api != nullptr && header.version >= 0 && header.version < ' ';
}

bool is_part_of_login(int key) noexcept {
  return key == api_key::sasl_handshake || key == api_key::sasl_authenticate || key == api_key::api_versions;
}

std::optional<SecretWords> secrets_to_remember(ProgramSet& programs, const RequestHeader& header, Bytes body) {
  if (!header.known) return std::nullopt;
  std::optional<SecretWords> words = secret_words_of(programs, *header.api->request, header.version, body);
  if (!words) return std::nullopt;
  std::size_t size = 0;
  for (const std::string& word : *words) size += word.size();
  if (size > max_remembered_secret_bytes) words.reset();
  return words;
}

}  // namespace

void Relay::forward_request_bytes(std::size_t count) {
  if (count <= forwarded_) return;
  if (!drops_requests_) to_broker_.append(requests_.buffer.view().subspan(forwarded_, count - forwarded_));
  forwarded_ = count;
}

void Relay::consume_request_bytes(std::size_t count) {
  requests_.buffer.consume(count);
  forwarded_ -= std::min(forwarded_, count);
}

void Relay::read_requests(Clock::time_point now) {
  while (!requests_.buffer.empty() && !is_cut() && take_request()) {
  }
  if (requests_.buffer.empty()) return;
  if (!hold_until_) hold_until_ = now + std::chrono::seconds(1);
  if (!context_.plan.withholds_requests() || (!seen_request_ && now >= *hold_until_))
    forward_request_bytes(requests_.buffer.size());
}

bool Relay::take_request() {
  const MutableBytes bytes = requests_.buffer.view();
  if (requests_.passing > 0) {
    const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(requests_.passing, bytes.size()));
    forward_request_bytes(count);
    record_passing(Side::client, bytes.first(count));
    consume_request_bytes(count);
    return true;
  }
  if (bytes.size() < 4 && !requests_.ended) return false;
  const std::uint64_t size = 4 + std::uint64_t{bytes.size() < 4 ? 0 : load_be<std::uint32_t>(bytes.data())};
  const bool too_large = size > 4 + max_message_bytes;
  if (bytes.size() < 4 || bytes[0] >= 0x80 || (too_large && (!seen_request_ || client_authenticates_))) {
    // A request with a wrong size field is recorded as it is, so that the analysis can name the mistake.
    const std::size_t readable = client_authenticates_ ? 0 : size_of_malformed_request(bytes);
    pass_foreign_protocol(Side::client);
    if (readable == 0 && requests_.redact_passing && !context_.show_secrets && bytes.size() > 4) {
      // The size field and the header of a request are no secret, and show what is wrong with the size.
      const RequestHeader header = decode_request_header(bytes.subspan(4));
      if (!looks_like_request(header)) return true;
      const std::size_t count = bytes.size();
      forward_request_bytes(count);
      redact_all(bytes.subspan(4 + header.size));
      record(Side::client, bytes, model::proxy_comment::overwritten);
      consume_request_bytes(count);
    }
    if (readable == 0) return true;
    forward_request_bytes(readable);
    record(Side::client, bytes.first(readable));
    consume_request_bytes(readable);
    return true;
  }
  // Enough for the header and for acks, which follow strings of up to 32 KiB.
  constexpr std::size_t examined_start = std::size_t{128} << 10;
  if (bytes.size() < (too_large ? examined_start : size) && !requests_.ended) return false;
  if (too_large)
    context_.note_once(format_text("requests over {} MiB are forwarded without faults", max_message_bytes >> 20));
  const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(size, bytes.size()));
  handle_request(bytes.first(count), count == size);
  requests_.passing = size - count;
  consume_request_bytes(count);
  return true;
}

void Relay::handle_request(MutableBytes frame, bool whole) {
  const MutableBytes content = frame.subspan(4);
  const RequestHeader header = decode_request_header(content);
  // Clients older than SaslHandshake begin with a Kerberos token, which has this ASN.1 tag.
  if (!seen_request_ && !content.empty() && content[0] == 0x60) {
    mechanism_ = "GSSAPI";
    client_authenticates_ = broker_authenticates_ = true;
  }
  const bool is_request = looks_like_request(header);
  // A client may wrongly send its token without a handshake.
  if (const std::string_view guess = is_request || client_authenticates_ ? "" : guess_mechanism(content);
      !guess.empty()) {
    mechanism_ = guess;
    client_authenticates_ = broker_authenticates_ = true;
  }
  // After a wrong size field, a secret may be anywhere in what follows.
  const bool may_hide_secret = seen_request_ && !is_request &&
                               (secret_may_follow_ || (!whole && size_of_malformed_request(frame) != frame.size()));
  seen_request_ = true;
  const bool is_token = client_authenticates_ && !is_request;
  const MutableBytes body = content.subspan(header.error ? std::min<std::size_t>(content.size(), 8) : header.size);
  std::string comment;
  if (is_token || content.size() < 8 || track_request(header, body, whole && !header.error, comment))
    forward_request_bytes(frame.size());

  // The broker has its copy, so the secrets can be overwritten where they stand.
  requests_.redact_passing = !is_token && header.api != nullptr && may_hold_secrets(*header.api->request);
  // A handshake with too large a size field takes in the token that follows it.
  if (is_request && !whole && header.api_key == api_key::sasl_handshake) requests_.redact_passing = true;
  if (!context_.show_secrets) {
    if (is_token) {
      redact_token(mechanism_, content, true);
    } else if (may_hide_secret) {
      redact_all(content);
      mark_overwritten(comment);
      requests_.redact_passing = true;
    } else if (requests_.redact_passing && header.error) {
      redact_all(body);
      mark_overwritten(comment);
      secret_may_follow_ = true;
    } else if (requests_.redact_passing &&
               redact_body(*header.api->request, header.version, mechanism_, SecretWords(), body, context_.body)) {
      // With a wrong length, the client id or a tagged field takes in a part of the body.
      const std::size_t usual_header = 10 + header.client_id.size() + 1;
      if (header.size > usual_header) redact_all(content.subspan(usual_header));
      mark_overwritten(comment);
      secret_may_follow_ = true;
    }
  }
  if (is_token || requests_.redact_passing) mark_encryption(comment);
  record(Side::client, frame, comment);
}

bool Relay::track_request(const RequestHeader& header, Bytes body, bool whole, std::string& comment) {
  int body_version = header.version;
  if (context_.reads_drafts && header.known)
    body_version = draft_body_version(*header.api->request, header.version, body);
  FieldValue steering;
  if (header.api_key == api_key::produce || header.api_key == api_key::sasl_handshake) {
    // A newer version most likely begins like the newest known one.
    const Message& request = *header.api->request;
    if (!header.error)
      steering = read_field(
          context_.request_programs.require(request, std::min<int>(body_version, request.versions.hi)), body);
  }
  const bool no_acks = header.api_key == api_key::produce && steering.node != no_node && steering.number == 0;
  if (header.api_key == api_key::sasl_handshake) {
    mechanism_ = text(steering.bytes);
    client_authenticates_ = broker_authenticates_ = true;
  } else if (!is_part_of_login(header.api_key)) {
    client_authenticates_ = false;
  }
  if (drops_requests_) return false;

  Pending pending{.correlation_id = header.correlation_id, .api = header.api, .version = header.version};
  if (!context_.show_secrets && header.api != nullptr && may_hold_secrets(*header.api->request))
    pending.secrets = whole ? secrets_to_remember(context_.secret_programs, header, body) : std::nullopt;
  if (whole) pending.faults = context_.plan.match(header, body_version, body, forwarded_ > 0);
  std::erase_if(pending.faults, [&](const FaultRule* rule) {
    if (rule->action == FaultRule::Action::cut || rule->action == FaultRule::Action::blackhole) {
      pending.replacement = rule;
      pending.is_local = rule->before_forwarding || no_acks;
      drops_requests_ = rule->before_forwarding;
      return false;
    }
    if (no_acks) {
      if (rule->before_forwarding) pending.replacement = rule;
      mark_fault(pending, *rule,
                 rule->before_forwarding ? "not forwarded; with acks=0 there is no response"
                                         : "no effect, because with acks=0 there is no response",
                 comment);
      return true;
    }
    // This error also changes the version of the response, so it cannot be patched in.
    const bool changes_layout = rule->action == FaultRule::Action::error && header.api_key == api_key::api_versions &&
                                error_name(rule->error_code) == "UNSUPPORTED_VERSION";
    if (rule->action != FaultRule::Action::refuse && !changes_layout) return false;
    if (!header.known || !context_.body.decode(*header.api->request, body_version, body)) {
      mark_fault(pending, *rule, "no effect, because the request cannot be decoded", comment);
      return true;
    }
    pending.refusal = build_refusal(header, context_.body, rule->error_code);
    if (rule->before_forwarding) {
      pending.replacement = rule;
      pending.is_local = header.api_key != api_key::metadata;
      if (!pending.is_local) to_broker_.append(build_broker_list_request(header));
    }
    return false;
  });

  const bool forwards = pending.replacement == nullptr || !pending.replacement->before_forwarding;
  // Messages with an unknown key may never get a response, and must not use up the limit.
  const bool has_room = header.api != nullptr || pending_.size() < max_pending_requests / 2;
  const bool responses_are_read = responses_.passing <= 4 + std::uint64_t{INT32_MAX};
  if (pending.is_local || (!no_acks && has_room && responses_are_read)) pending_.push_back(std::move(pending));
  return forwards;
}

}  // namespace kparse::proxy
