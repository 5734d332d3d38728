// SPDX-License-Identifier: MIT
// --packet, for the commands that select messages by packet number.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/listing.h"
#include "options/option_table.h"
#include "process/library.h"

namespace kparse::cli {

class PacketOption {
 public:
  /// `table` keeps a reference to this object.
  void add_to(OptionTable& table);
  [[nodiscard]] bool empty() const noexcept { return typed_.empty(); }
  /// Returns what is wrong with the values, or "".
  [[nodiscard]] std::string resolve(const std::vector<std::string>& captures, std::vector<PacketRange>& ranges) const;

 private:
  std::vector<std::string> typed_;
};

}  // namespace kparse::cli
