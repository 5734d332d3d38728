// SPDX-License-Identifier: MIT
#include "proxy/fault_plan.h"

#include <algorithm>
#include <cmath>

#include "base/support/format.h"
#include "kparse/api_key.h"
#include "protocol/decode/read_fields.h"
#include "protocol/schema/defaults.h"

namespace kparse::proxy {

FaultPlan::FaultPlan(std::vector<FaultRule> rules, std::uint64_t seed)
    : topic_programs_(interest_in({}, {Mark::topic, Mark::topic_id})) {
  // Each rule has its own generator, so that its choices do not depend on the traffic that other rules match.
  std::mt19937_64 seeds(seed);
  for (FaultRule& rule : rules) {
    if (rule.topic) topic_ids_[*rule.topic];
    rules_.push_back({std::move(rule), std::mt19937_64(seeds())});
  }
}

bool FaultPlan::withholds_requests() const noexcept {
  return std::ranges::any_of(rules_, [](const CountedRule& counted) { return counted.rule.before_forwarding; });
}

bool FaultPlan::CountedRule::is_due() {
  if (++matched < rule.nth || (matched - rule.nth) % rule.every != 0) return false;
  if (rule.times && applied >= *rule.times) return false;
  // The standard's distributions differ between libraries, and a seed has to mean the same everywhere.
  return !rule.chance || std::ldexp(static_cast<double>(random() >> 11), -53) < *rule.chance;
}

bool FaultPlan::names_topic(const Body& body, Body::Row row, const std::string& topic) const {
  if (body.is(row, Mark::topic)) return body.text(row) == topic;
  return body.is(row, Mark::topic_id) && body.text(row) == topic_ids_.at(topic);
}

bool FaultPlan::selects_request(const FaultRule& rule, bool any_partition) const {
  const auto has_partition = [&](Body::Row first, Body::Row end) {
    if (!rule.partition || any_partition) return true;
    for (Body::Row row = first; row < end; ++row)
      if (request_.is(row, Mark::partition) && request_[row].integer == *rule.partition) return true;
    return false;
  };
  for (const Body::Row top : request_.children(0)) {
    if (field(request_[top].node).name == "forgottenTopicsData") continue;
    if (!rule.topic && has_partition(top, request_[top].end)) return true;
    for (Body::Row row = top; rule.topic && row < request_[top].end; ++row) {
      const Body::Row parent = request_[row].parent;
      if (names_topic(request_, row, *rule.topic) && has_partition(parent, request_[parent].end)) return true;
    }
  }
  return false;
}

Faults FaultPlan::match(const RequestHeader& header, int body_version, Bytes body, bool forwarded) {
  Faults faults;
  std::optional<bool> decoded;
  bool replaced = false;
  for (CountedRule& counted : rules_) {
    const FaultRule& rule = counted.rule;
    if (rule.action == FaultRule::Action::max_version ? header.api_key != api_key::api_versions
                                                      : rule.api != nullptr && rule.api != header.api)
      continue;
    if (rule.client && *rule.client != header.client_id) continue;
    if (rule.topic || rule.partition) {
      if (!decoded) decoded = header.known && request_.decode(*header.api->request, body_version, body);
      if (!*decoded || !selects_request(rule, rule.api != nullptr && header.api_key == api_key::metadata)) continue;
    }
    if (!counted.is_due() || (rule.before_forwarding && forwarded) || (rule.replaces_response() && replaced)) continue;
    replaced = replaced || rule.replaces_response();
    ++counted.applied;
    faults.push_back(&rule);
  }
  return faults;
}

void FaultPlan::count_effect(const FaultRule& rule) noexcept {
  for (CountedRule& counted : rules_) counted.effects += &counted.rule == &rule ? 1 : 0;
}

std::vector<std::string> FaultPlan::unused_rules() const {
  std::vector<std::string> sentences;
  for (const CountedRule& counted : rules_) {
    if (counted.applied > 0 && counted.effects == 0)
      sentences.push_back(format_text("--fault '{}' never had an effect", counted.rule.text));
    if (counted.applied == 0)
      sentences.push_back(format_text("--fault '{}' was never applied; it matched {} request{}", counted.rule.text,
                                      counted.matched, counted.matched == 1 ? "" : "s"));
  }
  return sentences;
}

void FaultPlan::read_metadata_response(int version, Bytes body) {
  if (topic_ids_.empty()) return;
  auto topic = topic_ids_.end();  // Each topic's id follows its name.
  (void)read_fields(topic_programs_.require(*find_api(api_key::metadata)->response, version), body,
                    [&](const FieldValue& value) {
                      if (field(value.node).mark == Mark::topic)
                        topic = topic_ids_.find(text(value.bytes));
                      else if (topic != topic_ids_.end() && !is_zero(value.bytes))
                        topic->second = text(value.bytes);
                    });
}

}  // namespace kparse::proxy
