// SPDX-License-Identifier: MIT
// What --recognise, --draft-headers and --decode-values add to a record.
#pragma once

#include <string>

#include "kparse/carriers.h"
#include "kparse/json.h"
#include "kparse/records.h"
#include "kparse/value_decoder.h"

namespace kparse::analysis {

struct RecordExtras {
  bool recognise = false;
  const DraftDecoder* draft = nullptr;  ///< that reads the records; nullptr: none
  bool short_cuts = true;               ///< false, for tests: no HeaderWriter
  ValueDecoder* values = nullptr;       ///< decodes keys and values; nullptr: none
};

/// [{"kind","where":"headers"|"value","confidence","fields":{...}},...], or null where nothing was found. A field that
/// comes twice has an array of its values.
void write_carriers(JsonWriter&, const Record&, BytesAs);
/// "confluent schemaId=42, b3 traceId=..." for people; "" where nothing was found. Not yet made printable.
[[nodiscard]] std::string carriers_text(const Record&);

}  // namespace kparse::analysis
