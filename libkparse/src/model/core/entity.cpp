// SPDX-License-Identifier: MIT
#include "model/core/entity.h"

#include <bit>

namespace kparse::model {

void Registry::clear_slots(const Entity& entity) const noexcept {
  for (std::uint64_t left = entity.slots; left != 0; left &= left - 1) {
    for (SlotBase* slot = slots_[std::countr_zero(left)]; slot != nullptr; slot = slot->next_)
      slot->clear(entity.index);
  }
}

SlotBase::SlotBase(Registry& registry)
    : registry_(registry), bit_(std::uint64_t{1} << registry.count_++ % Registry::bits) {
  link_to(nullptr) = this;
}

SlotBase::SlotBase(const SlotBase& other)
    : pages_(other.page_count_), page_count_(other.page_count_), registry_(other.registry_), bit_(other.bit_) {
  link_to(nullptr) = this;
}

SlotBase::~SlotBase() { link_to(this) = next_; }

SlotBase*& SlotBase::link_to(const SlotBase* slot) const noexcept {
  SlotBase** link = &registry_.slots_[std::countr_zero(bit_)];
  while (*link != slot) link = &(*link)->next_;
  return *link;
}

void SlotBase::add_page_numbers(std::size_t number) {
  pages_.resize(number + 1);
  page_count_ = static_cast<std::uint32_t>(pages_.size());
}

}  // namespace kparse::model
