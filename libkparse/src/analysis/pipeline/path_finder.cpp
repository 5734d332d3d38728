// SPDX-License-Identifier: MIT
#include "analysis/pipeline/path_finder.h"

#include <algorithm>
#include <string_view>

#include "capture/elapsed.h"
#include "capture/net/fingerprint.h"
#include "kparse/api_key.h"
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

// A client sends equal requests on its connections to several brokers, so one of those may have been followed instead.
int PathFinder::Leg::contradictions() const noexcept {
  int count = 0;
  for (std::size_t serial = 0; serial < compared; ++serial)
    if ((answered_last_ >> serial & 1) != 0 && followed_[serial] == partner_) ++count;
  return count;
}

bool PathFinder::Leg::is_confirmed() const noexcept {
  if (!match_) return false;
  const int against = contradictions(), all = repeats_ + against + unrelated_;
  // Instances of one program send equal requests when they start together, and a few of those overlap by chance.
  if (2 * repeats_ <= all || 3 * against > repeats_) return false;
  // If the capture lacks the responses to the client, it has the fetched records only here.
  if (fetches_ && !*match_->has_responses) return false;
  return match_->addresses_fit || (repeats_ >= 4 && 4 * repeats_ >= 3 * all);
}

void PathFinder::compare(Leg& leg, ConversationInfo& c, const Request& r) {
  if (!leg.selected_.has_value()) {
    leg.selected_ = criteria_.connection(c);
    if (corrections_ != nullptr && corrections_->contains(c.number)) leg.correction_ = &corrections_->at(c.number);
  }
  if (leg.selected_ != true) return;
  leg.fetches_ = leg.fetches_ || r.api_key == api_key::fetch || r.api_key == api_key::share_fetch;
  const bool repeated = is_repeated(leg, c, r);
  if (repeated) leg.repeated_ = {leg.repeated_.end == 0 ? r.serial : leg.repeated_.first, r.serial + 1};
  if (leg.correction_ != nullptr) {
    c.proxy_leg = leg.correction_->contains(r.serial);
  } else if (leg.is_confirmed()) {
    // The capture may lack a few of the client's requests, and the proxy may add some of its own.
    c.proxy_leg = r.serial < leg.repeated_.end + compared;
  } else {
    c.proxy_leg = repeated && leg.match_ && leg.match_->addresses_fit && leg.contradictions() == 0;
  }
  if (!c.proxy_leg) return;
  ++leg.marked_;
  leg.marked_end_ = r.serial + 1;
}

bool PathFinder::is_repeated(Leg& leg, const ConversationInfo& c, const Request& r) {
  // The two legs may have other segments, so the snapshot length leaves other bytes of one request.
  if (!r.frame.whole() && leg.is_confirmed()) return true;
  if (!r.header_whole) return false;
  // Without a second mix, the low bits would be the same for requests that differ only in their correlation id.
  const auto print = static_cast<std::uint32_t>(capture::mix(capture::content_print(r.frame.data), 0)) | 1;
  Recent& recent = recent_[(print >> 1) % recent_.size()];
  if (recent.print != print) recent = {print, id_of(c)};
  const bool seen = recent.connection != id_of(c);
  if (r.serial >= compared) return seen || (leg.match_ && r.serial < leg.match_->uncompared_end);
  return (r.answer_expected && early_request(leg, c, r, print)) || seen;
}

bool PathFinder::early_request(Leg& leg, const ConversationInfo& c, const Request& r, std::uint32_t print) {
  leg.prints_[r.serial] = print;
  Pending& first = pending_[print];
  const std::int64_t now_ns = r.frame.completed.time_ns;
  if (first.leg == nullptr || first.leg == &leg || capture::elapsed_ns(first.time_ns, now_ns) > forwarded_within_ns) {
    first = {&c, &leg, now_ns, static_cast<std::uint8_t>(r.serial)};
    return false;
  }
  leg.partner_ = leg.followed_[r.serial] = id_of(*first.connection);
  if (!leg.match_ && addresses_fit(*first.connection, c)) add_match(leg, c, r.serial, first);
  return true;
}

void PathFinder::early_response(Leg& leg, const ConversationInfo& c, const Response& r) {
  const std::uint32_t print = leg.prints_[r.serial];
  if (print == 0) return;
  if (leg.has_responses_) *leg.has_responses_ = true;
  leg.answered_ = true;
  forget(leg, print);
  const auto first = pending_.find(print);
  if (leg.followed_[r.serial] == 0) {
    ++leg.unrelated_;
  } else if (first != pending_.end() && first->second.time_ns <= r.request_completed.time_ns) {
    ++leg.repeats_;
    if (!leg.match_) add_match(leg, c, r.serial, first->second);
  } else {
    leg.answered_last_ |= static_cast<std::uint8_t>(1U << r.serial);
  }
}

void PathFinder::forget(const Leg& leg, std::uint32_t print) {
  if (const auto own = pending_.find(print); own != pending_.end() && own->second.leg == &leg) pending_.erase(own);
}

void PathFinder::add_match(Leg& leg, const ConversationInfo& c, std::uint64_t serial, const Pending& first) {
  const ConversationInfo& outer = *first.connection;
  Leg& client = *first.leg;
  if (!client.has_responses_) client.has_responses_ = std::make_shared<bool>(client.answered_);
  const std::string_view front = on_loopback(outer.translated_server) ? outer.translated_server : outer.server;
  const std::uint64_t uncompared_end = serial + (client.requests_ - first.serial);
  leg.match_ = std::make_unique<Leg::Match>(
      Leg::Match{{std::string(front), std::string(without_port(c.client)), std::string(c.server)},
                 addresses_fit(outer, c),
                 client.has_responses_,
                 uncompared_end});
  if (leg.requests_ > compared)
    leg.repeated_.end = std::max(leg.repeated_.end, std::min(leg.requests_, uncompared_end));
  compared_end_ = UINT64_MAX;
}

void PathFinder::close(const Leg& leg, const ConversationInfo& c) {
  for (const std::uint32_t print : leg.prints_)
    if (print != 0) forget(leg, print);
  if (leg.requests_ == 0 || !criteria_.connection(c)) return;
  count_translations(c);
  if (!leg.match_) return;
  const bool is_proxy = leg.is_confirmed() || (!leg.answered_ && leg.match_->addresses_fit);
  note_correction(leg, c, is_proxy ? leg.repeated_ : SerialRange());
  if (!is_proxy) return;
  ++paths_.counted_once;
  for (ProxyCounts* counts : {&paths_.repeated, row_of(paths_.proxies, leg.match_->route, paths_)}) {
    if (counts == nullptr) continue;
    ++counts->connections;
    counts->requests += leg.requests_;
  }
}

void PathFinder::note_correction(const Leg& leg, const ConversationInfo& c, const SerialRange& repeated) {
  const bool was_right = leg.marked_ == repeated.end - repeated.first && leg.marked_end_ == repeated.end;
  if (was_right || corrections_ == nullptr || leg.correction_ != nullptr) return;
  if (corrections_->size() < most_corrections) {
    corrections_->emplace(c.number, repeated);
  } else {
    ++paths_.rows_left_out;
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
