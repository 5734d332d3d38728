// SPDX-License-Identifier: MIT
#include <array>

#include "kparse/error.h"
#include "kparse/schema.h"

namespace kparse {

std::string to_string(const Error& error) {
  if (!error) return "no error";
  std::string line(name_of(error.code));
  if (error.node != no_node) {
    std::array<char, 256> buffer{};
    const std::string_view path = path_of(error.node, buffer);
    line.append(" in ").append(path.empty() ? field(error.node).name : path);
  }
  line.append(" at offset ").append(std::to_string(error.offset));
  // A negative length is stored in two's complement.
  if (error.need != 0 || error.have != 0)
    line.append(" (need ")
        .append(std::to_string(static_cast<std::int64_t>(error.need)))
        .append(", have ")
        .append(std::to_string(error.have))
        .append(")");
  return line;
}

}  // namespace kparse
