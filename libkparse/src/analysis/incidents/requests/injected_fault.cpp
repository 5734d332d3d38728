// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/network/proxy_notes.h"

namespace kparse::analysis::incidents::injected_fault {
namespace {

constexpr std::int64_t longest_pause = 10 * second;
constexpr std::size_t max_comment_length = 400;  ///< Bounds the memory of an episode.

/// Subject: server, client_id, host, the kind of fault as name, and the error code as number.
struct Faults {
  std::string comment;  ///< The proxy's description.

  void map(auto as) { as.label(comment); }
};
constexpr SignalType<Faults> injected{"injected", longest_pause};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_fault>(this); }

 private:
  void on_fault(const model::FaultInjected& f) {
    using Effects = model::ProxyEffects;
    if (f.kind == Effects::versions) return;
    Subject subject = about(f.connection);
    subject.name = f.kind == Effects::error      ? "error"
                   : f.kind == Effects::throttle ? "throttle"
                   : f.kind == Effects::cut      ? "cut"
                                                 : "delay";
    subject.number = f.error;
    log_.extend(injected, std::move(subject), f.at, f.at)->comment = model::clipped(f.text, max_comment_length);
  }
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const AnyRow& row) { return std::pair(row.subject->name, row.subject->number); };
  for (const auto& rows : bursts_by(facts.rows(injected), longest_pause, key)) {
    const Participants who(facts, rows);
    lines.add(who, true,
              format_text("kparse proxy injected a fault between {} and {}: {}.", who.clients_text(),
                          who.servers_text(), joined(rows).comment),
              "The first of these faults.");
  }
}

Definition define() {
  return {format_text(
              "A packet has the comment with which kparse proxy marks a fault of --fault. The errors, delays, throttle "
              "times and closes that it injects count for no other kind. Faults of one kind that are at most {} apart "
              "are one line.",
              threshold_text(longest_pause)),
          "Always. --allow-injected lets it pass."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"injected-fault",
                Basis::statement,
                list,
                define,
                {{{"The capture is the recording of a test.", "kparse lint shows the client's reaction."}}}};

}  // namespace kparse::analysis::incidents::injected_fault
