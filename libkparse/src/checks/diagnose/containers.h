// SPDX-License-Identifier: MIT
// Records that are compressed with another codec, in another container, or more or less often than their batch says.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kparse/records.h"

namespace kparse::diagnose {

struct ContainerMistake {
  std::string_view kind, field;
  std::string message;
  std::size_t offset = 0, length = 0;  ///< From the start of the batch.
  std::string right = {};
  std::string corrected = {};  ///< The whole batch.
};

/// Nothing unless another codec or container gives exactly the batch's records, and the corrected batch decodes.
/// `bytes` are those of the whole batch.
[[nodiscard]] std::optional<ContainerMistake> find_container_mistake(const Batch& batch, Bytes bytes, Scratch& scratch,
                                                                     std::uint64_t& steps);

/// `content` as snappy in xerial framing. Snappy is quick, and all formats have it.
[[nodiscard]] std::string snappy_of(Bytes content);

}  // namespace kparse::diagnose
