// SPDX-License-Identifier: MIT
#include "base/support/url.h"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "platform/files.h"

namespace kparse::url {
namespace {

/// Whether the text before a "?" is more likely an address, with or without credentials, than half a password.
bool ends_like_address(std::string_view text) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  if (const std::size_t at = text.rfind('@'); at != none) return text.find_first_of(".:/", at) != none;
  const std::string_view host = text.substr(0, text.find('/'));
  const std::size_t colon = host.rfind(':');
  return colon == none || (colon + 1 < host.size() && host.find_first_not_of("0123456789", colon + 1) == none);
}

struct Found {
  std::size_t colon = 0;  ///< The position of the colon after the scheme.
  std::size_t rest = 0;   ///< The position after its slashes.
  Parts parts;
  bool may_be_folder = false;  ///< It has one slash and an unfamiliar scheme, like "backup:/a".
};

/// `lower` has only small letters.
bool ends_with_any_case(std::string_view text, std::string_view lower) noexcept {
  return text.size() >= lower.size() &&
         std::equal(lower.rbegin(), lower.rend(), text.rbegin(), [](char a, char b) { return a == (b | ' '); });
}

/// The first URL in `argument` that has something to remove. It reaches to the end of the argument.
std::optional<Found> find(std::string_view argument) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  for (std::size_t colon = argument.find(":/"); colon != none; colon = argument.find(":/", colon + 1)) {
    const std::string_view scheme = argument.substr(0, colon);
    const std::size_t rest = std::min(argument.find_first_not_of('/', colon + 1), argument.size());
    const std::size_t slashes = rest - colon - 1;
    const Parts parts = split(argument.substr(rest));
    if (parts.credentials.empty() && parts.query.size() < 2) break;
    // Normalising a path leaves one slash. Unless the scheme is familiar, only a password or a parameter shows a URL.
    const bool is_url = (slashes > 1 && (slashes < 3 || !ends_with_any_case(scheme, "file"))) ||
                        ends_with_any_case(scheme, "http") || ends_with_any_case(scheme, "https") ||
                        ends_with_any_case(scheme, "ftp");
    if (is_url || parts.doubtful || parts.credentials.find(':') != none || parts.query.find('=') != none)
      return Found{colon, rest, parts, !is_url};
  }
  return std::nullopt;
}

std::string public_form(std::string_view argument, const Found& found) {
  return std::string(argument.substr(0, found.rest)).append(found.parts.doubtful ? "..." : found.parts.location);
}

/// The path may follow "NAME=". A file in a folder whose name ends with a colon need not exist yet.
bool is_local_path(std::string_view argument, const Found& found) {
  const auto exists_from = [&](std::size_t start) {
    return platform::exists(
        std::string(argument.substr(0, found.may_be_folder ? found.rest : argument.size()).substr(start)));
  };
  const std::size_t equals = argument.find('=');
  return exists_from(0) || (equals < found.colon && exists_from(equals + 1));
}

}  // namespace

Parts split(std::string_view rest) noexcept {
  constexpr std::size_t none = std::string_view::npos;
  Parts parts;
  std::size_t at = rest.rfind('@');
  if (const std::size_t mark = rest.find_first_of("?#"); at != none && mark < at) {
    const std::string_view before = rest.substr(0, mark);
    const bool has_parameter = rest.find('=', mark) < at;
    parts.doubtful = has_parameter ? before.find_first_of(":@") != none : before.find(':') == none;
    if (has_parameter && ends_like_address(before)) at = before.rfind('@');
  }
  if (at != none) {
    parts.credentials = rest.substr(0, at);
    rest.remove_prefix(at + 1);
  }
  parts.location = rest.substr(0, rest.find_first_of("?#"));
  parts.query = rest.substr(parts.location.size());
  return parts;
}

std::string without_credentials(std::string_view value) {
  const std::optional<Found> found = find(value);
  return found ? public_form(value, *found) : std::string(value);
}

std::string shown_argument(std::string_view argument) {
  const std::optional<Found> found = find(argument);
  if (!found || is_local_path(argument, *found)) return std::string(argument);
  return public_form(argument, *found);
}

std::string shown_message(std::string_view message) {
  constexpr std::string_view blanks = " \t\r\n";
  std::string shown;
  for (std::size_t colon = message.find(":/"); colon != std::string_view::npos; colon = message.find(":/")) {
    const std::size_t start = message.find_first_not_of("'\"(", message.find_last_of(blanks, colon) + 1);
    const std::size_t end = message.substr(0, message.find_first_of(blanks, colon)).find_last_not_of("'\"),:;") + 1;
    shown.append(message.substr(0, start)).append(shown_argument(message.substr(start, end - start)));
    message.remove_prefix(end);
  }
  return shown.append(message);
}

}  // namespace kparse::url
