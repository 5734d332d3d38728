// SPDX-License-Identifier: MIT
#include "rewrite/extract/selection.h"

#include <algorithm>

#include "kparse/api_key.h"

namespace kparse::cli {
namespace {

using api_key::join_group, api_key::sasl_authenticate, api_key::sasl_handshake, api_key::sync_group;
constexpr std::size_t max_named = Cluster::default_limit;

}  // namespace

bool Selection::touched(const ConversationInfo& c, const Frame& f) const {
  return packets_.empty() || touches(packets_, c, f);
}

void Selection::begin(const ConversationInfo& c, const Frame& f) {
  passed_ = false;
  now_ = {key_of(c, f)};
  ids_.clear();
}

void Selection::begin_request(const ConversationInfo& c, const Request& r) {
  begin(c, r.frame);
  filter_.begin_request(c, r);
}

void Selection::begin_response(const ConversationInfo& c, const Response& r) {
  begin(c, r.frame);
  Talk& t = talks_[c.number];
  if (const auto request = t.pending.find(r.serial); r.matched && request != t.pending.end()) {
    now_.push_back(request->second);
    t.pending.erase(request);
  }
  filter_.begin_response(c, r);
}

void Selection::end(Talk& t, const Api* api) {
  if (!passed_) return;
  ++asked_frames_;
  add(now_);
  if (api != nullptr && api->key == sasl_authenticate) add(t.handshake);
  if (api != nullptr && api->key == sync_group) add(t.join);
  if (names_of_ids_)
    for (const Id& id : ids_)
      if (const auto n = named_.find(id); n != named_.end()) add(n->second);
}

void Selection::end_request(const ConversationInfo& c, const Request& r, const Error& e) {
  filter_.end_request(c, r, e);
  Talk& t = talks_[c.number];
  if (r.answer_expected) t.pending[r.serial] = now_[0];
  if (r.api_key == sasl_handshake) t.handshake = now_;
  if (r.api_key == join_group) t.join = now_;
  end(t, r.api);
}

void Selection::end_response(const ConversationInfo& c, const Response& r, const Error& e) {
  filter_.end_response(c, r, e);
  Talk& t = talks_[c.number];
  if (r.matched && r.api_key == sasl_handshake) t.handshake = now_;
  if (r.matched && r.api_key == join_group) t.join = now_;
  end(t, r.matched ? r.api : nullptr);
}

void Selection::on_topic_id(const TopicIdSeen& t) {
  if (named_.size() >= max_named || t.name.empty()) return;
  Id id;
  std::copy_n(t.id, id.size(), id.begin());
  named_.try_emplace(id, now_);
}

void Selection::mention(const std::uint8_t* id) {
  if (id == nullptr || !names_of_ids_) return;
  Id copy;
  std::copy_n(id, copy.size(), copy.begin());
  ids_.insert(copy);
}

void Selection::on_sasl(const ConversationInfo& c, const SaslToken& token) {
  begin(c, token.frame);
  filter_.on_sasl(c, token);
  Talk& t = talks_[c.number];
  t.tokens.push_back(now_[0]);
  if (!passed_) return;
  ++asked_frames_;
  add(t.handshake);
  add(t.tokens);
}

void Selection::on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) {
  if (packets_.empty() && (what != "TLS" || c.tls == nullptr || c.tls->why() != TlsSealed::no)) filter_.on_other(c, from, what, at);
}

void Selection::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  filter_.on_unanswered(c, serial);
  talks_[c.number].pending.erase(serial);
}

void Selection::on_close(const ConversationInfo& c, Stamp at) {
  filter_.on_close(c, at);
  talks_.erase(c.number);
}

}  // namespace kparse::cli
