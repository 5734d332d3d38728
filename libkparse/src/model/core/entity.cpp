// SPDX-License-Identifier: MIT
#include "model/core/entity.h"

namespace kparse::model {

void Registry::clear_slots(const Entity& entity) const noexcept {
  for (SlotBase* slot : slots_)
    if ((entity.slots & slot->bit_) != 0) slot->clear(entity.index);
}

SlotBase::SlotBase(Registry& registry) : registry_(registry), bit_(std::uint64_t{1} << registry.slots_.size() % 64) {
  registry_.slots_.push_back(this);
}

SlotBase::SlotBase(const SlotBase& other) : registry_(other.registry_), bit_(other.bit_) {
  registry_.slots_.push_back(this);
}

SlotBase::~SlotBase() { std::erase(registry_.slots_, this); }

}  // namespace kparse::model
