// SPDX-License-Identifier: MIT
// Turns the diagnosis of a broken message or batch into one finding, and holds back the findings that follow from it.
//
// The finding has the rule that describes its mistake, or else its symptom, or else KP-ENCODING. If that rule is not
// selected, the first symptom is reported. Earlier releases reported the symptom, so a finding is dropped if all its
// symptoms are ignored, and a baseline accepts it under their names.
#pragma once

#include <bitset>
#include <optional>
#include <string>
#include <vector>

#include "checks/diagnose/diagnoser.h"
#include "checks/lint/engine/registry.h"

namespace kparse::lint {

class Diagnoses {
 public:
  explicit Diagnoses(Desk& desk);

  /// Call it for each selected rule, before the first event.
  void select(int rule);
  /// Call it for each other rule. True if the rule must run all the same, to show which findings the user ignores.
  [[nodiscard]] bool watches(int rule, const LintOptions& options);
  [[nodiscard]] bool wants_notes() const noexcept { return wants_notes_; }
  /// Offsets count from here, for a message that was given without its size field or its header.
  void set_start(diagnose::Start start) noexcept { start_ = start; }
  /// A Fetch response often ends inside a batch, so in traffic only a producer's partial batch is searched.
  void search_every_partial_batch() noexcept { searches_partial_ = true; }
  [[nodiscard]] bool searches_partial_batch(Via via) const noexcept { return searches_partial_ || via == Via::produce; }
  [[nodiscard]] diagnose::Diagnoser& diagnoser() noexcept { return diagnoser_; }

  // The current message. These cost nothing unless something has been diagnosed.
  void begin_body() noexcept { phase_ = Phase::body; }
  /// `error` is the interpreter's, and must last until leave_message().
  void end_events(const Error& error) noexcept { error_ = &error; }
  /// `suspect`: it is incomplete, or the decoder has an error or a note.
  void end_body(bool suspect) noexcept { phase_ = suspect ? Phase::end : Phase::sound; }
  void leave_message() noexcept {
    if (used_) [[unlikely]]
      reset();
    field_ = nullptr;
    error_ = nullptr;
    phase_ = Phase::header;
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
  /// Reports a request whose API key or version only a mistake explains. Call it before the rules have their turn.
  void report_impossible_header(const Request& request);
  /// The rules have their turn between these two.
  void diagnose_unframed(const NotAFrame& bytes);
  void end_unframed(const NotAFrame& bytes);
  /// `batch` is null for bytes at the end of a field. The diagnosis lasts until end_batch().
  void diagnose_batch(std::uint64_t position, std::int32_t index, const Batch* batch, const Error& error);
  /// Reports the batch, if it is explained. The rules must have had their turn.
  void end_batch() {
    if (used_) [[unlikely]]
      report_batch();
  }
  /// For the current finding. It returns the explanation.
  [[nodiscard]] Mistake diagnose_checksum(std::int32_t index, const Batch& batch, std::int64_t largest_time);

  /// Whether the current message is read wrongly because of a mistake.
  [[nodiscard]] bool is_misread();
  /// Whether a finding of this rule would only be a consequence of a mistake. `api` is that of Finding.
  [[nodiscard]] bool hides(int rule, const Place& place, const Conn* connection, std::string_view api) {
    const bool sound = phase_ == Phase::sound || desk_.frames().parts.data() != nullptr;
    if (sound && !used_ && !related_.test(static_cast<std::size_t>(rule))) return false;
    return hides_malformed(rule, place, connection, api);
  }
  /// Finding::mistakes for a finding of this rule that is being worded. If they say more than `sentence`, it gets them.
  [[nodiscard]] std::vector<Mistake> mistakes_for(int rule, std::string& sentence);
  /// Finding::aliases, likewise.
  [[nodiscard]] std::vector<Finding::Alias> aliases() const;

 private:
  using Rules = std::bitset<max_rules>;
  enum class Phase : std::uint8_t { header, body, end, sound };

  /// The findings about one message or batch.
  struct Symptoms {
    std::vector<Finding::Alias> hidden;
    bool any_ignored = false, any_wanted = false;
    bool reported = false;  ///< A symptom has become the finding.
  };

  void reset() noexcept;
  void use() noexcept;
  const diagnose::Diagnosis& message();
  /// Empty if the message is fine, or the rule of its symptom reports it.
  std::string_view frame_rule();
  [[nodiscard]] bool is_selected(std::string_view rule) const noexcept;
  /// `reporter` is the rule of the diagnosis.
  [[nodiscard]] bool hides_symptom(Symptoms& symptoms, std::string_view reporter, int rule, Finding::Alias alias);
  [[nodiscard]] bool hides_malformed(int rule, const Place& place, const Conn* connection, std::string_view api);
  [[nodiscard]] bool hides_in_message(int rule, const Finding::Alias& alias);
  [[nodiscard]] bool is_before_mistake();
  [[nodiscard]] bool follows_malformed_request(const Conn& connection);
  void note_malformed_request();
  [[nodiscard]] bool is_ignored(std::string_view rule) const;
  [[nodiscard]] diagnose::BatchBytes bytes_of_batch(std::uint64_t position, std::int32_t index) const;
  [[nodiscard]] const Frame* frame() const noexcept;
  void report(std::string_view rule, const diagnose::Diagnosis& diagnosis, Symptoms& symptoms, Place place,
              const std::string& subject);
  void report(const diagnose::Diagnosis& diagnosis, std::string_view rule, const Stamp* at);
  void diagnose_with_right_crc(const Batch& batch, std::int32_t index, const Error& error);
  void report_batch();
  void report_batch(const diagnose::Diagnosis& diagnosis, std::string_view rule);

  Desk& desk_;
  diagnose::Diagnoser diagnoser_;
  diagnose::Start start_ = diagnose::Start::size;
  Rules selected_, ignored_, named_, symptom_rules_, header_rules_, consequences_;
  Rules related_;  ///< Symptoms and consequences.
  std::optional<diagnose::Diagnosis> message_, batch_;
  Symptoms of_message_, of_batch_;
  const diagnose::Diagnosis* reporting_ = nullptr;
  const Symptoms* reporting_symptoms_ = nullptr;
  const RecordsSeen* field_ = nullptr;
  const Error* error_ = nullptr;
  Phase phase_ = Phase::header;
  bool searches_partial_ = false, wants_notes_ = false, used_ = false;
  std::vector<Mistake> checksum_;  ///< For the finding of KP-CRC that is being worded.
  bool crc_is_separate_ = false;   ///< The diagnosis of the current batch does not explain its wrong CRC.
  bool batch_ends_field_ = false, rest_is_misread_ = false, unframed_ = false;
};

}  // namespace kparse::lint
