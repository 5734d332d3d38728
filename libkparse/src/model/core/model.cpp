// SPDX-License-Identifier: MIT
#include "model/core/model.h"

#include <algorithm>

namespace kparse::model {

void Subscription::add_to(std::vector<Subscription>& list) const { list.push_back(*this); }

Model::Model(const Cluster& cluster, const Budget& budget) noexcept : cluster_(cluster), budget_(budget) {}

Model::~Model() {
  while (!parts_.empty()) parts_.pop_back();  // Later parts refer to earlier ones.
}

void Model::keep(std::unique_ptr<Part> part) { parts_.push_back(std::move(part)); }

void Model::add_limit(std::string_view name, const Quota& quota) { limits_.push_back({name, &quota}); }

void Model::expire(std::int64_t before_ns) {
  const std::size_t had = free_rows();
  for (std::size_t n = parts_.size(); n > 0; --n) parts_[n - 1]->expire(before_ns);
  expiry_.dropped += std::max(free_rows(), had) - had;
}

bool Model::is_filling() const noexcept {
  return std::ranges::any_of(limits_, [](const Limit& table) {
    return table.quota->left_out() > 0 ||
           Expiry::is_filling(table.quota->limit() - table.quota->remaining(), table.quota->limit());
  });
}

std::size_t Model::free_rows() const noexcept {
  std::size_t rows = 0;
  for (const Limit& table : limits_) rows += table.quota->remaining();
  return rows;
}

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
