// SPDX-License-Identifier: MIT
// Remembers the steps that have failed, and reports the first request that depends on one, if that is proven.
//
// A failure is forgotten when its step is repeated, and when the capture lacks any bytes after it. The request is
// reported with its response, so that the finding can say what the broker did.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "checks/lint/steps/dependencies.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint {

class StepRule : public Rule {
 public:
  StepRule(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&StepRule::on_responded, &StepRule::on_no_response>(this);
  }

  void end_request(const Conn& /*c*/, const Request& /*r*/, const Error& error) override {
    if (error && exchange() != nullptr) suspects_.erase(*exchange());
  }
  void on_gap(const Conn& /*c*/, const Gap& /*gap*/) override { ++gaps_; }
  void on_resync(const Conn& /*c*/, Side /*from*/, std::uint64_t /*skipped*/) override { ++gaps_; }
  void on_close(const Conn& c, const Stamp& /*at*/) override {
    if (c.is_ended() && !c.may_lack_earlier_close()) confirm(c);
  }

 protected:
  /// What a step was for.
  struct Target {
    std::string group{}, transactional_id{}, topic{};
    std::int32_t partition = -1;
    bool operator==(const Target&) const = default;
  };

  struct Failure {
    Target target{};
    std::int16_t code = 0;
    std::string member{};
    std::int64_t value = -1;  ///< The generation, producer id or session id that the client was left with.
    std::int16_t epoch = -1;
    /// No earlier success can stand in for the step, and a repeat would use the same connection.
    bool is_only_attempt = false;

    // fail() sets the rest.
    const Dependency* dependency = nullptr;
    std::uint64_t connection = 0, gaps = 0;
    std::int64_t captured_ns = 0, round_trip_ns = 0;
  };

  /// What shows that a request rests on the failure, and not on another attempt.
  enum class Proof : std::uint8_t {
    none,         ///< It does not depend on this failure.
    placeholder,  ///< It has a value that only the failed response can have given.
    connection,   ///< The step counts only for this connection.
    refusal,      ///< The broker must confirm that the step is missing, unless Failure::is_only_attempt.
    doubtful,     ///< Even a refusal leaves a legal explanation.
  };
  struct Use {
    Proof proof = Proof::none;
    std::string detail{};  ///< It follows the name of the API.
  };

  [[nodiscard]] bool any_failure() const noexcept { return !failures_.empty(); }
  [[nodiscard]] std::uint64_t gaps() const noexcept { return gaps_; }
  [[nodiscard]] bool is_here(const Failure& failure) const noexcept { return failure.connection == conn().number; }

  /// The current response says that its step has failed.
  void fail(Failure failure) {
    const Conn& c = conn();
    const Response* const response = frames().response;
    if (response == nullptr || exchange() == nullptr || !response->request_whole || !response->frame.whole()) return;
    failure.dependency = dependency_on(response->api_key);
    if (failure.dependency == nullptr || !c.from || c.info->proxy_leg || is_pipelined(c, response->api_key)) return;
    std::vector<Failure>* const failures = failures_.get(c.from->number, room_);
    if (failures == nullptr) return;
    failure.connection = c.number;
    failure.gaps = gaps_;
    failure.captured_ns = response->frame.last.time_ns;
    failure.round_trip_ns = c.flow(Side::server).least_round_trip_ns;
    if (failures->size() == max_failures) failures->erase(failures->begin());
    failures->push_back(std::move(failure));
  }

  /// Forgets the current client's failures for which `is_over` is true.
  template <class F>
  void forget(const F& is_over) {
    std::vector<Failure>* const failures = of_client();
    if (failures == nullptr) return;
    std::erase_if(*failures, is_over);
    if (failures->empty()) failures_.erase(conn().from->number);
  }
  /// The current message belongs to a new attempt for this target.
  void repeat(const Target& target) {
    if (exchange() == nullptr) return;
    forget([&](const Failure& f) { return f.dependency->step == exchange()->api_key && f.target == target; });
  }

  /// Asks `use_of` about each failure on which the API of the current exchange depends.
  template <class F>
  void check(const F& use_of) {
    std::vector<Failure>* const failures = of_client();
    const Asked* const request = exchange();
    if (failures == nullptr || request == nullptr || suspects_.find(*request) != nullptr) return;
    for (const Failure& failure : *failures) {
      if (failure.gaps != gaps_ || !failure.dependency->is_needed_by(request->api_key)) continue;
      Use use = use_of(failure);
      if (use.proof == Proof::none || !was_sent_after(*request, failure, use.proof)) continue;
      const Suspect& suspect = suspects_[*request] =
          Suspect{failure, std::move(use), witness_of(conn(), request->first), request->api_key, std::nullopt};
      // Later requests would only repeat the finding.
      return forget([&](const Failure& f) {
        return f.dependency == suspect.failure.dependency && f.target == suspect.failure.target;
      });
    }
  }

