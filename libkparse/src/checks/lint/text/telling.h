// SPDX-License-Identifier: MIT
// Pieces of messages, and what connections prove, for rules about versions and logins.
#pragma once

#include <string>
#include <string_view>

#include "checks/lint/engine/rule.h"

namespace kparse::lint {

/// `10.0.0.1:4711 ("billing")`; without the brackets where there is no client id.
struct Who {
  std::string_view client, client_id;
};
[[nodiscard]] inline Who who(const Conn& c) noexcept { return {c.client(), c.client_id}; }
[[nodiscard]] inline Who who(const Witness& w) noexcept { return {w.client, w.client_id}; }
inline Text& operator<<(Text& t, const Who& w) {
  t << w.client;
  if (w.client_id.empty()) return t;
  return t << " (\"" << Quoted{w.client_id} << "\")";
}

/// The frame at hand: "Fetch v12", and whether it asks or answers.
struct Subject {
  const Api* api = nullptr;
  std::int16_t api_key = -1, version = -1;
  bool answer = false;
  [[nodiscard]] std::string text() const { return api_text(api, api_key) + " v" + std::to_string(version); }
};
[[nodiscard]] inline Subject subject(const Frames& f) noexcept {
  if (f.request) return {f.request->api, f.request->api_key, f.request->version, false};
  if (f.response) return {f.response->api, f.response->api_key, f.response->version, true};
  return {};
}

/// How messages name a request or response header.
inline constexpr char header_text[] = "the header";

/// A Place::stable_cause for a place in a message, such as "v12 request topics.name". `where` is a path(), or empty.
[[nodiscard]] inline std::string field_cause(const Subject& s, std::string_view where) {
  std::string cause = 'v' + std::to_string(s.version) + (s.answer ? " response" : " request");
  if (!where.empty()) (cause += ' ') += where == header_text ? "header" : where;
  return cause;
}

/// "topics.partitions.records"; of a message's root its name.
[[nodiscard]] inline std::string path(NodeId n) {
  if (n == no_node) return header_text;
  char room[256];
  const std::string_view p = path_of(n, room);
  return std::string(p.empty() ? field(n).name : p);
}

/// Who of the two ended the connection first, as far as its packets tell.
[[nodiscard]] inline bool ended_first(const Conn& c, Side s) noexcept {
  return c.closer == c.direction_of(s) && !c.may_lack_earlier_close();
}

/// A clause on a FIN or RST. It names an address and no process, since a proxy, a firewall or another host may have
/// sent the packet.
[[nodiscard]] inline std::string close_text(Side from, bool reset) {
  return std::string("the connection was ") + (reset ? "reset" : "closed") + " from the " +
         std::string(name_of_side(from)) + "'s address";
}
[[nodiscard]] inline std::string close_text(const Conn& c, Side from) {
  return close_text(from, c.how_ended(from) == End::rst);
}

/// That something has no answer can be claimed: both directions were captured, and nothing of them is missing.
[[nodiscard]] inline bool silence_counts(const Conn& c) noexcept {
  return (c.from_syn || c.responses > 0) && !c.lost[0] && !c.lost[1];
}

}  // namespace kparse::lint
