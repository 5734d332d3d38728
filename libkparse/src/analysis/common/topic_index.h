// SPDX-License-Identifier: MIT
// Topics as numbers, and what they are called once everything was read.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/analysis/topics.h"
#include "kparse/cluster.h"
#include "kparse/fetch_session.h"
#include "kparse/same.h"

namespace kparse::analysis {

/// Keeps the id of a topic if it has one, and else its name.
[[nodiscard]] TopicKept keep_topic(const TopicRef&);

[[nodiscard, gnu::always_inline]] inline bool same_topic(const TopicKept& kept, const TopicRef& t) noexcept {
  return t.id ? kept.has_id && same_id(kept.id.data(), t.id) : !kept.has_id && same_text(kept.name, t.name);
}

[[nodiscard]] TopicLabel label_of(const TopicKept&, const TopicNames&);

/// Replaces each topic by TopicLabels::same(), sorts, and removes duplicates.
void normalize(std::vector<PartitionKey>&, const TopicLabels&);

/// At most `limit` topics; others are no_topic and counted.
/// The labels are complete after resolve() or link().
class TopicIndex : public TopicLabels {
 public:
  static constexpr std::size_t limit = 100'000;

  TopicIndex() { recent_.fill(no_topic); }
  /// Cost: a comparison for a topic that was asked for lately.
  [[nodiscard]] TopicNumber of(const TopicRef&);
  /// The same, of a topic whose bytes stand in the frame that begin_frame() told of: next to nothing for one that was
  /// asked for last.
  [[nodiscard]] TopicNumber of_frame(const TopicRef& t) {
    const void* const at = t.id ? static_cast<const void*>(t.id) : t.name.data();
    const std::size_t size = t.id ? t.name.max_size() : t.name.size();
    if (at == last_at_ && size == last_size_) return last_;
    last_ = of(t);
    last_at_ = at;
    last_size_ = size;
    return last_;
  }
  /// Bytes of another frame may stand where those of the last one stood.
  void begin_frame() noexcept {
    last_at_ = nullptr;
    last_size_ = 1;  // no topic stands there
  }
  /// After the last event: gives names, and makes one of topics that were called by name here and by id there.
  void resolve(const Cluster&);
  /// The labels that resolve() would give now.
  [[nodiscard]] TopicLabels resolved(const Cluster&) const;
  /// Keeps the name that the events have learnt for a topic id by now, for link() and alias(). `n` is of(t).
  void learn_name(TopicNumber n, const TopicRef& t) {
    if (t.id && !t.name.empty() && n < topics_.size() && topics_[n].alias == no_topic) pair_with_name(n, t.name);
  }
  /// The same partition by its topic's name if `p` has the id, and the reverse. Its topic is no_topic until
  /// learn_name() has paired the two.
  [[nodiscard]] PartitionKey alias(const PartitionKey& p) const noexcept {
    return {p.topic < topics_.size() ? topics_[p.topic].alias : no_topic, p.partition};
  }
  /// Does what resolve() does, before the last event, with the names given to learn_name().
  void link();
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }

 private:
  struct Topic {
    TopicKept kept;
    TopicNumber alias = no_topic;
  };
  void pair_with_name(TopicNumber by_id, std::string_view name);

  std::map<TopicKept, TopicNumber> numbers_;
  std::vector<Topic> topics_;
  std::array<TopicNumber, 64> recent_;   ///< by place_of()
  TopicNumber newest_ = no_topic;        ///< asked for last
  const void* last_at_ = nullptr;        ///< of the frame at hand
  std::size_t last_size_ = 1;
  TopicNumber last_ = no_topic;
  std::uint64_t left_out_ = 0;
};

}  // namespace kparse::analysis
