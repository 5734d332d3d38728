// SPDX-License-Identifier: MIT
// KP-ERR-REFUSED, -DEGRADED, -RETRY, -NORMAL: the same rule for the four severities of error_severity.txt.
#pragma once

#include <algorithm>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "kparse/api_key.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/errors/odd_values.h"
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/core/explanation.h"
#include "model/core/failures.h"
#include "model/error_code.h"

namespace kparse::lint {

/// All that the table names, so that those rules are called first; which of them count depends on the code.
inline constexpr std::string_view error_rules_instead[] = {
    "KP-ACKS-INVALID",    "KP-APIV-FALLBACK", "KP-BATCH-COUNT",     "KP-BATCH-LOD",
    "KP-COORD-LOOP",      "KP-CRC",           "KP-CTRL-CLIENT",     "KP-JOIN-GHOST",
    "KP-JOIN-LOOP",       "KP-LZ4-DEP",       "KP-NOTLEADER-LOOP",  "KP-PRODUCE-MAGIC",
    "KP-PRODUCE-MULTI",   "KP-REC-HDR",       "KP-REC-LEN",         "KP-REC-ODELTA",
    "KP-SASL-FAIL",       "KP-SASL-MECH",     "KP-SASL-STATE",      "KP-SEQ",
    "KP-SEQ-NEG",         "KP-SESSION-ERR",   "KP-STATIC-FENCED",   "KP-TOO-LARGE",
    "KP-TOO-LARGE-SPLIT", "KP-TOPIC-ID-ZERO", "KP-TOPIC-RECREATED", "KP-ZSTD-VER",
    "KP-AUTO-CREATE",     "KP-LEADER-DENIES", "KP-OFFSET-RESET",    "KP-SW-INVALID",
    "KP-BATCH-LEN",       "KP-CODEC-MISMATCH", "KP-CODEC-UNKNOWN", "KP-BATCH-MAGIC",
    "KP-ENCODING"};

/// A code that a newer Kafka, or none, defines.
inline constexpr ErrorAdvice unknown_error{0,
                                           "unknown error",
                                           Severity::warning,
                                           "unknown",
                                           "",
                                           {},
                                           "Kafka up to 4.4 does not define this code. See the server's documentation.",
                                           "Kafka up to 4.4 does not define this code."};

template <Severity severity>
class ErrorRule : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return these(Hook::begin_request); }

  void begin_request(const Conn&, const Request& r) override {
    messages_.remember_secrets(r);
    if (severity == Severity::error || severity == Severity::notice) odd_values_.remember(r);
  }

  void on_coordinator(const CoordinatorTold& c) override {
    if (c.error == 0 || !frames().response) return;
    if (serial_ != frames().response->serial || conn_ != conn().number) looked_for_.clear();
    serial_ = frames().response->serial;
    conn_ = conn().number;
    looked_for_.push_back({c.of, c.error, std::string(c.key)});
  }

  void on_txn_answer(const TxnCall& asked, const TxnAnswer& a) override {
    if (a.error == 0 || asked.transactional_id.empty() || !frames().response) return;
    of_transaction_ = asked.transactional_id;
    txn_serial_ = frames().response->serial;
    txn_conn_ = conn().number;
  }

  void on_error(const ErrorSeen& e) override {
    const Response* const r = frames().response;
    if (!r || !r->matched) return;
    const std::string api = api_text(r->api, r->api_key);
    const ErrorAdvice* known = error_advice(e.code);
    const ErrorAdvice& a = known ? *known : unknown_error;
    if (severity_of_error(e.code, api) != severity) return;
    const bool has_topic = !e.topic.name.empty() || e.topic.id;
    const std::string name = has_topic ? topic(e.topic) : std::string();
    const std::string cause = api + ' ' + std::to_string(e.code);
    const bool about_nothing = !has_topic && e.group.empty();
    LookedFor key = r->api_key == api_key::find_coordinator ? key_of(e.code) : LookedFor{};
    if (about_nothing && txn_serial_ == r->serial && txn_conn_ == conn().number && !of_transaction_.empty())
      key = {CoordinatorTold::Of::transaction, e.code, of_transaction_};
    const bool of_group = key.of == CoordinatorTold::Of::group && !key.key.empty();
    const std::string_view group = of_group ? std::string_view(key.key) : e.group;
    const bool harmless = severity != Severity::info && producers_.is_excused(e.code);
    hit({.topic = name, .partition = e.partition, .group = group, .api = api, .cause = cause, .instead = &a.instead,
         .stable_cause = "", .error_code = e.code, .harmless = harmless},
        [&](Text& t) {
          t << api << " to " << conn().server() << " returned " << a.name << " (" << e.code << ") for ";
          if (key.of == CoordinatorTold::Of::transaction) {
            t << "transactional id " << Quoted{key.key};
          } else if (key.of == CoordinatorTold::Of::share) {
            t << "share partition " << Quoted{key.key};
          } else {
            t << About{name, e.partition, group};
          }
          ErrorSeen place = e;
          if (r->api_key == api_key::find_coordinator) place.group = key.key;
          const Text quote = messages_.quote(place);
          t << (quote.empty() ? ":" : ".") << quote << " ";
          const model::Explanation why = explain(e);
          if (!why.facts.empty()) t << why.facts << " ";
          const std::string odd_value = odd_values_.sentence(e.code);
          t << odd_value;
          const bool guesses = quote.empty() && odd_value.empty();
          if (harmless && e.code == error_code::out_of_order_sequence_number) {
            t << "An earlier batch had just been refused, so the client must send this one again after it.";
          } else if (e.code == error_code::not_enough_replicas && exchange() && exchange()->transactional) {
            t << "In a transaction, the leader also sends this while it cannot verify the transaction with its "
                 "coordinator. If it persists, check the coordinator and the in-sync replicas.";
          } else {
            t << (why.next.empty() ? advice(e, guesses ? a.advice_in(api) : a.without_guess_in(api)) : why.next);
          }
          if (severity == Severity::error && quote.empty() && r->api_key == api_key::produce) mention_infos(t, e.code);
        });
  }

 protected:
  /// For a rule that knows more about the request. It is called only when a message is written.
  [[nodiscard]] virtual std::string_view advice(const ErrorSeen&, std::string_view usual) { return usual; }

 private:
  struct LookedFor {
    CoordinatorTold::Of of = CoordinatorTold::Of::group;
    std::int16_t error = 0;
    std::string key;
  };
  model::Explanation explain(const ErrorSeen& e) {
    const bool has_topic = !e.topic.name.empty() || e.topic.id != nullptr;
    return model::explain({failures_.of_error(e.code, has_topic ? topics_.of(e.topic) : nullptr, e.partition)});
  }
  /// An info is hidden, but one about unusual compression may be why the broker could not read the batch.
  void mention_infos(Text& t, std::int16_t code) const {
    if (code != error_code::unknown_server_error && code != error_code::corrupt_message && code != error_code::invalid_record) return;
    for (const std::string_view id : {"KP-SNAPPY-AMBIG", "KP-LZ4-HC-LEGACY", "KP-ZSTD-FRAMES", "KP-ZSTD-NOSIZE"})
      if (desk_.said_here(id)) t << " Its compression is unusual: see " << id << " (--all).";
  }
  /// Its keys in their order: each is taken once.
  LookedFor key_of(std::int16_t error) {
    if (serial_ != frames().response->serial || conn_ != conn().number) return {};
    const auto at = std::ranges::find(looked_for_, error, &LookedFor::error);
    if (at == looked_for_.end()) return {};
    LookedFor found = std::move(*at);
    looked_for_.erase(at);
    return found;
  }

  const model::Producers& producers_ = model().template part<model::Producers>();
  const model::Failures& failures_ = model().template part<model::Failures>();
  model::Topics& topics_ = model().template part<model::Topics>();
  BrokerMessages messages_{desk_};
  OddValues odd_values_{desk_};
  std::vector<LookedFor> looked_for_;
  std::uint64_t serial_ = 0, conn_ = 0;   ///< of the answer that they are in
  std::string of_transaction_;
  std::uint64_t txn_serial_ = 0, txn_conn_ = 0;
};

}  // namespace kparse::lint
