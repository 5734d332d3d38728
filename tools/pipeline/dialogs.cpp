// SPDX-License-Identifier: MIT
#include "pipeline/dialogs.h"

#include <vector>

#include "pipeline/dialog.h"

namespace kparse::cli {
namespace {

/// For a leak checker it stays reachable.
void leave_to_exit(std::unique_ptr<Dialog> d) {
  static auto& left = *new std::vector<std::unique_ptr<Dialog>>;
  left.push_back(std::move(d));
}

/// TCP streams to dialogs.
class Dialogs final : public capture::StreamHandler {
 public:
  /// `last`: see CommonOptions::last_reading.
  Dialogs(const CommonOptions& options, TlsShared& tls, Cluster& cluster, Coverage& coverage, Observer& observer,
          bool last)
      : tls_(tls), cluster_(cluster), coverage_(coverage), observer_(observer), last_(last) {
    connection_options_.trust_port = options.port_only;
    connection_options_.short_cut = interpreter_options_.short_cut = options.short_cuts;
  }

  bool wants_segments() const noexcept override { return observer_.wants() & Wants::segments; }
  void on_segment(capture::Conn& c, const SegmentSeen& s) override {
    if (const Dialog* d = dialog(c)) observer_.on_segment(d->info(), s);
  }

  void on_open(capture::Conn& c, const Stamp&) override {
    if (!coverage_.selection().admits(c)) return;
    std::uint32_t slot = slots_;
    if (free_slots_.empty()) {
      ++slots_;
    } else {
      slot = free_slots_.back();
      free_slots_.pop_back();
    }
    auto* d = new Dialog(c.number(), slot, c.sender(0).text(), c.sender(1).text(), connection_options_, tls_, cluster_, programs_,
                         observer_, interpreter_options_, coverage_);
    c.user = reinterpret_cast<std::uintptr_t>(d);
    if (c.sender(0).port != c.sender(1).port)
      d->set_higher_port(c.sender(0).port > c.sender(1).port ? 0 : 1);
  }
  void on_syn(capture::Conn& c, int direction, const Stamp&) override {
    if (auto* d = dialog(c)) d->syn_from(direction);
  }
  void on_begin_missed(capture::Conn& c, int direction) override {
    if (auto* d = dialog(c)) d->begin_missed(direction);
  }
  void on_data(capture::Conn& c, int direction, std::uint64_t offset, Bytes data, const Stamp& carried,
               const Stamp& now) override {
    if (auto* d = dialog(c)) d->data(direction, offset, data, carried, now);
  }
  void on_gap(capture::Conn& c, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown,
              const Stamp& now) override {
    if (auto* d = dialog(c)) d->gap(direction, offset, bytes, cut, shown, now);
  }
  void on_end(capture::Conn& c, int direction, const Stamp& at) override {
    if (auto* d = dialog(c)) d->end(direction, at);
  }
  void on_close(capture::Conn& c, capture::CloseReason reason, const Stamp& at) override {
    std::unique_ptr<Dialog> d(dialog(c));
    c.user = 0;
    if (!d) return;
    d->close(at);
    d->coverage().close(d->info(), c);
    if (reason == capture::CloseReason::capture_end && last_) return leave_to_exit(std::move(d));
    free_slots_.push_back(d->info().slot);
  }
  void prefetch(std::span<const capture::Flow, prefetch_steps> soon) const noexcept override {
#pragma GCC unroll 8
    for (int step = 0; step < prefetch_steps; ++step) {
      const capture::Flow& f = soon[prefetch_steps - 1 - step];
      if (const Dialog* d = f.conn ? dialog(*f.conn) : nullptr) d->prefetch(f.direction, step);
    }
  }

 private:
  static Dialog* dialog(const capture::Conn& c) noexcept {
    return reinterpret_cast<Dialog*>(static_cast<std::uintptr_t>(c.user));
  }

  TlsShared& tls_;
  Cluster& cluster_;
  Coverage& coverage_;
  Observer& observer_;
  const bool last_;
  InterpreterOptions interpreter_options_;
  ConnectionOptions connection_options_;
  InterpreterPrograms programs_;
  std::uint32_t slots_ = 0;                 ///< of connections that were open together
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace

std::unique_ptr<capture::StreamHandler> make_dialogs(const CommonOptions& options, TlsShared& tls, Cluster& cluster,
                                                     Coverage& coverage, Observer& observer, bool last) {
  return std::make_unique<Dialogs>(options, tls, cluster, coverage, observer, last);
}

}  // namespace kparse::cli
