// SPDX-License-Identifier: MIT
#include "base/support/sort_rows.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/text/telling.h"
#include "model/core/explanation.h"
#include "model/core/failures.h"

namespace kparse::lint::kp_conn_closed {
namespace {

constexpr std::string_view instead[] = {"KP-VER-DROPPED", "KP-FRAME-BIG-REQ", "KP-SASL-CLOSED", "KP-MTU"};
constexpr std::size_t sample_size = 16;

class ConnClosed final : public Rule {
 public:
  using Rule::Rule;

  void on_close(const Conn& c, const Stamp& /*at*/) override {
    const std::optional<model::Failure> failure = failures_.of_close(c);
    if (!failure) return;
    const Side side = failure->has(model::Fact::by_client) ? Side::client : Side::server;
    Closes* const closes = closes_.get(joined({c.client_host(), c.client_id, c.server(), name_of_side(side)}), room_);
    if (closes == nullptr) return;
    if (closes->sample.empty()) closes->first = witness_of(c, c.ended[c.closer]);
    closes->side = side;
    closes->sample.push_back(*failure);
    if (closes->sample.size() < 2 * sample_size) return;
    // Half of them stay, so that the last few closes are not too few for a pattern.
    std::vector<model::Failure> newer(closes->sample.begin() + sample_size, closes->sample.end());
    closes->sample.resize(sample_size);
    report(*closes);
    closes->sample = std::move(newer);
  }

  void on_finish(const Stamp& /*end*/) override {
    std::vector<Closes*> all;
    for (auto& [key, closes] : closes_) all.push_back(&closes);
    sort_rows(all, {}, [](const Closes* closes) { return closes->first.conversation; });
    for (Closes* const closes : all) report(*closes);
  }

 private:
  struct Closes {
    Witness first;
    Side side = Side::server;
    std::vector<model::Failure> sample;
  };

  void report(Closes& closes) {
    const bool one = closes.sample.size() == 1;
    const model::Explanation why = model::explain(std::exchange(closes.sample, {}));
    if (why.cause.empty()) return;
    hit({.cause = why.cause, .witness = &closes.first, .count = why.count}, [&](Text& t) {
      t << (one ? "The connection" : "Connections") << " from " << who(closes.first) << " to " << closes.first.server
        << (one ? " was" : " were") << " closed from the " << name_of_side(closes.side) << "'s address. " << why.facts
        << " " << why.next;
    });
  }

  const model::Failures& failures_ = model().part<model::Failures>();
  ExpiringRoom room_{*this, "clients with interrupted connections"};
  Bounded<std::string, Closes> closes_;
};

}  // namespace

KPARSE_RULE(
    ConnClosed, Needs::packets, .id = "KP-CONN-CLOSED", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A client's connections to one server are closed during their work, and most of the closes have one thing in "
        "common: an expired SASL session or, at least three times, a request larger than any that got a response, or "
        "a fixed time since the last byte, the request or the SYN. A client that exits during a long poll does not "
        "count.",
    .why = "A close has no error code, so the client reports only a disconnect, and its retry may end in the same way.",
    .fix = "Follow the advice at the end of the finding, which depends on what the closes have in common.",
    .example =
        "The connection from 10.0.0.1:50000 (\"t1\") to 10.0.0.9:9092 was closed from the server's address. The SASL "
        "session had expired: the server had given it a lifetime of 15 s, and the client still used it after 20 s. "
        "Use a client release that re-authenticates in time (KIP-368). The broker's connections.max.reauth.ms and the "
        "expiry of a token limit the session.",
    .sources = "KIP-368; Broker configuration: socket.request.max.bytes", .instead = instead);

}  // namespace kparse::lint::kp_conn_closed
