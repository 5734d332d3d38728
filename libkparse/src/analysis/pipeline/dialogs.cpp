// SPDX-License-Identifier: MIT
#include "analysis/pipeline/dialogs.h"

#include <optional>
#include <vector>

#include "analysis/pipeline/dialog.h"
#include "analysis/pipeline/stream_tap.h"
#include "base/support/proxy_comments.h"
#include "model/network/ports.h"

namespace kparse::analysis {
namespace {

/// TCP streams to dialogs.
class DialogTable final : public Dialogs, capture::Waits::Owner {
 public:
  DialogTable(const PipelineOptions& options, TlsShared& tls, Coverage& coverage, std::vector<LaneEnd> lanes,
              StreamFacts& facts, StreamListener* streams, const ConnectionSplit* split, LaterStages* stages,
              bool reads_drafts)
      : split_(split),
        follows_other_shards_(split != nullptr && options.split.shards > 1 && options.filter.hosts.empty() &&
                              options.filter.conversations.empty()),
        ports_(options.ports),
        tls_(tls),
        lanes_(std::move(lanes)),
        shared_(coverage, facts) {
    shared_.stages = stages;
    if (streams != nullptr) tap_.emplace(*streams, tls);
    connection_options_.trust_port = options.port_only;
    connection_options_.draft_produce = reads_drafts;
    connection_options_.short_cut = interpreter_options_.short_cut = options.short_cuts;
  }

  bool wants_segments() const noexcept override { return lanes_.front().observer.wants() & Wants::segments; }
  void on_segment(capture::Conn& c, const SegmentSeen& s) override {
    Dialog* const d = dialog(c);
    if (d != nullptr && !c.selected) d->segment(s);
    if (!follows_other_shards_) [[likely]]
      return;
    if (d != nullptr) {
      other_shard_at_.reset();
    } else if (ports_.empty() || ports_.has(c.sender(0).port) || ports_.has(c.sender(1).port)) {
      other_shard_at_ = s.at;
    }
  }
  void on_comment(capture::Conn& c, const CommentSeen& comment) override {
    Dialog* const d = dialog(c);
    if (d == nullptr) return;
    if (comment.text.starts_with(model::proxy_comment::fault)) ++shared_.facts.injected;
    d->comment(comment);
  }

  void on_start(capture::Waits& waits) override {
    shared_.waits = &waits;
    shared_.owner = this;
    shared_.on_closed = [this](Dialog* d, const Closed&) { dispose(d); };
  }
  bool on_horizon(std::uint64_t position) override {
    while (shared_.deliver_next(position)) {
    }
    return shared_.queue.full();
  }
  void end_wait(void* subject, bool /*early*/) override { static_cast<Dialog*>(subject)->end_wait(); }

