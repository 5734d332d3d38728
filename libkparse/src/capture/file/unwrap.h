// SPDX-License-Identifier: MIT
// Removes the compression and the archive around a capture while it is read.
#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "capture/file/byte_source.h"
#include "capture/file/head.h"
#include "kparse/compress.h"

namespace kparse::capture {

class Archive;
struct ArchiveIndex;

/// As in PipelineOptions: only the ratio is limited.
inline constexpr DecompressLimits default_archive_limits{.max_out = INT64_MAX};
/// For a second reading of what a first one has limited.
inline constexpr DecompressLimits any_size{.max_out = std::numeric_limits<std::uint64_t>::max()};

/// The limits apply to everything except a plain .gz or .zst file.
class UnpackedInput {
 public:
  /// `raw` must be open, and outlive this object. In an archive it finds raw.member(), or else the first capture; if
  /// another capture follows that one, reading ends with damage.
  UnpackedInput(RawSource& raw, const DecompressLimits& limits);
  ~UnpackedInput();
  UnpackedInput(const UnpackedInput&) = delete;
  UnpackedInput& operator=(const UnpackedInput&) = delete;

  /// Why there are no bytes, or empty.
  [[nodiscard]] const std::string& error() const noexcept { return error_; }
  [[nodiscard]] ByteSource& bytes() noexcept { return layers_.empty() ? raw_ : *layers_.back(); }
  /// Such as ".tar.gz". Empty for a plain file.
  [[nodiscard]] const std::string& suffix() const noexcept { return suffix_; }

  struct Listing {
    std::vector<std::string> captures, others;
    std::vector<std::uint64_t> offsets;  ///< See Archive::Member, for each capture.
    Container container = Container::none;
    bool compressed_whole = false;  ///< Reaching a member means decompressing all before it.
    std::optional<Damage> damage;   ///< Why the list may be incomplete.
  };
  /// The members of the archive in `raw`, as far as they can be read. Empty if it is no archive.
  [[nodiscard]] static Listing list(RawSource& raw, const DecompressLimits& limits);
  /// Its bytes() are the archive in `raw` itself, without the compression around it.
  [[nodiscard]] static UnpackedInput whole_archive(RawSource& raw, const DecompressLimits& limits) {
    return {raw, limits, nullptr, false};
  }

 private:
  class Layer;
  class OnlyCapture;
  UnpackedInput(RawSource& raw, const DecompressLimits& limits, Listing* listing, bool opens_archive = true);
  /// Moves to raw.member() if an index has it. Returns the kind of archive then, and else none.
  Container seek_member();
  /// Adds `source`, if any, and a Layer that reads from it.
  void push(std::unique_ptr<ByteSource> source, bool limited);
  void open_member(Archive& archive, Listing* listing, const std::string& wanted);

  RawSource& raw_;
  RawSource* input_ = &raw_;  ///< Ratios count the bytes read from this, from `start_` on.
  std::uint64_t start_ = 0;
  DecompressLimits limits_;
  std::shared_ptr<const ArchiveIndex> index_;
  std::vector<std::unique_ptr<ByteSource>> layers_;  ///< Each reads from the one before.
  Layer* top_ = nullptr;
  std::string error_, suffix_;
};

}  // namespace kparse::capture
