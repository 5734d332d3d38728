// SPDX-License-Identifier: MIT
// Which frames are asked for, and which others their decoding needs.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/support/hash_table.h"
#include "process/library.h"
#include "kparse/cluster.h"
#include "kparse/events.h"
#include "analysis/pipeline/asked_packets.h"
#include "analysis/pipeline/filter.h"
#include "kparse/analysis/options.h"

namespace kparse::cli {

/// The same in each reading of the same captures.
struct FrameKey {
  std::uint64_t conversation = 0;
  Side from = Side::client;
  std::uint64_t offset = 0;
  bool operator==(const FrameKey&) const = default;
  template <class Hash>
  friend Hash AbslHashValue(Hash hash, const FrameKey& k) {
    return Hash::combine(std::move(hash), k.conversation, k.from, k.offset);
  }
};
[[nodiscard]] inline FrameKey key_of(const ConversationInfo& c, const Frame& f) noexcept {
  return {c.number, f.from, f.offset};
}

/// Hears everything; what passes the filters of `options` and touches one of `packets` (none: whatever) is selected.
/// Memory: a set of numbers for each selected frame, for what each conversation may need later, and for each topic id.
class Selection final : public Observer {
 public:
  Selection(const PipelineOptions& options, std::vector<AskedPacket> packets, const Cluster& cluster, bool names_of_ids)
      : packets_(std::move(packets)), names_of_ids_(names_of_ids), asked_(*this), filter_(options, cluster, asked_) {}

  [[nodiscard]] bool has(const FrameKey& k) const { return frames_.contains(k); }
  [[nodiscard]] std::size_t asked() const noexcept { return asked_frames_; }
  [[nodiscard]] std::size_t all() const noexcept { return frames_.size(); }
  /// Conversations that were asked for, but stay closed: what was seen instead.
  [[nodiscard]] const std::set<std::string>& others() const noexcept { return others_; }

  void on_conversation(const ConversationInfo& c) override { filter_.on_conversation(c); }
  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_topic_id(const TopicIdSeen&) override;
  void on_partition(const PartitionSeen& p) override { mention(p.topic.id); }
  void on_records(const RecordsSeen& r) override { mention(r.topic.id); }
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_other(const ConversationInfo&, Side, std::string_view, Stamp) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  /// What came through the filters.
  struct Asked final : Observer {
    explicit Asked(Selection& s) : of(s) {}
    void begin_request(const ConversationInfo& c, const Request& r) override { of.passed_ = of.touched(c, r.frame); }
    void begin_response(const ConversationInfo& c, const Response& r) override { of.passed_ = of.touched(c, r.frame); }
    void on_sasl(const ConversationInfo& c, const SaslToken& t) override { of.passed_ = of.touched(c, t.frame); }
    void on_other(const ConversationInfo&, Side, std::string_view what, Stamp) override { of.others_.emplace(what); }
    Selection& of;
  };
  using Id = std::array<std::uint8_t, 16>;
  struct Talk {
    std::map<std::uint64_t, FrameKey> pending;  ///< requests, by serial
    std::vector<FrameKey> handshake, join;      ///< the last SaslHandshake, JoinGroup: request and answer
    std::vector<FrameKey> tokens;
  };

  [[nodiscard]] bool touched(const ConversationInfo&, const Frame&) const;
  void begin(const ConversationInfo&, const Frame&);
  void mention(const std::uint8_t* id);
  void add(const std::vector<FrameKey>& keys) {
    for (const FrameKey& key : keys) frames_.insert(key);
  }
  void end(Talk&, const Api*);

  std::vector<AskedPacket> packets_;
  bool names_of_ids_;
  capture::HashSet<FrameKey> frames_;
  std::size_t asked_frames_ = 0;
  std::set<std::string> others_;
  std::map<std::uint64_t, Talk> talks_;
  std::map<Id, std::vector<FrameKey>> named_;  ///< the frames that named an id first
  // Of the frame that is being told.
  bool passed_ = false;
  std::vector<FrameKey> now_;  ///< it, and its request
  std::set<Id> ids_;

  Asked asked_;
  Filter filter_;
};

}  // namespace kparse::cli
