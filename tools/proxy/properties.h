// SPDX-License-Identifier: MIT
// A Kafka client's settings file, such as client.properties, with the keys of Java's client or of librdkafka.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "proxy/tls_options.h"

namespace kparse::proxy {

using Properties = std::map<std::string, std::string, std::less<>>;

/// The format of java.util.Properties, in which any text is valid. As in Kafka, blanks around a value are dropped.
[[nodiscard]] Properties parse_properties(std::string_view text);

/// Whether a value that is no password seems to have taken in a line with one. It must then not be quoted.
[[nodiscard]] bool has_taken_in_a_secret(std::string_view value) noexcept;
inline constexpr std::string_view stray_backslash = "runs into the next line; remove the backslash at its end";

/// Sets what `tls` lacks. Relative paths count from the working directory, as in a client, or else from `folder`.
/// Returns what is wrong, or "". That names keys, and never quotes a value.
[[nodiscard]] std::string read_tls_properties(const Properties& properties, const std::string& folder, TlsOptions& tls);

}  // namespace kparse::proxy
