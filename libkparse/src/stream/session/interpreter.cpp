// SPDX-License-Identifier: MIT
#include "kparse/interpreter.h"

#include <algorithm>
#include <new>
#include <string>
#include <utility>

#include "base/support/computed_once.h"
#include "protocol/decode/fit.h"
#include "protocol/decode/misread.h"
#include "protocol/decode/reliable_part.h"
#include "stream/frame/sasl_mechanism.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "protocol/dump/payload.h"
#include "stream/session/body_sink.h"
#include "stream/session/detail_reader.h"
#include "stream/session/metadata_topics.h"
#include "stream/session/request_memory.h"
#include "stream/session/roles.h"
#include "stream/session/routine_body.h"
#include "stream/session/snapshot_joiner.h"

namespace kparse {
namespace {

Via via_of(int api_key) noexcept {
  switch (api_key) {
    case api_key::produce:
      return Via::produce;
    case api_key::share_fetch:
      return Via::share_fetch;
    case api_key::fetch_snapshot:
      return Via::snapshot;
    default:
      return Via::fetch;
  }
}

/// Why a frame's body isn't walked.
Error unread(const Api* api, std::int16_t key, std::int16_t version, bool known) noexcept {
  if (known) return {.code = Code::badLength, .limit = Limit::header};
  if (!api) return {.code = Code::unknownApi, .have = static_cast<std::uint64_t>(key)};
  return {.code = Code::unknownVersion, .have = static_cast<std::uint64_t>(version)};
}

/// Bytes that the capture lacks are the cause; where decoding ran into that is what the walk tells.
inline Error both(const Error& frame, const Error& walk) noexcept {
  if (!frame || !walk) return frame ? frame : walk;
  Error e = frame;
  e.node = walk.node;
  e.offset = walk.offset;
  return e;
}

/// Unlike a message that the capture has cut, it has no beginning that is known to be right.
inline bool is_misread(const Frame& frame, const Error& error) noexcept { return error && frame.whole(); }

int body_version_of(const Request& r) noexcept { return r.body_version(); }
int body_version_of(const Response& r) noexcept { return r.version; }

}  // namespace

std::string_view name_of(Via v) noexcept {
  switch (v) {
    case Via::produce:
      return "produce";
    case Via::fetch:
      return "fetch";
    case Via::share_fetch:
      return "shareFetch";
    case Via::snapshot:
      return "snapshot";
  }
  return "";
}

struct InterpreterPrograms::Impl {
  static Interest fields_with_roles() { return interest_in(computed_once<make_roles>()); }

  const std::vector<Role>& roles = computed_once<make_roles>();
  ProgramSet programs{computed_once<fields_with_roles>()};
  ProgramSet skipping{Interest::nothing()};
  MetadataTopics metadata;
  std::unique_ptr<DetailPrograms> details;   ///< made when the first observer wants any
  RoutineBody routine;
};

InterpreterPrograms::InterpreterPrograms() : impl_(std::make_unique<Impl>()) {}
InterpreterPrograms::~InterpreterPrograms() = default;
InterpreterPrograms::InterpreterPrograms(InterpreterPrograms&&) noexcept = default;

struct Interpreter::State {
  struct Login {
    bool token_awaited = false;  ///< the next token of the client is the first one of an exchange
    std::string mechanism;       ///< of the last SaslHandshake
    std::string user;            ///< from a raw token: belongs to the next request
  };

  std::unique_ptr<DetailReader> details;
  bool user_known = false;
  bool errors = false;  ///< the current response has an error code
  RequestMemory requests;
  RoutineObserver* routine_observer = nullptr;
  // Most connections need neither.
  std::unique_ptr<SnapshotJoiner> snapshots;
  std::unique_ptr<Login> login;

