// SPDX-License-Identifier: MIT
// Collects the packed blocks of one log.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/saved/block_writer.h"
#include "analysis/saved/packing.h"

namespace kparse::analysis::parts {

class LogWriter {
 public:
  /// A log that exceeds `max_bytes` is given up. Each block begins with `mark`.
  explicit LogWriter(std::uint64_t max_bytes, std::string mark = {}) : max_bytes_(max_bytes), mark_(std::move(mark)) {}

  [[nodiscard]] bool complete() const noexcept { return bytes_ <= max_bytes_; }
  /// The size of the blocks that are finished.
  [[nodiscard]] std::uint64_t bytes() const noexcept { return bytes_; }

  void begin_step(const Stamp& at, std::uint64_t connection) {
    if (block_.size() >= block_bytes) end_block();
    add(Step{at, connection});
  }
  template <class T>
  void add(const T& event) {
    if (complete()) block_.event(event);
  }
  /// After the last step. Appends the blocks unless the log was given up, and returns complete().
  bool move_to(std::vector<std::string>& blocks) {
    if (block_.size() > 0) end_block();
    for (std::string& block : blocks_) blocks.push_back(std::move(block));
    return complete();
  }

 private:
  /// The replay holds one block of each log uncompressed.
  static constexpr std::size_t block_bytes = std::size_t{256} << 10;

  void end_block() {
    bytes_ += blocks_.emplace_back(mark_ + pack(block_.take())).size();
    if (!complete()) blocks_.clear();
  }

  const std::uint64_t max_bytes_;
  const std::string mark_;
  BlockWriter block_;
  std::vector<std::string> blocks_;
  std::uint64_t bytes_ = 0;
};

}  // namespace kparse::analysis::parts
