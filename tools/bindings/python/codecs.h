// SPDX-License-Identifier: MIT
// Header sets and xerial snappy. The C interface lacks them, so these functions call the C++ library.
#pragma once

#include <nanobind/nanobind.h>

namespace kparse::python {

void define_codecs(nanobind::module_& module);

}  // namespace kparse::python
