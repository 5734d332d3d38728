// SPDX-License-Identifier: MIT
// authentication-failed: a broker rejects a client's SASL credentials or mechanism.
#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "kparse/api_key.h"
#include "kparse/enums.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace authentication_failed_detail {
namespace {

/// Subject: client_id, host, and the user as name. count, total: failures. value: the error code. note: a server.
constexpr SignalType rejected{"authentication-rejected", 60 * second, 1};
constexpr std::int16_t unsupported_mechanism = 33, illegal_state = 34, wrong_credentials = 58;

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  void on_principal(const PrincipalSeen& principal) override {
    if (seen_.link == nullptr || principal.user.empty()) return;
    // The response follows at once, so few connections are between the two.
    if (users_.size() >= max_users) users_.erase(users_.begin());
    users_[seen_.link->number] = clipped(principal.user, 128);
  }
  void on_error(const ErrorSeen& error) override {
    if (client() == nullptr || server() == nullptr || seen_.exchange == nullptr) return;
    if (seen_.exchange->api_key != api_key::sasl_handshake && seen_.exchange->api_key != api_key::sasl_authenticate)
      return;
    if (error.code != unsupported_mechanism && error.code != illegal_state && error.code != wrong_credentials) return;
    const auto user = users_.find(seen_.link->number);
    Episode& e = log_.extend(
        rejected, {.client_id = client()->id, .host = client()->host, .name = user != users_.end() ? user->second : ""},
        seen_.now, seen_.now);
    e.total = static_cast<std::int64_t>(++e.count);
    e.value = error.code;
    e.note = server()->address;
  }
  void on_close(const ConversationInfo& c, Stamp /*at*/) override { users_.erase(c.number); }

 private:
  static constexpr std::size_t max_users = 4'096;
  std::map<std::uint64_t, std::string> users_;  ///< By connection number.
};

std::string advice_for(std::int64_t code) {
  if (code == unsupported_mechanism)
    return "Compare the client's sasl.mechanism with the listener's sasl.enabled.mechanisms.";
  if (code == illegal_state) return "Compare the client's security.protocol with the listener's: it may not use SASL.";
  return "Check the client's user name, password or token, and the broker's log.";
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const Row* row : facts.suspects(rejected, [](const Row& /*row*/) { return true; })) {
    const Subject& who = *row->subject;
    Candidate incident = candidate("authentication-failed", *row);
    incident.ongoing = facts.near_end(row->last.time_ns, 2 * second);
    incident.culprit = {.address = who.host, .client_id = who.client_id};
    incident.summary =
        fmt::format("{} rejected {} by {} to authenticate{}: {}.", facts.name_of(facts.server(row->note), true),
                    plural(row->count, "attempt"), client_name(who.client_id, who.host),
                    who.name.empty() ? "" : " as " + who.name, error_text(static_cast<std::int16_t>(row->value)));
    incident.affected = {who.client_id.empty() ? who.host : who.client_id};
    incident.evidence.push_back({row->first, "The first rejection."});
    if (row->count > 1) incident.evidence.push_back({row->last, "The last one."});
    incident.next = advice_for(row->value);
    found.push_back(std::move(incident));
  }
}

}  // namespace
}  // namespace authentication_failed_detail

const Detector authentication_failed{start<authentication_failed_detail::Watcher>, authentication_failed_detail::judge};

}  // namespace kparse::analysis::incidents
