// SPDX-License-Identifier: MIT
// Keeps secrets out of a broker's error message, which may repeat a value of the request.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::lint {

/// Adds a secret config value and each of its words: a parser's complaint about a JAAS line repeats only one word.
void add_secret_words(std::string_view value, std::vector<std::string>& words);
/// Adds the password of a PLAIN token, or the long values of another SASL token.
void add_token_words(std::string_view token, std::vector<std::string>& words);

/// The first `limit` bytes of the message, with "(redacted)" in place of the words and of whatever the message itself
/// gives as the value of a secret config. "..." marks a cut.
[[nodiscard]] std::string without_secrets(std::string_view message, std::span<const std::string> words,
                                          std::size_t limit);

}  // namespace kparse::lint
