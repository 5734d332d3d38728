// SPDX-License-Identifier: MIT
// Whether a capture is a result of kparse, which can be made again, or a recording, which cannot.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace kparse::cli {

/// Each kind may be replaced by more commands than the one before it.
enum class CaptureOrigin : std::uint8_t {
  unknown,    ///< Any other file, including the recordings of -w, proxy and conform.
  generated,  ///< By craft or decrypt --embed-secrets.
  extracted,  ///< By extract or decrypt.
};

/// The first line of the key log that decrypt --embed-secrets adds. It is stored in files, so it never changes.
inline constexpr std::string_view embedded_secrets_mark = "# Embedded by kparse decrypt\n";

/// Enough for a section header with the longest comment, and the start of the next block.
inline constexpr std::size_t capture_origin_bytes = std::size_t{1} << 17;

/// `head` is the start of a file.
[[nodiscard]] CaptureOrigin origin_of_capture(std::string_view head) noexcept;

}  // namespace kparse::cli
