// SPDX-License-Identifier: MIT
// Finds the steps of steps/dependencies.h in the traffic, and says how a request uses one that has failed.
#include <set>
#include <string>

#include "checks/lint/engine/keys.h"
#include "checks/lint/steps/step_rule.h"
#include "model/consumers/groups.h"
#include "model/network/proxy_notes.h"
#include "model/producers/producers.h"

namespace kparse::lint::kp_failed_step {
namespace {

/// After these errors, a client looks for the coordinator again, or the request may have taken effect after all.
bool leaves_outcome_open(std::int16_t code) noexcept {
  return code == error_code::not_coordinator || code == error_code::coordinator_not_available ||
         code == error_code::coordinator_load_in_progress || code == error_code::request_timed_out ||
         code == error_code::unknown_server_error || code == error_code::network_exception;
}

/// Nothing was stored, and another broker would not accept the same write either.
bool is_final_refusal(std::int16_t code) noexcept {
  using namespace error_code;
  constexpr std::int16_t codes[] = {message_too_large,  record_list_too_large,      invalid_record,
                                    invalid_timestamp,  topic_authorization_failed, group_authorization_failed,
                                    illegal_generation, unknown_member_id,          fenced_instance_id,
                                    invalid_txn_state,  transaction_abortable};
  return std::ranges::count(codes, code) > 0;
}

std::string with(std::string_view field, std::int64_t value) {
  return " with " + std::string(field) + ' ' + std::to_string(value);
}

class FailedStep final : public StepRule {
 public:
  FailedStep(Desk& desk, const RuleInfo& info, const double* values) : StepRule(desk, info, values) {
    model().listen<&FailedStep::on_txn_request, &FailedStep::on_txn_response, &FailedStep::on_batch>(this);
  }

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override {
    return these(Hook::begin_request, Hook::end_request, Hook::on_partition);
  }

  // SASL, ListOffsets and OffsetFetch.

  void begin_request(const Conn& c, const Request& r) override {
    confirm(c);
    if (!any_failure() || r.api == nullptr) return;
    // A new handshake also replaces a failed login.
    if (r.api_key == api_key::sasl_handshake)
      return forget([this](const Failure& f) { return is_login(f) && is_here(f); });
    // It need not list its partitions.
    if (r.api_key == api_key::offset_fetch)
      return forget([](const Failure& f) { return f.dependency->step == api_key::offset_fetch; });
    check([&](const Failure& f) -> Use {
      // A listener without SASL serves a client that goes on without it.
      const bool needs_no_login = f.code == error_code::illegal_sasl_state && r.api_key != api_key::sasl_authenticate;
      return {is_login(f) && is_here(f) && !needs_no_login ? Proof::connection : Proof::none};
    });
    if (r.api_key == api_key::sasl_authenticate) forget([this](const Failure& f) { return is_login(f) && is_here(f); });
  }

  void on_error(const ErrorSeen& e) override {
    const std::int16_t api = exchange() != nullptr ? exchange()->api_key : std::int16_t{-1};
    if (api == api_key::sasl_handshake || api == api_key::sasl_authenticate) fail({.code = e.code});
    if ((api == api_key::list_offsets || api == api_key::offset_fetch) && e.partition >= 0)
      fail({.target = {.topic = topic(e.topic), .partition = e.partition}, .code = e.code});
  }

  void on_partition(const PartitionSeen& p) override {
    if (any_failure() && frames().request != nullptr && frames().request->api_key == api_key::list_offsets)
      repeat({.topic = topic(p.topic), .partition = p.partition});
  }

  // Fetch.

  void on_fetch_asked(const FetchAsked& fetch) override {
    if (!any_failure()) return;
    if (fetch.session_epoch <= 0)
      forget([this](const Failure& f) { return f.dependency->step == api_key::fetch && is_here(f); });
    check([&](const Failure& f) -> Use {
      if (f.dependency->step == api_key::fetch) {
        if (!is_here(f) || (fetch.session_id != 0 && fetch.session_id != f.value)) return {};
        return {fetch.session_id == 0 ? Proof::placeholder : Proof::refusal,
                with("session id", fetch.session_id) + " and epoch " + std::to_string(fetch.session_epoch)};
      }
      const bool lacks_offset = std::ranges::any_of(fetch.named, [&](const FetchTarget& p) {
        return p.offset == -1 && p.partition == f.target.partition && topic(p.topic) == f.target.topic;
      });
      return lacks_offset ? Use{Proof::placeholder, with("offset", -1)} : Use{};
    });
  }

