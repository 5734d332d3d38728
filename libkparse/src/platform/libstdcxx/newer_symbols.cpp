// SPDX-License-Identifier: MIT
// Code from GCC 13 and later refers to three symbols that Debian 12's libstdc++ lacks. With these weak definitions, the
// libraries load there, and its g++ can link them. Linking the runtime statically would not help the static libraries,
// and would give each shared library a runtime of its own.
#include <exception>
#include <ios>
#include <string>

#if defined(__GLIBCXX__) && _GLIBCXX_RELEASE >= 13
#include <cxxabi.h>

template void std::string::_M_replace_cold(char*, size_type, const char*, size_type, size_type);

/// The compiler calls this when an exception leaves a noexcept function.
// NOLINTNEXTLINE(bugprone-reserved-identifier): the ABI gives the name.
extern "C" [[noreturn, gnu::weak]] void __cxa_call_terminate(void* exception) noexcept {
  // The terminate handler prints the exception only if it counts as caught.
  if (exception != nullptr) abi::__cxa_begin_catch(exception);
  std::terminate();
}

/// Nothing calls this. <iostream> refers to it to demand a runtime that constructs the standard streams itself.
[[gnu::weak]] void streams_are_constructed() __asm__("_ZSt21ios_base_library_initv");
void streams_are_constructed() {}

namespace {

// An older runtime leaves that to its users.
const std::ios_base::Init standard_streams;

}  // namespace

#endif
