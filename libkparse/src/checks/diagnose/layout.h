// SPDX-License-Identifier: MIT
// The two things that a Probe reads: a message, by the schema's tables, and a record batch.
#pragma once

#include <cstdint>
#include <optional>

#include "checks/diagnose/diagnoser.h"
#include "checks/diagnose/probe.h"
#include "kparse/compress.h"

namespace kparse::diagnose {

class Subject {
 public:
  Subject() = default;
  Subject(const Subject&) = delete;
  Subject& operator=(const Subject&) = delete;
  virtual ~Subject() = default;

  [[nodiscard]] virtual Bytes bytes() const noexcept = 0;
  /// Sets Reading::fits and Reading::end.
  virtual void read(Probe& probe) = 0;
  /// Whether the decoder accepts the corrected bytes of the last reading. It may complete them, as with a checksum.
  [[nodiscard]] virtual bool is_corrected_by(std::string& corrected, const Reading& reading) = 0;
  /// Whether these corrected bytes only lack the end of the original, so that every field keeps its value.
  [[nodiscard]] virtual bool is_only_trimmed(std::string_view /*corrected*/) const noexcept { return false; }
  /// The assumptions about the whole layout that are worth trying.
  [[nodiscard]] virtual std::vector<Assumption> other_layouts() const { return {}; }
  /// False if no mistake of this form can make the bytes fit by showing first at this site.
  [[nodiscard]] virtual bool may_begin_at(Form /*form*/, const Site& /*site*/) const noexcept { return true; }
};

class MessageSubject final : public Subject {
 public:
  MessageSubject(const MessageBytes& input, ProgramSet& programs) noexcept : input_(input), programs_(programs) {}

  [[nodiscard]] Bytes bytes() const noexcept override { return input_.bytes; }
  void read(Probe& probe) override;
  [[nodiscard]] bool is_corrected_by(std::string& corrected, const Reading& reading) override;
  [[nodiscard]] bool is_only_trimmed(std::string_view corrected) const noexcept override;
  [[nodiscard]] std::vector<Assumption> other_layouts() const override;

  /// Those of the last reading. Null if its header names no message.
  [[nodiscard]] const Message* message() const noexcept { return message_; }
  [[nodiscard]] int version() const noexcept { return version_; }

 private:
  void read_header(Probe& probe);
  void read_body(Probe& probe);
  void judge_start(Reading& reading, const Probe::Region& frame, std::size_t position) const;
  [[nodiscard]] bool ends_well(const Probe& probe, bool sized) const noexcept;

  const MessageBytes& input_;
  ProgramSet& programs_;
  const Message* message_ = nullptr;
  int version_ = -1;
  std::size_t body_at_ = 0;
  bool valid_so_far_ = false;  ///< Without any mistake, the bytes are the start of a message.
};

/// What a batch's header says about its records.
struct RecordBounds {
  std::int64_t count = 0;
  bool has_gaps = false;  ///< The batch spans more offsets than it has records.
  std::int64_t largest_time_delta = INT64_MAX;
};

/// A batch of format 2, and whatever follows it in its records field.
class BatchSubject final : public Subject {
 public:
  /// `is_altered`: the checksum is not that of the bytes which the batch's length covers.
  BatchSubject(Bytes bytes, std::int64_t index, Scratch& scratch, bool is_altered) noexcept
      : bytes_(bytes), index_(index), scratch_(scratch), is_altered_(is_altered) {}

  [[nodiscard]] Bytes bytes() const noexcept override { return bytes_; }
  void read(Probe& probe) override;
  [[nodiscard]] bool is_corrected_by(std::string& corrected, const Reading& reading) override;
  [[nodiscard]] bool may_begin_at(Form form, const Site& site) const noexcept override;

  /// Call it after others have used the scratch.
  void forget_decompressed() noexcept { payload_ = {}, codec_ = Codec::none, opened_.reset(); }
  /// The records of the last reading, if they were compressed. They live until the scratch is used again.
  [[nodiscard]] Bytes decompressed() const noexcept { return opened_.value_or(Bytes()); }

 private:
  void read_payload(Probe& probe, Codec codec, const RecordBounds& bounds);

  Bytes bytes_;
  std::int64_t index_;
  Scratch& scratch_;
  bool is_altered_;
  Bytes payload_;  ///< Most assumptions give the same one, so it is decompressed once.
  Codec codec_ = Codec::none;
  std::optional<Bytes> opened_;
};

/// Larger batches are not searched.
inline constexpr DecompressLimits decompress_limits{.max_out = 16U << 20};

/// Reads records of format 2.
void read_record_list(Probe& probe, const RecordBounds& bounds);

}  // namespace kparse::diagnose
