// SPDX-License-Identifier: MIT
// Arrow batches as Python objects, so that iterating over a table needs no other package.
#pragma once

#include <nanobind/nanobind.h>

#include "kparse/c.h"

namespace kparse::python {

/// A list of dicts. It knows only the types that kparse_table() uses.
[[nodiscard]] nanobind::list rows_of(const ArrowSchema& schema, const ArrowArray& batch);

}  // namespace kparse::python
