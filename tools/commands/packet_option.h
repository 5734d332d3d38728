// SPDX-License-Identifier: MIT
// --packet, for the commands that select messages by packet number.
#pragma once

#include <string>
#include <vector>

#include "cli/library.h"
#include "kparse/analysis/listing.h"

namespace CLI {
class App;
}

namespace kparse::cli {

class PacketOption {
 public:
  /// `app` keeps a reference to this object.
  void add_to(CLI::App& app);
  [[nodiscard]] bool empty() const noexcept { return typed_.empty(); }
  /// Returns what is wrong with the values, or "".
  [[nodiscard]] std::string resolve(const std::vector<std::string>& captures, std::vector<PacketRange>& ranges) const;

 private:
  std::vector<std::string> typed_;
};

}  // namespace kparse::cli
