// SPDX-License-Identifier: MIT
#include "capture/file/archive_index.h"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <tuple>

#include "capture/file/unwrap.h"

namespace kparse::capture {
namespace {

/// Up to this many members, decompressing an archive again for each is preferred to holding it in memory.
constexpr std::size_t most_members_without_content = 32;
constexpr std::size_t most_kept_indexes = 16;

struct KeptIndexes {
  using Key = std::tuple<std::string, std::uintmax_t, std::filesystem::file_time_type>;
  std::mutex mutex;
  std::vector<std::pair<Key, std::shared_ptr<const ArchiveIndex>>> latest;
};

KeptIndexes& kept_indexes() noexcept {
  static KeptIndexes kept;
  return kept;
}

ArchiveIndex make_index(const RawSource& opened, const DecompressLimits& limits) {
  RawSource raw(opened.name(), opened.stop());
  if (!raw.open().empty()) return {};
  const UnpackedInput::Listing listing = UnpackedInput::list(raw, limits);
  ArchiveIndex index{.container = listing.container};
  if (listing.compressed_whole) {
    if (listing.captures.size() <= most_members_without_content) return {};
    RawSource again(opened.name(), opened.stop());
    if (!again.open().empty()) return {};
    index.outer_suffix = UnpackedInput::read_archive(again, limits, index.content);
  }
  // The last one before damage is read the slow way, which gives the reason.
  for (std::size_t i = 0; i + (listing.damage ? 1 : 0) < listing.captures.size(); ++i)
    if (!listing.compressed_whole || listing.offsets[i] < index.content.size())
      index.offsets.emplace(listing.captures[i], listing.offsets[i]);
  return index;
}

}  // namespace

std::shared_ptr<const ArchiveIndex> index_of_archive(const RawSource& raw, const DecompressLimits& limits) {
  std::error_code ignored;
  const KeptIndexes::Key key(std::filesystem::absolute(raw.name(), ignored),
                             std::filesystem::file_size(raw.name(), ignored),
                             std::filesystem::last_write_time(raw.name(), ignored));
  KeptIndexes& kept = kept_indexes();
  const std::lock_guard lock(kept.mutex);
  const auto found = std::ranges::find_if(kept.latest, [&key](const auto& entry) { return entry.first == key; });
  // A second reading has no limit of its own, but memory needs one.
  const bool is_limited = limits.max_out != any_size.max_out;
  if (found != kept.latest.end() && (!is_limited || found->second->max_out == limits.max_out)) return found->second;
  if (found != kept.latest.end()) kept.latest.erase(found);
  auto index = std::make_shared<ArchiveIndex>(make_index(raw, is_limited ? limits : DecompressLimits()));
  index->max_out = is_limited ? limits.max_out : DecompressLimits().max_out;
  // After a stop, the archive has seemed to end early.
  if (raw.stop() != nullptr && *raw.stop()) return index;
  if (kept.latest.size() == most_kept_indexes) kept.latest.erase(kept.latest.begin());
  return kept.latest.emplace_back(key, std::move(index)).second;
}

void forget_archive_indexes() noexcept {
  const std::lock_guard lock(kept_indexes().mutex);
  kept_indexes().latest.clear();
}

}  // namespace kparse::capture
