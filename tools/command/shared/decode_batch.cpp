// SPDX-License-Identifier: MIT
#include "process/words.h"
#include "command/shared/batch.h"
#include "command/shared/byte_input.h"
#include "command/shared/decode_command.h"

namespace kparse::cli {
namespace {

void write_result(const JobDecoder& decoder, JsonWriter& out) {
  if (decoder.error()) {
    out.key("error");
    write_error(out, decoder.error());
  }
  if (decoder.notes().empty()) return;
  out.key("notes");
  out.begin_array();
  for (const Note& n : decoder.notes()) write_note(out, n);
  out.end_array();
}

// JSON (decode and encode): An input line of `decode --batch` has `message`, `version` and `hex`. With `--records` the
// line needs only `hex`, and with `--payload` it has `kind`, `version`, `hex` and, for a coordinator value, `apiKey`.
// The output line has `json` in place of `hex`, and may add `.error`, `notes` or `.findings`. `encode --batch` does the
// reverse.
bool decode_line(const Json& line, DecodeJob job, JobDecoder& decoder, DecodeFindings& findings, JsonWriter& out) {
  std::string hex;
  std::string wrong = take_text(line, "hex", hex);
  if (wrong.empty() && !line.HasMember("hex")) wrong = "'hex' is missing";
  if (wrong.empty() && job.what == DecodeWhat::message) wrong = take_text(line, "message", job.name);
  if (wrong.empty() && job.what == DecodeWhat::payload) wrong = take_text(line, "kind", job.name);
  if (wrong.empty()) wrong = take_number(line, "version", job.version);
  if (wrong.empty()) wrong = take_number(line, "apiKey", job.api_key);
  const auto bytes = parse_hex(hex);
  if (wrong.empty() && !bytes) wrong = "'hex' is not an even number of hex digits";
  if (!wrong.empty()) return say_error(out, wrong);

  findings.clear();
  const Message* const message = job.what == DecodeWhat::message ? find_message(job.name) : nullptr;
  if (job.what == DecodeWhat::records) findings.check_records(*bytes);
  if (message != nullptr && message->versions.has(job.version))
    findings.check({.message = message, .version = job.version, .header = job.header, .bytes = *bytes});
  job.damaged = findings.locates_failure();

  const std::size_t before = out.size();
  out.key("json");
  const std::size_t value = out.size();
  wrong = decoder.run(job, *bytes, out);
  if (out.size() == value) out.truncate(before);
  if (!wrong.empty()) return say_error(out, wrong);
  write_result(decoder, out);
  findings.write_member(out);
  return !decoder.failed();
}

}  // namespace

BatchCounts decode_batch(std::FILE* in, const DecodeJob& base, JobDecoder& decoder, DecodeFindings& findings, FileOutput& to) {
  return for_each_line(in, "hex", to,
                       [&](const Json& line, JsonWriter& out) { return decode_line(line, base, decoder, findings, out); });
}

}  // namespace kparse::cli
