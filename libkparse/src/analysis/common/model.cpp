// SPDX-License-Identifier: MIT
#include "analysis/common/model.h"

namespace kparse::analysis {

TableLimit limit_of(std::string_view name, const Quota& quota) {
  return {std::string(name), quota.limit(), quota.left_out()};
}

std::vector<TableLimit> limits_of(const Model& model) {
  std::vector<TableLimit> limits;
  for (const auto& [name, quota] : model.limits())
    if (quota->left_out() > 0) limits.push_back(limit_of(name, *quota));
  return limits;
}

void add_model_limits(std::vector<TableLimit>& limits, Model& model) {
  for (TableLimit& limit : limits_of(model)) limits.push_back(std::move(limit));
  for (const auto& [name, quota] : model.part<model::Connections>().event_limits())
    limits.push_back(limit_of(name, quota));
}

}  // namespace kparse::analysis
