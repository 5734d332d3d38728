// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/core/instances.h"

namespace kparse::lint::kp_meta_storm {
namespace {

constexpr RuleOption options[] = {{"meta-rate", 5, "requests per second",
                                   "highest acceptable rate of Metadata requests"},
                                  {"meta-seconds", 5, "s", "how long the rate may be exceeded"}};
constexpr std::int64_t second = 1'000'000'000, longest_lull = 2 * second;

class MetaStorm final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn&, const Request& r) override {
    if (r.api_key == api_key::metadata) topics_.clear(), more_ = 0;
  }

  void on_partition(const PartitionSeen& p) override {
    const Request* const r = frames().request;
    if (!r || r->api_key != api_key::metadata) return;
    if (topics_.empty()) {
      topics_ = topic(p.topic);
    } else {
      ++more_;
    }
  }

  void end_request(const Conn& c, const Request& r, const Error&) override {
    if (r.api_key != api_key::metadata) return;
    Run& s = runs_[c];
    const double rate = storm(s, r.frame.first.time_ns);
    if (rate == 0) return;
    hit({.count = s.requests - std::max(s.told, s.before), .peak = rate}, [&](Text& t) {
      t << who(c) << " sends " << Decimal{rate} << " Metadata requests per second (";
      if (topics_.empty()) {
        t << "no topic named";
      } else {
        t << "topic " << Quoted{topics_, 249};
        if (more_ > 0) t << " and " << more_ << " more";
      }
      t << ").";
    });
    s.told = s.requests;
  }

 private:
  struct Run {
    std::vector<std::int64_t> newest;                  ///< times: one more than a second may have
    std::optional<std::int64_t> began;                 ///< the storm
    std::int64_t dense = 0;                            ///< when the newest were last too close together
    std::uint64_t requests = 0, before = 0, told = 0;  ///< all; before it began; up to the last finding
  };

  /// Counts a request. Requests a second, if it is part of a storm that has lasted long enough; else 0.
  double storm(Run& s, std::int64_t now) const {
    const auto too_many = [&](std::uint64_t requests, std::int64_t since) {
      return static_cast<double>(requests) * 1e9 > option(0) * static_cast<double>(now - since);
    };
    if (!s.newest.empty() && now < s.newest.back() - second) s = {};  // another clock
    ++s.requests;
    s.newest.push_back(now);
    const auto allowed = static_cast<std::size_t>(std::clamp(option(0), 1.0, 1000.0));
    if (s.newest.size() > allowed + 1) s.newest.erase(s.newest.begin());
    if (s.newest.size() <= allowed || !too_many(allowed, s.newest.front())) return 0;
    if (!s.began || s.newest.front() - s.dense > longest_lull || !too_many(s.requests - s.before - 1, *s.began)) {
      s.began = s.newest.front();
      s.before = s.requests - s.newest.size();
    }
    s.dense = now;
    const double seconds = static_cast<double>(now - *s.began) / 1e9;
    return seconds > option(1) ? static_cast<double>(s.requests - s.before - 1) / seconds : 0;
  }

  model::PerInstance<Run> runs_{
      model(), model::Scope::cluster, "clients that request Metadata"};
  std::string topics_;
  std::uint64_t more_ = 0;
};

}  // namespace

KPARSE_RULE(MetaStorm, Needs::traffic, .id = "KP-META-STORM", .severity = Severity::warning, .scope = RuleScope::client,
            .condition =
                "A client sends more than meta-rate Metadata requests per second for longer than meta-seconds, with "
                "no pause of more than 2 s. Clients that share an address, a client id and a broker are counted "
                "separately.",
            .why = "These requests put load on the brokers, which grows with the number of clients.",
            .fix =
                "Cache metadata in the client, and refresh it less often: raise retry.backoff.ms and "
                "metadata.max.age.ms. If the topic does not exist, create it.",
            .example = "10.0.0.1:50000 (\"t1\") sends 9.9 Metadata requests per second (topic missing).",
            .sources = "librdkafka#4577; KAFKA-7655", .options = options);

}  // namespace kparse::lint::kp_meta_storm
