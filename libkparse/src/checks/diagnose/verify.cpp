// SPDX-License-Identifier: MIT
#include "checks/diagnose/verify.h"

#include <algorithm>

#include "base/wire/batch_header.h"
#include "checks/diagnose/layout.h"
#include "kparse/crc.h"
#include "kparse/record_walk.h"

namespace kparse::diagnose {
namespace {

constexpr std::size_t smallest_batch = log_overhead + smallest_length(0);

struct Complaints : Sink {
  Error first;
  bool only_surplus = false;

  void note(const Note& n) noexcept {
    const bool null = n.rule == Note::Rule::nullNotAllowed && field(n.node).type != Type::records;
    if (n.rule == Note::Rule::surplusBytes) {
      only_surplus = !first;
      first = {.code = Code::surplus, .node = n.node, .offset = n.offset, .have = n.have};
    } else if (n.rule == Note::Rule::tagSize || (null && !first)) {
      first = {.code = null ? Code::badValue : Code::badLength, .node = n.node, .offset = n.offset};
    }
  }
};

struct DecodedBatches : RecordSink {
  std::size_t count = 0;
  Error failure = {};

  void end_batch(const Batch& /*batch*/, const Error& error) noexcept {
    ++count;
    if (error) failure = error;
  }
};

void seal_batch(std::string& batch) {
  batch.replace(batch_format::batch_length.at, 4, encoded(std::ssize(batch) - std::int64_t{log_overhead}, {}));
  const bool legacy = batch[batch_format::magic.at] < 2;
  const std::size_t crc_at = legacy ? message_format::crc.at : batch_format::crc.at;
  const Bytes checked = bytes_of(batch).subspan(crc_at + 4);
  batch.replace(crc_at, 4, encoded(legacy ? crc32(checked) : crc32c(checked), {}));
}

}  // namespace

std::optional<std::size_t> header_size(const Message& message, int version, Bytes bytes) noexcept {
  if (message.kind == Kind::request) {
    const RequestHeader header = decode_request_header(bytes);
    return header.error ? std::nullopt : std::optional<std::size_t>(header.size);
  }
  const ResponseHeader header =
      decode_response_header(bytes, response_header_version(*find_api(message.api_key), version));
  return header.error ? std::nullopt : std::optional<std::size_t>(header.size);
}

Verdict verdict_on(ProgramSet& programs, const Message& message, int version, Bytes body) {
  const Layout layout = layout_for(message, version, body);
  Complaints complaints;
  const Error error = walk(programs.require(layout), body, complaints);
  return {error ? error : complaints.first, complaints.only_surplus, layout.version != version};
}

bool corrects_message(ProgramSet& programs, const MessageBytes& original, Bytes corrected, bool partial) {
  if (std::ranges::equal(original.bytes, corrected)) return false;
  Bytes content = corrected;
  if (original.start == Start::size) {
    if (corrected.size() < 4) return false;
    content = corrected.subspan(4);
    if (!partial && load_be<std::uint32_t>(corrected.data()) != content.size()) return false;
  }
  const auto header = original.start == Start::body ? 0 : header_size(*original.message, original.version, content);
  if (!header) return false;
  const Verdict verdict = verdict_on(programs, *original.message, original.version, content.subspan(*header));
  if (partial && (verdict.error.code == Code::truncated || verdict.error.need > verdict.error.have)) return true;
  return !verdict.error && !verdict.other_layout;
}

bool corrects_batch(Bytes original, std::string& corrected) {
  if (corrected.size() < smallest_batch) return false;
  seal_batch(corrected);
  if (text(original).starts_with(corrected)) return false;
  Scratch scratch;
  DecodedBatches batches;
  read_records(bytes_of(corrected), {.max_batch = decompress_limits.max_out}, scratch, batches);
  throw_if_no_memory(batches.failure);
  return batches.count == 1 && !batches.failure;
}

void set_codec(std::string& batch, Codec codec) noexcept {
  char& attributes =
      batch[batch[batch_format::magic.at] < 2 ? message_format::attributes.at : batch_format::attributes.end - 1];
  attributes = static_cast<char>((attributes & ~batch_format::compression_bits) | static_cast<int>(codec));
}

}  // namespace kparse::diagnose
