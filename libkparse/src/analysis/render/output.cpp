// SPDX-License-Identifier: MIT
#include "kparse/analysis/output.h"

#include <algorithm>
#include <ostream>
#include <utility>

namespace kparse::analysis {

void Output::flush() {
  const std::size_t size = std::exchange(size_, 0);
  if (wanted_ && size > 0) wanted_ = deliver({buffer_.get(), size});
}

void Output::write_slowly(std::string_view text) {
  flush();
  if (text.size() >= large) {
    if (wanted_) wanted_ = deliver(text);
    return;
  }
  if (!buffer_) {
    buffer_ = std::make_unique_for_overwrite<char[]>(buffer_size);
    capacity_ = buffer_size;
  }
  std::ranges::copy(text, buffer_.get());
  size_ = text.size();
}

bool StringOutput::deliver(std::string_view text) {
  text_ += text;
  return true;
}

bool StreamOutput::deliver(std::string_view text) {
  return stream_.write(text.data(), static_cast<std::streamsize>(text.size())).flush().good();
}

}  // namespace kparse::analysis
