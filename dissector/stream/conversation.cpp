// SPDX-License-Identifier: GPL-2.0-or-later
#include "conversation.h"

#include <algorithm>
#include <cstring>
#include <new>
#include <utility>

#include "protocol/decode/unmatched_response.h"
#include "facts.h"
#include "kparse/decode.h"
#include "request_secrets.h"
#include "stream/frame/detect.h"
#include "no_memory.h"
#include "notices.h"
#include "open_capture.h"
#include "preferences.h"
#include "topics.h"

namespace kparse::dissector {

namespace {

void set(const char*& word, std::string_view to) {
  if (!to.empty() && to != word) word = keep(to).data();
}

void set(std::string_view& word, std::string_view to) {
  if (to != word) word = keep(to);
}

/// `before`, if nothing has changed.
const Words* keep(const Words& w, const Words* before) {
  if (w.protocol_type == before->protocol_type && w.protocol_name == before->protocol_name &&
      w.mechanism == before->mechanism && w.client_id == before->client_id && w.group == before->group)
    return before;
  Words* kept = in_file_scope<Words>();
  *kept = w;
  return kept;
}

constexpr Words no_words;

ConnectionOptions connection_options() noexcept { return {.draft_produce = preferences.draft_headers >= 0}; }

InterpreterPrograms& interpreter_programs() {
  static auto* programs = new InterpreterPrograms;
  return *programs;
}

}  // namespace

Cluster& cluster() noexcept { return capture()->cluster; }

Conversation& new_conversation() {
  return *capture()->conversations.emplace_back(std::make_unique<Conversation>());
}

void forget_conversations() {
  close_capture();
  forget_lint();
}

namespace {

std::vector<Observer*> observers(Observer& first, Lint* lint) {
  std::vector<Observer*> all{&first};
  if (lint) all.push_back(&lint->observer());
  return all;
}

/// What lint must know of TLS that Wireshark opened.
const TlsInfo& opened_tls() {
  static const TlsInfo& opened = *[] {
    auto* t = new TlsInfo;
    t->client.opened = t->server.opened = 1;
    return t;
  }();
  return opened;
}

}  // namespace

Conversation::Conversation()
    : words_(&no_words), lint_(open_lint(capture()->cluster)), tee_(observers(contents_, lint_)),
      interpreter_(info_, capture()->cluster, interpreter_programs(),
                   lint_ ? static_cast<Observer&>(tee_) : static_cast<Observer&>(contents_), {}),
      connection_(std::in_place, connection_options(), *this) {}

Conversation::~Conversation() = default;

void Conversation::set_name(std::uint32_t number, const char* const (&ends)[2]) {
  for (int d : {0, 1}) ends_[d] = ends[d];
  info_.number = number;
  info_.client = ends_[0];
  info_.server = ends_[1];
}

void Conversation::tell_begin(int client, Stamp at) noexcept try {
  if (!lint_) return;
  constexpr std::uint32_t any_window = 65535;
  SegmentSeen s{.at = at, .direction = client, .flags = SegmentSeen::syn, .window = any_window};
  lint_->observer().on_segment(info_, s);
  s.direction = 1 - client;
  s.flags = SegmentSeen::syn | SegmentSeen::ack;
  lint_->observer().on_segment(info_, s);
} catch (const std::exception&) {
  note_no_memory();
}

void Conversation::set_inside_tls() { info_.tls = &opened_tls(); }

void Conversation::close() noexcept try {
  interpreter_.on_close(last_);
} catch (const std::exception&) {
  note_no_memory();
}

void Conversation::begin(int direction, Bytes bytes, std::int64_t offset, std::uint32_t key, Stamp at) {
  packet_ = static_cast<std::uint32_t>(at.packet);
  now_ = &shown_.emplace_back(Shown{.packet = packet_, .key = key});
  last_pdu_ = nullptr;
  bytes_ = bytes;
  bytes_offset_ = offset;
  bytes_direction_ = direction;
  last_ = at;
  if (lint_) lint_->now(at);
}

const Shown* Conversation::end() {
  // The library would wait for the next message to confirm this one, but there may be none to show it with.
  // Not earlier, because one packet can release a response and then its request.
  if (std::exchange(message_ended_, false) && (broker_known_ || has_request_))
    while (connection_->held_since()) connection_->stop_waiting(last_);
  Direction& d = directions_[bytes_direction_];
  Shown& s = *now_;
  now_ = nullptr;
  any_ = any_ || s.first != nullptr;
  s.foreign = failed_ || (foreign_ && !s.first);
  if (d.fed > d.done && !foreign_ && s.rest == Shown::Rest::none) {
    s.rest = Shown::Rest::waiting;
    s.rest_bytes = static_cast<std::uint32_t>(std::min<std::uint64_t>(d.fed - d.done, bytes_.size()));
    s.without_secrets = rest_is_without_secrets(d);
  }
  return &s;
}

const Shown* Conversation::tcp(int direction, const SegmentOrder::Segment& s, std::uint32_t key,
                               const Acks& acks) noexcept try {
  if (failed_) throw_no_memory();
  begin(direction, s.bytes, order_.offset_of(direction, s.seq), key, s.stamp);
  for (int d : {0, 1})
    if (acks.ended[d]) order_.ends_at(d, acks.fin[d]);
  // A keep-alive has one byte.
  if (bytes_offset_ < 0 && s.wire > 1 && !foreign_) report_loss(Loss::before_start, s.stamp.packet);
  const SegmentOrder::Got got = order_.add(direction, s);
  if (got != SegmentOrder::Got::in_order) {
    now_->rest = got == SegmentOrder::Got::early ? Shown::Rest::early : Shown::Rest::old;
    now_->rest_bytes = s.wire;
  }
  order_.check(s.stamp, acks.known, acks.acked);
  return end();
} catch (const std::exception&) {  // no memory
  on_failure({.code = Code::noMemory});
  now_ = nullptr;
  return nullptr;
}

const Shown* Conversation::tls(int direction, Bytes bytes, std::uint32_t key, Stamp at) noexcept try {
  if (failed_) throw_no_memory();
  const std::uint64_t offset = directions_[direction].fed;
  begin(direction, bytes, static_cast<std::int64_t>(offset), key, at);
  on_bytes(direction, offset, bytes, at, at);
  return end();
} catch (const std::exception&) {
  on_failure({.code = Code::noMemory});
  now_ = nullptr;
  return nullptr;
}

const Shown* Conversation::find(std::uint32_t packet, std::uint32_t key) const noexcept {
  auto it = std::lower_bound(shown_.begin(), shown_.end(), packet,
                             [](const Shown& s, std::uint32_t p) { return s.packet < p; });
  for (; it != shown_.end() && it->packet == packet; ++it)
    if (it->key == key) return &*it;
  return nullptr;
}

Shown* Conversation::last_call(std::uint32_t packet) noexcept {
  if (now_ && now_->packet == packet) return now_;
  const auto it = std::upper_bound(shown_.begin(), shown_.end(), packet,
                                   [](std::uint32_t p, const Shown& s) { return p < s.packet; });
  return it == shown_.begin() ? nullptr : &*std::prev(it);
}

std::span<const Pdu* const> Conversation::late_frames(const Shown& call) const noexcept {
  const auto it = late_.find(call.packet);
  if (it == late_.end()) return {};
  const Shown& last = *std::prev(std::ranges::upper_bound(shown_, call.packet, {}, &Shown::packet));
  return &last == &call ? it->second : std::span<const Pdu* const>{};
}

std::uint64_t Conversation::waits_in() const noexcept {
  const bool waits = order_.holds_segments() || std::ranges::any_of(directions_, [](const Direction& d) { return d.fed > d.done; });
  return waits && !foreign_ && !failed_ ? last_.packet : 0;
}

void Conversation::finish() noexcept try {
  if (failed_) return;
  order_.finish(last_);
  connection_->finish(last_);
  if (connection_->unplaced_bytes() > 0) report_loss(Loss::skipped, last_.packet);
} catch (const std::exception&) {
  on_failure({.code = Code::noMemory});
}

void Conversation::set_to_broker(int direction) noexcept {
  broker_known_ = true;
  connection_->set_kafka_port(direction);
  connection_->set_higher_port(direction);
}

/// Whether size fields lead from the start of this segment or an earlier one exactly to the end of these bytes.
bool Conversation::ends_message(Direction& d, std::uint64_t offset, Bytes bytes) noexcept {
  constexpr std::uint32_t largest_message = 100u << 20;
  const std::uint64_t end = offset + bytes.size();
  const auto follow_sizes = [&](std::uint64_t at) -> std::uint64_t {
    while (at + 4 <= end) {
      const auto size = load_be<std::uint32_t>(bytes.data() + (at - offset));
      if (size < 4 || size > largest_message) return 0;
      at += 4 + size;
    }
    return at;
  };
  // An earlier segment may have begun with bytes that only looked like a size.
  d.next_size = follow_sizes(offset) == end ? end : follow_sizes(std::max(d.next_size, offset));
  return d.next_size == end;
}

void Conversation::on_bytes(int direction, std::uint64_t offset, Bytes bytes, Stamp carried, Stamp now) noexcept try {
  if (failed_) return;
  Direction& d = directions_[direction];
  d.fed = offset + bytes.size();
  d.arrived.push_back({offset, static_cast<std::uint32_t>(bytes.size()), order_.may_have_been_blocked(),
                       last_call(static_cast<std::uint32_t>(carried.packet))});
  if (saw_handshake && offset == 0 && d.arrived.back().shown) d.arrived.back().shown->begins_stream = true;
  connection_->data(direction, offset, bytes, carried, now);
  message_ended_ = ends_message(d, offset, bytes);
  if (foreign_) d.arrived.clear();
} catch (const std::bad_alloc&) {
  on_failure({.code = Code::noMemory});
}

/// The frames of the packet at hand may be half filled in, so none of them is shown.
void Conversation::on_failure(const Error& e) noexcept {
  note_no_memory();
  if (std::exchange(failed_, true)) return;
  if (now_) *now_ = {.packet = now_->packet, .key = now_->key, .foreign = true};
  last_pdu_ = nullptr;
  late_.clear();
  interpreter_.on_failure(e);
}

void Conversation::on_missing(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown,
                              Stamp now) noexcept {
  if (failed_) return;
  directions_[direction].fed = offset + bytes;
  directions_[direction].next_size = 0;
  connection_->gap(direction, offset, bytes, cut, shown, now);
}

/// Findings cite a frame's first packet, and Wireshark shows the frame in another one.
Frame Conversation::as_shown(const Frame& f) const noexcept {
  Frame shown = f;
  shown.first.packet = packet_of(f);
  return shown;
}

Pdu* Conversation::add(Pdu::Kind kind, const Frame& f) {
  Pdu* pdu = in_file_scope<Pdu>();
  pdu->kind = kind;
  pdu->from = f.from;
  pdu->offset = f.offset;
  pdu->offset_exact = f.offset_exact;
  pdu->size = f.size;
  pdu->error = f.error.code;
  pdu->words = words_;
  pdu->packet = packet_of(f);
  pdu->untimed = may_have_been_blocked(f);
  Pdu* const skipped = std::exchange(directions_[direction_of(f.from)].skipped, nullptr);
  if (skipped && pdu->packet < skipped->packet) {
    skipped->packet = pdu->packet;
    show_late(*skipped);
  }
  if (!f.whole() && !directions_[direction_of(f.from)].disturbed) report_loss(Loss::incomplete, pdu->packet);
  place(*pdu, f);
  append(pdu);
  claim(*pdu);
  return pdu;
}

void Conversation::learn(Pdu& pdu, const Message* message, int version, Bytes body) {
  if (!message || !pdu.known || !pdu.header_whole || !tells_facts(pdu.api_key)) return;
  const Facts facts = facts_of(*message, version, body);
  Words words = *words_;
  set(words.protocol_type, facts.protocol_type);
  set(words.protocol_name, facts.protocol_name);
  set(words.mechanism, facts.mechanism);
  pdu.has_group = pdu.kind == Pdu::Kind::request && !facts.group.empty();
  if (pdu.has_group) set(words.group, facts.group);
  words_ = keep(words, words_);
  if (pdu.has_group) {
    // The other words of this request describe only later frames.
    Words own = *pdu.words;
    own.group = words.group;
    pdu.words = keep(own, pdu.words);
  }
  if (facts.inner_request.empty() || !pdu.exchange) return;
  const RequestHeader inner = decode_request_header(facts.inner_request);
  if (inner.error) return;
  pdu.exchange->inner_api_key = inner.api_key;
  pdu.exchange->inner_version = inner.version;
}

/// nullptr: it doesn't wait.
Exchange* Conversation::take(std::uint64_t serial) noexcept {
  const auto it = std::lower_bound(open_.begin(), open_.end(), serial,
                                   [](const Open& o, std::uint64_t s) { return o.serial < s; });
  return it != open_.end() && it->serial == serial ? std::exchange(it->exchange, nullptr) : nullptr;
}

void Conversation::prune() noexcept {
  constexpr std::size_t silent_limit = 64;  // the library remembers no more: nobody tells when they are over
  std::size_t silent = 0;
  for (auto o = open_.rbegin(); o != open_.rend(); ++o)
    if (o->exchange && !o->exchange->answer_expected && ++silent > silent_limit) o->exchange = nullptr;
  std::erase_if(open_, [](const Open& o) { return !o.exchange; });
  prune_at_ = std::max<std::size_t>(32, 2 * open_.size());
}

void Conversation::on_oriented(int client_direction, bool guessed) {
  client_ = client_direction;
  info_.client = ends_[client_direction];
  info_.server = ends_[1 - client_direction];
  info_.client_direction = client_direction;
  info_.role_guessed = guessed;
  interpreter_.on_oriented(client_direction, guessed);
}

void Conversation::on_proxied(std::string_view client, Stamp at) {
  proxied_ = client;
  info_.proxied = proxied_;
  interpreter_.on_proxied(client, at);
}

void Conversation::on_request(const Request& r) {
  Request cited = r;
  cited.frame = as_shown(r.frame);
  if (lint_) lint_->begin_frame(cited.frame.first);
  interpreter_.on_request(cited);
  Words words = *words_;
  set(words.client_id, r.client_id);
  words_ = keep(words, words_);
  has_request_ = has_request_ || (r.known && r.frame.whole());
  Pdu* pdu = add(Pdu::Kind::request, r.frame);
  if (lint_) lint_->end_frame(pdu);
  pdu->api_key = r.api_key;
  pdu->version = static_cast<std::int16_t>(r.body_version());
  pdu->request_version = r.version;
  pdu->header_version = r.header_version;
  pdu->known = r.known;
  pdu->header_whole = r.header_whole;
  pdu->client_id_null = r.client_id_null;
  pdu->correlation_id = r.correlation_id;
  pdu->body_at = 4 + static_cast<std::uint32_t>(r.frame.data.size() - r.body.size());
  Exchange* exchange = in_file_scope<Exchange>();
  exchange->request = pdu;
  exchange->answer_expected = r.answer_expected;
  exchange->secret_words = keep_secret_words(r);
  pdu->exchange = exchange;
  if (open_.size() >= prune_at_) prune();
  open_.push_back({r.serial, exchange});
  contents_.end_message(*pdu, r.frame);
  learn(*pdu, r.api ? r.api->request : nullptr, r.version, r.body);
}

void Conversation::on_response(const Response& r) {
  Exchange* const asked = r.matched ? take(r.serial) : nullptr;
  Response cited = r;
  cited.frame = as_shown(r.frame);
  if (asked) cited.request_first.packet = asked->request->packet;
  if (lint_) lint_->begin_frame(cited.frame.first);
  interpreter_.on_response(cited);
  Pdu* pdu = add(Pdu::Kind::response, r.frame);
  if (lint_) lint_->end_frame(pdu);
  pdu->api_key = r.api_key;
  pdu->version = r.version;
  pdu->request_version = r.request_version;
  pdu->guess = r.guess;
  pdu->header_version = r.header_version;
  pdu->known = r.known;
  pdu->header_whole = r.header_whole;
  pdu->matched = r.matched;
  pdu->expected = r.expected;
  pdu->correlation_id = r.correlation_id;
  pdu->body_at = r.matched ? 4 + static_cast<std::uint32_t>(r.frame.data.size() - r.body.size()) : 8;
  const bool is_timed = r.timed() && !pdu->untimed && !(asked && asked->request->untimed);
  pdu->latency_ns = is_timed ? r.latency_ns : -1;
  if (asked) {
    pdu->exchange = asked;
    asked->response = pdu;
  }
  contents_.end_message(*pdu, r.frame);
  if (r.matched) return learn(*pdu, r.api ? r.api->response : nullptr, r.version, r.body);
  if (r.frame.data.size() <= 4) return;
  const UnmatchedBatches found = find_unmatched_batches(r.frame.data.subspan(4), r.frame.size - 4);
  pdu->has_unmatched_batches = !found.sets.empty();
  if (found.has_records()) report_loss(Loss::no_request, pdu->packet);
}

void Conversation::on_sasl(const SaslToken& t) {
  Pdu* pdu = add(Pdu::Kind::sasl, t.frame);
  SaslToken cited = t;
  cited.frame = as_shown(t.frame);
  if (lint_) lint_->begin_frame(cited.frame.first);
  Words words = *words_;
  set(words.mechanism, t.mechanism);
  pdu->words = words_ = keep(words, words_);
  interpreter_.on_sasl(cited);
  if (lint_) lint_->end_frame(pdu);
}

void Conversation::on_gap(const Gap& g) {
  Pdu* pdu = in_file_scope<Pdu>();
  pdu->kind = Pdu::Kind::gap;
  pdu->from = g.from;
  pdu->offset = g.offset;
  pdu->missing = g.bytes;
  pdu->cut = g.cut;
  pdu->packet = static_cast<std::uint32_t>(g.at.packet);
  append(pdu);
  directions_[direction_of(g.from)].disturbed = true;
  if (!foreign_) report_loss(g.cut ? Loss::snapshot_length : Loss::gap, g.at.packet);
  interpreter_.on_gap(g);
}

void Conversation::on_other(Side from, std::string_view what, Stamp at) {
  foreign_ = !any_;  // what comes after frames of Kafka is only named
  foreign_name_ = keep(what).data();
  if (now_) now_->tells = true;
  interpreter_.on_other(from, what, at);
}

void Conversation::on_not_a_frame(const NotAFrame& n) {
  Direction& d = directions_[direction_of(n.from)];
  const bool disturbed = std::exchange(d.disturbed, true);
  if (n.kafka && !name_foreign(n.bytes).sure)
    for (const Arrived& a : d.arrived)
      if (a.offset <= n.offset && n.offset < a.offset + a.bytes) {
        a.shown->malformed = true;
        a.shown->begins_message = a.offset == n.offset && !disturbed;
      }
  interpreter_.on_not_a_frame(n);
}

void Conversation::on_unanswered(std::uint64_t serial) {
  (void)take(serial);
  interpreter_.on_unanswered(serial);
}

void Conversation::on_resync(Side from, std::uint64_t skipped, Stamp at) {
  if (skipped > 0 && now_) {
    Pdu* pdu = in_file_scope<Pdu>();
    pdu->kind = Pdu::Kind::skipped;
    pdu->from = from;
    pdu->missing = skipped;
    pdu->packet = packet_;
    append(pdu);
    directions_[direction_of(from)].skipped = pdu;
  }
  if (skipped > 0) report_loss(Loss::skipped, at.packet);
  interpreter_.on_resync(from, skipped, at);
}

}  // namespace kparse::dissector
