// SPDX-License-Identifier: MIT
#include "kparse/header_writer.h"

namespace kparse {

void HeaderWriter::write(JsonWriter& out, const Batch& b, const Record& r) { write_headers(out, b, r, as_, draft_); }

}  // namespace kparse
