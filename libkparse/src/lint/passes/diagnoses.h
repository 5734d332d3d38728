// SPDX-License-Identifier: MIT
// Turns the diagnosis of a broken message or batch into one finding, and holds back the findings that follow from it.
//
// The finding has the rule that describes its mistake, or else its symptom, or else KP-ENCODING. If that rule is not
// selected, the other rules report what they see.
#pragma once

#include <bitset>
#include <optional>
#include <vector>

#include "diagnose/diagnoser.h"
#include "lint/engine/registry.h"

namespace kparse::lint {

class Diagnoses {
 public:
  explicit Diagnoses(Desk& desk);

  /// Call it for each selected rule, before the first event.
  void select(int rule);
  [[nodiscard]] bool wants_notes() const noexcept { return wants_notes_; }
  /// Offsets count from here, for a message that was given without its size field or its header.
  void set_start(diagnose::Start start) noexcept { start_ = start; }
  /// A Fetch response often ends inside a batch, so in traffic only a producer's partial batch is searched.
  void search_every_partial_batch() noexcept { searches_partial_ = true; }
  [[nodiscard]] bool searches_partial_batch(Via via) const noexcept { return searches_partial_ || via == Via::produce; }
  [[nodiscard]] diagnose::Diagnoser& diagnoser() noexcept { return diagnoser_; }

  // The current message. These cost nothing unless something has been diagnosed.
  void begin_body() noexcept { in_body_ = true; }
  void end_body() noexcept { in_body_ = false; }
  void leave_message() noexcept {
    if (used_) [[unlikely]]
      reset();
    field_ = nullptr;
  }
  void begin_field(const RecordsSeen& field) noexcept { field_ = &field; }
  void end_field() noexcept {
    field_ = nullptr;
    rest_is_misread_ = false;
  }

  /// Reports the current message, if it is malformed. Rules that are more specific must have had their turn.
  void report_message();
  /// Reports a diagnosis of the current connection that has no frame.
  void report_unframed(const diagnose::Diagnosis& diagnosis, const Stamp& at);
  void diagnose_unframed(const NotAFrame& bytes);
  /// `batch` is null for bytes at the end of a field. The diagnosis lasts until end_batch().
  void diagnose_batch(std::uint64_t position, std::int32_t index, const Batch* batch, const Error& error);
  void end_batch() noexcept {
    if (used_) [[unlikely]]
      batch_.reset();
  }
  /// For the current finding. It returns the explanation.
  [[nodiscard]] const Mistake& diagnose_checksum(std::int32_t index, const Batch& batch, std::int64_t largest_time);

  /// Whether the current message is read wrongly because of a mistake.
  [[nodiscard]] bool is_misread();
  /// Whether a finding of this rule on this connection would only be a consequence of a mistake.
  [[nodiscard]] bool hides(int rule, const Conn* connection);
  /// Finding::mistakes for a finding of this rule that is being worded. If they say more than `sentence`, it gets them.
  [[nodiscard]] std::vector<Mistake> mistakes_for(int rule, std::string& sentence);

 private:
  using Rules = std::bitset<max_rules>;

  void reset() noexcept;
  void use() noexcept;
  const diagnose::Diagnosis& message();
  /// Empty if the message is fine, or its rule is not selected.
  std::string_view frame_rule();
  [[nodiscard]] bool is_selected(std::string_view rule) const noexcept;
  [[nodiscard]] diagnose::BatchBytes bytes_of_batch(std::uint64_t position, std::int32_t index) const;
  [[nodiscard]] const Frame* frame() const noexcept;
  void report(std::string_view rule, const diagnose::Diagnosis& diagnosis, Place place, const std::string& subject);
  void report(const diagnose::Diagnosis& diagnosis, std::string_view rule, const Stamp* at);

  Desk& desk_;
  diagnose::Diagnoser diagnoser_;
  diagnose::Start start_ = diagnose::Start::size;
  Rules selected_, symptoms_, consequences_;
  std::optional<diagnose::Diagnosis> message_, batch_;
  const diagnose::Diagnosis* reporting_ = nullptr;
  const RecordsSeen* field_ = nullptr;
  bool searches_partial_ = false, wants_notes_ = false, used_ = false, in_body_ = false;
  bool batch_is_misread_ = false, rest_is_misread_ = false, unframed_ = false;
};

}  // namespace kparse::lint
