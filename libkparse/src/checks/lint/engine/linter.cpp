// SPDX-License-Identifier: MIT
// The public Linter: an Engine with a model of its own.
#include "checks/lint/engine/engine.h"
#include "checks/lint/consumers/stuck_fetches.h"

namespace kparse {

struct Linter::Impl {
  Impl(const LintOptions& options, const Cluster& cluster, FindingListener* listener)
      : model(cluster), engine(model, options, listener), wants(model.events().wants()) {
    if (lint::chosen(options, lint::StuckFetches::rule))
      model.add_limit(lint::StuckFetches::limit_name, stuck.emplace(model, options).quota());
  }

  [[noreturn]] void run_out_of_memory() {
    model.events().stop();
    engine.fail();
    throw_no_memory();
  }

  model::Model model;
  lint::Engine engine;
  std::optional<lint::StuckFetches> stuck;
  const Wants wants;
};

Linter::Linter(const LintOptions& options, const Cluster& cluster, FindingListener* listener)
    : impl_(std::make_unique<Impl>(options, cluster, listener)) {}
Linter::~Linter() = default;

RecordListener* Linter::record_listener() noexcept { return impl_->engine.record_listener(); }
void Linter::advance(std::int64_t time_ns) { impl_->engine.advance(time_ns); }
std::vector<Finding> Linter::finish(Stamp end) { return impl_->engine.finish(end); }
Error Linter::error() const noexcept { return impl_->engine.error(); }
std::vector<Finding> Linter::findings_so_far() const { return impl_->engine.findings_so_far(); }
std::uint64_t Linter::findings_left_out() const noexcept { return impl_->engine.findings_left_out(); }
std::vector<LintLimit> Linter::limits() const { return impl_->engine.limits(); }
const std::vector<StuckFetch>& Linter::stuck_fetches() const noexcept {
  static const std::vector<StuckFetch> none;
  return impl_->stuck ? impl_->stuck->rows() : none;
}
bool Linter::opens_records() const noexcept { return impl_->engine.opens_records(); }
Wants Linter::wants() const noexcept { return impl_->wants; }

void Linter::prefetch(const ConversationInfo& connection, int step) const noexcept {
  impl_->engine.traffic().prefetch(connection, step);
}

#define KPARSE_EVENT(name, parameters, arguments)                                                            \
  void Linter::name parameters try { impl_->model.events().name arguments; } catch (const std::bad_alloc&) { \
    impl_->run_out_of_memory();                                                                              \
  }
#include "kparse/events.def"

}  // namespace kparse
