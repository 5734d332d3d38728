// SPDX-License-Identifier: MIT
// An Error as text, for logs and for the messages of test frameworks such as GoogleTest.
#pragma once

#include <iosfwd>
#include <string>

#include "kparse/error.h"

namespace kparse {

/// The code, the field if there is one, and the offset: "truncated in topics.name at offset 4 (need 6, have 2)", or
/// "no error". It is for people, and its wording may change. It may throw std::bad_alloc.
[[nodiscard]] std::string to_string(const Error& error);

/// Writes to_string(error). It is a template so that only its callers need <ostream>.
template <class Traits>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out, const Error& error) {
  return out << to_string(error);
}

/// Writes name_of(code).
template <class Traits>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out, Code code) {
  return out << name_of(code);
}

}  // namespace kparse
