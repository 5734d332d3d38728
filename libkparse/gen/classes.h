// SPDX-License-Identifier: MIT
// The class of each string and bytes field, which decides what redaction keeps. See src/protocol/schema/field_class.h.
#pragma once

#include <string>

#include "model.h"

namespace kschema {

/// The name of the field's FieldClass: "none" for a number, a struct, or a field that lacks its class.
std::string class_of(const Field& field);

/// Reports each string and bytes field without a class, and each class that does not fit its field.
void check_classes(const Schema& schema, Diagnostics& diagnostics);

}  // namespace kschema
