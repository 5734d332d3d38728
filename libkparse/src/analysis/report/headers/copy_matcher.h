// SPDX-License-Identifier: MIT
// Finds the fetched record that a produced one may be a copy of. A copy has a new offset, and a process uses separate
// connections and often separate client ids to read and to write, so records are matched by host and content.
//
// A match is a host that fetches a record and then produces the same key and value, to any cluster. The key may differ
// if the value has at least 16 bytes and the timestamp is unchanged.
//
// Two records can be equal by chance, so a producer is reported as copying only with more evidence. One record is
// enough if it has a retry or dead-letter header of Spring, Connect or Streams. It is also enough if a distinctive
// record keeps its timestamp and the client ids name the same application, such as billing-consumer and
// billing-producer. Otherwise it takes three records that keep their timestamps or have values of 16 bytes or more.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/headers/sightings.h"
#include "kparse/analysis/client.h"
#include "kparse/analysis/topics.h"
#include "kparse/records.h"

namespace kparse::analysis::report {

/// A value of a UUID's size can identify a record without its key.
inline constexpr std::size_t long_value_bytes = 16;

/// A client that reads or writes one topic.
struct CopyParty {
  std::string host;
  ClientName client;
  TopicNumber topic = no_topic;
  std::string application;   ///< See application_of().
  bool shared_host = false;  ///< Unrelated applications are likely to have this address too.
  bool writes = false;
  std::uint64_t forgotten = 0;  ///< Records with headers that it read, and that had to make room.
};

/// A client id without words such as "consumer" and "producer". Empty for a library's default, which identifies nobody.
[[nodiscard]] std::string application_of(std::string_view client_id);

/// Removes what `others` lacks, and keeps the lower count.
void keep_common_headers(std::vector<HeaderDigest>& headers, const std::vector<HeaderDigest>& others);

struct WrittenContent {
  std::size_t hash = 0;         ///< Of the host, the key and the value.
  bool written_before = false;  ///< By the same client, to the same topic.
};

struct CopyMatch {
  /// A `weight` of this much, from one record or from several, rules out chance.
  static constexpr unsigned proof = 3;

  RecordVisit read;
  std::vector<HeaderDigest> headers;  ///< Those that every possible original has.
  unsigned weight = 0;
};

class CopyMatcher {
 public:
  /// It remembers between half of `most_records` and all of them, and fewer if they have many headers.
  explicit CopyMatcher(std::size_t most_records) : most_records_(most_records) {}

  /// Returns those who wrote this record to another topic before their host had read it: they have another source.
  std::vector<const CopyParty*> add_read(const RecordVisit& visit, const Record& record,
                                         const std::vector<HeaderDigest>& headers);
  /// Nothing for a resend, or if the record is the writer's own. It always sets `content`.
  std::optional<CopyMatch> add_written(const RecordVisit& visit, const Record& record, WrittenContent& content);

  [[nodiscard]] std::size_t most_records() const noexcept { return most_records_; }

 private:
  using Role = Sighting::Role;
  /// The sightings of one hash, which are all in `newer_`.
  struct Entry {
    std::size_t hash = 0;
    std::vector<Sighting*> all;
  };

  /// Sets `by_content_` and `by_time_`.
  void find_entries(const CopyParty& party, const Record& record);
  void find_entry(std::size_t hash, Entry& entry);
  void make_room();
  Sighting& keep(const Sighting& sighting, const RecordVisit& visit, const std::vector<HeaderDigest>& headers);
  /// False if the party has had this role before.
  bool add(Entry& entry, Sighting sighting, const RecordVisit& visit, const std::vector<HeaderDigest>& headers);
  [[nodiscard]] const CopyParty& party_of(const Sighting* sighting) const { return *newer_.visit_of(*sighting).party; }
  [[nodiscard]] const Sighting* original_in(const Entry& entry, const CopyParty& writer) const;
  [[nodiscard]] unsigned weigh(const Entry& entry, const Sighting& original, const RecordVisit& visit,
                               const Record& record) const;
  [[nodiscard]] std::optional<CopyMatch> match(const Entry& entry, const Sighting& original, const RecordVisit& visit,
                                               const Record& record) const;

  std::size_t most_records_;
  Sightings newer_, older_;
  std::size_t load_ = 0;  ///< Of `newer_`, in sightings.
  Entry by_content_;      ///< Of the current record's host, key and value.
  Entry by_time_;         ///< Of its host, value and timestamp, and its key unless the value is long.
};

}  // namespace kparse::analysis::report