  void on_open(capture::Conn& c, const Stamp&) override {
    if (!shared_.coverage.selection().admits(c)) return;
    if (split_ != nullptr && !split_->in_shard(c.sender(0), c.sender(1))) return;
    auto slot = static_cast<std::uint32_t>(slots_.size());
    if (free_slots_.empty()) {
      slots_.emplace_back();
    } else {
      slot = free_slots_.back();
      free_slots_.pop_back();
    }
    slots_[slot] = {std::make_unique<Dialog>(c.number(), slot, c.sender(0).text(), c.sender(1).text(),
                                             connection_options_, tls_, lanes_, interpreter_options_, shared_),
                    &c};
    Dialog* const d = slots_[slot].dialog.get();
    c.user = reinterpret_cast<std::uintptr_t>(d);
    if (c.selected || c.redacted) d->set_marks(c.selected, c.redacted);
    if (c.sender(0).port != c.sender(1).port) d->set_higher_port(c.sender(0).port > c.sender(1).port ? 0 : 1);
    d->set_likely_client(likely_client(c, ports_));
    for (const int client : {0, 1})
      if (is_kafka_port(c.sender(1 - client).port) && !is_kafka_port(c.sender(client).port)) d->set_kafka_port(client);
  }
  void on_syn(capture::Conn& c, int direction, const Stamp&) override {
    Dialog* const d = dialog(c);
    if (d == nullptr) return;
    d->syn_from(direction);
    d->set_likely_client(direction);
    mark_kafka_port(c, *d);
  }
  void on_translated(capture::Conn& c) override {
    if (dialog(c) == nullptr) {  // --port may name the new address
      on_open(c, c.first());
      if (c.syn_from() >= 0) on_syn(c, c.syn_from(), c.first());
    }
    Dialog* const d = dialog(c);
    if (d == nullptr) return;
    const auto translated = [&c](int direction) {
      const capture::Endpoint* other = c.translated_address(direction);
      return other == nullptr ? std::string() : other->text();
    };
    d->set_addresses({c.address(0).text(), c.address(1).text()}, {translated(0), translated(1)});
    if (c.syn_from() >= 0) mark_kafka_port(c, *d);
  }
  void on_begin_missed(capture::Conn& c, int direction) override {
    if (auto* d = dialog(c)) d->begin_missed(direction);
  }
  void on_data(capture::Conn& c, int direction, std::uint64_t offset, Bytes data, const Stamp& carried,
               const Stamp& now) override {
    if (tap_) [[unlikely]]
      tap_->data(c, direction, offset, data, now);
    if (auto* d = dialog(c)) d->data(direction, offset, data, carried, now);
  }
  void on_gap(capture::Conn& c, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown,
              const Stamp& now) override {
    if (tap_) tap_->gap(c, direction, offset, bytes, cut, now);
    if (auto* d = dialog(c)) d->gap(direction, offset, bytes, cut, shown, now);
  }
  void on_end(capture::Conn& c, int direction, const Stamp& at) override {
    if (auto* d = dialog(c)) d->end(direction, at);
  }
  void on_close(capture::Conn& c, capture::CloseReason reason, const Stamp& at) override {
    if (tap_) tap_->close(c, at);
    Dialog* const d = dialog(c);
    c.user = 0;
    if (d == nullptr) return;
    // Requests without a response have waited until now, whichever shard has the newest packet.
    // Queued events stay with their connection's last packet, as in a single run.
    if (other_shard_at_ && reason == capture::CloseReason::capture_end && !holds_events() && !c.selected)
      d->segment({.at = *other_shard_at_, .duplicate = true});
    const Closed closed{at, reason == capture::CloseReason::capture_end};
    slots_[d->info().slot].open = nullptr;
    if (d->close(closed, c)) dispose(d);
  }
  void count_open(ConnectionCounts& counts) const override {
    for (const Slot& slot : slots_)
      if (slot.open != nullptr) slot.dialog->count(*slot.open, counts);
  }
  bool holds_events() const noexcept override { return shared_.waits != nullptr && shared_.waits->active(); }
  void prefetch(std::span<const capture::Flow, prefetch_steps> soon) const noexcept override {
#pragma GCC unroll 8
    for (int step = 0; step < prefetch_steps; ++step) {
      const capture::Flow& f = soon[prefetch_steps - 1 - step];
      if (const Dialog* d = f.conn ? dialog(*f.conn) : nullptr) d->prefetch(f.direction, step);
    }
  }

 private:
  struct Slot {
    std::unique_ptr<Dialog> dialog;
    const capture::Conn* open = nullptr;  ///< null once it has closed; the dialog lives until its last event
  };

  void dispose(const Dialog* finished) {
    free_slots_.push_back(finished->info().slot);
    std::unique_ptr<Dialog>& dialog = slots_[free_slots_.back()].dialog;
    if (shared_.stages != nullptr) shared_.stages->retire(std::move(dialog));
    dialog.reset();
  }
  [[nodiscard]] bool is_kafka_port(std::uint16_t port) const { return model::is_usual_port(port) || ports_.has(port); }
  /// For a connection whose SYN was seen.
  void mark_kafka_port(const capture::Conn& c, Dialog& d) const {
    const int client = c.syn_from();
    for (const capture::Endpoint* server : {&c.address(1 - client), c.translated_address(1 - client)}) {
      if (server != nullptr && (is_kafka_port(server->port) || shared_.listeners.contains(server->text())))
        d.set_kafka_port(client);
    }
  }
  static Dialog* dialog(const capture::Conn& c) noexcept {
    return reinterpret_cast<Dialog*>(static_cast<std::uintptr_t>(c.user));
  }

  const ConnectionSplit* const split_;
  const bool follows_other_shards_;
  std::optional<Stamp> other_shard_at_;  ///< of the newest segment, if that is in another shard
  const PortSet& ports_;
  TlsShared& tls_;
  std::vector<LaneEnd> lanes_;
  std::optional<StreamTap> tap_;
  DialogShared shared_;
  InterpreterOptions interpreter_options_;
  ConnectionOptions connection_options_;
  std::vector<Slot> slots_;  ///< by ConversationInfo::slot
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace

std::unique_ptr<Dialogs> make_dialogs(const PipelineOptions& options, TlsShared& tls, Coverage& coverage,
                                      std::vector<LaneEnd> lanes, StreamFacts& facts, StreamListener* streams,
                                      const ConnectionSplit* split, LaterStages* stages, bool reads_drafts) {
  return std::make_unique<DialogTable>(options, tls, coverage, std::move(lanes), facts, streams, split, stages,
                                       reads_drafts);
}

}  // namespace kparse::analysis
