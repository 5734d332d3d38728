// SPDX-License-Identifier: MIT
// The part of the model that makes one topic of a name and an id.
#pragma once

#include <array>
#include <unordered_map>

#include "kparse/fetch_session.h"
#include "model/network/connections.h"

namespace kparse::model {

class Topics;

/// A topic that is recreated with a new id is another Topic, and its name then means the new one.
struct Topic : Entity {
  static Registry& registry(Model& model);

  std::string name;  ///< Empty while only the id is known.
  std::array<std::uint8_t, 16> id{};
  std::int64_t id_ns = INT64_MAX;  ///< When the id was first seen.
  bool has_id = false;
  bool first_by_id = false;
  bool owns_name = false;
  bool stated = false;    ///< A message has paired its name and its id, and so shown its cluster.
  bool inferred = false;  ///< Its name comes from TopicInference.
  std::uint32_t cluster = 0;
  std::optional<std::uint32_t> merged_index;  ///< Of the Topic that had its name before they were joined.
  const Topic* joined = nullptr;              ///< See TopicsJoined. It stays as long as this one.

  /// With both its name and its id, as far as they are known.
  [[nodiscard]] TopicRef ref() const noexcept { return {name, has_id ? id.data() : nullptr}; }
  /// A key for results that never changes: its name or its id, whichever was seen first.
  [[nodiscard]] TopicKept kept() const { return first_by_id ? TopicKept{true, id, {}} : TopicKept{false, {}, name}; }
};

/// A capture that begins in mid-stream has a topic's name and its id long before anything pairs them. They are two
/// Topics until then. Listeners add what they have of `merged` to `kept`; no later record refers to `merged`.
struct TopicsJoined {
  using Source = Topics;
  const Topic& kept;
  const Topic& merged;
};

/// An id has got a name that no message has stated.
struct TopicInferred {
  using Source = Topics;
  const Topic& topic;
};

/// An error code in a response.
struct Failed : Origin {
  using Source = Topics;
  const Exchange* exchange;
  std::int16_t code;
  const Topic* topic;      ///< Null if it is about none.
  std::int32_t partition;  ///< -1 likewise.
  std::string_view group;  ///< Empty likewise.
};

class Topics final : public Part, public Channels<TopicsJoined, TopicInferred, Failed> {
 public:
  explicit Topics(Model& model);

  /// The topic that the current message refers to. Null beyond the limit. It may emit TopicsJoined.
  [[gnu::always_inline]] const Topic* of(const TopicRef& topic) {
    const Topic* const last = last_[topic.id != nullptr ? 1 : 0];
    if (last == nullptr || !is(*last, topic)) return look_up(topic);
    last->seen_ns = traffic_.now.time_ns;
    return last;
  }
  [[nodiscard]] const Pool<Topic>& all() const noexcept { return topics_; }
  /// Call it before results are taken. It applies the names that the Cluster has from messages that a filter hid.
  void learn_names();
  /// The ids that this model, or a first pass over the capture, has named by inference.
  [[nodiscard]] std::map<std::array<std::uint8_t, 16>, std::string> inferred_names() const;
  /// Joins the two, unless either has been paired meanwhile.
  void infer(const Topic& by_id, const Topic& by_name);

  void expire(std::int64_t before_ns) override;
  void on_topic_id(const TopicIdSeen& seen) override;
  void on_error(const ErrorSeen& error) override;

 private:
  friend Topic;
  static constexpr unsigned recent_bits = 10;
  using Index = std::unordered_map<std::string_view, Topic*>;

  [[nodiscard, gnu::always_inline]] bool is(const Topic& known, const TopicRef& topic) const noexcept {
    if (topic.id == nullptr)
      return known.owns_name && same_text(known.name, topic.name) && known.cluster == traffic_.cluster();
    return known.has_id && same_id(known.id.data(), topic.id) && (topic.name.empty() || !known.name.empty()) &&
           known.cluster == traffic_.cluster();
  }
  const Topic* look_up(const TopicRef& topic);
  Topic* by_id(const TopicRef& topic);
  Topic* by_name(std::string_view name);
  Topic* find_name(std::string_view name, std::uint32_t cluster);
  void give_name(Topic& topic, std::string_view name);

  const Cluster& cluster_;
  const Connections& traffic_;
  Pool<Topic> topics_;
  Index ids_;
  std::map<std::uint32_t, Index> twins_;  ///< By cluster: those whose id another cluster has too, as a clone does.
  std::map<std::uint32_t, Index> names_;  ///< By cluster.
  std::array<const Topic*, 1U << recent_bits> recent_{};
  std::array<const Topic*, 2> last_{};  ///< Found by name and by id. Consecutive events mostly name one topic.
};

}  // namespace kparse::model
