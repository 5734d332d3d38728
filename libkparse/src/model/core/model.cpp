// SPDX-License-Identifier: MIT
#include "model/core/model.h"

namespace kparse::model {

Part* Model::find_part(const std::type_info& type) const noexcept {
  for (const auto& owned : parts_) {
    Part& known = *owned;
    if (typeid(known) == type) return &known;
  }
  return nullptr;
}

}  // namespace kparse::model
