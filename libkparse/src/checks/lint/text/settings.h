// SPDX-License-Identifier: MIT
// The names of client settings in each library. Texts are written with the Java names and rewritten when they are
// finished.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace kparse::lint {

enum class Library : std::uint8_t { unknown, java, librdkafka };

/// By the software name of ApiVersions, which a version may follow, or without one by librdkafka's default client id.
[[nodiscard]] Library library_of(std::string_view software, std::string_view client_id);

/// `text` with this library's settings; for an unknown library, with both names. Apply it only once to a text.
/// Names in quotes stay, as do those after "broker's" or "topic's", and "producer's request.timeout.ms".
[[nodiscard]] std::string with_settings_of(Library library, std::string_view text);

/// Whether with_settings_of() might change `text`.
[[nodiscard]] bool names_setting(std::string_view text) noexcept;

}  // namespace kparse::lint
