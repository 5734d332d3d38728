// SPDX-License-Identifier: MIT
// The schema as text for people.
#pragma once

#include <optional>

#include "kparse/schema.h"
#include "analysis/render/text.h"

namespace kparse::cli {

class FileOutput;

void print_api_table(FileOutput&, const Painter&);
/// With a version the layout of just that one.
void print_message(FileOutput&, const Painter&, const Message&, std::optional<int> version);

}  // namespace kparse::cli
