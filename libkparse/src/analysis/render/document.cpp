// SPDX-License-Identifier: MIT
#include "kparse/analysis/document.h"

namespace kparse::analysis {

void Document::section(std::string_view id) { sections.push_back({std::string(id), {}}); }

void Document::block(const Block& block) {
  if (sections.empty()) sections.emplace_back();
  sections.back().blocks.push_back(block);
}

}  // namespace kparse::analysis
