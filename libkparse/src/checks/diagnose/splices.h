// SPDX-License-Identifier: MIT
// Collects the replacements that correct a message or a batch, and applies them.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::diagnose {

class Splices {
 public:
  /// Calls come in the order in which the replaced bytes end. A replacement supersedes the earlier ones within it.
  /// Returns its index, which stays valid until it is superseded itself.
  std::size_t replace(std::size_t offset, std::size_t length, std::string right) {
    while (!all_.empty() && (all_.back().offset > offset || (all_.back().offset == offset && all_.back().length > 0)))
      all_.pop_back();
    all_.push_back({offset, length, std::move(right)});
    return all_.size() - 1;
  }

  void revise(std::size_t index, std::string right) { all_[index].right = std::move(right); }

  /// The number of bytes that the replacements after this one add. It is negative if they remove more.
  [[nodiscard]] std::ptrdiff_t growth_after(std::size_t index) const noexcept {
    std::ptrdiff_t growth = 0;
    while (++index < all_.size())
      growth += std::ssize(all_[index].right) - static_cast<std::ptrdiff_t>(all_[index].length);
    return growth;
  }

  /// All replacements must lie within `original`.
  [[nodiscard]] std::string applied_to(Bytes original) const {
    std::string result;
    std::size_t copied = 0;
    for (const Splice& splice : all_) {
      result.append(text(original.subspan(copied, splice.offset - copied))).append(splice.right);
      copied = splice.offset + splice.length;
    }
    return result.append(text(original.subspan(copied)));
  }

 private:
  struct Splice {
    std::size_t offset, length;
    std::string right;
  };
  std::vector<Splice> all_;
};

}  // namespace kparse::diagnose
