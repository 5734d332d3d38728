// SPDX-License-Identifier: MIT
// IP addresses as text: inet_ntop() and parse_ip().
#pragma once

#ifdef _WIN32
#ifndef NOMINMAX
#define NOMINMAX
#endif
#include <ws2tcpip.h>
#undef near
#undef far
#else
#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#endif

#include <string>
#include <string_view>

namespace kparse {

/// inet_pton() for the whole text. Alone, it would stop at a NUL byte and accept whatever follows.
[[nodiscard]] inline bool parse_ip(int family, std::string_view text, void* address) {
  return text.size() < INET6_ADDRSTRLEN && text.find('\0') == std::string_view::npos &&
         inet_pton(family, std::string(text).c_str(), address) == 1;
}

}  // namespace kparse
