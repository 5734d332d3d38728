// SPDX-License-Identifier: MIT
// Finds the credentials and the query of a URL, so that an argument can be repeated without them.
#pragma once

#include <string>
#include <string_view>

namespace kparse::url {

/// What follows the scheme and its slashes.
struct Parts {
  std::string_view credentials;  ///< Without the "@".
  std::string_view location;     ///< The host, the port and the path.
  std::string_view query;        ///< From the "?" or "#" on.
  bool doubtful = false;         ///< It can be split in two ways, so `location` may be a piece of a secret.
};

/// The credentials end at the last "@" that is not in a parameter, because people do not escape "@", "/", "?" or "#" in
/// a password.
[[nodiscard]] Parts split(std::string_view rest) noexcept;

/// "https://user:password@host/a?sig=x" becomes "https://host/a". Text before the URL stays, and so does any value
/// without a URL. If the host cannot be told from a secret, the result is "https://...".
[[nodiscard]] std::string without_credentials(std::string_view value);

/// The same for an argument that may name a file. The name of a real file stays, even if it looks like a URL.
[[nodiscard]] std::string shown_argument(std::string_view argument);

/// Applies shown_argument() to each word of a message, without the punctuation around it.
[[nodiscard]] std::string shown_message(std::string_view message);

}  // namespace kparse::url
