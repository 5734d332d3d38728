// SPDX-License-Identifier: MIT
// The imports that registries take for granted, and so do not list among a schema's references.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <google/protobuf/descriptor.h>

namespace kparse::serde {

/// google/protobuf/timestamp.proto and the like.
[[nodiscard]] std::vector<const google::protobuf::FileDescriptor*> well_known_files();
/// The text of confluent/type/decimal.proto or of a file in google/type, if this is the path of one.
[[nodiscard]] std::optional<std::string> common_file(const std::string& path);

}  // namespace kparse::serde