  void on_fetch_answered(const FetchAnswered& a) override {
    if (a.error != 0 && dependency_on(api_key::fetch)->is_refusal(a.error))
      fail({.code = a.error, .value = a.asked_session_id});
  }

  // Coordinators and groups.

  void on_coordinator(const CoordinatorTold& told) override {
    if (!conn().from || told.of == CoordinatorTold::Of::share) return;
    Target target;
    (told.of == CoordinatorTold::Of::group ? target.group : target.transactional_id) = told.key;
    repeat(target);
    if (told.error == 0) {
      knows_coordinator_[*conn().from] = true;
    } else if (conn().from_syn && knows_coordinator_.find(*conn().from) == nullptr) {
      fail({.target = std::move(target), .code = told.error});
    }
  }

  void on_group_call(const GroupCall& call) override {
    if (!any_failure()) return;
    if (model::joins(call)) repeat({.group = std::string(call.group)});
    if (!call.whole || model::leaves(call)) return;
    check([&](const Failure& f) -> Use {
      if (f.target.group != call.group) return {};
      if (f.dependency->step == api_key::find_coordinator)
        return {is_here(f) && model::joins(call) ? Proof::doubtful : Proof::none};
      if (call.member != f.member && !call.member.empty()) return {};
      if (call.group_kind != GroupKind::classic)
        return {is_here(f) && call.member == f.member ? Proof::refusal : Proof::none, with("epoch", call.generation)};
      // A heartbeat may go on in an earlier generation, but SyncGroup follows its own JoinGroup.
      const bool is_copied = call.kind == GroupCall::Kind::sync && call.generation == f.value && is_here(f);
      const bool never_joined = f.code == error_code::member_id_required && is_here(f);
      const Proof proof = call.generation < 0 || is_copied ? Proof::placeholder
                          : never_joined                   ? Proof::refusal
                                                           : Proof::none;
      return {proof, with("generation", call.generation)};
    });
  }

  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override {
    if (answer.error == 0 || !call.whole || !model::joins(call)) return;
    fail({.target = {.group = std::string(call.group)},
          .code = answer.error,
          .member = model::clipped(answer.member.empty() ? call.member : answer.member),
          .value = answer.generation});
  }

  // A consumer outside the group commits with generation -1 too, but without a member id.
  void on_offset_commit(const OffsetCommit& commit) override {
    if (!any_failure() || commit.transactional || !commit.answered || commit.member.empty()) return;
    check([&](const Failure& f) -> Use {
      if (f.target.group != commit.group || f.member != commit.member || !is_here(f)) return {};
      const bool never_joined = f.code == error_code::member_id_required;
      return {never_joined || commit.generation == f.value ? Proof::refusal : Proof::none,
              with(f.dependency->step == api_key::join_group ? "generation" : "epoch", commit.generation)};
    });
  }

  // Producers and transactions.

  void on_produce_answered(const ProduceAnswered& answer) override {
    const Write* const write = exchange() != nullptr ? writes_.find(*exchange()) : nullptr;
    if (write == nullptr) return;
    set_outcome(answer.topic, answer.partition, answer.error);
    if (answer.error == 0 && !any_failure()) return;
    Target target{.transactional_id = write->id->name, .topic = topic(answer.topic), .partition = answer.partition};
    repeat(target);
    fail_write(*write->id, std::move(target), answer.error, write->epoch);
  }

 private:
  /// What the capture shows of the open transaction of a transactional id.
  struct Transaction {
    static constexpr std::size_t max_added = 1'024;

    bool from_start = false;
    std::uint64_t gaps = 0;         ///< At its start.
    std::int64_t since_ns = 0;      ///< Earlier requests belong to another.
    std::set<std::uint64_t> added;  ///< Hashes of its partitions and groups.
    std::uint64_t connection = 0;   ///< Of the newest request to the coordinator.
  };
  /// A transactional Produce request.
  struct Write {
    model::Ref<model::TransactionalId> id;
    std::int16_t epoch = -1;
  };

  static bool is_login(const Failure& f) noexcept {
    return f.dependency->step == api_key::sasl_handshake || f.dependency->step == api_key::sasl_authenticate;
  }

  /// A failed response has no real producer id, unless `kparse proxy` has put the error there.
  static Use use_of_init(const Failure& f, std::int64_t id, std::int16_t epoch) {
    const bool is_copied = id == f.value && (id < 0 || epoch == f.epoch);
    return is_copied ? Use{Proof::placeholder, with("producer id", id)} : Use{};
  }

