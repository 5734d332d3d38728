// SPDX-License-Identifier: MIT
// Lag exporters describe every group every few seconds, so a log has a description only when it has changed.
#pragma once

#include <map>
#include <string>

#include "analysis/saved/block_writer.h"
#include "model/consumers/assignments.h"

namespace kparse::analysis::parts {

/// The newest description of each group in one log. Its writer and its reader keep the same ones.
class Descriptions {
 public:
  /// Valid until the next call. It must be saved unless its block is empty.
  [[nodiscard]] Described event_for(const model::GroupDescribed& described) {
    BlockWriter writer;
    writer.put(described.description);
    block_ = writer.take();
    const std::string_view group = described.group.name;
    if (find(group) == block_) return {described.asked, group, {}};
    keep(group, block_);
    return {described.asked, group, block_};
  }
  /// Empty if the log is damaged.
  [[nodiscard]] std::string_view block_of(const Described& event) {
    if (event.block.empty()) return find(event.group);
    keep(event.group, event.block);
    return event.block;
  }

 private:
  /// Both are part of the file format.
  static constexpr std::size_t max_bytes = std::size_t{16} << 20, bytes_of_entry = 128;

  [[nodiscard]] std::string_view find(std::string_view group) const {
    const auto found = blocks_.find(group);
    return found != blocks_.end() ? found->second : std::string_view();
  }
  void keep(std::string_view group, std::string_view block) {
    if (const auto old = blocks_.find(group); old != blocks_.end()) {
      bytes_.give_back(bytes_of_entry + group.size() + old->second.size());
      blocks_.erase(old);
    }
    if (bytes_.take(bytes_of_entry + group.size() + block.size())) blocks_.emplace(group, block);
  }

  std::map<std::string, std::string, std::less<>> blocks_;
  Quota bytes_{max_bytes};
  std::string block_;
};

}  // namespace kparse::analysis::parts
