// SPDX-License-Identifier: MIT
// The part of fmt 9 that is not inline. Debian has no static fmt, and as headers alone it is compiled in every unit.
#include <fmt/format-inl.h>

namespace parts = fmt::detail;

// fmt/format.h uses these templates, but only declares them.
template parts::locale_ref::locale_ref(const std::locale&);
template std::locale parts::locale_ref::get<std::locale>() const;
template char parts::decimal_point_impl<char>(parts::locale_ref);
template parts::thousands_sep_result<char> parts::thousands_sep_impl<char>(parts::locale_ref);
template parts::dragonbox::decimal_fp<float> parts::dragonbox::to_decimal<float>(float) noexcept;
template parts::dragonbox::decimal_fp<double> parts::dragonbox::to_decimal<double>(double) noexcept;

// See instances.h.
template void parts::vformat_to<char>(parts::buffer<char>&, fmt::string_view, fmt::format_args, parts::locale_ref);
