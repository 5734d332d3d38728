// SPDX-License-Identifier: MIT
#include "checks/lint/engine/trust.h"

#include <utility>

#include "checks/guarantees/parts.h"
#include "checks/lint/engine/registry.h"
#include "checks/lint/passes/diagnoses.h"
#include "protocol/decode/misread.h"

namespace kparse::lint {

bool Trust::follow_history() {
  if (has_traffic_ && history_ == nullptr) {
    history_ = &desk_.model().part<model::History>();
    history_->is_complete = values_of(desk_.options(), *find_rule("KP-RESPONSE-IMPOSSIBLE")).front() != 0;
    model::follow_logs(desk_.model());
    model::follow_coordinators(desk_.model());
  }
  return has_traffic_;
}

bool Trust::is_broken(const Request& request) {
  if (!request.known || !request.header_whole || request.api == nullptr || request.api->request == nullptr)
    return false;
  return desk_.diagnoses().is_misread() ||
         (request.frame.whole() &&
          is_malformed(all_fields_, *request.api->request, request.body_version(), request.body));
}

bool Trust::is_broken(const Response& response) {
  if (!response.known || !response.header_whole || response.api == nullptr || response.api->response == nullptr)
    return false;
  if (std::exchange(judged_, desk_.responses()) == desk_.responses()) return response_is_broken_;
  response_is_broken_ =
      !response.expected || response.version != response.request_version ||
      (response.frame.whole() && is_malformed(all_fields_, *response.api->response, response.version, response.body)) ||
      desk_.diagnoses().is_misread();
  return response_is_broken_;
}

bool Trust::is_read_correctly() {
  using model::ProxyEffects;
  constexpr unsigned changed =
      ProxyEffects::error | ProxyEffects::throttle | ProxyEffects::versions | ProxyEffects::overwritten;
  const Response& r = *desk_.frames().response;
  return r.known && r.header_whole && r.frame.whole() && (notes_.of_packet(r.frame.first).kinds & changed) == 0 &&
         !is_broken(r);
}

bool Trust::has_its_request() const noexcept {
  const Response* const response = desk_.frames().response;
  return response == nullptr || (response->request_whole && !desk_.conn()->lost[0] && !desk_.conn()->lost[1]);
}

void Trust::distrust() {
  if (history_ == nullptr) return;
  history_->distrust();
  if (desk_.frames().request == nullptr || desk_.traffic().exchange == nullptr) return;
  bad_requests_[*desk_.traffic().exchange] = true;
  any_bad_request_ = true;
}

void Trust::judge_message(bool suspect, bool selection) {
  const Frames& frames = desk_.frames();
  bool distrusted = selection || (frames.asked != nullptr && bad_requests_.find(*frames.asked) != nullptr);
  if (!distrusted && (suspect || history_->has_pending()))
    distrusted = frames.request != nullptr ? is_broken(*frames.request) : is_broken(*frames.response);
  if (distrusted) distrust();
  if (history_->has_pending()) history_->end_message();
}

}  // namespace kparse::lint
