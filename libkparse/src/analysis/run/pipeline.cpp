// SPDX-License-Identifier: MIT
#include "kparse/analysis/pipeline.h"

#include <algorithm>
#include <utility>

#include "analysis/pipeline/connection_split.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/reading.h"
#include "analysis/render/guard.h"
#include "analysis/run/analyzers.h"
#include "platform/files.h"

namespace kparse::analysis {

/// A Pipeline whose functions may throw.
class PipelineRun {
 public:
  PipelineRun(PipelineOptions options, AnalyzerOptions analyzers, Extension extension = {})
      : options_(std::move(options)), wanted_(std::move(analyzers)), extension_(std::move(extension)) {}

  Status run(const std::vector<std::string>& files, Summary& summary) {
    if (events_) return {Failure::bad_argument, "run() cannot follow feed() or advance()"};
    Summary result;
    Status status = read(files, {}, result);
    if (status.ok() && goes_on()) status = read_again_if_misjudged(result);
    if (!result.shards.empty()) summary = std::move(result);
    return status;
  }

  Status run(PacketSource& source, Summary& summary) {
    if (events_) return {Failure::bad_argument, "run() cannot follow feed() or advance()"};
    Status status = start(&source);
    if (!status.ok()) return status;
    for (Packet packet; status.ok() && goes_on() && source.next(packet);) status = feed(packet);
    over_ = true;
    if (!status.ok()) return status;
    Status of_source = source.status();
    if (!of_source.ok() && of_source.failure != Failure::unreadable_input) return of_source;
    status = finish(summary);
    if (!status.ok() || of_source.ok()) return status;
    summary.run.unreadable = true;
    return of_source;
  }

  Status feed(const Packet& packet) {
    if (packet.stamp.file >= max_files) return {Failure::bad_argument, "a packet's stamp.file is not below 65,536"};
    if (!capture::is_time(packet.stamp.time_ns))
      return {Failure::bad_argument, "a packet's time is not between 1823 and 2116"};
    if (Status status = start(nullptr); !status.ok()) return status;
    last_packet_ns_ = packet.stamp.time_ns;
    events_->feed(packet);
    over_ = !events_->status().ok();
    return events_->status();
  }

  Status advance(std::int64_t time_ns) {
    if (!capture::is_time(time_ns)) return {Failure::bad_argument, "the time is not between 1823 and 2116"};
    if (Status status = start(nullptr); !status.ok()) return status;
    over_ = !events_->status().ok();
    if (over_ || time_ns < std::max(last_packet_ns_, last_tick_ns_)) return events_->status();
    events_->advance(time_ns);
    tick(time_ns);
    return {};
  }

  Status finish(Summary& summary) {
    if (Status status = start(nullptr); !status.ok()) return status;
    over_ = true;
    RunStats run = events_->finish();
    Status status = events_->status();
    if (!run.bad_filter) summary = analyzers_->finish(std::move(run));
    return status;
  }

  Status snapshot(Summary& summary) {
    if (busy_ && (over_ || !events_ || !(ticking_ || events_->reports_progress())))
      return {Failure::bad_argument, "the only callbacks that can take a snapshot are on_progress and on_tick"};
    if (Status status = check_options(); !status.ok()) return status;
    summary = events_ ? analyzers_->snapshot(events_->snapshot())
                      : Analyzers(wanted_, options_, cluster(), false).snapshot({});
    return {};
  }

 protected:
  static constexpr std::uint32_t max_files = 1 << 16;

  [[nodiscard]] Cluster& cluster() noexcept { return options_.cluster != nullptr ? *options_.cluster : own_cluster_; }
  [[nodiscard]] bool goes_on() const noexcept {
    return (options_.stop == nullptr || !*options_.stop) && (options_.output == nullptr || options_.output->wanted());
  }

  Status read(const std::vector<std::string>& files, const model::Placement& placement, Summary& summary) {
    files_ = files;
    if (Status status = start(nullptr); !status.ok()) return status;
    analyzers_->start_from(placement);
    events_->read_files();
    return finish(summary);
  }

  /// Reads the files again if some traffic came before it was known to which of several clusters it belongs, or whether
  /// a proxy repeats it.
  Status read_again_if_misjudged(Summary& summary) {
    const model::Placement placement = analyzers_->placement();
    if (!placement.late && proxy_corrections_.empty()) return {};
    if (!can_read_again()) {
      if (wanted_.report && !proxy_corrections_.empty())
        diagnostics_of(options_).warning("",
                                         "some connections had equal requests before it was known whether a proxy "
                                         "repeats them, so a few records may count twice or not at all; read them "
                                         "from a file");
      if (placement.late && (wanted_.groups || wanted_.transactions))
        diagnostics_of(options_).warning("",
                                         "there are several clusters, and some traffic came before its cluster was "
                                         "known; read it from a file, or select one cluster with --host");
      return {};
    }
    events_.reset();
    analyzers_.reset();
    summary = {};
    PipelineOptions quietly = options_;
    quietly.diagnostics = nullptr;
    PipelineRun again(std::move(quietly), wanted_, extension_);
    again.proxy_corrections_ = std::move(proxy_corrections_);
    return again.read(files_, placement, summary);
  }

