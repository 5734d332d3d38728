// SPDX-License-Identifier: MIT
// An incident as a judge proposes it: what was seen, who it concerns, and what is proved.
#pragma once

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

/// What a conclusion rests on. That nothing else explains an observation is no proof.
enum class Proof : std::uint8_t {
  none,
  error_code,
  throttle_time,
  count,          ///< Of messages, records or connections that the capture has.
  contradiction,  ///< Two messages that cannot both be right.
  exclusion,      ///< Packets that rule out the other explanations.
};

/// An incident before it is known whether another one explains it. Its texts say what the packets show. They give a
/// reason only together with `reason`, and `next` may stay empty.
struct Candidate : Incident {
  Proof proof = Proof::none;   ///< Of its cause and its culprit. Only this gives high confidence.
  std::string unproved = {};   ///< Without that proof: what the capture leaves open.
  Proof reason = Proof::none;  ///< Of why it happened. Without this, the incident lists common reasons.
  Fault fault = Fault::none;   ///< If the judge sets none, that of its Detector.

  // Its parties, beside `affected`. Selections read these, and never the culprit.
  std::set<std::string> client_ids = {};  ///< Unlike `affected`, these have no limit.
  std::set<std::string> hosts = {};       ///< Of the clients that it is about.
  std::set<std::string> groups = {};
  std::set<std::string> topics = {};      ///< By name or id.
  std::set<std::string> servers = {};     ///< Those that it is about, or that its clients were using.
  bool only_these_groups = false;         ///< The other groups of its clients are not concerned.
  bool only_these_topics = false;         ///< Likewise.
  std::vector<Parties> of_symptoms = {};  ///< Who and what these are about.

  std::set<std::string> coordinators = {};  ///< Of a consumer.
  std::set<std::string> refusing = {};      ///< Of a broker that is down: the addresses that refused connections.
  std::set<std::int16_t> errors = {};       ///< The codes that it is about.
  Faults absorbed = {};                     ///< Those of its symptoms.
  std::string detail = {};                  ///< A sentence for the summary of the incident that absorbs it.
  std::string shared_facts = {};            ///< The part of the summary that says what its failures have in common.
  bool tolerable = false;                   ///< It is no more than a planned restart causes.
  bool waited = false;                      ///< Its own requests were late for much of the time.
  bool held_up = false;       ///< Its clients waited for brokers or the network long enough to explain it.
  bool causes_others = true;  ///< False if it may be no broker, or no Kafka client.

  [[nodiscard]] Period period() const noexcept { return {start_ns, end_ns}; }
  [[nodiscard]] bool high_confidence() const noexcept { return proof != Proof::none; }

  /// Takes back any proof.
  void leave_open(std::string question) {
    proof = Proof::none;
    unproved = std::move(question);
  }
  void prove_if(bool holds, Proof kind, std::string otherwise) {
    leave_open(std::move(otherwise));
    if (holds) proof = kind;
  }

  /// The public part, with Incident::doubt derived from the proof.
  [[nodiscard]] Incident publish() &&;

 private:
  using Incident::doubt;
};

/// A candidate with the times and the parties of all these episodes, of which there must be at least one.
[[nodiscard]] Candidate candidate(const Facts& facts, std::string_view cause, const AnyRows& rows);
/// The same if their subjects are the clients that it affects. Its culprit is what they share: a host, an id, a group.
[[nodiscard]] Candidate about_clients(const Facts& facts, std::string_view cause, const AnyRows& rows);
/// The same for consumers, whose trouble is also that of the groups that they were seen in.
[[nodiscard]] Candidate about_consumers(Facts& facts, std::string_view cause, const AnyRows& rows);

void add_affected(Candidate& to, const SmallSet<std::string>& clients);
/// Adds the clients whose requests to any server were late during the incident.
void add_waiting_clients(Facts& facts, Candidate& to);
/// Apart from those of its symptoms.
[[nodiscard]] Parties parties_of(const Candidate& incident);

/// "checkout (10.0.0.7)", "checkout on 3 hosts" or "4 clients on 3 hosts", for a result of about_clients().
[[nodiscard]] std::string clients_text(const Candidate& about);
/// The same, followed by " of group billing" if they are in one, unless that is the only client's name too.
[[nodiscard]] std::string members_text(const Candidate& about);

}  // namespace kparse::analysis::incidents