  void on_batch(const model::BatchSent& sent) {
    const Batch& batch = sent.batch;
    if (!batch.transactional && !any_failure()) return;
    if (batch.magic != 2 || (batch.crc_checked && !batch.crc_valid)) return;
    const model::TransactionalId* const id = producers_.writer();
    if (id != nullptr) writes_[sent.exchange] = {id, batch.producer_epoch};
    if (!any_failure()) return;
    const auto is_for_partition = [&](const Failure& f) {
      return f.target.partition == sent.partition.number && f.target.topic == topic(sent.partition.topic->ref());
    };
    const std::string_view name = id != nullptr ? std::string_view(id->name) : std::string_view();
    forget([&](const Failure& f) {
      return f.dependency->step == api_key::produce && f.target.transactional_id == name && is_for_partition(f);
    });
    check([&](const Failure& f) -> Use {
      if (is_login(f) || f.target.transactional_id != name) return {};
      if (f.dependency->step == api_key::add_partitions_to_txn)
        return {f.epoch == batch.producer_epoch && is_for_partition(f) ? Proof::refusal : Proof::none};
      // A producer without idempotence has the id -1 too. Its sequence is -1, or in some libraries always 0.
      // A client may fall back to that after a final error.
      const bool is_idempotent = id != nullptr || batch.producer_id >= 0 || batch.base_sequence > 0 ||
                                 (batch.base_sequence == 0 && is_here(f) && leaves_outcome_open(f.code));
      return is_idempotent ? use_of_init(f, batch.producer_id, batch.producer_epoch) : Use{};
    });
  }

  /// The partitions or the group that a request adds or writes to.
  template <class F>
  void each_target(const TxnCall& call, const F& visit) const {
    const std::string id(call.transactional_id);
    if (call.kind == TxnCall::Kind::init) return visit(Target{.transactional_id = id});
    if (call.kind == TxnCall::Kind::add_offsets || call.kind == TxnCall::Kind::commit_offsets)
      return visit(Target{.group = std::string(call.group), .transactional_id = id});
    if (call.kind == TxnCall::Kind::add_partitions)
      for (const PartitionRef& p : call.partitions)
        visit(Target{.transactional_id = id, .topic = topic(p.topic), .partition = p.partition});
  }

  static bool is_from_producer(const model::TxnRequested& r) noexcept {
    return r.call.kind != TxnCall::Kind::write_markers && !r.is_by_broker() && !r.connection.info->proxy_leg;
  }

  void on_txn_request(const model::TxnRequested& request) {
    const TxnCall& call = request.call;
    if (!is_from_producer(request)) return;
    Transaction* const transaction =
        request.transactional_id != nullptr ? &transactions_[*request.transactional_id] : nullptr;
    if (any_failure()) each_target(call, [this](const Target& target) { repeat(target); });
    if (call.whole) check([&](const Failure& f) { return use_of(f, call, transaction); });
    if (transaction == nullptr || call.kind == TxnCall::Kind::commit_offsets) return;
    transaction->connection = conn().number;
    if (call.kind != TxnCall::Kind::init && call.kind != TxnCall::Kind::end) return;
    *transaction = {.since_ns = call.first.time_ns, .added = {}, .connection = conn().number};
    forget([&](const Failure& f) {
      const bool is_in_transaction =
          f.dependency->step != api_key::init_producer_id && f.dependency->step != api_key::find_coordinator;
      return is_in_transaction && f.target.transactional_id == call.transactional_id;
    });
  }

  Use use_of(const Failure& f, const TxnCall& call, const Transaction* transaction) const {
    if (is_login(f) || transaction == nullptr || f.target.transactional_id != call.transactional_id) return {};
    if (f.dependency->step == api_key::find_coordinator) return {is_here(f) ? Proof::doubtful : Proof::none};
    if (f.dependency->step == api_key::init_producer_id) return use_of_init(f, call.producer_id, call.producer_epoch);
    if (f.epoch != call.producer_epoch) return {};
    if (call.kind != TxnCall::Kind::end) return {f.target.group == call.group ? Proof::refusal : Proof::none};
    // Through another connection, the producer may have aborted that transaction.
    if (!call.committed || transaction->connection != conn().number) return {};
    // The application may have given those records up, or written them elsewhere.
    return {f.dependency->step == api_key::produce ? Proof::doubtful : Proof::refusal, " to commit"};
  }

