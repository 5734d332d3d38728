// SPDX-License-Identifier: MIT
#include "model/network/proxy_notes.h"

#include <algorithm>
#include <charconv>

#include "kparse/schema.h"

namespace kparse::model {
namespace {

constexpr std::size_t max_noted = 100'000, max_delays = 1'024;

/// Removes everything up to the end of `words`, if the text has them.
bool skip_past(std::string_view& text, std::string_view words) noexcept {
  const std::size_t at = text.find(words);
  if (at != std::string_view::npos) text.remove_prefix(at + words.size());
  return at != std::string_view::npos;
}

/// 0 if there is none.
template <class T>
T leading_number(std::string_view text) noexcept {
  T number = 0;
  (void)std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// "NOT_CONTROLLER" or "error 999".
std::int16_t named_error(std::string_view text) noexcept {
  if (skip_past(text, "error ")) return leading_number<std::int16_t>(text);
  for (const ErrorName& known : errors())
    if (known.name == text) return known.code;
  return 0;
}

}  // namespace

const ProxyEffects& ProxyNotes::of_packet(const Stamp& at) const noexcept {
  static const ProxyEffects none;
  const auto found = by_packet_.find({at.file, at.packet});
  return found != by_packet_.end() ? found->second : none;
}

unsigned ProxyNotes::of_connection(std::uint64_t number) const noexcept {
  const auto found = by_connection_.find(number);
  return found != by_connection_.end() ? found->second : 0;
}

ProxyEffects& ProxyNotes::edit(const Stamp& at) {
  if (by_packet_.size() >= max_noted) by_packet_.erase(by_packet_.begin());
  return by_packet_[{at.file, at.packet}];
}

void ProxyNotes::mark_connection(ProxyEffects::Kind kind) {
  if (by_connection_.size() >= max_noted) by_connection_.erase(by_connection_.begin());
  by_connection_[traffic_.connection->number] |= kind;
}

void ProxyNotes::on_comment(const ConversationInfo& /*c*/, const CommentSeen& comment) {
  Origin origin = traffic_.origin();
  origin.at = comment.at;
  for (std::string_view rest = comment.text; rest.starts_with("kparse ");) {
    any_ = true;
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    const auto begins = [&line](std::string_view prefix) {
      return line.starts_with(prefix) && skip_past(line, prefix);
    };
    if (begins(proxy_comment::fault)) {
      read_fault(line, origin);
    } else if (begins(proxy_comment::unreachable)) {
      const std::string_view address = line.substr(0, line.find(": "));
      emit(BrokerUnreachable{origin, address, skip_past(line, ": ") ? line : ""});
    } else if (begins(proxy_comment::tls_failed)) {
      emit(BrokerTlsFailed{origin, line});
    } else if (begins(proxy_comment::tls_client)) {
      mark_connection(ProxyEffects::tls_client);
    } else if (begins(proxy_comment::tls_broker)) {
      mark_connection(ProxyEffects::tls_broker);
    } else if (begins(proxy_comment::overwritten)) {
      edit(comment.at).kinds |= ProxyEffects::overwritten;
    }
  }
}

void ProxyNotes::read_fault(std::string_view line, const Origin& origin) {
  // The rule comes first, and may contain any text.
  std::string_view effect = line.substr(std::min(line.rfind(", correlation id "), line.size()));
  if (!skip_past(effect, "id ")) return;
  const auto awaited = origin.connection.outstanding.awaited();
  const auto request = std::ranges::find(awaited, leading_number<std::int32_t>(effect), &Exchange::correlation_id);
  if (!skip_past(effect, ": ")) return;
  const std::int64_t now_ns = origin.at.time_ns;
  FaultInjected fault{origin, ProxyEffects::error, 0, request != awaited.end() ? (*request)->sent_ns : now_ns, line};
  ProxyEffects& effects = edit(origin.at);
  const bool forwarded = effect.starts_with("forwarded");
  if (effect.ends_with(" cut")) {
    mark_connection(fault.kind = ProxyEffects::cut);
  } else if (effect.ends_with(" black-holed") || effect.ends_with(" during the delay")) {
    mark_connection(fault.kind = ProxyEffects::silence);
  } else if (skip_past(effect, "delayed by ")) {
    fault.kind = ProxyEffects::delay;
    effects.delay_ns += std::int64_t{leading_number<std::uint32_t>(effect)} * 1'000'000;
    effects.delay_ns = std::min(effects.delay_ns, -never_ns);
    return emit(fault);
  } else if (effect.starts_with("throttle time set")) {
    fault.kind = ProxyEffects::throttle;
  } else if (skip_past(effect, " is offered up to ")) {
    fault.kind = ProxyEffects::versions;
  } else if (skip_past(effect, "changed to ") || skip_past(effect, "refused with ")) {
    effects.errors.push_back(fault.error = named_error(effect));
    effects.forwarded = forwarded;
  } else if (!effect.starts_with("not forwarded; the response is empty")) {
    return;
  }
  effects.kinds |= fault.kind;
  emit(fault);
}

void ProxyNotes::begin_response(const ConversationInfo& /*c*/, const Response& response) {
  if (!any_ || traffic_.exchange == nullptr) return;
  ProxyEffects effects = of_packet(response.frame.completed);
  const std::int64_t sent_ns = traffic_.exchange->sent_ns, now_ns = traffic_.at.time_ns;
  // A delay also holds up the responses behind it.
  Delays& delays = delays_[*traffic_.connection];
  if (effects.delay_ns > 0) delays.emplace_back(now_ns - effects.delay_ns, now_ns);
  while (!delays.empty() && (delays.front().second < sent_ns || delays.size() > max_delays)) delays.pop_front();
  double held_ns = 0;
  for (const auto& [from, to] : delays) held_ns += static_cast<double>(to - std::max(from, sent_ns));
  if (held_ns > 0 &&
      2 * held_ns >= static_cast<double>(now_ns - sent_ns) - static_cast<double>(traffic_.exchange->wait_ns))
    effects.kinds |= ProxyEffects::delay;
  if (effects.kinds == 0 && effects.delay_ns == 0) return;
  edit(response.frame.first) = effects;
  const unsigned of_request = of_packet(traffic_.exchange->first).kinds;
  effects.kinds = (effects.kinds & ~unsigned{ProxyEffects::overwritten}) | of_request;
  edit(traffic_.exchange->first) = std::move(effects);
}

}  // namespace kparse::model
