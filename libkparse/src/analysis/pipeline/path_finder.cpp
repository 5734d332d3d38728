// SPDX-License-Identifier: MIT
#include "analysis/pipeline/path_finder.h"

#include <algorithm>
#include <string_view>

#include "capture/elapsed.h"
#include "capture/net/fingerprint.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

constexpr std::int64_t forwarded_within_ns = 1'000'000'000;

bool on_loopback(std::string_view address) noexcept {
  return address.starts_with("127.") || address.starts_with("[::1]") || address.starts_with("[::6]");
}

/// Does `inner` begin where `outer` ends, or does one of them go through a sidecar on the loopback interface?
bool addresses_fit(const ConversationInfo& outer, const ConversationInfo& inner) noexcept {
  const std::string_view proxy = without_port(outer.server);
  if (proxy == without_port(inner.client) && proxy != without_port(outer.client)) return true;
  const auto local = [](const ConversationInfo& c) {
    return on_loopback(c.client) || on_loopback(c.server) || on_loopback(c.translated_server);
  };
  return local(outer) != local(inner);
}

template <class Key, class Value>
Value* row_of(std::map<Key, Value>& table, const Key& key, Paths& paths) {
  if (table.size() < Paths::most_rows || table.contains(key)) return &table[key];
  ++paths.rows_left_out;
  return nullptr;
}

}  // namespace

void PathFinder::early_request(Leg& leg, ConversationInfo& c, const Request& r) {
  if (!r.answer_expected || !r.header_whole) return;
  const auto print = static_cast<std::uint32_t>(capture::content_print(r.frame.data)) | 1;
  leg.prints_[r.serial] = print;
  Pending& first = pending(print);
  const std::int64_t now_ns = r.frame.completed.time_ns;
  if (first.print != print || capture::elapsed_ns(first.time_ns, now_ns) > forwarded_within_ns) {
    first = {&c, now_ns, print};
  } else if (addresses_fit(*first.connection, c)) {
    c.proxy_leg = true;
  }
}

void PathFinder::early_response(Leg& leg, const ConversationInfo& c, const Response& r) {
  const std::uint32_t print = leg.prints_[r.serial];
  if (print == 0) return;
  ++leg.answered_;
  Pending& first = pending(print);
  if (first.print != print) return;
  if (first.connection == &c) {
    first = {};
    return;
  }
  if (first.time_ns > r.request_completed.time_ns || !criteria_.connection(*first.connection)) return;
  ++leg.repeats_;
  if (leg.match_) return;
  const ConversationInfo& outer = *first.connection;
  const std::string_view front = on_loopback(outer.translated_server) ? outer.translated_server : outer.server;
  leg.match_ = std::make_unique<Leg::Match>(Leg::Match{
      {std::string(front), std::string(without_port(c.client)), std::string(c.server)}, addresses_fit(outer, c)});
}

void PathFinder::close(const Leg& leg, const ConversationInfo& c) {
  for (const std::uint32_t print : leg.prints_)
    if (print != 0 && pending(print).connection == &c) pending(print) = {};
  if (leg.requests_ == 0 || !criteria_.connection(c)) return;
  count_translations(c);
  // Instances of one program send equal requests when they start together, and a few of those overlap by chance.
  if (!leg.match_ || 2 * leg.repeats_ <= leg.answered_) return;
  if (!leg.match_->addresses_fit && (leg.repeats_ < 4 || 4 * leg.repeats_ < 3 * leg.answered_)) return;
  for (ProxyCounts* counts : {&paths_.repeated, row_of(paths_.proxies, leg.match_->route, paths_)}) {
    if (counts == nullptr) continue;
    ++counts->connections;
    counts->requests += leg.requests_;
  }
}

void PathFinder::count_translations(const ConversationInfo& c) {
  if (c.translated_client.empty() && c.translated_server.empty()) return;
  ++paths_.translated_connections;
  const auto count = [this](bool server, std::string_view address, std::string_view translated) {
    if (translated.empty() || translated == address) return;
    const Translation key{server, std::string(address), std::string(translated)};
    if (std::uint64_t* connections = row_of(paths_.translations, key, paths_)) ++*connections;
  };
  count(false, without_port(c.client), without_port(c.translated_client));
  count(true, c.server, c.translated_server);
}

}  // namespace kparse::analysis
