// SPDX-License-Identifier: MIT
// The forms and parameters that the search tries at a site, and the sets of sites in which it tries them throughout.
#pragma once

#include <cstdint>

#include "checks/diagnose/assumption.h"

namespace kparse::diagnose {

struct Variant {  // NOLINT(clang-analyzer-optin.performance.Padding): the rows begin with their key
  Form form;
  std::int16_t parameter = 0;
  bool throughout = true;  ///< An encoder may make it in a function that writes many fields.
};

inline constexpr Variant variants[] = {{Form::missing_tags},
                                       {Form::extra_tags},
                                       {Form::characters, 0},
                                       {Form::characters, 1},
                                       {Form::counts_itself, 0},
                                       {Form::counts_itself, 8, false},
                                       {Form::no_plus_one},
                                       {Form::plus_one},
                                       {Form::zigzag, 1},
                                       {Form::zigzag, 0},
                                       {Form::unsigned_varint, 0},
                                       {Form::unsigned_varint, 1},
                                       {Form::classic},
                                       {Form::compact, 1},
                                       {Form::compact, 0},
                                       {Form::little_endian},
                                       {Form::utf16},
                                       {Form::extra_field, 0, false},
                                       {Form::null_marker, null_as_zero},
                                       {Form::null_marker, null_as_int8},
                                       {Form::null_marker, null_as_int16},
                                       {Form::null_marker, null_as_int32},
                                       {Form::null_marker, null_as_varint},
                                       {Form::null_marker, null_as_varlong},
                                       {Form::null_marker, null_before_struct, false},
                                       {Form::negative_length, 0, false},
                                       {Form::missing, 0, false},
                                       {Form::width, 4},
                                       {Form::width, 2},
                                       {Form::width, 8},
                                       {Form::width, 1},
                                       {Form::extra_bytes, 1, false},
                                       {Form::extra_bytes, 2, false},
                                       {Form::extra_bytes, 4, false},
                                       {Form::extra_bytes, 8, false},
                                       {Form::extra_bytes, 16, false},
                                       {Form::extra_bytes, 0, false},
                                       {Form::any_size},
                                       {Form::any_size, 1, false}};

inline constexpr Groups lengths = group::strings | group::bytes | group::counts;
inline constexpr Groups group_sets[] = {group::all,
                                        group::all & ~group::size,
                                        group::all & ~(group::size | group::header | group::header_tags),
                                        lengths | group::values,
                                        lengths,
                                        group::strings | group::bytes,
                                        group::strings | group::header,
                                        group::strings,
                                        group::bytes,
                                        group::counts,
                                        group::header | group::size,
                                        group::nested_tags,
                                        group::tag_parts};

}  // namespace kparse::diagnose
