// SPDX-License-Identifier: MIT
// injected-fault: what looks like a broker's trouble was done by `kparse proxy --fault`. It relabels the incidents of
// other detectors, unless they began before the fault or the broker had the same trouble by itself.
#include "analysis/incidents/context/injected_faults.h"

#include "analysis/incidents/detector.h"
#include "model/network/proxy_notes.h"

namespace kparse::analysis::incidents::injected_faults {
namespace {

constexpr std::int64_t least_delay = second;     ///< A broker's own delay must be about this long to be an incident.
constexpr std::size_t max_comment_length = 400;  ///< Bounds the memory of an episode.

/// Subject: server, one of these four kinds as name, and the error code as number.
struct Trouble {
  static constexpr const char *delay = "delay", *cut = "cut", *throttle = "throttle", *error = "error";
  Stamp at;
  std::string comment;  ///< The proxy's description of the fault.
  void map(auto as) { as.packet(at).label(comment); }
};
/// The second signal has the same trouble without a fault, from the first fault on.
constexpr SignalType<Trouble> injected{"injected", second}, genuine{"not-injected", second};
using Effects = model::ProxyEffects;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_fault, &Watcher::on_response, &Watcher::on_no_response>(this);
  }

 private:
  void add(const SignalType<Trouble>& type, const model::Origin& origin, const char* name, std::int16_t error = 0,
           std::int64_t since_ns = INT64_MAX, std::string_view comment = {}) {
    Row<Trouble> e;
    e.first = e.last = e.at = origin.at;
    e.first.time_ns = std::min(since_ns, origin.at.time_ns);
    e.comment = model::clipped(comment, max_comment_length);
    log_.add(type, {.server = std::string(origin.connection.server()), .name = name, .number = error}, e);
  }

  void on_fault(const model::FaultInjected& f) {
    if (f.kind == Effects::versions) return;
    const char* const name = f.kind == Effects::error      ? Trouble::error
                             : f.kind == Effects::throttle ? Trouble::throttle
                             : f.kind == Effects::cut      ? Trouble::cut
                                                           : Trouble::delay;
    add(injected, f, name, f.error, f.since_ns, f.text);
  }

  void on_response(const model::Responded& r) {
    if (!notes_.any()) return;
    const Effects& effects = notes_.of_packet(r.first);
    if (r.overdue_ns - effects.delay_ns >= least_delay) add(genuine, r, Trouble::delay, 0, r.at.time_ns - r.overdue_ns);
    if (r.error != 0 && std::ranges::count(effects.errors, r.error) == 0) add(genuine, r, Trouble::error, r.error);
    if (r.throttle_ms > 0 && (effects.kinds & Effects::throttle) == 0) add(genuine, r, Trouble::throttle);
  }

  void on_no_response(const model::NoResponse& r) {
    if (!notes_.any() || (notes_.of_connection(r.connection.number) & (Effects::cut | Effects::silence)) != 0) return;
    if (r.overdue_ns >= least_delay) add(genuine, r, Trouble::delay, 0, r.exchange.sent_ns);
    if (r.connection.closer == r.connection.direction_of(Side::server)) add(genuine, r, Trouble::cut);
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
};

/// Whether the incident can consist of such trouble. What clients do in response is an incident of its own.
bool consists_of(const Candidate& c, const Subject& trouble) {
  if (trouble.name == Trouble::throttle) return c.fault == Fault::throttled;
  if (trouble.name == Trouble::error)
    return c.errors.contains(static_cast<std::int16_t>(trouble.number)) || c.fault == Fault::failed_logins;
  if (c.fault == Fault::broker_down || c.fault == Fault::failed_connections) return true;
  if (trouble.name == Trouble::cut) return c.fault == Fault::failed_logins;
  return (faults::waits | Fault::broker_stall | Fault::slow_follower).has(c.fault);
}

}  // namespace

void attribute(Facts& facts, std::vector<Candidate>& all) {
  if (facts.rows(injected).empty()) return;
  for (Candidate& c : all) {
    const auto is_near = [&](const auto& row) {
      return (c.servers.empty() || c.servers.contains(row.subject->server)) &&
             row.period().touches(c.period().widened(same_moment, same_moment));
    };
    const auto is_part = [&](const auto& row) { return is_near(row) && consists_of(c, *row.subject); };
    const auto is_refusal = [&](const auto& row) { return row.subject->number == signals::refused && is_near(row); };
    const auto faults = facts.rows(injected, is_part);
    if (faults.empty()) continue;
    const auto& first = **std::ranges::min_element(faults, {}, [](const auto* row) { return row->first.time_ns; });
    if (!first.period().widened(same_moment, INT64_MAX).contains(c.start_ns) || !facts.rows(genuine, is_part).empty() ||
        !facts.rows(signals::failed_connections, is_refusal).empty()) {
      c.summary += " Faults that kparse proxy injected are part of this.";
      continue;
    }
    c.summary = fmt::format(
        "kparse proxy injected faults that would otherwise be reported as {}. The broker did not cause them.", c.cause);
    for (Candidate& effect : all)
      if (effect.caused_by == c.cause) effect.caused_by = cause;
    c.cause = cause;
    c.culprit = {};
    c.evidence = {{first.last, fmt::format("The proxy injects {}.", first.comment)}};
    c.next = "Check how the client responded: kparse lint marks the findings that are only the faults.";
    c.proof = c.reason = Proof::exclusion;
  }
}

const Detector detector{start<Watcher>, nullptr};

}  // namespace kparse::analysis::incidents::injected_faults
