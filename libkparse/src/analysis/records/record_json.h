// SPDX-License-Identifier: MIT
// Records as JSON, one a line.
#pragma once

#include <string>
#include <vector>

#include "base/wire/decimal.h"
#include "kparse/json.h"
#include "kparse/json.h"
#include "analysis/render/human.h"
#include "kparse/analysis/output.h"
#include "analysis/records/carriers_out.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/records/record_out.h"

namespace kparse::analysis {

/// Allocates nothing per record: what a line shares with the one before is kept as text.
class RecordJson final : public RecordOut {
 public:
  RecordJson(Output&, const std::vector<std::string>& captures, BytesAs, bool show_secrets, RecordExtras = {});
  /// Writes what is buffered, but cannot report a failure: call flush() first.
  ~RecordJson() override;

  void begin_field(const RecordsPlace&) override;
  void begin_batch(const Batch&) override;
  void record(const Batch&, const Record&, const RecordCopy& copy) override;
  void flush() override;

 private:
  void set_time(std::int64_t ns);
  void write_party(const RecordsPlace&);
  void write_capture(std::uint32_t file);
  void write_shared(const Batch&);
  void write_stored_place();
  void write_head(const Batch&);

  Output& out_;
  const std::vector<std::string>& captures_;
  const BytesAs bytes_;
  const RecordExtras extras_;
  InternalDecoder internal_;
  struct Place {
    std::uint64_t packet = 0;
    std::string_view topic;
    const std::uint8_t* topic_id = nullptr;
    std::int32_t partition = -1;
    bool stored = false, has_partition = true, unmatched = false, name_inferred = false;
    std::optional<bool> follower = {};
    std::int16_t error = 0;
  } place_;
  JsonWriter shared_;  ///< what all lines of the batch begin with, once one is written
  JsonWriter lines_;

  /// What a field has in common with the one before, nearly always.
  struct Party {
    std::uint64_t conversation = 0;
    std::string client_id;
    bool client_id_null = false;
    Via via = Via::produce;
  };
  Party party_;
  JsonWriter party_members_;  ///< empty: none yet
  std::uint32_t file_ = 0;
  JsonWriter capture_;  ///< a line of that file, up to its packet's number
  std::int64_t time_ns_ = 0;
  char time_[rfc3339_size + decimal_room];  ///< time_ns_ as text
  /// The same of a batch.
  struct Head {
    TimestampType timestamp_type;
    std::int8_t magic;
    Codec codec;
    std::int64_t producer_id;
    std::int16_t producer_epoch;
    bool transactional, draft;
    [[nodiscard]] bool operator==(const Head&) const = default;
  };
  Head head_{};
  JsonWriter head_members_;
};

}  // namespace kparse::analysis
