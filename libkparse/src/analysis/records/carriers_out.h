// SPDX-License-Identifier: MIT
// What --recognise, --draft-headers and --decode-values add to a record.
#pragma once

#include <string>

#include "protocol/dump/typed_headers.h"
#include "kparse/carriers.h"
#include "kparse/json.h"
#include "kparse/records.h"
#include "kparse/value_decoder.h"

namespace kparse::analysis {

struct RecordExtras {
  bool recognise = false;
  const DraftDecoder* draft = nullptr;  ///< that reads the records; nullptr: none
  ValueDecoder* values = nullptr;       ///< decodes keys and values; nullptr: none
  const HeaderTypes* header_types = nullptr;
  bool full = false;  ///< text cuts nothing
  bool unverified = false;  ///< records of cut batches are listed, so CSV has a column for their mark
  bool unmatched = false;   ///< The same for the records of responses without a request.
  bool show_secrets = false;
};

/// [{"kind","where":"headers"|"value","confidence","fields":{...}},...], or null where nothing was found. A field that
/// comes twice has an array of its values. AMQP values and headers with a user's type are the kinds "amqp" and "typed".
void write_carriers(JsonWriter&, const Record&, BytesAs, const RecordExtras&);
/// "confluent schemaId=42, b3 traceId=..." for people; "" where nothing was found. A field that comes twice has its last
/// value. Values are cut after `width` bytes. The result is printable.
[[nodiscard]] std::string carriers_text(const Record&, std::size_t width, const RecordExtras&);
/// Printable text of at most `width` bytes of `text`, which is cut between characters and then ends in "…".
[[nodiscard]] std::string cut_text(std::string_view text, std::size_t width);

}  // namespace kparse::analysis
