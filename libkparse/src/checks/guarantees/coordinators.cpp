// SPDX-License-Identifier: MIT
#include "checks/guarantees/coordinators.h"

#include "checks/guarantees/parts.h"
#include "kparse/api_key.h"

namespace kparse::model {

void follow_coordinators(Model& model) {
  coordinated::follow_generations(model);
  coordinated::follow_ownership(model);
  coordinated::follow_commits(model);
  coordinated::follow_share_records(model);
}

namespace coordinated {
namespace {

bool changes_offsets(const Exchange* request) noexcept {
  const std::int16_t key = request->api_key;
  return key == api_key::offset_commit || key == api_key::txn_offset_commit || key == api_key::offset_delete ||
         key == api_key::delete_groups;
}

bool is_filtered(const Connection& on) noexcept { return on.next_serial > on.requests; }

/// A gap is only reported once no retransmission can fill it, and the messages behind it wait until then.
bool is_behind(const Connection& on) noexcept {
  return std::ranges::any_of(on.flows, [](const Flow& flow) {
    return flow.acknowledged > flow.next + 1 || (flow.troubles && flow.troubles->hole_end > flow.message_end);
  });
}

}  // namespace

std::string in_quotes(std::string_view name) { return '"' + clipped(name, 100) + '"'; }

std::string partition_name(const PartitionRef& partition) {
  if (partition.topic.name.empty()) return phrase("partition ", partition.partition, " of a topic");
  return phrase(partition.topic.name, "-", partition.partition);
}

Coordinators::Coordinators(Model& model)
    : traffic_(model.part<Connections>()),
      history_(model.part<History>()),
      max_followed_(model.budget().rows(4'096)),
      tenures_(model),
      upset_ns_(model) {
  model.listen<&Coordinators::on_closed>(this);
}

bool Coordinators::is_usable() const noexcept {
  const Exchange* const request = traffic_.exchange;
  return traffic_.whole && request != nullptr && request->whole && traffic_.connection->to != nullptr &&
         !traffic_.connection->info->proxy_leg;
}

void Coordinators::confirm(const Group& group) {
  if (!follows(group)) return;
  Tenure& tenure = tenures_[group];
  if (tenure.server != traffic_.connection->to) tenure = {traffic_.connection->to, traffic_.now.time_ns};
}

bool Coordinators::has_kept(const Group& group, const Sighting& since) const noexcept {
  const Tenure* const tenure = tenures_.find(group);
  return tenure != nullptr && tenure->server == traffic_.connection->to && since.at.time_ns >= tenure->since_ns;
}

bool Coordinators::is_steady(const Sighting& since) const noexcept {
  const Connection& on = *traffic_.connection;
  const std::int64_t* const upset_ns = upset_ns_.find(*on.to);
  if (!since || (upset_ns != nullptr && *upset_ns >= since.at.time_ns)) return false;
  if (shares_connection(since)) return true;
  if (on.segments && History::is_before(on.opened, since.at)) return true;
  const Connection* const other = traffic_.find(since.connection);
  return other != nullptr && traffic_.first.time_ns - other->last_response_ns < session_ns &&
         other->how_ended(Side::server) == End::open && !traffic_.defects.may_have_closed(*other, traffic_.now);
}

const Coordinators::Survey& Coordinators::survey() const {
  if (survey_.of.at == traffic_.first && shares_connection(survey_.of)) return survey_;
  survey_ = {here(), std::max(history_.missed_ns(), unread_ns_)};
  traffic_.open().each([this](const Connection& on) {
    if (on.listener != traffic_.connection->listener) return;
    if (is_filtered(on) || is_behind(on)) survey_.missed_ns = INT64_MAX;
    if (&on != traffic_.connection && std::ranges::any_of(on.outstanding.all(), changes_offsets))
      survey_.changes_offsets = true;
  });
  return survey_;
}

void Coordinators::on_closed(const Closed& closed) {
  const Connection& on = closed.connection;
  if (closed.server == nullptr) return;
  if (is_filtered(on) || is_behind(on)) unread_ns_ = traffic_.now.time_ns;
  if (on.closer == on.direction_of(Side::server)) upset_ns_[*closed.server] = traffic_.now.time_ns;
}

void Coordinators::on_error(const ErrorSeen& error) {
  const bool unloaded = error.code == error_code::not_coordinator ||
                        error.code == error_code::coordinator_not_available ||
                        error.code == error_code::coordinator_load_in_progress;
  if (unloaded && traffic_.response_key != api_key::find_coordinator && traffic_.connection->to != nullptr)
    upset_ns_[*traffic_.connection->to] = traffic_.now.time_ns;
}

void Coordinators::read(const Request& request, const std::function<void(const FieldValue&)>& use) {
  const Layout layout = layout_for(*request.api->request, request.version, request.body);
  throw_if_no_memory(read_fields(programs_.require(layout), request.body, use));
}

void Coordinators::read(const Response& response, const std::function<void(const FieldValue&)>& use) {
  const Layout layout = layout_for(*response.api->response, response.version, response.body);
  throw_if_no_memory(read_fields(programs_.require(layout), response.body, use));
}

void Coordinators::on_requests(std::int16_t key, std::function<void(const Request&)> listener) {
  request_listeners_.emplace_back(key, std::move(listener));
}

void Coordinators::on_responses(std::int16_t key, std::function<void(const Response&)> listener) {
  response_listeners_.emplace_back(key, std::move(listener));
}

void Coordinators::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) {
  if (request.api_key <= api_key::offset_commit || error || !request.known || request.api == nullptr) return;
  for (const auto& [key, listener] : request_listeners_)
    if (key == request.api_key && is_usable()) listener(request);
}

void Coordinators::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& error) {
  if (response.api_key == api_key::produce || response.api_key == api_key::fetch) return;
  if (error || !response.known || response.api == nullptr) {
    if (response.api_key != api_key::api_versions) unread_ns_ = traffic_.now.time_ns;
    return;
  }
  for (const auto& [key, listener] : response_listeners_)
    if (key == response.api_key && is_usable()) listener(response);
}

void Check::report(const Guarantee& broken, const Group& group, std::string claim, const Sighting& evidence,
                   std::string fact, const Partition* partition, Excuses open) {
  history_.report({.guarantee = &broken,
                   .partition = partition,
                   .group = group.name,
                   .claim = std::move(claim),
                   .evidence = evidence.at,
                   .fact = std::move(fact),
                   .open = open});
}

}  // namespace coordinated
}  // namespace kparse::model
