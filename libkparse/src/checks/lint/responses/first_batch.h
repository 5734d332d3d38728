// SPDX-License-Identifier: MIT
// Since Fetch v3 the first batch of a response is whole, whatever the size limits are (KIP-74).
#pragma once

#include "checks/lint/engine/rule.h"
#include "model/consumers/readers.h"
#include "protocol/decode/read_fields.h"
#include "protocol/records/first_batch.h"

namespace kparse::lint {

/// The reader of this field of the current response, if its request allowed the partition fewer than `size` bytes.
[[nodiscard]] inline const model::Reader* reader_limited_below(const Desk& desk, model::Readers& readers,
                                                               const RecordsSeen& field, std::uint64_t size) {
  const model::Reader* const reader = readers.find(field.topic, field.partition);
  const bool current = reader != nullptr && reader->connection == desk.conn()->number &&
                       reader->serial == desk.frames().response->serial;
  return current && reader->max_bytes >= 0 && size > static_cast<std::uint64_t>(reader->max_bytes) ? reader : nullptr;
}

class FirstBatch {
 public:
  /// Whether the partial batch in the last `bytes` of this field had to be whole. False if the capture has cut it.
  [[nodiscard]] bool must_be_whole(const Desk& desk, const RecordsSeen& field, std::uint64_t bytes) {
    const Response* const response = desk.frames().response;
    if (field.via != Via::fetch || bytes != field.records.size() || is_conversion_padding(field.records)) return false;
    if (response == nullptr || !response->known || !response->frame.whole()) return false;
    if (!sends_first_batch_whole(response->api_key, response->version)) return false;
    // The body is read again, because a topic filter hides the events of other partitions.
    if (std::exchange(response_, desk.responses()) != desk.responses()) find_first(*response);
    return field.records.data() == first_;
  }

 private:
  void find_first(const Response& response) {
    first_ = nullptr;
    const Layout layout = layout_for(*response.api->response, response.version, response.body);
    (void)read_fields(programs_.require(layout), response.body, [this](const FieldValue& records) {
      if (first_ == nullptr && !records.bytes.empty()) first_ = records.bytes.data();
    });
  }

  ProgramSet programs_{interest_in_records()};
  std::uint64_t response_ = 0;
  const std::uint8_t* first_ = nullptr;
};

}  // namespace kparse::lint