  Login& begin_login() { return *(login ? login : login = std::make_unique<Login>()); }
};

Interpreter::Interpreter(const ConversationInfo& info, Cluster& cluster, InterpreterPrograms& programs,
                         Observer& observer, const InterpreterOptions& options)
    : info_(info), cluster_(cluster), programs_(programs.impl()), observer_(observer), options_(options),
      wants_(options.bodies ? observer.wants() : Wants::basics) {}

Interpreter::~Interpreter() = default;

void Interpreter::speaks_kafka() {
  announced_ = true;
  state_ = std::make_unique<State>();
  if (wants_ != Wants::basics && wants_ != Wants::segments) {
    if (!programs_.details) programs_.details = std::make_unique<DetailPrograms>();
    state_->details = std::make_unique<DetailReader>(info_, cluster_, *programs_.details, observer_, wants_);
  }
  if (options_.bodies && options_.short_cut && (wants_ == Wants::basics || wants_ == Wants::fetches))
    routine_observer_ = state_->routine_observer = observer_.routine_observer();
  observer_.on_conversation(info_);
}

[[gnu::always_inline]] inline void Interpreter::tell_records(RecordsSeen& seen) {
  if (seen.via != Via::produce && seen.topic.name.starts_with('_')) learn(seen);
  BatchPass* const batches = state_->details ? state_->details->batches() : nullptr;
  if (!batches) return observer_.on_records(seen);
  seen.also = batches;
  batches->begin(seen);
  observer_.on_records(seen);
  batches->end();
}

inline bool Interpreter::tell_fetch_partitions(bool response, bool& data) {
  if (!routine_observer_) return false;
  const std::span parts = programs_.routine.parts();
  for (const PartitionData& p : parts.first(response ? parts.size() : 0)) {
    if (p.records.empty()) continue;
    data = true;
    if ((p.topic.id ? cluster_.topic_name(p.topic.id) : p.topic.name).starts_with('_')) return false;  // to learn from
  }
  routine_observer_->on_fetch_partitions(parts);
  return true;
}

// What walk_body() comes to for the routine body that was just read.
template <bool produce, bool response>
[[gnu::always_inline]] inline void Interpreter::tell_routine(std::uint64_t serial) {
  const RoutineBody& body = programs_.routine;
  if (produce && !response) {
    if (!body.transactional_id.empty()) observer_.on_transactional_id(body.transactional_id);
    observer_.on_acks(body.acks);
  }
  const std::uint8_t* id = nullptr;
  std::string_view name;
  bool data = false;
  const bool told = !produce && tell_fetch_partitions(response, data);
  for (const PartitionData& p : body.parts().first(told ? 0 : body.count)) {
    if (p.topic.id != id) [[unlikely]]
      name = cluster_.topic_name(id = p.topic.id);
    // Member by member, as they were just stored: wider loads would wait.
    if (!id) name = {p.topic.name.data(), p.topic.name.size()};
    if (produce != response && p.records.data()) {
      data |= !p.records.empty();
      RecordsSeen seen{
          response ? Via::fetch : Via::produce, {name, id}, p.partition, {p.records.data(), p.records.size()}};
      tell_records(seen);
    }
    observer_.on_partition({{name, id}, p.partition});
    if (produce && response)
      observer_.on_produce_answered({serial, {name, id}, p.partition, 0, p.base_offset, p.log_append_time});
  }
  if (response) state_->errors = false;
  if (produce) return;
  BodyFindings found;
  found.data = data;
  found.has_wait = !response;
  found.max_wait_ms = body.fetch.max_wait_ms;
  response ? answered(api_key::fetch, state_->requests.find(serial), found) : asked(api_key::fetch, serial, found);
}

void Interpreter::tell_routine_metadata() {
  const RoutineBody& body = programs_.routine;
  for (const BrokerSeen& b : body.brokers()) {
    if (!b.host.empty()) cluster_.learn_broker(b.id, b.host, b.port);
    observer_.on_broker(b);
  }
  const std::uint8_t* id = nullptr;
  const bool partitions = !routine_observer_;
  for (const PartitionData& p : body.parts()) {
    if (p.topic.id != id) {
      cluster_.learn_topic(id = p.topic.id, p.topic.name);
      observer_.on_topic_id({p.topic.name, id});
    }
    if (partitions) observer_.on_partition({p.topic, p.partition});
  }
  state_->errors = false;
}

[[gnu::noinline]] Error Interpreter::walk_body(const Message& message, int version, Bytes body, std::uint64_t serial,
                                               const CutRecords* cut_records) {
  const bool whole = cut_records == nullptr;
  const CutRecords cut = whole ? CutRecords{} : *cut_records;
  const bool response = message.kind == Kind::response;
  const RequestFacts* facts = response ? state_->requests.find(serial) : nullptr;
  const BodySink::Context context{
      .roles = programs_.roles.data(),
      .cluster = cluster_,
      .observer = observer_,
      .snapshots = state_->snapshots,
      .via = via_of(message.api_key),
      .response = response,
      .serial = serial,
      .group = facts ? std::string_view(facts->group) : std::string_view{},
      .tell_records = [](void* self, RecordsSeen& r) { static_cast<Interpreter*>(self)->tell_records(r); },
      .with = this,
      .cut = cut};
  BodySink sink(context);
  const Layout layout = layout_for(message, version, body);
  const Program& program = programs_.programs.require(layout);
  ReliablePart reliable{body.size(), {}};
  if (whole && !fits_exactly(programs_.skipping.require(layout), body)) [[unlikely]]
    reliable = reliable_part(program, message.kind, body);
  const Error error = sink.read(program, body.first(reliable.size));
  if (response) {
    answered(message.api_key, facts, sink.findings());
    state_->errors = sink.findings().errors;
  } else {
    asked(message.api_key, serial, sink.findings());
  }
  return reliable.error ? reliable.error : error;
}

template <bool response, class R>
[[gnu::always_inline]] inline const RoutineBody* Interpreter::read_body(const Message& message, const R& r,
                                                                        Error& error) {
  if (!options_.bodies) return nullptr;
  if (!options_.short_cut || !programs_.routine.read(message, body_version_of(r), r.body)) {
    // Of the messages with secrets, only CreateTopics has names that would become events.
    if (r.api_key == api_key::create_topics && may_misplace_secret(programs_.programs, message, r.version, r.body)) {
      Sink unseen;
      error = both(error, walk(programs_.programs, layout_for(message, r.version, r.body), r.body, unseen));
      if (response) state_->errors = false;
      return nullptr;
    }
    if (error) [[unlikely]] {
      const CutRecords cut = find_cut_records(programs_.programs, message, body_version_of(r), r.body,
                                              r.frame.size - r.frame.data.size());
      error = both(error, walk_body(message, body_version_of(r), r.body, r.serial, &cut));
    } else {
      error = walk_body(message, body_version_of(r), r.body, r.serial, nullptr);
    }
    return nullptr;
  }
  observer_.on_routine_body(programs_.routine.parts());
  if (r.api_key == api_key::produce) {
    tell_routine<true, response>(r.serial);
  } else if (r.api_key == api_key::fetch) {
    tell_routine<false, response>(r.serial);
  } else {
    tell_routine_metadata();
  }
  return &programs_.routine;
}

void Interpreter::learn(const RecordsSeen& r) {
  if (r.records.empty()) return;
  const std::string_view area = MetadataTopics::area_of(r.topic.name);
  if (!area.empty()) programs_.metadata.learn(r.records, area, cluster_, observer_);
}

void Interpreter::asked(int api_key, std::uint64_t serial, const BodyFindings& found) {
  if (found.has_wait || (!found.group.empty() && found.group.size() <= RequestMemory::max_group)) {
    if (RequestFacts* facts = state_->requests.put(serial)) {
      facts->has_wait = found.has_wait;
      facts->max_wait_ms = found.max_wait_ms;
      facts->group = found.group.size() <= RequestMemory::max_group ? found.group : std::string_view{};
    }
  }
  if (!found.software_name.empty()) {
    observer_.on_client_software({.name = found.software_name, .version = found.software_version});
  }
  if (api_key != api_key::sasl_authenticate && api_key != api_key::sasl_handshake) return;
  State::Login& s = state_->begin_login();
  if (api_key == api_key::sasl_authenticate && found.has_auth &&
      s.mechanism.empty()) {  // the handshake wasn't captured
    // It may be a later token: those of GSSAPI are binary.
    const std::string_view guess = guess_mechanism(found.auth_bytes);
    if (guess != "PLAIN" || std::ranges::count_if(found.auth_bytes, [](std::uint8_t b) { return b < ' '; }) == 2)
      s.mechanism = guess;
    s.token_awaited = !s.mechanism.empty();
  }
  if (api_key == api_key::sasl_handshake) {
    s.mechanism = found.mechanism;
    s.token_awaited = true;
  } else if (api_key == api_key::sasl_authenticate && found.has_auth && s.token_awaited) {
    s.token_awaited = false;
    const std::string user = sasl_user(s.mechanism, found.auth_bytes);
    observer_.on_principal({.mechanism = s.mechanism, .user = user});
  }
}

void Interpreter::answered(int api_key, const RequestFacts* facts, const BodyFindings& found) {
  if (facts && facts->has_wait && (api_key == api_key::fetch || api_key == api_key::share_fetch)) {
    observer_.on_long_poll(facts->max_wait_ms, found.data);
  }
}

template <bool response, class R>
[[gnu::always_inline]] inline bool Interpreter::read_produce(const R& r) noexcept {
  return routine_observer_ && r.api_key == api_key::produce && r.known && r.header_whole && r.frame.whole() &&
         programs_.routine.read_produce<response>(body_version_of(r), r.body);
}

// An ordinary Produce request takes the fast path to on_produce_request() of ReportObserver or RecordObserver
// (analysis/report and analysis/records). Otherwise, observers get on_records() for each partition.
void Interpreter::on_request(const Request& r) {
  (void)cluster_.cut_name(r.client_id);
  if (!read_produce<false>(r)) [[unlikely]]
    return tell_request(r);
  routine_observer_->on_produce_request(info_, r, programs_.routine.parts());
}

void Interpreter::on_response(const Response& r) {
  if (!r.matched || !read_produce<true>(r)) [[unlikely]]
    return tell_response(r);
  routine_observer_->on_produce_response(info_, r, programs_.routine.parts());
}

void Interpreter::tell_request(const Request& r) {
  if (!announced_) [[unlikely]]
    speaks_kafka();
  observer_.begin_request(info_, r);
  if (state_->user_known) [[unlikely]] {
    state_->user_known = false;
    routine_observer_ = state_->routine_observer;
    observer_.on_principal({.mechanism = state_->login->mechanism, .user = state_->login->user});
  }
  Error error = r.frame.error;
  if (r.known && r.header_whole && r.api && r.api->request) [[likely]] {
    if (BatchPass* const batches =
            state_->details && r.api_key == api_key::produce ? state_->details->batches() : nullptr)
      batches->produced_by(info_, r);
    const RoutineBody* const routine = read_body<false>(*r.api->request, r, error);
    if (state_->details && !is_misread(r.frame, error)) state_->details->request(r, routine);
  } else if (!error) {
    error = unread(r.api, r.api_key, r.version, r.known);
  }
  throw_if_no_memory(cluster_.take_error());
  observer_.end_request(info_, r, error);
}

void Interpreter::tell_response(const Response& r) {
  if (!announced_) [[unlikely]]
    speaks_kafka();
  observer_.begin_response(info_, r);
  Error error = r.frame.error;
  if (r.matched) {
    if (r.known && r.header_whole && r.api && r.api->response) [[likely]] {
      const RoutineBody* const routine = read_body<true>(*r.api->response, r, error);
      if (state_->details && is_misread(r.frame, error)) [[unlikely]]
        state_->details->unanswered(r.serial);
      else if (state_->details)
        state_->details->response(r, state_->errors, routine);
    } else if (!error) {
      error = unread(r.api, r.api_key, r.version, r.known);
    }
    if (r.api_key != api_key::produce) state_->requests.forget(r.serial);
  }
  throw_if_no_memory(cluster_.take_error());
  observer_.end_response(info_, r, error);
}

void Interpreter::on_sasl(const SaslToken& t) {
  if (!announced_) [[unlikely]]
    speaks_kafka();
  State::Login& s = state_->begin_login();
  if (t.frame.from == Side::client && (s.token_awaited || s.mechanism.empty()) && t.frame.whole()) {
    s.token_awaited = false;
    s.mechanism = mechanism_of(t);
    s.user = sasl_user(s.mechanism, t.frame.data);
    state_->user_known = true;
    routine_observer_ = nullptr;
  }
  observer_.on_sasl(info_, t);
}

void Interpreter::on_gap(const Gap& g) { observer_.on_gap(info_, g); }

void Interpreter::on_other(Side from, std::string_view what, Stamp at) { observer_.on_other(info_, from, what, at); }

void Interpreter::on_not_a_frame(const NotAFrame& n) {
  if (!announced_ && n.malformed_request()) speaks_kafka();
  observer_.on_not_a_frame(info_, n);
}

void Interpreter::on_unanswered(std::uint64_t serial) {
  if (state_) state_->requests.forget(serial);
  observer_.on_unanswered(info_, serial);
  if (state_ && state_->details) state_->details->unanswered(serial);
}

void Interpreter::on_resync(Side side, std::uint64_t skipped, Stamp) { observer_.on_resync(info_, side, skipped); }

void Interpreter::on_failure(const Error& e) noexcept { observer_.on_failure(info_, e); }

void Interpreter::on_close(Stamp at) {
  if (state_ && state_->requests.left_out() > 0) {
    observer_.on_limit({.table = "open requests of a connection",
                        .limit = RequestMemory::max_requests,
                        .left_out = state_->requests.left_out()});
  }
  if (state_ && state_->details) state_->details->tell_limits();
  observer_.on_close(info_, at);
}

}  // namespace kparse
