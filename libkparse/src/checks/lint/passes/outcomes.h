// SPDX-License-Identifier: MIT
// Ends a finding about a bad batch with what becomes of the batch. That is first a prediction from bad_batches.def, and
// the broker's responses replace it until one says stored or invalid. A finding about a whole request only gains the
// response, if one comes.
#pragma once

#include <bitset>
#include <string>
#include <unordered_map>
#include <vector>

#include "checks/lint/engine/finding_table.h"

namespace kparse::lint {

/// What the rules are judging. `facts` and `error` are null between batches, and `field` between fields.
struct JudgedBatch {
  const RecordsSeen* field = nullptr;
  const BatchFacts* facts = nullptr;
  const Error* error = nullptr;
};

class Outcomes {
 public:
  Outcomes(Desk& desk, FindingTable& findings);

  /// Call it when the table's last finding has got its message.
  void add(int rule, const JudgedBatch& batch);
  /// Call it when the table's last finding has occurred again.
  void add_repeat(const JudgedBatch& batch) {
    if (!undecided_.empty()) [[unlikely]]
      await_repeat(batch);
  }
  /// Call it for each partition of a Produce response.
  void note_response(const ProduceAnswered& response);
  /// Call it for each error code in a message.
  void note_error(std::int16_t code) noexcept {
    if (first_error_ == 0 && desk_.frames().response != nullptr) first_error_ = code;
  }
  /// Call it at the end of each response.
  void end_response() {
    if (any_about_request_) [[unlikely]]
      add_response();
    first_error_ = 0;
    if (!answered_.empty()) [[unlikely]]
      rewrite_findings();
  }

 private:
  struct Awaited {
    std::uint64_t finding = 0;  ///< See Finding::order.
    std::string topic;          ///< Its name or id, as on the wire.
    std::int32_t partition = -1;
    std::int16_t error = 0;
  };
  /// Of a finding whose batches no response has judged yet.
  struct Undecided {
    std::string consumers;     ///< The sentence to add if the batch is stored.
    std::string response;      ///< The sentence about the newest response, if there was one.
    bool is_storable = false;  ///< As predicted.
  };

  void await(std::uint64_t finding, const RecordsSeen& field);
  void await_repeat(const JudgedBatch& batch);
  void rewrite_findings();
  void add_response();

  Desk& desk_;
  FindingTable& findings_;
  std::bitset<max_rules> rules_, request_rules_;
  PerRequest<std::vector<std::uint64_t>> about_request_{desk_.model()};  ///< See Finding::order.
  bool any_about_request_ = false;
  std::int16_t first_error_ = 0;  ///< Of the current response.
  PerRequest<std::vector<Awaited>> awaited_{desk_.model()};
  std::unordered_map<std::uint64_t, Undecided> undecided_;  ///< By Finding::order.
  std::vector<Awaited> answered_;                           ///< By the current response.
};

}  // namespace kparse::lint
