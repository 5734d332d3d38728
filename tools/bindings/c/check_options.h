// SPDX-License-Identifier: MIT
// The options of kparse_check.
#pragma once

#include <string>

#include "kparse/lint.h"
#include "options/option_table.h"

namespace kparse::c {

struct CheckOptions {
  std::string response;
  int version = -1;
  bool records = false;
  LintOptions lint;

  /// The table then refers to this object.
  void declare(cli::OptionTable& table);
};

}  // namespace kparse::c