  /// For a response with a result for each partition.
  void set_outcome(const TopicRef& of, std::int32_t partition, std::int16_t code) {
    Suspect* const suspect = exchange() != nullptr ? suspects_.find(*exchange()) : nullptr;
    if (suspect != nullptr && suspect->failure.target.partition == partition &&
        suspect->failure.target.topic == topic(of))
      suspect->outcome = code;
  }

  /// The connection has gone on or ended without a gap, so the capture lacks no repeat on it.
  void confirm(const Conn& c) {
    if (std::vector<Suspect>* const waiting = unconfirmed_.find(c))
      for (const Suspect& suspect : std::exchange(*waiting, {})) report(suspect);
  }

 private:
  static constexpr std::size_t max_failures = 32;  ///< Of one client. Forgetting one can only hide a finding.

  struct Suspect {
    Failure failure;
    Use use;
    Witness request;
    std::int16_t api_key = -1;
    std::optional<std::int16_t> outcome;
  };

  std::vector<Failure>* of_client() {
    return failures_.empty() || !conn().from || conn().info->proxy_leg ? nullptr : failures_.find(conn().from->number);
  }

  /// Whether a repeat may be on its way already. Further Produce requests always are, so their results decide.
  static bool is_pipelined(const Conn& c, std::int16_t api) noexcept {
    const auto waiting = c.outstanding.all();
    return api != api_key::produce && std::ranges::any_of(waiting.last(std::min(waiting.size(), max_failures)),
                                                          [api](const Asked* a) { return a->api_key == api; });
  }

  /// At a capture point near the server, a request can follow a response that it has crossed on the way.
  [[nodiscard]] bool was_sent_after(const Asked& request, const Failure& failure, Proof proof) const noexcept {
    const std::int64_t least_ns = std::min(failure.round_trip_ns, conn().flow(Side::server).least_round_trip_ns);
    const std::int64_t travel_ns = proof == Proof::placeholder || least_ns == INT64_MAX ? 0 : least_ns;
    return request.first.time_ns - failure.captured_ns >= travel_ns;
  }

  void on_responded(const model::Responded& response) {
    Suspect* const suspect = response.exchange != nullptr ? suspects_.find(*response.exchange) : nullptr;
    if (suspect == nullptr) return;
    if (!response.decoded) {
      suspect->outcome.reset();
    } else if (!suspect->outcome) {
      suspect->outcome = response.error;
    }
    judge(*suspect, response.connection);
  }
  void on_no_response(const model::NoResponse& silence) {
    if (const Suspect* const suspect = suspects_.find(silence.exchange)) judge(*suspect, silence.connection);
  }

  void judge(const Suspect& suspect, const Conn& on) {
    const Failure& failure = suspect.failure;
    const bool is_refused = failure.dependency->is_refusal(suspect.outcome.value_or(0));
    if (is_refused || suspect.use.proof == Proof::placeholder || suspect.use.proof == Proof::connection)
      return report(suspect);
    if (!failure.is_only_attempt) return;
    if (failure.connection == on.number) return report(suspect);
    // Lost packets of the other connection show only with its next one.
    const Conn* const other = desk_.conn(failure.connection);
    if (other == nullptr || other->is_ended() || unconfirmed_[*other].size() == max_failures) return;
    unconfirmed_[*other].push_back(suspect);
    attend(*other, Next::request);
  }

  static void describe(Text& t, const Target& target) {
    if (!target.topic.empty() || !target.group.empty()) {
      t << " for " << About{target.topic, target.partition, target.group};
    } else if (!target.transactional_id.empty()) {
      t << " for transactional id " << Quoted{target.transactional_id};
    }
  }
  static void describe(Text& t, std::int16_t code) {
    t << (error_name(code).empty() ? "an unknown error" : error_name(code)) << " (" << code << ")";
  }

  void report(const Suspect& suspect) {
    const Failure& failure = suspect.failure;
    if (failure.gaps != gaps_) return;
    const std::string_view step = find_api(failure.dependency->step)->name;
    const std::string api = api_text(find_api(suspect.api_key), suspect.api_key);
    const Place place{.topic = failure.target.topic,
                      .partition = failure.target.partition,
                      .group = failure.target.group,
                      .api = api,
                      .cause = step,
                      .witness = &suspect.request,
                      .error_code = failure.code,
                      .unproven = suspect.use.proof == Proof::doubtful};
    hit(place, [&](Text& t) {
      t << who(suspect.request) << " sends " << api << suspect.use.detail << ", although its last " << step;
      describe(t, failure.target);
      t << " failed with ";
      describe(t, failure.code);
      if (suspect.outcome == 0) {
        t << ". The broker accepted the request";
      } else if (suspect.outcome) {
        describe(t << ". The broker responded with ", *suspect.outcome);
      }
      t << ". " << failure.dependency->advice;
    });
  }

  ExpiringRoom room_{*this, "clients with a failed step"};
  Bounded<std::uint64_t, std::vector<Failure>> failures_;  ///< By Client::number, the oldest first.
  PerRequest<Suspect> suspects_{model()};
  PerConnection<std::vector<Suspect>> unconfirmed_{model()};  ///< By the connection of the failure.
  std::uint64_t gaps_ = 0;
};

}  // namespace kparse::lint
