// SPDX-License-Identifier: MIT
// What a string or bytes field holds. The .k files give each one a class, or the build fails.
//
// `extract --redact` keeps only names and words. A structure inside a bytes field is redacted as a whole, except that
// consumers' subscriptions and assignments are redacted field by field. Lint looks for brokers' error messages in text.
#pragma once

#include <cstdint>

#include "kparse/schema.h"

namespace kparse {

enum class FieldClass : std::uint8_t {
  none,    ///< A number or a struct.
  name,    ///< Identifies something of the user's, such as a topic, group, host or user, or is a pattern of such names.
  word,    ///< A term that Kafka or a plugin defines, such as a mechanism, an assignor, a state or a config's name.
  text,    ///< Free text for people, such as an error message. It can quote anything.
  data,    ///< The application's: records, config values, offset metadata and all opaque bytes.
  secret,  ///< A credential, which every output redacts.
};

[[nodiscard]] FieldClass class_of(NodeId node) noexcept;

}  // namespace kparse
