// SPDX-License-Identifier: GPL-2.0-or-later
// Wireshark's style of label for the names in Kafka's schema.
#pragma once

#include <string>
#include <string_view>

namespace kparse::dissector {

/// "throttleTimeMs" becomes "Throttle Time (ms)", and "isrNodes" "ISR Nodes".
[[nodiscard]] std::string label_of(std::string_view camel_case);

}  // namespace kparse::dissector
