// SPDX-License-Identifier: MIT
#pragma once

#include <cstdlib>
#include <filesystem>

namespace kparse::test {

// The folder that holds captures/: the optional full collection if it is there, or else the repository's selection.
inline std::filesystem::path data_folder() {
  const char* given = std::getenv("KPARSE_SHARED");
  std::filesystem::path shared = given != nullptr && *given != '\0' ? given : KPARSE_SOURCE_DIR "/../shared";
  if (std::filesystem::exists(shared / "captures")) return shared;
  return KPARSE_SOURCE_DIR "/tests/data";
}

}  // namespace kparse::test