  /// The caller's own code must get each event once.
  [[nodiscard]] bool can_read_again() const {
    return analysis::can_read_again(options_, files_) && wanted_.custom.empty() && wanted_.observers.empty() &&
           wanted_.finding_listener == nullptr && options_.streams == nullptr && options_.cluster == nullptr;
  }

  void tick(std::int64_t time_ns) {
    last_tick_ns_ = time_ns;
    ticking_ = true;
    analyzers_->tick(time_ns);
    ticking_ = false;
    analyzers_->expire(time_ns, *events_);
  }

  /// See AnalyzerOptions::ends_when_full_ns.
  bool is_time_to_renew(std::int64_t time_ns) {
    if (!last_check_ns_) last_check_ns_ = time_ns;
    if (wanted_.ends_when_full_ns == 0 || time_ns - *last_check_ns_ < wanted_.ends_when_full_ns) return false;
    last_check_ns_ = time_ns;
    return analyzers_->has_full_table();
  }

  Status check_options() const {
    std::string wrong = wrong_with(wanted_, options_.filter);
    if (wrong.empty()) wrong = wrong_with(options_.split);
    return {wrong.empty() ? Failure::none : Failure::bad_argument, std::move(wrong)};
  }

  /// Does nothing the second time.
  Status start(const PacketSource* source) {
    if (events_) return {};
    if (Status status = check_options(); !status.ok()) return status;
    analyzers_ = std::make_unique<Analyzers>(wanted_, options_, cluster(), !files_.empty() && options_.live == nullptr,
                                             extension_, &files_);
    EventOptions more = analyzers_->event_options();
    more.source = source;
    if (options_.live == nullptr && !files_.empty()) more.proxy_corrections = &proxy_corrections_;
    more.on_tick = [this](std::int64_t time_ns) {
      tick(time_ns);
      return !is_time_to_renew(time_ns);
    };
    events_ =
        std::make_unique<EventSource>(analyzers_->pipeline_options(), files_, cluster(), analyzers_->observer(), more);
    analyzers_->watch_clocks(*events_);
    return {};
  }

  const PipelineOptions options_;
  const AnalyzerOptions wanted_;
  const Extension extension_;
  std::vector<std::string> files_;
  Cluster own_cluster_;
  ProxyCorrections proxy_corrections_;
  std::unique_ptr<Analyzers> analyzers_;
  std::unique_ptr<EventSource> events_;
  std::int64_t last_packet_ns_ = -capture::max_time_ns, last_tick_ns_ = -capture::max_time_ns;
  std::optional<std::int64_t> last_check_ns_;
  bool busy_ = false;  ///< A step is running, so any call comes from one of its callbacks.
  bool ticking_ = false;
  bool over_ = false;
};

Status run_extended(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, const Extension& extension, Summary& summary) {
  return PipelineRun(options, analyzers, extension).run(files, summary);
}

class Pipeline::Impl : public PipelineRun {
 public:
  using PipelineRun::PipelineRun;

  /// Runs one step. An error that leaves the state unusable frees it, and is the result of all later steps.
  template <class Step>
  static Status attempt(Pipeline& pipeline, const Step& step) noexcept {
    if (!pipeline.impl_) return earlier_failure(pipeline);
    if (std::exchange(pipeline.impl_->busy_, true))
      return guarded([] { return Status{Failure::bad_argument, "a callback cannot run or feed its own pipeline"}; });
    Status status = guarded([&] { return step(*pipeline.impl_); });
    pipeline.impl_->busy_ = false;
    if (was_thrown(status.failure) || pipeline.impl_->over_) {
      pipeline.impl_.reset();
      pipeline.failure_ = status.failure;
    }
    return status;
  }

  static Status earlier_failure(const Pipeline& pipeline) noexcept {
    if (was_thrown(pipeline.failure_)) return {pipeline.failure_};
    return guarded([] { return Status{Failure::bad_argument, "the pipeline has finished"}; });
  }
};

Pipeline::Pipeline(const PipelineOptions& options, const AnalyzerOptions& analyzers) noexcept {
  const Status status = guarded([&] {
    impl_ = std::make_unique<Impl>(options, analyzers);
    return Status();
  });
  failure_ = status.failure;
}

Pipeline::Pipeline(Pipeline&& other) noexcept = default;
Pipeline& Pipeline::operator=(Pipeline&& other) noexcept = default;
Pipeline::~Pipeline() = default;

Status Pipeline::run(const std::vector<std::string>& files, Summary& summary) noexcept {
  return Impl::attempt(*this, [&](Impl& impl) { return impl.run(files, summary); });
}

Status Pipeline::run(PacketSource& source, Summary& summary) noexcept {
  return Impl::attempt(*this, [&](Impl& impl) { return impl.run(source, summary); });
}

Status Pipeline::feed(const Packet& packet) noexcept {
  return Impl::attempt(*this, [&](Impl& impl) { return impl.feed(packet); });
}

Status Pipeline::advance(std::int64_t time_ns) noexcept {
  return Impl::attempt(*this, [&](Impl& impl) { return impl.advance(time_ns); });
}

Status Pipeline::finish(Summary& summary) noexcept {
  return Impl::attempt(*this, [&](Impl& impl) { return impl.finish(summary); });
}

Status Pipeline::snapshot(Summary& summary) const noexcept {
  return impl_ ? guarded([&] { return impl_->snapshot(summary); }) : Impl::earlier_failure(*this);
}

}  // namespace kparse::analysis
