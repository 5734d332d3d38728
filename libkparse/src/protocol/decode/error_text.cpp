// SPDX-License-Identifier: MIT
#include "protocol/decode/error_text.h"

#include <array>

#include "kparse/schema.h"

namespace kparse {
namespace {

std::string subject_of_error(const Error& error) {
  std::array<char, 256> buffer{};
  const std::string_view path = error.node == no_node ? std::string_view() : path_of(error.node, buffer);
  if (!path.empty()) return std::string(path);
  if (error.limit == Limit::record) return "a record";
  if (error.limit == Limit::header) return "a record header";
  return error.limit == Limit::block ? "the compressed data" : "the data";
}

std::string counted_bytes(std::uint64_t count) { return std::to_string(count) + (count == 1 ? " byte" : " bytes"); }

}  // namespace

std::string explain_error(const Error& error) {
  const std::string subject = subject_of_error(error);
  // A negative number is stored in two's complement.
  const std::string have = std::to_string(static_cast<std::int64_t>(error.have));
  switch (error.code) {
    case Code::none:
      break;
    case Code::truncated:
      if (error.need == 0) return subject + " is truncated";
      return subject + " is truncated: it needs " + counted_bytes(error.need) + ", and " + have +
             (error.have == 1 ? " is left" : " are left");
    case Code::badLength:
      return subject + " has an invalid length";
    case Code::badCount:
      return subject + " has a count that the " + counted_bytes(error.have) + " left cannot hold";
    case Code::badVarint:
      return subject + " has a varint that is too long";
    case Code::badValue:
      return subject + " has an invalid value";
    case Code::unknownApi:
      return "API key " + have + " is unknown";
    case Code::unknownVersion:
      return "version " + have + " is unknown";
    case Code::lost:
      return "the capture lacks a part of the message";
    case Code::cut:
      return "the capture lacks the end of the message";
    case Code::surplus:
      return subject + " has " + counted_bytes(error.have) + " after its last field";
    case Code::corrupt:
      return subject + " is corrupt";
    case Code::unknownCodec:
      return "compression codec " + have + " is not defined for this record format";
    case Code::unknownMagic:
      return "the record format is unknown (magic " + have + ")";
    case Code::tooLarge:
      return "the content exceeds the limit of " + counted_bytes(error.need) + " (raise --max-batch)";
    case Code::tooDense:
      return "the compression ratio exceeds the limit of " + std::to_string(error.need) + " (raise --max-ratio)";
    case Code::noMemory:
      return "there is not enough memory";
    case Code::redacted:
      return "kparse extract has replaced the compressed data with filler";
  }
  return "no error";
}

std::string to_string(const Error& error) {
  if (!error || error.code == Code::noMemory) return explain_error(error);
  return "at byte " + std::to_string(error.offset) + ", " + explain_error(error);
}

}  // namespace kparse
