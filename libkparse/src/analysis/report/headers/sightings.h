// SPDX-License-Identifier: MIT
// The memory of CopyMatcher: who has read or written which content. It has two entries for every recent record, so they
// are small, need no allocation of their own, and share their visits and headers with their neighbours.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "base/support/hash_table.h"
#include "kparse/stamp.h"

namespace kparse::analysis::report {

/// So many headers take the memory of one remembered record.
inline constexpr std::size_t headers_per_sighting = 8;

struct CopyParty;

/// Where a record was read or written.
struct RecordVisit {
  CopyParty* party = nullptr;
  Stamp at;
  std::int32_t partition = -1;
  bool selected = true;  ///< By the filters.

  bool operator==(const RecordVisit&) const = default;
};

struct HeaderDigest {
  const std::string* name;  ///< Equal names have one address.
  std::uint32_t value;      ///< The hash of the first value.
  std::uint32_t count;      ///< How often the record has the name.

  bool operator==(const HeaderDigest&) const = default;
};

struct Sighting {
  enum class Role : std::uint8_t { reader, author, copier };

  std::size_t hash = 0;
  std::int64_t timestamp = -1;
  std::uint32_t offset = 0;  ///< Its low bits, which tell records with the same timestamp apart.
  Role role = Role::reader;
  bool repeated : 1 = false;  ///< Several records of the topic have this content.
  bool counts : 1 = false;    ///< For CopyParty::forgotten. A record has two sightings, and counts once.
  // Only Sightings sets these.
  bool owns_headers : 1 = false;
  std::uint16_t header_count = 0;
  std::uint32_t first_header = 0, visit = 0;
};

/// Sightings keep their addresses, and none is removed.
class Sightings {
 public:
  /// Call it for several hashes before find(), so that their cache misses overlap.
  void prefetch(std::size_t hash) const noexcept;
  /// Replaces `found` with those that have this hash, the oldest first.
  void find(std::size_t hash, std::vector<Sighting*>& found);
  Sighting& add(Sighting sighting, const RecordVisit& visit, const std::vector<HeaderDigest>& headers);
  [[nodiscard]] const std::deque<Sighting>& all() const noexcept { return all_; }

  /// Valid until the next set_visit().
  [[nodiscard]] const RecordVisit& visit_of(const Sighting& sighting) const { return visits_[sighting.visit]; }
  void set_visit(Sighting& sighting, const RecordVisit& visit);
  [[nodiscard]] std::vector<HeaderDigest> headers_of(const Sighting& sighting) const;
  /// There must be no more of them than before.
  void reduce_headers(Sighting& sighting, const std::vector<HeaderDigest>& headers);

 private:
  /// An Abseil table would take half as much memory as all the rest, and could not keep the order of equal keys.
  struct Slot {
    std::uint32_t tag = 0;     ///< A hash of Sighting::hash. Its low bits are the first slot to try.
    std::uint32_t number = 0;  ///< One more than the position in `all_`, or 0.
  };

  using NameAndCount = std::pair<const std::string*, std::uint32_t>;
  struct Header {
    std::uint32_t name = 0;  ///< The position in `names_`.
    std::uint32_t value = 0;
  };

  [[nodiscard]] HeaderDigest digest_of(const Header& header) const;
  [[nodiscard]] bool has_headers_at(std::size_t first, const std::vector<HeaderDigest>& headers) const;
  void put_headers(std::size_t first, const std::vector<HeaderDigest>& headers);
  void index(std::size_t hash, std::uint32_t number) noexcept;
  std::uint32_t keep_visit(const RecordVisit& visit);

  std::vector<Slot> slots_ = std::vector<Slot>(16);
  std::deque<Sighting> all_;
  std::deque<RecordVisit> visits_;
  std::deque<Header> headers_;
  std::vector<NameAndCount> names_;
  capture::HashMap<NameAndCount, std::uint32_t> name_numbers_;
  std::uint32_t newest_headers_ = 0, newest_header_count_ = 0;  ///< The run that the next sighting may share.
};

}  // namespace kparse::analysis::report
