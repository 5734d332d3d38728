// SPDX-License-Identifier: MIT
#include "checks/lint/errors/error_severity.h"

#include <algorithm>
#include <array>

namespace kparse::lint {
namespace {

#include "error_severity_table.inc"

static_assert(std::ranges::is_sorted(rows, {}, &ErrorAdvice::code));

}  // namespace

Severity ErrorAdvice::in(std::string_view api) const noexcept {
  for (std::string_view rest = but; !rest.empty();) {
    const std::string_view one = rest.substr(0, rest.find(' '));
    rest.remove_prefix(one.size() + 1);
    const std::size_t middle = one.find('=');
    if (one.substr(0, middle) != api) continue;
    for (const Severity s : {Severity::info, Severity::notice, Severity::warning, Severity::error})
      if (name_of(s) == one.substr(middle + 1)) return s;
  }
  return severity;
}

std::string_view ErrorAdvice::advice_in(std::string_view api) const noexcept {
  const auto own = std::ranges::find(by_api, api, &ApiAdvice::api);
  return own != by_api.end() ? own->advice : advice;
}

std::string_view ErrorAdvice::without_guess_in(std::string_view api) const noexcept {
  const auto own = std::ranges::find(by_api, api, &ApiAdvice::api);
  return own != by_api.end() ? own->without_guess : without_guess;
}

std::span<const ErrorAdvice> error_advice() noexcept { return rows; }

const ErrorAdvice* error_advice(int code) noexcept {
  const auto at = std::ranges::lower_bound(rows, code, {}, &ErrorAdvice::code);
  return at != std::end(rows) && at->code == code ? at : nullptr;
}

}  // namespace kparse::lint

kparse::Severity kparse::severity_of_error(int code, std::string_view api) noexcept {
  const lint::ErrorAdvice* const known = lint::error_advice(code);
  return known ? known->in(api) : Severity::warning;
}