  void on_txn_response(const model::TxnResponded& response) {
    const TxnCall& call = response.call;
    const TxnAnswer& answer = response.answer;
    if (!is_from_producer(response) || !call.whole || frames().response == nullptr) return;
    if (call.kind == TxnCall::Kind::init && answer.error != 0) {
      const bool injected = (notes_.of_packet(frames().response->frame.first).kinds & model::ProxyEffects::error) != 0;
      fail({.target = {.transactional_id = std::string(call.transactional_id)},
            .code = answer.error,
            .value = injected ? answer.producer_id : -1,
            .epoch = answer.producer_epoch});
    }
    if (response.transactional_id == nullptr) return;
    Transaction& transaction = transactions_[*response.transactional_id];
    if (call.kind == TxnCall::Kind::init || call.kind == TxnCall::Kind::end) {
      transaction.from_start = answer.error == 0;
      transaction.gaps = gaps();
      return;
    }
    // Kafka adds all partitions of a request, or none.
    each_target(call, [&](Target target) {
      if (call.kind == TxnCall::Kind::commit_offsets)
        return fail_write(*response.transactional_id, std::move(target), answer.error, call.producer_epoch);
      follow_addition(transaction, std::move(target), answer.error, call.producer_epoch);
    });
  }

  void follow_addition(Transaction& transaction, Target target, std::int16_t code, std::int16_t epoch) {
    const std::uint64_t hash = mixed(mixed(text_hash(target.group), text_hash(target.topic)), target.partition + 1ULL);
    if (transaction.added.contains(hash)) return;
    const bool is_known = transaction.from_start && transaction.gaps == gaps();
    if (code != 0)
      fail({.target = std::move(target),
            .code = code,
            .epoch = epoch,
            .is_only_attempt = is_known && !leaves_outcome_open(code)});
    // An attempt that may have taken effect can stand in for a later one.
    if (leaves_outcome_open(code) || transaction.added.size() == Transaction::max_added) {
      transaction.from_start = false;
    } else if (code == 0) {
      transaction.added.insert(hash);
    }
  }

  void fail_write(const model::TransactionalId& id, Target target, std::int16_t code, std::int16_t epoch) {
    const Transaction* const transaction = is_final_refusal(code) ? transactions_.find(id) : nullptr;
    if (transaction != nullptr && exchange() != nullptr && exchange()->first.time_ns > transaction->since_ns)
      fail({.target = std::move(target), .code = code, .epoch = epoch, .is_only_attempt = true});
  }

  const model::Producers& producers_ = model().part<model::Producers>();
  const model::ProxyNotes& notes_ = model().part<model::ProxyNotes>();
  model::Slot<model::TransactionalId, Transaction> transactions_{model()};
  model::Slot<model::Client, bool> knows_coordinator_{model()};
  PerRequest<Write> writes_{model()};
};

}  // namespace

KPARSE_RULE(
    FailedStep, Needs::traffic, .id = "KP-FAILED-STEP", .severity = Severity::error, .scope = RuleScope::client,
    .condition =
        "After the response that fails a step, and without repeating it, a client sends a request that depends on it: "
        "SyncGroup, a heartbeat or OffsetCommit after a join; a producer's requests after InitProducerId; Produce "
        "after AddPartitionsToTxn; TxnOffsetCommit after AddOffsetsToTxn; a commit after a refused write of its "
        "transaction; any request after a SASL step; Fetch after ListOffsets, OffsetFetch or the end of its session. "
        "The request must use a value of the failed response, such as generation -1, or the broker must refuse it for "
        "the missing step, or the capture must rule out another attempt. Pipelined requests and failures before a gap "
        "do not count. A commit after a refused Produce, and a join or InitProducerId that is refused after a failed "
        "FindCoordinator, are only notices.",
    .why = "The client takes a failure for a success. It cannot make progress, or it loses records or guarantees.",
    .fix = "Check every error code of a response before using its other fields.",
    .example =
        "10.0.0.1:50000 (\"t1\") sends SyncGroup with generation -1, although its last JoinGroup for group g failed "
        "with MEMBER_ID_REQUIRED (79). The broker responded with UNKNOWN_MEMBER_ID (25). JoinGroup must succeed "
        "first. After MEMBER_ID_REQUIRED, repeat it with the member id from the response.",
    .sources = "KIP-394; KIP-98; KIP-848; KIP-227; KIP-152");

}  // namespace kparse::lint::kp_failed_step
