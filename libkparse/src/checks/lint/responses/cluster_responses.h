// SPDX-License-Identifier: MIT
// Checks the guarantees of ApiVersions, Metadata, FindCoordinator and ListOffsets responses.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "checks/lint/responses/guarantees.h"
#include "kparse/decode.h"

namespace kparse::lint {

class ClusterResponses {
 public:
  ClusterResponses(Rule& owner, ReportBreach report);

  /// Whether check() can use the body of a request of this API.
  [[nodiscard]] static bool uses_request(std::int16_t key) noexcept;
  /// `request` is a well-formed body, or empty if it is not known. Responses of other APIs are ignored.
  void check(const Response& response, Bytes request);

 private:
  using Names = std::vector<std::string_view>;
  struct Metadata;

  void check_versions(const Response& response);
  void check_metadata(const Response& response, Bytes request);
  void check_brokers(Metadata& metadata);
  void check_topics(Metadata& metadata, const Response& response);
  void check_partition_numbers(std::string_view topic, std::span<std::int32_t> numbers, int version);
  void check_coordinators(const Response& response, Bytes request);
  void check_offsets(const Response& response, Bytes request);
  void check_endpoint(std::int64_t id, std::int64_t port);
  void compare(Names requested, Names given, std::string_view what);
  [[nodiscard]] std::optional<Names> requested_topics(const Response& response, Bytes request);
  /// Whether this broker may have left between Kafka's reading of the topics and of the brokers.
  [[nodiscard]] bool may_have_just_left(std::int32_t broker, std::int64_t now_ns);
  [[nodiscard]] const Program& program(const Message& message, const Response& response, Bytes body);

  ReportBreach report_;
  ProgramSet programs_;
  std::vector<std::uint8_t> valid_versions_;  ///< The last correct ApiVersions response, up to the end of its ranges.
  const Program* valid_layout_ = nullptr;
  Room room_;
  /// For each broker that was listed: since when it has been an unlisted leader.
  Bounded<std::int32_t, std::optional<std::int64_t>> absent_since_ns_;
};

}  // namespace kparse::lint
