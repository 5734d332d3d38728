// SPDX-License-Identifier: MIT
// CONCURRENT_TRANSACTIONS is normal while the markers of a producer's previous transaction are being written, which
// takes milliseconds. It is a problem only if retries keep getting it.
#pragma once

#include <cstdint>

#include "lint/keys.h"
#include "lint/rule.h"

namespace kparse::lint {

/// A rule that knows how long CONCURRENT_TRANSACTIONS has lasted, by connection and partition or transactional id.
/// If you override one of its hooks, call the one here.
class ConcurrentTransactionsRule : public Rule {
 public:
  using Rule::Rule;

  void on_produce_answered(const ProduceAnswered& a) override {
    if (matters(a.error)) record(KeyHash{}(partition_key(a.topic, a.partition)), a.error);
  }
  void on_txn_answer(const TxnCall& asked, const TxnAnswer& a) override {
    if (matters(a.error)) record(text_hash(asked.transactional_id), a.error);
  }

 protected:
  /// Whether this error code of the current response is a CONCURRENT_TRANSACTIONS that has lasted less than a second.
  [[nodiscard]] bool is_brief_wait(std::int16_t code) const noexcept {
    return code == concurrent_transactions && lasting_response_ != desk_.responses();
  }

 private:
  static constexpr std::int16_t concurrent_transactions = 51;
  static constexpr std::int64_t brief_ns = 1'000'000'000;

  [[nodiscard]] bool matters(std::int16_t code) {
    return frames().response && (code == concurrent_transactions || since_.find(conn()));
  }
  void record(std::uint64_t subject, std::int16_t code) {
    auto& waits = since_[conn()];
    if (code != concurrent_transactions) {
      waits.erase(subject);
      if (waits.empty()) since_.erase(conn());
      return;
    }
    const std::int64_t now = frames().response->frame.first.time_ns;
    if (const std::int64_t* const since = waits.find(subject)) {
      if (now - *since >= brief_ns) lasting_response_ = desk_.responses();
    } else if (std::int64_t* const added = waits.get(subject, room_for_waits_)) {
      *added = now;
    } else {
      lasting_response_ = desk_.responses();  // Its duration is not known, so do not call it brief.
    }
  }

  Room room_for_waits_{*this, "a connection's waiting transactions"};
  PerConnection<Bounded<std::uint64_t, std::int64_t>> since_{model()};
  std::uint64_t lasting_response_ = 0;  ///< A value of Desk::responses().
};

}  // namespace kparse::lint
