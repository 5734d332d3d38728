// SPDX-License-Identifier: MIT
// The part of the standard library that each precompiled header begins with.
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <deque>
#include <format>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <thread>
#include <unordered_map>
#include <variant>
#include <vector>

// The inline functions of <format> make every unit instantiate two whole formatters, even if it never calls them.
// libstdc++ 16 has both compiled, but declares that only for C++20.
#if _GLIBCXX_RELEASE == 16
namespace std::__format {  // NOLINT(bugprone-reserved-identifier,bugprone-std-namespace-modification)
extern template _Sink_iter<char> __do_vformat_to<char, 1>(_Sink_iter<char>, string_view, format_context&);
extern template _Sink_iter<wchar_t> __do_vformat_to<wchar_t, 1>(_Sink_iter<wchar_t>, wstring_view, wformat_context&);
}  // namespace std::__format
#endif
