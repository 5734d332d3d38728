// SPDX-License-Identifier: MIT
// The headers of record after record as JSON.
#pragma once

#include "kparse/header_layout.h"
#include "kparse/json.h"

namespace kparse {

/// write_headers() with its options.
class HeaderWriter {
 public:
  /// `draft` must outlive it.
  explicit HeaderWriter(BytesAs as, const DraftDecoder* draft = nullptr) noexcept : as_(as), draft_(draft) {}

  /// As the value of a member: its key has just been written.
  void write(JsonWriter&, const Batch&, const Record&);

 private:
  BytesAs as_;
  const DraftDecoder* draft_;
};

}  // namespace kparse
