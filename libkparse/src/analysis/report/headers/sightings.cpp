// SPDX-License-Identifier: MIT
#include "analysis/report/headers/sightings.h"

#include <algorithm>
#include <utility>

#include <absl/hash/hash.h>

namespace kparse::analysis::report {
namespace {

std::uint32_t tag_of(std::size_t hash) noexcept { return static_cast<std::uint32_t>(absl::Hash<std::size_t>{}(hash)); }

}  // namespace

void Sightings::prefetch(std::size_t hash) const noexcept {
  __builtin_prefetch(&slots_[tag_of(hash) & (slots_.size() - 1)]);
}

void Sightings::find(std::size_t hash, std::vector<Sighting*>& found) {
  found.clear();
  const std::uint32_t tag = tag_of(hash);
  const std::size_t mask = slots_.size() - 1;
  for (std::size_t at = tag & mask; slots_[at].number != 0; at = (at + 1) & mask)
    if (slots_[at].tag == tag && all_[slots_[at].number - 1].hash == hash)
      found.push_back(&all_[slots_[at].number - 1]);
}

void Sightings::index(std::size_t hash, std::uint32_t number) noexcept {
  const std::uint32_t tag = tag_of(hash);
  const std::size_t mask = slots_.size() - 1;
  std::size_t at = tag & mask;
  while (slots_[at].number != 0) at = (at + 1) & mask;
  slots_[at] = {tag, number};
}

Sighting& Sightings::add(Sighting sighting, const RecordVisit& visit, const std::vector<HeaderDigest>& headers) {
  if (all_.size() * 5 >= slots_.size() * 4) {
    slots_ = std::vector<Slot>(2 * slots_.size());
    std::uint32_t number = 0;
    for (const Sighting& known : all_) index(known.hash, ++number);
  }
  const bool is_known =
      headers.empty() || (headers.size() == newest_header_count_ && has_headers_at(newest_headers_, headers));
  if (!is_known) {
    newest_headers_ = static_cast<std::uint32_t>(headers_.size());
    newest_header_count_ = static_cast<std::uint32_t>(headers.size());
    put_headers(newest_headers_, headers);
  }
  sighting.owns_headers = false;
  sighting.first_header = newest_headers_;
  sighting.header_count = static_cast<std::uint16_t>(headers.size());
  sighting.visit = keep_visit(visit);
  all_.push_back(sighting);
  index(sighting.hash, static_cast<std::uint32_t>(all_.size()));
  return all_.back();
}

std::uint32_t Sightings::keep_visit(const RecordVisit& visit) {
  if (visits_.empty() || visits_.back() != visit) visits_.push_back(visit);
  return static_cast<std::uint32_t>(visits_.size() - 1);
}

void Sightings::set_visit(Sighting& sighting, const RecordVisit& visit) {
  sighting.visit = keep_visit(visit);
  if (visits_.size() <= 2 * all_.size()) return;
  // Content that comes again and again leaves visits behind.
  const std::deque<RecordVisit> before = std::exchange(visits_, {});
  for (Sighting& known : all_) known.visit = keep_visit(before[known.visit]);
}

HeaderDigest Sightings::digest_of(const Header& header) const {
  const auto& [name, count] = names_[header.name];
  return {name, header.value, count};
}

bool Sightings::has_headers_at(std::size_t first, const std::vector<HeaderDigest>& headers) const {
  return std::equal(headers.begin(), headers.end(), headers_.begin() + static_cast<std::ptrdiff_t>(first),
                    [this](const HeaderDigest& digest, const Header& kept) { return digest == digest_of(kept); });
}

void Sightings::put_headers(std::size_t first, const std::vector<HeaderDigest>& headers) {
  headers_.resize(std::max(headers_.size(), first + headers.size()));
  auto kept = headers_.begin() + static_cast<std::ptrdiff_t>(first);
  for (const HeaderDigest& header : headers) {
    const NameAndCount name(header.name, header.count);
    const auto [known, fresh] = name_numbers_.insert({name, static_cast<std::uint32_t>(names_.size())});
    if (fresh) names_.push_back(name);
    *kept++ = {known->second, header.value};
  }
}

std::vector<HeaderDigest> Sightings::headers_of(const Sighting& sighting) const {
  std::vector<HeaderDigest> headers(sighting.header_count);
  auto kept = headers_.begin() + sighting.first_header;
  for (HeaderDigest& header : headers) header = digest_of(*kept++);
  return headers;
}

void Sightings::reduce_headers(Sighting& sighting, const std::vector<HeaderDigest>& headers) {
  sighting.header_count = static_cast<std::uint16_t>(headers.size());
  if (has_headers_at(sighting.first_header, headers)) return;
  if (!sighting.owns_headers) sighting.first_header = static_cast<std::uint32_t>(headers_.size());
  sighting.owns_headers = true;
  put_headers(sighting.first_header, headers);
}

}  // namespace kparse::analysis::report
