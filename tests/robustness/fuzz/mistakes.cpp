// SPDX-License-Identifier: MIT
// The diagnosis of requests, responses and records, by itself and through kparse/check.h.
#include <algorithm>
#include <vector>

#include "checks/diagnose/diagnoser.h"
#include "checks/diagnose/snappy_payload.h"
#include "input.h"
#include "kparse/check.h"
#include "kparse/convert.h"
#include "kparse/crc.h"
#include "kparse/diagnosis.h"
#include "kparse/header_set.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void check_mistake(const Mistake& mistake, Bytes bytes) {
  KPARSE_HOLDS(!mistake.kind.empty() && !mistake.message.empty());
  const std::string text = mistake.message + excerpt_text(mistake);
  KPARSE_HOLDS(std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); }));
  if (!mistake.expected.empty() && mistake.length <= 12)
    KPARSE_HOLDS(mistake.excerpt.substr(2 * (mistake.offset - mistake.excerpt_offset), 2 * mistake.length) !=
                 mistake.expected);
  if (mistake.decompressed) return;
  KPARSE_HOLDS(mistake.offset + mistake.length <= bytes.size());
  KPARSE_HOLDS(mistake.excerpt_offset + mistake.excerpt.size() / 2 <= bytes.size());
  const std::string real = to_hex(bytes.subspan(mistake.excerpt_offset, mistake.excerpt.size() / 2));
  KPARSE_HOLDS(
      std::ranges::equal(mistake.excerpt, real, [](char shown, char c) { return shown == c || shown == '*'; }));
}

void check_header_set(Bytes bytes) {
  const auto decoded = decode_header_set(bytes);
  KPARSE_HOLDS(decode_header_set(encode_header_set(decoded.data).data).data == decoded.data);
  const auto [found, error] = diagnose_header_set(bytes);
  KPARSE_HOLDS(error.code == decoded.error.code && found.empty() == !error && found.size() <= 3);
  for (const Mistake& mistake : found) {
    check_mistake(mistake, bytes);
    KPARSE_HOLDS(mistake.field.starts_with("headers"));
  }
}

using namespace std::string_view_literals;
constexpr auto produce_v3 = "\0\0\0\3\0\0\0\7\0\1c\xff\xff\0\1\0\0\0\1\0\0\0\1\0\1t\0\0\0\1\0\0\0\0"sv;

using Buffer = std::vector<std::uint8_t>;

/// `before`, the size of `content` as an int32, and `content`.
Buffer sized(std::string_view before, Bytes content) {
  Buffer all(before.begin(), before.end());
  for (int shift = 24; shift >= 0; shift -= 8) all.push_back(static_cast<std::uint8_t>(content.size() >> shift));
  all.insert(all.end(), content.begin(), content.end());
  return all;
}

/// The search alone, which is much quicker to set up than lint.
std::vector<diagnose::Diagnosis> search(const diagnose::MessageBytes& input, const RecordOptions& options) {
  static diagnose::Diagnoser diagnoser;
  diagnoser.keep_corrected();
  diagnoser.begin_run();
  diagnoser.begin_message();
  diagnose::Diagnosis diagnosis = diagnoser.message(input);
  for (const std::string& corrected : diagnosis.corrected) {
    diagnose::MessageBytes again = input;
    again.bytes = {reinterpret_cast<const std::uint8_t*>(corrected.data()), corrected.size()};
    if (input.extent == diagnose::Extent::whole && input.message != nullptr)
      KPARSE_HOLDS(diagnoser.message(again).mistakes.empty());
  }
  if (!diagnosis.mistakes.empty() || input.message != nullptr || input.bytes.size() < 4) return {std::move(diagnosis)};
  const Bytes content = input.bytes.subspan(4);
  const RequestHeader header = decode_request_header(content);
  if (!header.known || header.error) return {};
  return diagnoser.batches_in(*header.api->request, header.version, content, content.subspan(header.size), options);
}

/// The searches accept only what a checksum confirms, and a mutation never keeps that right.
Buffer sealed(Bytes batch, bool is_wanted) {
  constexpr std::size_t length_at = 8, magic_at = 16, crc_at = 17, checked_from = 21;
  Buffer all(batch.begin(), batch.end());
  if (!is_wanted || all.size() < checked_from) return all;
  const auto store = [&all](std::size_t at, std::size_t value) {
    for (std::size_t i = 0; i < 4; ++i) all[at + i] = static_cast<std::uint8_t>(value >> (24 - 8 * i));
  };
  all[magic_at] = 2;
  store(length_at, all.size() - length_at - 4);
  store(crc_at, crc32c(batch.subspan(checked_from)));
  return all;
}

/// By itself, and in a batch. `choice` has the codec and the number of records.
void check_payload(std::uint8_t choice, Bytes payload) {
  constexpr std::size_t codec_at = 22, header_size = 61;
  static Scratch scratch;
  if (const Error error = decompress(Codec::snappy, payload, scratch, {.max_out = 1U << 20}).error)
    check_mistake(diagnose::diagnose_snappy(payload, error), payload);
  Buffer batch(header_size);
  batch[codec_at] = static_cast<std::uint8_t>(choice % 5);
  batch.back() = static_cast<std::uint8_t>(1 + choice / 5 % 3);
  batch.insert(batch.end(), payload.begin(), payload.end());
  const Copy request(sized("", sized(produce_v3, sealed(batch, true))));
  for (const diagnose::Diagnosis& diagnosis : search({.bytes = request}, {.max_batch = 1U << 20}))
    for (const Mistake& mistake : diagnosis.mistakes) check_mistake(mistake, request);
}

}  // namespace

void mistakes(Bytes data) {
  Input input(data);
  const std::uint8_t choice = input.u8();
  if (choice % 16 == 3) return check_header_set(Copy(input.rest()));
  if (choice % 8 == 7) return check_payload(choice / 8, Copy(input.rest()));
  const bool is_records = choice % 4 == 2, is_response = choice % 4 == 1, has_size = (choice & 4) != 0;
  const int api_key = is_response ? input.u8() : 0;
  const int version = is_response ? input.u8() : 0;
  // A mutation seldom keeps a size field right, so most inputs get theirs here.
  const Copy bytes(is_records ? sized("", sized(produce_v3, sealed(input.rest(), choice >= 192)))
                   : has_size ? Buffer(input.rest().begin(), input.rest().end())
                              : sized("", input.rest()));
  LintOptions options;
  options.records.max_batch = 1U << 20;
  const auto check_all = [&](const auto& results) {
    for (const auto& result : results) {
      KPARSE_HOLDS(result.mistakes.size() <= 3);
      for (const Mistake& mistake : result.mistakes) check_mistake(mistake, bytes);
    }
  };
  if (data.size() % 16 == 0)
    return check_all(is_response ? check_response(bytes, api_key, version, options) : check_request(bytes, options));
  const Api* const api = is_response ? find_api(api_key) : nullptr;
  if (is_response && (api == nullptr || !api->response->versions.has(version))) return;
  check_all(search({.bytes = bytes,
                    .extent = static_cast<diagnose::Extent>((choice >> 3) % 3),
                    .message = is_response ? api->response : nullptr,
                    .version = is_response ? version : -1,
                    .followed = choice >= 128},
                   options.records));
}

}  // namespace kparse::fuzz
