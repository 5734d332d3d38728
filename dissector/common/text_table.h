// SPDX-License-Identifier: GPL-2.0-or-later
// A user table with two text columns. Wireshark's format has no place for a version number, so the columns stand for
// it: version 1 has these two, and later ones may only append columns with defaults.
// Wireshark stores a table's rows, one on each line, in a file with the table's name in the profile's folder.
#pragma once

#include <array>
#include <span>

#include "compat.h"

#include <epan/uat.h>

namespace kparse::dissector {

class TextTable {
 public:
  /// Wireshark owns the strings, which may be null. They are valid until the table changes.
  struct Row {
    char *first, *second;
  };
  struct Text {
    const char *title, *help;
  };
  struct Description {
    const char *preference, *file;
    Text table, first, second;
    unsigned flags;
    uat_update_cb_t check;
    uat_post_update_cb_t changed = nullptr;
  };

  /// This object must live until the program ends.
  void register_in(module_t* module, const Description& description);
  [[nodiscard]] std::span<const Row> rows() const noexcept { return {rows_, rows_ ? count_ : 0}; }

 private:
  Row* rows_ = nullptr;
  unsigned count_ = 0;
  std::array<uat_field_t, 3> columns_{};
};

}  // namespace kparse::dissector
