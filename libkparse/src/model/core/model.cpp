// SPDX-License-Identifier: MIT
#include "model/core/model.h"

namespace kparse::model {

Part* Model::find_part(const std::type_info& type) const noexcept {
  // Comparing two different types compares their names, so first look for the same type_info object.
  for (const bool by_name : {false, true}) {
    for (const auto& owned : parts_) {
      Part& known = *owned;
      if (by_name ? typeid(known) == type : &typeid(known) == &type) return &known;
    }
  }
  return nullptr;
}

}  // namespace kparse::model
