// SPDX-License-Identifier: MIT
#include "model/consumers/group_description.h"

#include <map>
#include <utility>
#include <vector>

#include "kparse/node.h"
#include "kparse/walker.h"

namespace kparse::model {
namespace {

namespace of_classic = node::describe_groups_response::groups;
namespace of_consumer = node::consumer_group_describe_response::groups;
namespace of_share = node::share_group_describe_response::groups;
namespace of_streams = node::streams_group_describe_response::groups;
namespace described_tasks = of_streams::members::assignment;
namespace described_topology = of_streams::topology::subtopologies;

/// The members, partitions and tasks that are read from one response. Beyond it, the response counts as cut.
constexpr std::size_t max_described_items = 500'000;

GroupKind described_kind(std::int16_t key) noexcept {
  if (key == api_key::describe_groups) return GroupKind::classic;
  if (key == api_key::consumer_group_describe) return GroupKind::consumer;
  return key == api_key::share_group_describe ? GroupKind::share : GroupKind::streams;
}

class DescriptionSink : public Sink {
 public:
  DescriptionSink(GroupKind kind, bool redacted, ConsumerProtocol& payloads, const DescriptionReader::Visitor& use)
      : kind_(kind), redacted_(redacted), payloads_(payloads), use_(use) {}

  void string(NodeId id, std::string_view value, Bytes /*span*/) {
    value = kept_name(value);
    if (std::string_view* const target = target_of(id)) *target = value;
    const bool source =
        id == described_topology::source_topics || id == described_topology::repartition_source_topics::name;
    if (source && has_room()) sources_[subtopology_].push_back(value);
  }
  void uuid(NodeId /*id*/, Bytes value) noexcept { topic_.id = value.data(); }
  void integer(NodeId id, std::int64_t value, Bytes /*span*/) {
    const auto number = static_cast<std::int32_t>(value);
    switch (id) {
      case of_consumer::members::assignment::topic_partitions::partitions:
      case of_share::members::assignment::topic_partitions::partitions:
        return add_partition({topic_, number});
      case described_tasks::active_tasks::partitions:
        return add_task(StreamsTask::Role::active, number);
      case described_tasks::standby_tasks::partitions:
        return add_task(StreamsTask::Role::standby, number);
      case described_tasks::warmup_tasks::partitions:
        return add_task(StreamsTask::Role::warmup, number);
      default:
        if (field(id).mark == Mark::error) failed_ = value != 0;
        if (field(id).mark == Mark::generation) member_.epoch = number;
    }
  }
  // During a rebalance, the coordinator leaves the assignments empty.
  void bytes(NodeId id, Bytes value, Bytes /*span*/) {
    if (id != of_classic::members::member_assignment) return;
    member_whole_ = true;
    if (state_ != "Stable" || group_.protocol_type != "consumer") return;
    const Error error = payloads_.read(ConsumerProtocol::Payload::assignment, value,
                                       [this](const PartitionRef& partition) { add_partition(partition); });
    // Filler can look like an empty assignment.
    member_.assignment_known =
        (!error || ConsumerProtocol::only_ends_early(error)) && !(redacted_ && work_.partitions.empty());
    if (!member_.assignment_known) work_ = {};
  }
  // A struct also ends where the body is cut. A member is whole with its classic assignment, or its count of tags.
  void begin_struct(NodeId id, const std::uint8_t* /*at*/) noexcept {
    if (is_member(id)) member_whole_ = false;
  }
  void framing(NodeId id, Bytes /*span*/) noexcept {
    if (is_member(id)) member_whole_ = true;
  }
  void begin_array(NodeId id, std::int32_t count, const std::uint8_t* /*at*/) noexcept {
    if (is_member(id)) member_count_ = count;
  }
  void end_struct(NodeId id, const std::uint8_t* /*end*/) {
    if (is_member(id)) end_member();
    if (is_group(id)) end_group();
  }

 private:
  void end_group() {
    const bool complete = std::ssize(members_) == std::exchange(member_count_, -1);
    group_.kind = kind_;
    group_.complete = complete;
    group_.members = members_;
    // Before version 6, DescribeGroups also calls a group of another protocol dead.
    if (!failed_ && state_ != "Dead" && (complete || !members_.empty())) use_(group_);
    group_ = {};
    members_.clear();
    works_.clear();
    sources_.clear();
  }

  struct Work {
    std::vector<PartitionRef> partitions;
    std::vector<StreamsTask> tasks;
  };

  static bool is_group(NodeId id) noexcept {
    return id == of_classic::self || id == of_consumer::self || id == of_share::self || id == of_streams::self;
  }
  static bool is_member(NodeId id) noexcept {
    return id == of_classic::members::self || id == of_consumer::members::self || id == of_share::members::self ||
           id == of_streams::members::self;
  }
  // The four responses have the same names for these fields.
  std::string_view* target_of(NodeId id) noexcept {
    const std::string_view name = field(id).name;
    if (name == "groupId") return &group_.group;
    if (name == "groupState") return &state_;
    if (name == "protocolType") return &group_.protocol_type;
    if (name == "protocolData" || name == "assignorName") return &group_.protocol;
    if (name == "memberId") return &member_.id;
    if (name == "groupInstanceId" || name == "instanceId") return &member_.instance;
    if (name == "clientId") return &member_.client_id;
    if (name == "clientHost") return &member_.host;
    if (name == "topicName") return &topic_.name;
    return name == "subtopologyId" ? &subtopology_ : nullptr;
  }
  bool has_room() noexcept { return ++items_ <= max_described_items; }
  void add_partition(const PartitionRef& partition) {
    if (has_room()) work_.partitions.push_back(partition);
  }
  void add_task(StreamsTask::Role role, std::int32_t number) {
    if (!has_room()) return;
    work_.tasks.push_back({role, subtopology_, number});
    if (role != StreamsTask::Role::active) return;
    for (const std::string_view topic : sources_[subtopology_]) add_partition({{topic}, number});
  }
  void end_member() {
    if (member_whole_ && has_room()) {
      const Work& work = works_.emplace_back(std::move(work_));
      member_.partitions = work.partitions;
      member_.tasks = work.tasks;
      member_.assignment_known = member_.assignment_known || kind_ != GroupKind::classic;
      members_.push_back(member_);
    }
    member_ = {};
    work_ = {};
  }

  const GroupKind kind_;
  const bool redacted_;
  ConsumerProtocol& payloads_;
  const DescriptionReader::Visitor& use_;
  std::size_t items_ = 0;

  GroupDescription group_;
  bool failed_ = false;
  std::int32_t member_count_ = -1;
  std::string_view state_;
  std::vector<MemberDescription> members_;
  std::vector<Work> works_;                                            ///< What `members_` points to.
  std::map<std::string_view, std::vector<std::string_view>> sources_;  ///< The topics that each subtopology reads.

  MemberDescription member_;
  bool member_whole_ = false;
  Work work_;
  TopicRef topic_;
  std::string_view subtopology_;
};

}  // namespace

void DescriptionReader::read(const Response& response, bool redacted, const Visitor& use) {
  DescriptionSink sink(described_kind(response.api_key), redacted, payloads_, use);
  const Layout layout = layout_for(*response.api->response, response.version, response.body);
  throw_if_no_memory(walk(programs_.require(layout), response.body, sink));
}

}  // namespace kparse::model
