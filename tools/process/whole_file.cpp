// SPDX-License-Identifier: MIT
#include "process/whole_file.h"

#include <cstdio>

#include "base/support/format.h"
#include "kparse/convert.h"
#include "analysis/render/human.h"
#include "platform/descriptors.h"

namespace kparse::cli {

std::string read_whole(const std::string& path, std::string& to, std::uint64_t most) {
  const platform::InputStream file = platform::open_stream(path);
  if (!file) return platform::error_text();
  to.clear();
  char block[65536];
  for (std::size_t n; (n = std::fread(block, 1, sizeof block, file.get())) > 0;) {
    if (to.size() + n > most) return format_text("it has more than {}", human_bytes(most));
    to.append(block, n);
  }
  if (std::ferror(file.get())) return platform::error_text();
  to = text_file_to_utf8(std::move(to));
  return "";
}

}  // namespace kparse::cli
