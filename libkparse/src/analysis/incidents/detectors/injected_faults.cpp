// SPDX-License-Identifier: MIT
// injected-fault: what looks like a broker's trouble was done by `kparse proxy --fault`.
#include "analysis/incidents/detectors/injected_faults.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/proxy_notes.h"

namespace kparse::analysis::incidents {
namespace injected_detail {
namespace {

using Effects = model::ProxyEffects;

/// Subject: server, "delay", "cut", "throttle" or "error" as name, and the error code as number. note: a comment.
constexpr SignalType injected{"injected", second};
/// The same trouble without a fault, from the first fault on.
constexpr SignalType genuine{"not-injected", second};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_fault, &Watcher::on_response, &Watcher::on_no_response);
  }

 private:
  void add(const SignalType& type, const model::Origin& origin, const char* name, std::int16_t error = 0,
           std::int64_t since_ns = INT64_MAX, std::string_view note = {}) {
    Episode e;
    e.first = e.last = e.peak_at = origin.at;
    e.first.time_ns = std::min(since_ns, origin.at.time_ns);
    e.note = model::clipped(note, 400);
    log_.add(type, {.server = std::string(origin.connection.server()), .name = name, .number = error}, e);
  }

  void on_fault(const model::FaultInjected& f) {
    if (f.kind == Effects::versions) return;
    const char* const name = f.kind == Effects::error      ? "error"
                             : f.kind == Effects::throttle ? "throttle"
                             : f.kind == Effects::cut      ? "cut"
                                                           : "delay";
    add(injected, f, name, f.error, f.since_ns, f.text);
  }

  void on_response(const model::Responded& r) {
    if (!notes_.any()) return;
    const Effects& effects = notes_.of_packet(r.first);
    if (r.overdue_ns - effects.delay_ns >= second) add(genuine, r, "delay", 0, r.at.time_ns - r.overdue_ns);
    if (r.error != 0 && std::ranges::count(effects.errors, r.error) == 0) add(genuine, r, "error", r.error);
    if (r.throttle_ms > 0 && (effects.kinds & Effects::throttle) == 0) add(genuine, r, "throttle");
  }

  void on_no_response(const model::NoResponse& r) {
    if (!notes_.any() || (notes_.of_connection(r.connection.number) & (Effects::cut | Effects::silence)) != 0) return;
    if (r.overdue_ns >= second) add(genuine, r, "delay", 0, r.exchange.sent_ns);
    if (r.connection.closer == r.connection.direction_of(Side::server)) add(genuine, r, "cut");
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
};

/// Whether the incident can consist of such trouble. What clients do in response is an incident of its own.
bool consists_of(const Candidate& c, const Subject& trouble) {
  if (trouble.name == "throttle") return c.fault == Fault::throttled;
  if (trouble.name == "error")
    return c.errors.contains(static_cast<std::int16_t>(trouble.number)) || c.fault == Fault::failed_logins;
  if (c.fault == Fault::broker_down || c.fault == Fault::failed_connections) return true;
  if (trouble.name == "cut") return c.fault == Fault::failed_logins;
  return (faults::waits | Fault::broker_stall | Fault::slow_follower).has(c.fault);
}

}  // namespace
}  // namespace injected_detail

void attribute_to_faults(Facts& facts, std::vector<Candidate>& all) {
  using namespace injected_detail;
  if (facts.rows(injected).empty()) return;
  for (Candidate& c : all) {
    const auto is_near = [&](const Row& row) {
      return (c.servers.empty() || c.servers.contains(row.subject->server)) &&
             row.period().touches(c.period().widened(2 * second, 2 * second));
    };
    const auto is_part = [&](const Row& row) { return is_near(row) && consists_of(c, *row.subject); };
    const auto is_refusal = [&](const Row& row) { return row.subject->number == signals::refused && is_near(row); };
    const RowList faults = facts.rows(injected, is_part);
    if (faults.empty()) continue;
    const Row& first = **std::ranges::min_element(faults, {}, [](const Row* row) { return row->first.time_ns; });
    if (!first.period().widened(2 * second, INT64_MAX).contains(c.start_ns) || !facts.rows(genuine, is_part).empty() ||
        !facts.rows(signals::failed_connections, is_refusal).empty()) {
      c.summary += " Faults that kparse proxy injected are part of this.";
      continue;
    }
    c.summary = fmt::format(
        "kparse proxy injected faults that would otherwise be reported as {}. The broker did not cause them.", c.cause);
    for (Candidate& effect : all)
      if (effect.caused_by == c.cause) effect.caused_by = injected_fault;
    c.cause = injected_fault;
    c.culprit = {};
    c.evidence = {{first.last, fmt::format("The proxy injects {}.", first.note)}};
    c.next = "Check how the client responded: kparse lint marks the findings that are only the faults.";
    c.doubt.clear();
  }
}

const Detector injected_faults{start<injected_detail::Watcher>, nullptr};

}  // namespace kparse::analysis::incidents
