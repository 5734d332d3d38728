// SPDX-License-Identifier: MIT
// The part of credentials.h that knows the layouts of record values.
#pragma once

#include <string_view>

#include "protocol/schema/credentials.h"

namespace kparse {

/// As find_credentials(), for the text of a record's value and for the headers that are embedded in it.
void find_value_credentials(std::string_view key, std::string_view value, const CredentialFound& found);

}  // namespace kparse
