// SPDX-License-Identifier: MIT
// DetailReader: fetches, sessions, share groups.
#include <optional>
#include <utility>

#include "kparse/same.h"
#include "stream/session/detail_walk.h"

namespace kparse {
namespace {

constexpr std::int16_t session_not_found = 70, invalid_session_epoch = 71, topic_id_error = 106;

/// From the request itself, or from the session.
class Offsets final : public AskedOffsets {
 public:
  Offsets(std::span<const FetchTarget> named, const FetchSession* session) noexcept
      : named_(named), session_(session) {}

  std::int64_t of(const TopicRef& topic, std::int32_t partition) override {
    if (session_) return session_->offset(topic, partition);
    if (next_ >= named_.size()) next_ = 0;
    if (next_ < named_.size() && named_[next_].partition == partition && same_topic(named_[next_].topic, topic))
      return named_[next_++].offset;
    if (!sorted_) {
      sorted_.emplace();
      for (const FetchTarget& t : named_) sorted_->put(t);
    }
    return sorted_->offset(topic, partition);
  }

 private:
  std::span<const FetchTarget> named_;
  const FetchSession* session_;
  std::size_t next_ = 0;
  std::optional<FetchSession> sorted_;
};

/// Saves the response from decoding its request again. `body`: what `asked` was read from.
void keep_fetch(const FetchAsked& asked, Bytes body, KeptRequest& kept) {
  const auto in_copy = [&](const void* at) {
    return kept.body.data() + (static_cast<const std::uint8_t*>(at) - body.data());
  };
  kept.fetch = asked;
  kept.fetch.rack = {};
  kept.fetch.named = {};
  kept.fetch.forgotten = {};
  kept.targets.assign(asked.named.begin(), asked.named.end());
  for (FetchTarget& target : kept.targets) {
    const TopicRef topic = std::exchange(target.topic, {});
    if (topic.id) {
      target.topic.id = in_copy(topic.id);
    } else if (!topic.name.empty()) {
      target.topic.name = text({in_copy(topic.name.data()), topic.name.size()});
    }
  }
}

FetchAnswered::Session session_after(const FetchAnswered& a) noexcept {
  using Session = FetchAnswered::Session;
  if (a.error == session_not_found) return Session::lost;
  if (a.error == invalid_session_epoch || a.error == topic_id_error) return Session::broken;
  if (!a.asked_known || a.error != 0) return Session::none;
  switch (a.asked) {
    case FetchAsked::Kind::sessionless:
      break;
    case FetchAsked::Kind::closing:
      return Session::closed;
    case FetchAsked::Kind::full:
      return a.session_id != 0 ? Session::opened : Session::refused;
    case FetchAsked::Kind::incremental:
      return Session::goes_on;
  }
  return Session::none;
}

}  // namespace

std::string_view name_of(FetchAsked::Kind k) noexcept {
  switch (k) {
    case FetchAsked::Kind::sessionless:
      return "sessionless";
    case FetchAsked::Kind::full:
      return "full";
    case FetchAsked::Kind::incremental:
      return "incremental";
    case FetchAsked::Kind::closing:
      return "closing";
  }
  return "";
}

std::string_view name_of(FetchAnswered::Session s) noexcept {
  switch (s) {
    case FetchAnswered::Session::none:
      return "none";
    case FetchAnswered::Session::opened:
      return "opened";
    case FetchAnswered::Session::refused:
      return "refused";
    case FetchAnswered::Session::goes_on:
      return "goesOn";
    case FetchAnswered::Session::lost:
      return "lost";
    case FetchAnswered::Session::broken:
      return "broken";
    case FetchAnswered::Session::closed:
      return "closed";
  }
  return "";
}

std::string_view share_acknowledge_name(std::int8_t type) noexcept {
  constexpr std::string_view names[] = {"gap", "accept", "release", "reject", "renew"};
  return type >= 0 && type < 5 ? names[type] : std::string_view("unknown");
}

void DetailReader::fetch_asked(const Request& r, const RoutineBody* routine) {
  if (!(wants_ & (Wants::fetches | Wants::offsets))) return;
  FetchFacts& f = p_.fetch;
  const std::uint64_t left_out = f.left_out();
  FetchRequestSink sink(cluster_, f);
  if (routine) sink.take(*routine);
  f.asked.whole = (routine || !walk_body(*r.api->request, r.version, r.body, sink)) && r.frame.whole();
  sink.finish(r.version);
  f.asked.serial = r.serial;
  f.asked.left_out = f.left_out() - left_out;
  if (KeptRequest* const kept = requests_.put(r)) keep_fetch(f.asked, r.body, *kept);
  FetchSessions& sessions = cluster_.state().sessions;
  if (f.asked.kind == FetchAsked::Kind::incremental) {
    // A request that can't be read to its end may have changed more than is known.
    if (!f.asked.whole) {
      sessions.close(info_.server, f.asked.session_id);
    } else {
      f.asked.session = sessions.follow(info_.server, f.asked);
    }
  } else if (f.asked.session_id != 0) {
    sessions.close(info_.server, f.asked.session_id);
  }
  if (wants_ & Wants::fetches) observer_.on_fetch_asked(f.asked);
}

void DetailReader::fetch_answer(const Response& r, const KeptRequest* asked, const RoutineBody* routine) {
  FetchSessions& sessions = cluster_.state().sessions;
  FetchAnswered known;
  if (asked) {
    known.asked_known = asked->fetch.whole;
    known.asked = asked->fetch.kind;
    known.asked_session_id = asked->fetch.session_id;
    known.asked_session_epoch = asked->fetch.session_epoch;
    known.replica_id = asked->fetch.replica_id;
    known.isolation = asked->fetch.isolation;
  }
  const auto named = known.asked_known ? std::span(asked->targets) : std::span<const FetchTarget>();
  const bool incremental = known.asked_known && known.asked == FetchAsked::Kind::incremental;
  Offsets offsets(named, incremental ? sessions.find(info_.server, known.asked_session_id) : nullptr);
  auto head = [&](FetchAnswered& a) {
    using Session = FetchAnswered::Session;
    a.session = session_after(a);
    if (a.session == Session::lost || a.session == Session::broken) sessions.close(info_.server, a.asked_session_id);
    if (a.session == Session::opened) sessions.open(info_.server, a.session_id, named);
    if (wants_ & Wants::fetches) observer_.on_fetch_answered(a);
  };
  FetchResponseSink sink({.cluster = cluster_,
                          .observer = observer_,
                          .wants = wants_,
                          .offsets = offsets,
                          .aborted = p_.aborted,
                          .head = [](void* with, FetchAnswered& a) { (*static_cast<decltype(head)*>(with))(a); },
                          .with = &head},
                         known);
  if (routine && !routine->has_aborted) return sink.take(*routine);
  if (!r.frame.whole())
    sink.expect(find_cut_records(p_.programs, *r.api->response, r.version, r.body, r.frame.size - r.frame.data.size()));
  (void)walk_body(*r.api->response, r.version, r.body, sink);
  sink.finish();
}

void DetailReader::share_acknowledged(const KeptRequest& asked, bool answered, std::int16_t error) {
  ShareSink sink(cluster_, p_.asked_share, nullptr);
  (void)walk_request(asked, sink);
  const ShareFacts& f = p_.asked_share;
  const auto results = p_.answered_share.results.view();
  std::size_t hint = 0;
  for (const ShareRange& range : f.ranges.view()) {
    std::int16_t result = error;
    for (std::size_t i = 0; answered && error == 0 && i < results.size() && i < 256; ++i) {
      const std::size_t at = (hint + i) % results.size();
      if (results[at].partition != range.partition || !same_topic(results[at].topic, range.topic)) continue;
      result = results[at].error;
      hint = at;
      break;
    }
    observer_.on_share_acknowledged({.serial = asked.serial,
                                     .first = asked.first,
                                     .at = asked.completed,
                                     .group = f.group,
                                     .member = f.member,
                                     .topic = range.topic,
                                     .partition = range.partition,
                                     .first_offset = range.first,
                                     .last_offset = range.last,
                                     .type = static_cast<std::int8_t>(range.number),
                                     .answered = answered,
                                     .error = result});
  }
}

void DetailReader::share_answer(const Response& r, const KeptRequest* asked) {
  ShareSink sink(cluster_, p_.answered_share, wants_ & Wants::cluster ? &observer_ : nullptr);
  (void)walk_body(*r.api->response, r.version, r.body, sink);
  if (!(wants_ & Wants::share)) return;
  if (asked) {
    share_acknowledged(*asked, true, p_.answered_share.error);
  } else {
    p_.asked_share.group = p_.asked_share.member = {};
  }
  for (const ShareRange& range : p_.answered_share.ranges.view()) {
    observer_.on_share_acquired({.group = p_.asked_share.group,
                                 .member = p_.asked_share.member,
                                 .topic = range.topic,
                                 .partition = range.partition,
                                 .first_offset = range.first,
                                 .last_offset = range.last,
                                 .delivery_count = range.number});
  }
}

}  // namespace kparse
