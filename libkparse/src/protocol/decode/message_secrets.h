// SPDX-License-Identifier: MIT
// Keeps secrets out of an error message, which may repeat a value of the request.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/decode.h"

namespace kparse {

/// The secrets of a request, and their words: a parser's complaint about a JAAS line repeats only one word.
using SecretWords = std::vector<std::string>;
inline constexpr std::size_t max_secret_words = 1000;

/// Finds them, also in the request inside an Envelope. `programs` must be interested in all strings and bytes.
/// Returns nothing if the request is malformed or has too many. The response's error messages must then be withheld,
/// because a wrong length can put a secret in any field. Throws std::bad_alloc.
[[nodiscard]] std::optional<SecretWords> secret_words_of(ProgramSet& programs, const Message& request, int version,
                                                         Bytes body);

/// Whether the field is an error message, or other free text.
[[nodiscard]] bool is_free_text(const Field& field) noexcept;

/// For each of the first `limit` bytes of the message, whether it belongs to one of the words, or to what the message
/// itself shows to be a credential.
[[nodiscard]] std::vector<bool> secret_bytes_of(std::string_view message, std::span<const std::string> words,
                                                std::size_t limit = SIZE_MAX);
/// Those bytes of the message, with "(redacted)" in place of the secret ones. "..." marks a cut.
[[nodiscard]] std::string without_secrets(std::string_view message, std::span<const std::string> words,
                                          std::size_t limit);
/// The same for a whole message, and a result of secret_words_of().
[[nodiscard]] std::string without_secrets(std::string_view message, const std::optional<SecretWords>& words);

}  // namespace kparse
