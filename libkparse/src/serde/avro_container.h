// SPDX-License-Identifier: MIT
// An Avro object container file. Source: the Avro 1.12 specification.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/compress.h"

namespace kparse::serde {

struct AvroContainer {
  std::string_view schema;  ///< In the file.
  std::uint64_t records = 0;
};

/// Replaces `data` with the content of all blocks, decompressed. Throws a Failure, also past limits::value_bytes.
[[nodiscard]] AvroContainer read_avro_container(Bytes file, std::string& data, Scratch& scratch);

}  // namespace kparse::serde
