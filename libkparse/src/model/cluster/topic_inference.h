// SPDX-License-Identifier: MIT
// Pairs a topic id with a name where the traffic proves that they are one topic.
#pragma once

#include <array>
#include <map>
#include <utility>
#include <vector>

#include "model/cluster/partitions.h"

namespace kparse::model {

class TopicInference;

/// What the current message shows of a topic that lacks a name or an id. Saved summaries keep these for their merge.
struct NameClue {
  using Source = TopicInference;
  enum class Kind : std::uint8_t {
    sent,
    written,
    replicated,
    consumed,
    committed,
    end_of_response,
    end_of_clues  ///< The later ones were not saved.
  };
  Kind kind = Kind::sent;
  TopicRef topic = {};
  std::int32_t partition = -1;
  std::uint32_t crc = 0;
  std::int64_t offset = 0;
  std::int32_t last_offset_delta = 0;
};

/// Either of two observations names a topic id:
/// - A batch is produced to a topic by name, and then fetched by id from the same broker, partition and offset, with
///   the same CRC.
/// - A client fetches a topic by id, and twice commits an offset from those fetches under a topic name. The client must
///   have no other unidentified topic at similar offsets.
///
/// A mirror has the offsets of its source, and may have the same batches. So each proof also needs the absence of a
/// rival.
class TopicInference final : public Part, public Channels<NameClue> {
 public:
  explicit TopicInference(Model& model);

  /// From now on, it takes only the clues that are given to add().
  void replay() noexcept { replays_ = true; }
  void add(const NameClue& clue);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::batches | Wants::offsets; }
  void expire(std::int64_t before_ns) override;
  void on_batch(const BatchSeen& seen) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;

 private:
  /// A recent batch. A follower fetches it before its producer learns the offset.
  struct Sighting {
    std::uint64_t key = 0;
    Ref<Topic> written = {}, fetched = {};
    Ref<Server> server = {};
    std::int64_t sent_ns = 0, written_offset = -1, fetched_offset = -1;
    bool ambiguous = false;
  };
  /// What one client fetched from a partition by id, or committed for one by name.
  struct Trail {
    Ref<Topic> topic;
    std::array<std::int64_t, 8> offsets{};  ///< The newest first; 0 if unused.
    std::uint64_t packet = 0;               ///< Of the response with the newest.
    std::int64_t matched = 0;               ///< The last committed offset that matched.
  };
  /// A topic of the other form whose offsets have matched.
  struct Partner {
    Ref<Topic> topic;
    int matches = 0, misses = 0;
    bool contested = false;
  };

  Sighting& sighting_of(std::int32_t partition, std::uint32_t crc);
  void on_sent(const BatchSent& sent);
  void on_appended(const Appended& appended);
  /// Old clients use no ids, and then there is nothing to pair.
  [[nodiscard]] bool wants_names() const noexcept { return !replays_ && (!sightings_.empty() || has_listeners()); }
  void take(const NameClue& clue);
  void add_write(const NameClue& clue, const Topic& topic);
  void add_fetch(const NameClue& clue, const Partition& partition);
  void conclude();
  void check(const Sighting& batch);
  Trail* trail_of(const Topic& topic, std::int32_t partition);
  void compare(std::vector<Trail>& trails);

  const Connections& traffic_;
  Topics& topics_;
  Partitions& partitions_;
  std::vector<Sighting> sightings_;
  Quota quota_;
  Slot<Client, std::map<std::int32_t, std::vector<Trail>>> trails_;  ///< By partition number.
  Slot<Topic, Partner> partners_;
  bool replays_ = false, ended_ = false, has_clues_ = false;
  bool overflowed_ = false;  ///< A rival may be missing from the trails.

  // The current response.
  std::vector<std::int32_t> committed_;
  std::vector<std::pair<Ref<Topic>, Ref<Topic>>> proven_, matched_;  ///< By id, and by name.
};

}  // namespace kparse::model
