// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <vector>

namespace kparse::serde {

/// The files that SchemaDecoder::add_folder() would read. Empty if it would refuse the folder.
[[nodiscard]] std::vector<std::string> files_of_schema_folder(const std::string& folder);

}  // namespace kparse::serde
