// SPDX-License-Identifier: MIT
#include "checks/lint/responses/guarantee_rule.h"

#include <string>
#include <utility>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/registry.h"
#include "checks/lint/responses/guarantees.h"
#include "checks/lint/text/telling.h"
#include "model/cluster/brokers.h"

namespace kparse::lint {
namespace {

/// The texts of a violation may contain captured text.
Quoted escaped_phrase(std::string_view phrase) noexcept { return {phrase, 600}; }

std::string_view blame_for(const Guarantee& row) noexcept {
  switch (row.kind) {
    case Guarantee::Kind::client:
      return "A client broke a guarantee";
    case Guarantee::Kind::loss:
      return "The cluster has lost data";  // Settings such as acks=1 allow that.
    case Guarantee::Kind::duplicate:
      return "The producer broke a guarantee";
    case Guarantee::Kind::server:
      break;
  }
  return "The server broke a guarantee";
}

void write_contradiction(Text& t, const Desk& desk, const model::Violation& violation, const Place& place) {
  t << "The " << subject(desk.frames()).text();
  if (desk.frames().request != nullptr) {
    t << " request from " << who(*desk.conn());
  } else {
    t << " response from " << desk.conn()->server();
  }
  const char* link = " for ";
  if (!place.topic.empty()) t << std::exchange(link, " and ") << Partition{place.topic, place.partition};
  if (!place.group.empty()) t << std::exchange(link, " and ") << "group " << Quoted{place.group};
  if (!violation.transactional_id.empty()) t << link << "transactional id " << Quoted{violation.transactional_id};
  t << " " << escaped_phrase(violation.claim) << ", but ";

  const Stamp& here = desk.traffic().first;
  const bool same_file = violation.evidence.file == here.file;
  if (same_file && violation.evidence.packet == here.packet) {
    t << "it";
  } else {
    // Only the finding's list of packets can name the file.
    t << "packet " << violation.evidence.packet << (same_file ? "" : " of another file");
  }
  t << " " << escaped_phrase(violation.fact) << ".";
}

void write_verdict(Text& t, const model::Violation& violation, bool by_design) {
  const Guarantee& broken = *violation.guarantee;
  if (!by_design) t << " " << blame_for(broken) << " (" << broken.cause << ").";
  if (!violation.remark.empty() && (violation.open == 0 || !by_design)) t << " " << escaped_phrase(violation.remark);
  if (by_design) t << " Redpanda does this " << broken.redpanda << ".";
}

/// The function that reports this unproven occurrence again as a proven one, during a later message.
std::function<void()> proof_of(Desk& desk, const RuleInfo& rule, const model::Violation& violation,
                               const Place& place) {
  Text t;
  write_contradiction(t, desk, violation, place);
  write_verdict(t, violation, false);
  const Api* const api = subject(desk.frames()).api;
  return [&desk, &rule, message = std::move(t), witness = witness_of(*desk.conn(), desk.traffic().first),
          api = api != nullptr ? api->name : std::string_view(), topic = std::string(place.topic),
          partition = place.partition, cause = std::string(place.cause), any_client = place.any_client,
          broken = violation.guarantee, evidence = violation.evidence] {
    const Place proven{.topic = topic,
                       .partition = partition,
                       .api = api,
                       .cause = cause,
                       .witness = &witness,
                       .any_client = any_client,
                       .stable_cause = broken->cause,
                       .proves = true,
                       .evidence = &evidence};
    if (desk.found(rule, rule_number(rule.id), proven)) desk.say(Text(message));
  };
}

}  // namespace

bool departs_by_design(const Desk& desk, const Guarantee& broken) {
  return !broken.redpanda.empty() && model::is_redpanda(desk.traffic());
}

void report_violation(Desk& desk, const RuleInfo& rule, const model::Violation& violation) {
  const Guarantee& broken = *violation.guarantee;
  if (broken.needs_request && !desk.trust().has_its_request()) return;
  const bool has_partition = violation.partition != nullptr;
  const std::string topic = has_partition ? desk.name_of(violation.partition->topic->ref()) : std::string();
  const std::int32_t partition = has_partition ? violation.partition->number : -1;
  const bool of_server = broken.kind == Guarantee::Kind::server, is_loss = broken.kind == Guarantee::Kind::loss;
  // A bug is fixed once for each API of a server, but lost records are restored for each partition.
  std::string cause(broken.cause);
  const Subject message = subject(desk.frames());
  if (of_server) cause = joined({desk.conn()->server(), api_text(message.api, message.api_key), broken.cause});
  if (is_loss) cause = joined({std::to_string(partition), broken.cause});
  const bool by_design = departs_by_design(desk, broken);
  const Place place{.topic = topic,
                    .partition = partition,
                    .group = violation.group,
                    .cause = cause,
                    .any_client = of_server || is_loss,
                    .stable_cause = broken.cause,
                    .harmless = by_design,
                    .unproven = !by_design && violation.open != 0,
                    .evidence = &violation.evidence};
  if (violation.on_proof != nullptr && place.unproven) *violation.on_proof = proof_of(desk, rule, violation, place);
  if (!desk.found(rule, rule_number(rule.id), place)) return;
  Text t;
  write_contradiction(t, desk, violation, place);
  if (place.unproven) {
    t << " That is legal if " << model::excuses_text(violation.open) << " (" << broken.cause
      << "). If you can rule that out, --set KP-RESPONSE-IMPOSSIBLE." << complete_history.name
      << "=1 makes it an error.";
  } else {
    write_verdict(t, violation, by_design);
  }
  desk.say(std::move(t));
}

}  // namespace kparse::lint
