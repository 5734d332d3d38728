// SPDX-License-Identifier: MIT
#include "analysis/audit/audit_observer.h"

#include <algorithm>
#include <utility>

#include "analysis/audit/verdict.h"
#include "kparse/api_key.h"
#include "kparse/analysis/summary.h"
#include "analysis/common/people.h"

namespace kparse::analysis::audit {
namespace {

bool is_seen_from_start(const model::Connection& c) noexcept {
  return c.info->syn_seen && !c.lost[static_cast<std::size_t>(Side::client)];
}

}  // namespace

AuditObserver::Speaker* AuditObserver::speaker(Open& open, const Request& r) {
  const auto key = std::pair(!r.client_id_null, clipped(r.client_id));
  const auto at = open.speakers.find(key);
  if (at != open.speakers.end()) return &at->second;
  if (open.speakers.size() >= max_ids_of_a_connection) return nullptr;
  return &open.speakers[key];
}

void AuditObserver::begin_request(const ConversationInfo& c, const Request& r) {
  Open& open = open_[*context_.connection];
  says_ = nullptr;
  open.past_versions = open.past_versions || r.api_key != kparse::api_key::api_versions;
  if (!r.header_whole) {
    ++unseen_.other_requests;
    return;
  }
  says_ = speaker(open, r);
  if (!says_) {
    ++unseen_.calls_left_out;
    return;
  }
  if (r.api_key == kparse::api_key::api_versions) says_->asked_versions = true;
  const Stamp at = time_of(r.frame);
  Stamp first = r.frame.first;
  first.time_ns = at.time_ns;
  Call call{.api_key = r.api_key,
            .version = r.version,
            .count = 1,
            .first = first,
            .last = first,
            .start_seen = is_seen_from_start(*context_.connection)};
  // What the broker told by the time of the call: answers come before what they lead to.
  const Cluster::Advertised* range = model_.cluster().advertised(c.server, r.api_key);
  call.brokers_limit = range && r.version >= range->highest;
  if (range && r.version > range->highest && r.api_key != kparse::api_key::api_versions) says_->sent_too_new = true;
  add(says_->calls, call, unseen_.calls_left_out);
}

void AuditObserver::on_client_software(const ClientSoftwareSeen& s) {
  if (!says_) return;
  says_->software = clipped(s.name);
  says_->software_version = clipped(s.version);
}

void AuditObserver::on_sasl(const ConversationInfo&, const SaslToken& t) {
  Open& open = open_[*context_.connection];
  const bool client = t.frame.from == Side::client;
  (client ? open.client_tokens : open.server_tokens) = true;
  if (client && !std::exchange(open.past_versions, true) && is_seen_from_start(*context_.connection) &&
      !t.frame.data.empty() && t.frame.data[0] == 0x60)
    open.raw_gssapi = t.frame.first;
}

void AuditObserver::merge(const model::Connection& c, Open& open) {
  const std::string host(host_of(c.client()));
  if (const std::optional<Stamp>& at = open.raw_gssapi) {
    Speaker& s = open.speakers.empty() ? open.speakers[{}] : open.speakers.begin()->second;
    add(s.calls, {.api_key = key_raw_gssapi, .version = 0, .count = 1, .first = *at, .last = *at}, unseen_.calls_left_out);
  }
  for (auto& [id, s] : open.speakers) {
    const Identity who{.inter_broker = c.inter_broker, .client_id = id.second, .client_id_null = !id.first,
                       .software = s.software, .software_version = s.software_version, .principal = clipped(c.user)};
    auto at = clients_.find({who, host});
    if (at == clients_.end()) {
      if (clients_.size() >= max_clients) {
        ++unseen_.clients_left_out;
        continue;
      }
      at = clients_.emplace(std::pair(who, host), Client{.who = who, .hosts = {host}, .negotiates = false, .calls = {}}).first;
    }
    at->second.fell_back |= s.asked_versions && !open.past_versions && (open.failed || c.responses == 0);
    Client seen;
    seen.negotiates = s.asked_versions && !s.sent_too_new;
    seen.calls = s.calls;
    add_requests(at->second, seen, unseen_.calls_left_out);
  }
}

void AuditObserver::close(const model::Connection& c) {
  says_ = nullptr;
  if (c.info->tls && !c.info->tls->opened()) ++unseen_.tls;
  Open& open = open_[c];
  const bool requests = c.requests > 0 || open.client_tokens, responses = c.responses > 0 || open.server_tokens;
  if (responses && !requests) ++unseen_.answers_only;
  if (requests && !responses) ++unseen_.requests_only;
  if (requests && !c.info->syn_seen) ++unseen_.begun_before;
  merge(c, open);
}

void AuditObserver::snapshot(Summary& summary) const {
  AuditObserver copy(*this);
  context_.open().each([&copy](const model::Connection& c) { copy.close(c); });
  copy.finish(summary);
}

void AuditObserver::finish(Summary& summary) {
  Seen& seen = summary.audit.emplace();
  seen.unseen = unseen_;
  for (auto& [key, client] : clients_) seen.clients.push_back(std::move(client));
}

}  // namespace kparse::analysis::audit
