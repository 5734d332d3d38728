// SPDX-License-Identifier: MIT
// What a person means by the name of an API or a message.
#pragma once

#include <string>
#include <string_view>

#include "kparse/schema.h"

namespace kparse::cli {

/// One of `api` and `message` is set, or none and `nearest` may have the name that was most likely meant.
struct SchemaMatch {
  const Api* api = nullptr;
  const Message* message = nullptr;
  std::string nearest;
};

/// "Fetch", "FETCH", "1" and former names ("AlterIsr") are APIs; "FetchRequest", "offsetcommitkey" are messages.
/// Case, underscores, hyphens and a Java package or class in front make no difference.
[[nodiscard]] SchemaMatch find_in_schema(std::string_view name);
/// The API that has this name, or whose request or response has it. nullptr: none.
[[nodiscard]] const Api* find_named_api(std::string_view name);

}  // namespace kparse::cli
