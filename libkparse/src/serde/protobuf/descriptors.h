// SPDX-License-Identifier: MIT
// A Protobuf schema and its imports as descriptors.
#pragma once

#include <google/protobuf/descriptor.h>

#include "serde/schema.h"

namespace kparse::serde {

struct ProtoFile {
  const google::protobuf::FileDescriptor* descriptor = nullptr;
  bool from_text = false;  ///< Otherwise from a FileDescriptorProto in base64.
};

/// Builds the schema in `pool`, without options, services, extensions and groups. Of a descriptor set it builds the
/// file that has `message`, or else the last one. Throws a Failure.
[[nodiscard]] ProtoFile build_descriptors(const SchemaText& schema, const std::string& message, Imports& imports,
                                          google::protobuf::DescriptorPool& pool);

}  // namespace kparse::serde
