// SPDX-License-Identifier: MIT
#include "paste/recognise.h"

#include <algorithm>
#include <array>

#include "base/support/ascii.h"
#include "base/support/format.h"
#include "capture/file/head.h"
#include "capture/file/log_segment.h"
#include "capture/file/other_files.h"
#include "checks/diagnose/diagnoser.h"
#include "kparse/decode.h"
#include "kparse/diagnosis.h"
#include "kparse/framing.h"
#include "kparse/header_set.h"
#include "protocol/decode/plausible.h"

namespace kparse::cli {
namespace {

bool starts_request(Bytes bytes) {
  const RequestHeader header = decode_request_header(bytes);
  return header.known && !header.error && !header.client_id.empty() && is_plausible_text(header.client_id);
}

}  // namespace

bool looks_like_header_set(Bytes bytes) {
  // The count is small and not 0, unlike the first byte of a message or of text, and a name follows its length.
  constexpr std::uint8_t most_headers = 15;
  if (bytes.size() < 4 || bytes[0] == 0) return false;
  const auto is_name = [](std::string_view name) {
    return !name.empty() && std::ranges::all_of(name, [](unsigned char c) { return c >= ' '; });
  };
  const auto [headers, error] = decode_header_set(bytes);
  if (!error) return !headers.empty() && std::ranges::all_of(headers, is_name, &OwnedHeader::name);
  if (bytes[0] > 2 * most_headers || !(is_letter(static_cast<char>(bytes[2])) || bytes[2] == '_')) return false;
  constexpr std::array<std::string_view, 5> kinds{"not-zigzag", "zigzag", "off-by-one", "characters", "width"};
  const std::vector<Mistake> mistakes = diagnose_header_set(bytes).data;
  return !mistakes.empty() && std::ranges::count(kinds, mistakes.front().kind) > 0;
}

std::string unusual_xerial_versions(Bytes bytes) {
  if (bytes.size() < 16 || framing_of(Codec::snappy, bytes) != Framing::xerial) return "";
  const auto version = load_be<std::int32_t>(&bytes[8]);
  const auto compatible = load_be<std::int32_t>(&bytes[12]);
  if (version == 1 && compatible == 1) return "";
  if (version == 1 << 24 && compatible == version)
    return "the version fields are little-endian: some readers refuse them";
  return format_text("version {}, compatible with {}: 1 and 1 are usual", version, compatible);
}

Recognised recognise_bytes(Bytes bytes) {
  using Is = Recognised::Kind;
  if (framing_of(Codec::snappy, bytes) == Framing::xerial) {
    const std::string unusual = unusual_xerial_versions(bytes);
    return {Is::xerial,
            format_text("the bytes are snappy in xerial framing{}. Decompress them with kparse xerial decode",
                        unusual.empty() ? "" : " (" + unusual + ")")};
  }
  if (text(bytes).starts_with(diagnose::snappy_stream_magic))
    return {Is::other, "this is Snappy's own framing format (sNaPpY). Kafka uses xerial framing or one raw block"};
  for (const Codec codec : {Codec::gzip, Codec::lz4, Codec::zstd})
    if (framing_of(codec, bytes) != Framing::unknown)
      return {Is::other, format_text("the bytes are compressed with {0}. Decompress them with {0} -d, or read a "
                                     "compressed capture with kparse dump",
                                     name_of(codec))};
  if (capture::starts_capture(bytes)) return {Is::other, "the bytes are a capture. Read its file with kparse dump"};
  if (const std::string_view file = capture::other_file_advice(bytes); !file.empty())
    return {Is::other, format_text("this {}", file)};
  if (bytes.size() > 2 && bytes[0] >= 0x14 && bytes[0] <= 0x17 && bytes[1] == 3)
    return {Is::other, "the bytes look like a TLS record. To decrypt a capture, pass --keylog FILE to kparse dump"};
  if (capture::starts_log_segment(bytes))
    return {Is::records, "the bytes look like record batches. Read them with kparse decode --records"};
  if (starts_request(bytes) || (bytes.size() > 4 && starts_request(bytes.subspan(4))))
    return {Is::request, "the bytes look like a request. Read it with kparse decode, without options"};
  return {};
}

}  // namespace kparse::cli
