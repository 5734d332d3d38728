// SPDX-License-Identifier: MIT
// Compares the partitions of a response with those of its request.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checks/lint/engine/family.h"
#include "checks/lint/engine/keys.h"
#include "model/cluster/topics.h"

namespace kparse::lint {

class RequestedPartitionsRule : public Rule {
 public:
  RequestedPartitionsRule(Desk& desk, const RuleInfo& info, const double* options);

  void on_fetch_asked(const FetchAsked& fetch) final;
  void on_partition(const PartitionSeen& seen) final;
  void end_request(const Conn& connection, const Request& request, const Error& error) final;
  void begin_response(const Conn& connection, const Response& response) final;
  void on_error(const ErrorSeen& error) final;
  void on_throttle(std::int32_t ms) final;
  void end_response(const Conn& connection, const Response& response, const Error& error) final;

 protected:
  struct Pending {
    std::uint64_t serial = 0;
    PartitionKey key;  ///< As on the wire: a name may mean another Topic by the time of the response.
    model::Ref<model::Topic> topic;
  };

  // These come only for a response that is whole and decodes.
  /// In the order of the request, which named `requested` partitions.
  virtual void on_missing(std::span<const Pending> /*missing*/, std::size_t /*requested*/) {}
  /// The response has this partition more often than the request. `repeated`: the request does have it.
  virtual void on_surplus(const PartitionKey& /*partition*/, bool /*repeated*/) {}
  /// For APIs other than Produce and Fetch.
  virtual void on_other_response(const Response& /*response*/) {}

 private:
  struct Queue {
    std::vector<Pending> all;
    std::uint32_t head = 0;
    std::uint64_t complete_from = 0;  ///< Requests with a lower serial may have partitions that were not kept.

    [[nodiscard]] std::size_t size() const noexcept { return all.size() - head; }
    [[nodiscard]] const Pending& front() const noexcept { return all[head]; }
  };

  void expect(std::uint64_t serial, const TopicRef& topic, std::int32_t partition);
  void compare();
  void find_surplus();

  Room room_for_pending_{*this, "a connection's requested partitions", 100'000};
  model::Topics& topics_ = model().part<model::Topics>();
  PerConnection<Queue> pending_{model()};
  std::vector<Pending> expected_;
  std::vector<PartitionKey> answered_;  ///< Of the current response.
  bool expected_is_complete_ = false;
  Family<RequestedPartitionsRule> family_{
      *this, desk_,
      these(Hook::on_fetch_asked, Hook::on_partition, Hook::end_request, Hook::begin_response, Hook::on_error,
            Hook::on_throttle, Hook::end_response)};
};

}  // namespace kparse::lint
