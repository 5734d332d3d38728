// SPDX-License-Identifier: MIT
#include "command/shared/byte_input.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "kparse/convert.h"
#include "platform/files.h"

namespace kparse::cli {

InputFile open_input(const std::string& path) {
  return path == "-" ? InputFile(stdin) : platform::open_stream(path);
}

bool read_all(std::FILE* f, std::string& to) {
  char block[65536];
  // Growing step by step would take up to twice the memory.
  if (const auto status = platform::status_of(fileno(f)); status.kind == platform::FileKind::regular)
    to.reserve(to.size() + static_cast<std::size_t>(status.size));
  do {
    to.append(block, std::fread(block, 1, sizeof block, f));
  } while (std::feof(f) == 0 && std::ferror(f) == 0);
  return std::ferror(f) == 0;
}

LineReader::~LineReader() { std::free(buffer_); }

bool LineReader::next(std::string_view& line) {
  if (pending_.empty()) {
    const std::int64_t size = platform::read_line(file_, buffer_, capacity_);
    if (size < 0) return false;
    pending_ = {buffer_, static_cast<std::size_t>(size)};
    if (!std::exchange(started_, true)) {
      std::string start(pending_);
      if (pending_.starts_with("\xff\xfe") || pending_.starts_with("\xfe\xff")) (void)read_all(file_, start);
      pending_ = converted_ = text_file_to_utf8(std::move(start));
    }
  }
  line = pending_.substr(0, std::min(pending_.find('\n'), pending_.size()) + 1);
  pending_.remove_prefix(line.size());
  return true;
}

}  // namespace kparse::cli
