// SPDX-License-Identifier: MIT
// The part of credentials.h that knows the layouts of record keys and values, and of a group member's data.
#pragma once

#include <string_view>

#include "kparse/schema.h"
#include "protocol/schema/credentials.h"

namespace kparse {

/// As find_credentials(), for the text of a record's value and for the headers that are embedded in it.
void find_value_credentials(std::string_view key, std::string_view value, const CredentialFound& found);

/// The same for a record's key, which has only the certain forms and no headers.
void find_key_credentials(std::string_view key, const CredentialFound& found);
[[nodiscard]] bool key_holds_credential(std::string_view key) noexcept;

/// Whether the field is a group member's metadata or assignment with a credential, as in the URL of a Connect worker.
/// The protocol type does not matter, because a capture may not show it.
[[nodiscard]] bool member_data_holds_credential(const Field& field, Bytes data) noexcept;

}  // namespace kparse
