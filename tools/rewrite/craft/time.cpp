// SPDX-License-Identifier: MIT
#include "rewrite/craft/time.h"

#include "process/time_text.h"
#include "rewrite/craft/item.h"

namespace kparse::craft {

std::int64_t parse_start(const std::string& text, int line) {
  constexpr std::int64_t year_2201_ns = 7'289'654'400'000'000'000;
  const auto time = cli::parse_typed_time(text);
  if (!time || time->kind != cli::TypedTime::Kind::absolute || time->ns < 0 || time->ns >= year_2201_ns)
    throw ScriptError(line, "a time is needed: 2026-01-02T03:04:05Z");
  return time->ns;
}

}  // namespace kparse::craft
