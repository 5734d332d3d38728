// SPDX-License-Identifier: MIT
#include "analysis/report/headers/sightings.h"

#include <gtest/gtest.h>

namespace kparse::analysis::report {
namespace {

TEST(Sightings, ThoseOfOneHashKeepTheirOrderWhileTheTableGrows) {
  Sightings table;
  for (std::int64_t time = 0; time < 3000; ++time)
    table.add({.hash = static_cast<std::size_t>(time % 1000), .timestamp = time}, {}, {});
  std::vector<Sighting*> found;
  for (std::int64_t hash = 0; hash < 1000; ++hash) {
    table.find(static_cast<std::size_t>(hash), found);
    std::vector<std::int64_t> times;
    times.reserve(found.size());
    for (const Sighting* sighting : found) times.push_back(sighting->timestamp);
    ASSERT_EQ(times, (std::vector<std::int64_t>{hash, hash + 1000, hash + 2000}));
  }
  table.find(1000, found);
  EXPECT_TRUE(found.empty());
}

TEST(Sightings, AChangeLeavesThoseAloneThatSharedTheVisitAndTheHeaders) {
  const std::string a = "a", b = "b", c = "c";
  const std::vector<HeaderDigest> three{{&a, 1, 1}, {&b, 2, 1}, {&c, 3, 1}}, two{three[1], three[2]}, one{three[2]};
  const RecordVisit first{.at = {.packet = 1}};
  Sightings table;
  Sighting& changed = table.add({.hash = 1}, first, three);
  const Sighting& neighbour = table.add({.hash = 2}, first, three);
  table.reduce_headers(changed, two);
  const Sighting& later = table.add({.hash = 3}, first, two);
  table.reduce_headers(changed, one);
  for (std::uint64_t packet = 2; packet <= 100; ++packet) table.set_visit(changed, {.at = {.packet = packet}});

  EXPECT_EQ(table.headers_of(changed), one);
  EXPECT_EQ(table.headers_of(neighbour), three);
  EXPECT_EQ(table.headers_of(later), two);
  EXPECT_EQ(table.visit_of(changed).at.packet, 100U);
  EXPECT_EQ(table.visit_of(neighbour), first);
}

}  // namespace
}  // namespace kparse::analysis::report
