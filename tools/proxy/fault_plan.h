// SPDX-License-Identifier: MIT
// Decides which fault rules apply to a request.
#pragma once

#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "proxy/fault_rule.h"
#include "proxy/fields.h"

namespace kparse::proxy {

/// The rules that apply to one request. At most one of them replaces the response.
using Faults = std::vector<const FaultRule*>;

/// Counts the requests of all connections together.
class FaultPlan {
 public:
  FaultPlan(std::vector<FaultRule> rules, std::uint64_t seed);

  /// Whether a rule may keep a request from the broker, so that requests must be complete before they are forwarded.
  [[nodiscard]] bool withholds_requests() const noexcept;
  /// `forwarded`: it is too late to keep the request from the broker.
  [[nodiscard]] Faults match(const RequestHeader& header, int body_version, Bytes body, bool forwarded);
  /// A rule that applies to a request may still have no effect on it.
  void count_effect(const FaultRule& rule) noexcept;
  /// A sentence for each rule that has never applied, or never had an effect.
  [[nodiscard]] std::vector<std::string> unused_rules() const;
  /// Learns the ids of the rules' topics.
  void read_metadata_response(int version, Bytes body);
  /// Whether the row is the name or the id of this topic.
  [[nodiscard]] bool names_topic(const Body& body, Body::Row row, const std::string& topic) const;

 private:
  struct CountedRule {
    FaultRule rule;
    std::mt19937_64 random;
    std::uint64_t matched = 0, applied = 0, effects = 0;

    [[nodiscard]] bool is_due();
  };

  [[nodiscard]] bool selects_request(const FaultRule& rule, bool any_partition) const;

  std::vector<CountedRule> rules_;
  std::map<std::string, std::string, std::less<>> topic_ids_;  ///< By name. Empty until Metadata has named it.
  ProgramSet topic_programs_;
  Body request_;
};

}  // namespace kparse::proxy
