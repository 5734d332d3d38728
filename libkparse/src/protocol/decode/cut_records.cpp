// SPDX-License-Identifier: MIT
#include "protocol/decode/cut_records.h"

#include "base/wire/batch_header.h"
#include "protocol/decode/read_fields.h"

namespace kparse {

Bytes CutRecords::whole_batches() const noexcept {
  Bytes rest = bytes;
  while (rest.size() >= log_overhead) {
    const auto length = batch_format::batch_length.read(rest);
    if (length < smallest_length(0) || static_cast<std::size_t>(length) > rest.size() - log_overhead) break;
    rest = rest.subspan(log_overhead + static_cast<std::size_t>(length));
  }
  return bytes.first(bytes.size() - rest.size());
}

CutRecords cut_records(Bytes body, const Error& error, std::uint64_t missing) noexcept {
  if (error.code != Code::truncated || error.node == no_node || field(error.node).type != Type::records) return {};
  // If so few bytes are needed, the cut is in the field's length.
  if (error.need < log_overhead || error.offset + error.have != body.size() || error.need - error.have > missing)
    return {};
  return {body.subspan(error.offset), error.need};
}

CutRecords find_cut_records(ProgramSet& programs, const Message& message, int version, Bytes body,
                            std::uint64_t missing) {
  const Program& program = programs.require(layout_for(message, version, body));
  const Error error = read_fields(program, body, [](const FieldValue& /*value*/) {});
  throw_if_no_memory(error);
  return cut_records(body, error, missing);
}

}  // namespace kparse
