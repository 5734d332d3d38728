// SPDX-License-Identifier: MIT
// Diagnoses a header set as the end of the only record of a batch, and restates the result in terms of the set.
#include <algorithm>
#include <new>
#include <optional>
#include <utility>

#include "base/support/ascii.h"
#include "checks/diagnose/diagnoser.h"
#include "checks/diagnose/excerpt.h"
#include "kparse/convert.h"
#include "kparse/diagnosis.h"
#include "kparse/headers.h"
#include "kparse/record_walk.h"
#include "kparse/record_writer.h"

namespace kparse {
namespace diagnose {
namespace {

/// The batch ends with `set`. It is empty if the set is too large for a batch.
Writer batch_around(Bytes set, Scratch& scratch) {
  // A misread length of the key or the value must not lead into the set, where it could fit by chance and hide the real
  // mistake. So the value is longer than any usual set, and no integer can be read from its bytes.
  constexpr std::string_view up_to_value("\0\0\0\6key", 7);
  constexpr std::size_t shortest = 64, longest = 64U << 10;
  const std::string value(std::clamp(set.size() + 1, shortest, longest), '\xff');
  Writer start, record, batch;
  start.text(up_to_value);
  start.varint(static_cast<std::int32_t>(value.size()));
  start.text(value);
  record.varlong(static_cast<std::int64_t>(start.size() + set.size()));
  record.bytes(start.view());
  record.bytes(set);
  if (!start.ok() || !record.ok()) throw_no_memory();
  RecordWriter writer;
  writer.begin({.last_offset_delta = 0, .wrong = {.count = 1, .surplus = record.view()}});
  throw_if_no_memory(writer.finish(scratch, batch));
  return batch;
}

struct OnlyBatch : RecordSink {
  Bytes bytes;
  Diagnosis diagnosis = {};

  void end_batch(const Batch& batch, const Error& error) {
    throw_if_no_memory(error);
    diagnosis = Diagnoser().batch({.message = bytes, .records = bytes}, &batch, error);
  }
};

void replace_each(std::string& in, std::string_view from, std::string_view to) {
  for (std::size_t at = in.find(from); at != std::string::npos; at = in.find(from, at + to.size()))
    in.replace(at, from.size(), to);
}

/// Rewrites the paths in a text. Returns false if it names a field that is not part of the set.
bool shorten_paths(std::string& in) {
  const std::string record = "batches[0].records[0]";
  replace_each(in, "header count of " + record + ".headers", "header count");
  replace_each(in, record + ".headers", "headers");
  if (in.find(record + '.') != std::string::npos) return false;
  replace_each(in, record, in == record ? "headers" : "the header set");
  return in.find("batches[") == std::string::npos;
}

/// Nothing if the mistake is in the batch around the set, which begins at `start`.
std::optional<Mistake> within_set(Mistake mistake, const std::vector<Mistake>& equivalent, std::size_t start) {
  for (const Mistake& other : equivalent)
    if (std::string clause = other.message; !shorten_paths(clause))
      replace_each(mistake.message, ", or " + other.message, "");
  if (mistake.offset < start || !shorten_paths(mistake.field) || !shorten_paths(mistake.message)) return std::nullopt;
  for (std::string& field : std::exchange(mistake.other_fields, {}))
    if (shorten_paths(field) && field != mistake.field) mistake.other_fields.push_back(std::move(field));
  const std::uint64_t shown_from = std::max<std::uint64_t>(mistake.excerpt_offset, start);
  mistake.excerpt.erase(0, 2 * (shown_from - mistake.excerpt_offset));
  mistake.excerpt_offset = shown_from - start;
  mistake.offset -= start;
  return mistake;
}

/// For a set in which the search has blamed only the batch around it.
Mistake where_set_stops(Bytes set, const Error& error) {
  Mistake mistake;
  mistake.kind = "unexplained";
  mistake.field = "headers";
  mistake.message = "decoding stopped at headers";
  locate(mistake, {set}, static_cast<std::size_t>(error.offset), 0, {});
  return mistake;
}

std::vector<Mistake> mistakes_in_set(Bytes set, const Error& error) {
  Scratch scratch;
  const Writer batch = batch_around(set, scratch);
  OnlyBatch sink{{}, batch.view()};
  read_records(batch.view(), {}, scratch, sink);
  std::vector<Mistake> mistakes;
  for (const Mistake& found : sink.diagnosis.mistakes)
    if (auto mistake = within_set(found, sink.diagnosis.equivalent, batch.size() - set.size()))
      mistakes.push_back(std::move(*mistake));
  if (mistakes.empty()) mistakes.push_back(where_set_stops(set, error));
  return mistakes;
}

}  // namespace
}  // namespace diagnose

Owned<std::vector<Mistake>> diagnose_header_set(Bytes bytes) noexcept try {
  Error error;
  if (Headers::read(bytes, error)) return {};
  return {diagnose::mistakes_in_set(bytes, error), error};
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<std::vector<Mistake>> diagnose_header_set(std::string_view bytes) noexcept {
  return diagnose_header_set(bytes_of(bytes));
}

}  // namespace kparse
