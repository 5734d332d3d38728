// SPDX-License-Identifier: MIT
// What decode and encode read: a file or standard input ("-"), whole or line by line.
#pragma once

#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/descriptors.h"

namespace kparse::cli {

using InputFile = platform::InputStream;

/// nullptr: errno tells why not.
[[nodiscard]] InputFile open_input(const std::string& path);
/// Appends the rest of the file. False: errno tells why not.
[[nodiscard]] bool read_all(std::FILE*, std::string& to);

/// Reads a text file line by line as UTF-8. A file in UTF-16 is read whole first.
class LineReader {
 public:
  explicit LineReader(std::FILE* file) noexcept : file_(file) {}
  ~LineReader();
  LineReader(const LineReader&) = delete;
  LineReader& operator=(const LineReader&) = delete;

  /// The line keeps its line end, and is valid until the next call. False at the end, or after a read error.
  [[nodiscard]] bool next(std::string_view& line);

 private:
  std::FILE* file_;
  char* buffer_ = nullptr;
  std::size_t capacity_ = 0;
  bool started_ = false;
  std::string converted_;
  std::string_view pending_;
};

}  // namespace kparse::cli
