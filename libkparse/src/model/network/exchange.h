// SPDX-License-Identifier: MIT
// A request, from when it is sent until its response has been read.
#pragma once

#include <span>
#include <vector>

#include "kparse/connection.h"
#include "model/core/entity.h"

namespace kparse::model {

/// What a request is for. The public analysis::timeline::Role has the same values.
/// Replication is followers' fetches and the requests that coordinators send to other brokers. Controller traffic is
/// the metadata log and the requests to or from a controller.
enum class Purpose : std::uint8_t { application, replication, controller, setup };

/// What a broker needs before it can respond to a request.
enum class Needs : std::uint8_t {
  nothing,   ///< A working broker responds on its own.
  replicas,  ///< It waits for the followers, as for acks=all and offset commits.
  other,     ///< It waits for the controller or for other clients, for a time that we do not know.
};

/// What the header and the frame of a request show.
struct SentRequest {
  std::uint64_t serial = 0;
  const Api* api = nullptr;  ///< Null for an unknown API, and in saved events.
  std::int16_t api_key = -1, version = -1;
  std::int32_t correlation_id = 0;
  bool answer_expected = true;
  bool known = false;  ///< The schema has this version.
  bool whole = true;   ///< The capture has all of its bytes.
  std::uint32_t size = 0;
  std::uint64_t offset = 0;
  Stamp first, completed;
};

struct Exchange : Entity, SentRequest {
  static Registry& registry(Model& model);
  static constexpr bool short_lived = true;

  std::int64_t sent_ns = 0;      ///< When it was complete, by the model's clock.
  std::int64_t wait_ns = 0;      ///< How long it allows the broker to wait for data.
  std::int32_t timeout_ms = -1;  ///< Of a Produce request.
  std::int16_t acks = 1;
  bool acks_known = false;     ///< Otherwise a cut Produce request may have a transactional id too.
  bool transactional = false;  ///< It has a transactional id.
  bool read_committed = false;
  bool estimated = false;  ///< See Estimates.
  Needs needs = Needs::other;
  Purpose purpose = Purpose::application;
};

template <class T>
using PerRequest = Slot<Exchange, T>;

/// Fills in what the header shows. The body may show more.
void describe(Exchange& exchange, const Request& request) noexcept;

/// The requests of a connection that have had no response, the oldest first.
class Outstanding {
 public:
  [[nodiscard]] std::span<const Exchange* const> all() const noexcept { return std::span(items_).subspan(head_); }
  /// Without those before the newest answered one. A broker responds in order, so the capture lacks their responses.
  [[nodiscard]] std::span<const Exchange* const> awaited() const noexcept { return all().subspan(skipped_); }
  [[nodiscard]] std::size_t size() const noexcept { return items_.size() - head_; }
  [[nodiscard]] bool empty() const noexcept { return items_.empty(); }
  [[nodiscard]] const Exchange& front() const noexcept { return *items_[head_]; }

  void add(const Exchange& exchange) { items_.push_back(&exchange); }
  /// Removes the request and returns it. Null if there is none.
  const Exchange* take(std::uint64_t serial, bool answered) noexcept;

 private:
  std::vector<const Exchange*> items_;
  std::uint32_t head_ = 0, skipped_ = 0;
};

}  // namespace kparse::model
