// SPDX-License-Identifier: MIT
// Checks what a transaction coordinator says about producer ids, epochs and outcomes, and what producers ask of it.
#pragma once

#include <memory>

#include "checks/guarantees/coordinators.h"
#include "model/producers/producers.h"

namespace kparse::model::coordinated {

/// What has become of a transaction. The offsets that it has committed keep it beyond its end.
struct Fate {
  enum class State : std::uint8_t { open, ending, committed, aborted, unknown };
  State state = State::open;
  Sighting ended;
  std::unique_ptr<Suspicion> denial;  ///< A response that does not fit it while it is open. A commit refutes that.
  bool beyond_abort = false;          ///< A timeout would not explain `denial`, so an abort refutes it too.
};

class TransactionStates final : public Check {
 public:
  explicit TransactionStates(Model& model);

  /// That of the open transaction. Null unless the capture has its coordinator.
  [[nodiscard]] std::shared_ptr<Fate> fate_of(const OffsetCommit& commit);

 private:
  struct Identity {
    std::int64_t id = -1;
    std::int16_t epoch = -1;
    bool operator==(const Identity&) const = default;
    [[nodiscard]] std::string name() const { return phrase("producer id ", id, " with epoch ", epoch); }
  };
  /// A partition or a group in a transaction.
  struct Target {
    bool requested = false;
    Sighting added;
    Stamp written;  ///< The newest Produce request.
  };
  struct OfId {
    Ref<Server> coordinator;
    Identity producer;
    Sighting confirmed;  ///< The newest response that has given or accepted `producer`.
    Sighting boundary;   ///< The InitProducerId or EndTxn response before the open transaction.
    std::int32_t timeout_ms = -1;
    bool changing = false;       ///< An InitProducerId or EndTxn has had no success yet.
    bool adds_itself = false;    ///< Otherwise a write to any broker opens a transaction.
    std::shared_ptr<Fate> fate;  ///< Of the newest transaction.
    Identity ender;
    Sighting commit_sent;
    std::map<std::uint64_t, Target> targets;
    std::unique_ptr<Suspicion> unadded, failed;  ///< They wait for EndTxn, which shows whether a request is missing.
    std::uint64_t failed_target = 0;

    [[nodiscard]] bool is(Fate::State state) const noexcept { return fate && fate->state == state; }
  };
  struct Description;

  OfId* state_of(const TransactionalId* name);
  static void forget(OfId& state);
  static void open(OfId& state);
  static Target* target(OfId& state, std::uint64_t key);
  void report(const Guarantee& broken, std::string_view name, std::string claim, const Sighting& evidence,
              std::string fact, Excuses open = 0);
  void on_requested(const TxnRequested& requested);
  void on_end_requested(OfId& state, const TxnCall& call);
  void on_responded(const TxnResponded& responded);
  void check_unique(const TxnResponded& responded);
  void check_granted(const OfId& state, const TxnCall& call, const Identity& granted);
  void check_taken_over(const OfId& state, const TxnCall& call, const Identity& granted);
  void check_accepted(const OfId& state, const TxnCall& call);
  void on_ended(OfId& state, const TxnCall& call);
  void on_sent(const BatchSent& sent);
  void on_appended(const Appended& appended);
  void on_described(const Response& response);
  void check_description(const Description& described);
  [[nodiscard]] std::string mismatch(const OfId& state, const Description& described) const;

  Producers& producers_;
  Slot<TransactionalId, OfId> ids_;
  /// By server, because test clusters often share a cluster id. With the digest of the transactional id.
  std::map<std::pair<std::int64_t, std::uint64_t>, std::pair<Sighting, std::uint64_t>> issued_;
};

}  // namespace kparse::model::coordinated
