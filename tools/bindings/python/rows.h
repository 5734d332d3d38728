// SPDX-License-Identifier: MIT
// Arrow batches as Python objects, so that iterating over a table needs no other package.
#pragma once

#include <cstdint>

#include <nanobind/nanobind.h>

#include "kparse/c.h"

namespace kparse::python {

/// A list of dicts, from row `from` to before `end`. It knows only the types that kparse_table() uses.
[[nodiscard]] nanobind::list rows_of(const ArrowSchema& schema, const ArrowArray& batch, std::int64_t from,
                                     std::int64_t end);

}  // namespace kparse::python
