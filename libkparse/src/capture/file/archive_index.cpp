// SPDX-License-Identifier: MIT
#include "capture/file/archive_index.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <mutex>
#include <numeric>
#include <tuple>

#include "capture/file/unwrap.h"

namespace kparse::capture {
namespace {

/// Without a copy, opening a member decompresses all before it. That is preferred within either of these bounds.
constexpr std::size_t most_members_without_copy = 4;
constexpr double most_repeated_bytes = 256 << 20;
constexpr std::size_t most_kept_indexes = 16;

struct KeptIndexes {
  using Key = std::tuple<std::string, std::uintmax_t, std::filesystem::file_time_type>;
  std::atomic<int> keepers = 0;
  std::mutex mutex;
  std::vector<std::pair<Key, std::shared_ptr<const ArchiveIndex>>> latest;
};

KeptIndexes& kept_indexes() noexcept {
  static KeptIndexes kept;
  return kept;
}

/// Null if `size` bytes would take more than half of the free space.
std::shared_ptr<std::FILE> nameless_file(std::uint64_t size) {
  std::error_code error;
  const std::filesystem::path folder = std::filesystem::temp_directory_path(error);
  if (error || std::filesystem::space(folder, error).available / 2 < size || error) return nullptr;
  std::string name = folder / "kparse-XXXXXX";
  const int fd = ::mkostemp(name.data(), O_CLOEXEC);
  if (fd < 0) return nullptr;
  ::unlink(name.c_str());
  if (std::FILE* const file = ::fdopen(fd, "wb")) return {file, [](std::FILE* open) { (void)std::fclose(open); }};
  ::close(fd);
  return nullptr;
}

/// Decompresses the archive's first `size` bytes into index.copy.
bool copy_archive(const RawSource& opened, const DecompressLimits& limits, std::uint64_t size, ArchiveIndex& index) {
  RawSource raw(opened.name(), opened.stop());
  index.copy = nameless_file(size);
  if (!index.copy || !raw.open().empty()) return false;
  UnpackedInput archive = UnpackedInput::whole_archive(raw, limits);
  std::vector<std::uint8_t> piece(std::size_t{256} << 10);
  for (std::uint64_t done = 0; done < size;) {
    const std::size_t got = archive.bytes().read(piece.data(), piece.size());
    if (got == 0 || std::fwrite(piece.data(), 1, got, index.copy.get()) != got) return false;
    done += got;
  }
  index.outer_suffix = archive.suffix();
  index.outer_ratio = std::max<std::uint64_t>(size / (raw.offset() + 1), 1);
  return std::fflush(index.copy.get()) == 0;
}

ArchiveIndex make_index(const RawSource& opened, const DecompressLimits& limits) {
  RawSource raw(opened.name(), opened.stop());
  if (!raw.open().empty()) return {};
  const UnpackedInput::Listing listing = UnpackedInput::list(raw, limits);
  ArchiveIndex index{.container = listing.container};
  if (listing.compressed_whole &&
      (listing.captures.size() <= most_members_without_copy ||
       std::accumulate(listing.offsets.begin(), listing.offsets.end(), 0.0) <= most_repeated_bytes ||
       !copy_archive(opened, limits, listing.offsets.back(), index)))
    return {};
  // The copy ends before the last capture. The last one before damage is read the slow way too, which gives the reason.
  for (std::size_t i = 0; i + (listing.damage || index.copy ? 1 : 0) < listing.captures.size(); ++i)
    index.offsets.emplace(listing.captures[i], listing.offsets[i]);
  return index;
}

}  // namespace

std::string ArchiveIndex::copy_name() const { return "/dev/fd/" + std::to_string(::fileno(copy.get())); }

std::shared_ptr<const ArchiveIndex> index_of_archive(const RawSource& raw, const DecompressLimits& limits) {
  std::error_code ignored;
  const KeptIndexes::Key key(std::filesystem::absolute(raw.name(), ignored),
                             std::filesystem::file_size(raw.name(), ignored),
                             std::filesystem::last_write_time(raw.name(), ignored));
  KeptIndexes& kept = kept_indexes();
  const std::lock_guard lock(kept.mutex);
  const auto found = std::ranges::find_if(kept.latest, [&key](const auto& entry) { return entry.first == key; });
  // A second reading has no limit of its own, and takes the index of the first.
  const bool is_limited = limits.max_out != any_size.max_out;
  if (found != kept.latest.end() && (!is_limited || (found->second->limits.max_out == limits.max_out &&
                                                     found->second->limits.max_ratio == limits.max_ratio)))
    return found->second;
  if (found != kept.latest.end()) kept.latest.erase(found);
  const DecompressLimits& applied = is_limited ? limits : default_archive_limits;
  auto index = std::make_shared<ArchiveIndex>(make_index(raw, applied));
  index->limits = applied;
  // After a stop, the archive has seemed to end early.
  if (raw.stop() != nullptr && *raw.stop()) return index;
  if (kept.latest.size() == most_kept_indexes) kept.latest.erase(kept.latest.begin());
  return kept.latest.emplace_back(key, std::move(index)).second;
}

KeepArchiveIndexes::KeepArchiveIndexes() noexcept { ++kept_indexes().keepers; }

KeepArchiveIndexes::~KeepArchiveIndexes() {
  if (--kept_indexes().keepers > 0) return;
  const std::lock_guard lock(kept_indexes().mutex);
  kept_indexes().latest.clear();
}

}  // namespace kparse::capture
