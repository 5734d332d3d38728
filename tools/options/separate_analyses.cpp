// SPDX-License-Identifier: MIT
#include "options/separate_analyses.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <exception>
#include <string>
#include <system_error>

#include "analysis/html/overview_page.h"
#include "analysis/pipeline/reading.h"
#include "analysis/render/human.h"
#include "options/check_status.h"
#include "options/inputs.h"
#include "platform/files.h"
#include "platform/process/resources.h"
#include "platform/scheduling.h"

namespace kparse::cli {
namespace {

bool is_ordinary_file(const std::string& name) {
  return name != "-" && platform::is_file(name) && !platform::named_descriptor(name);
}

/// Pipes and descriptors have one position, and the decoders of values and drafts carry their state from one capture to
/// the next.
bool are_independent(const CommonOptions& options, const AnalyzerOptions& analyzers) {
  const std::string& fallback = options.fallback_key_log;
  return options.live == nullptr && analyzers.records.values == nullptr && analyzers.records.draft == nullptr &&
         std::ranges::all_of(options.captures, is_ordinary_file) &&
         std::ranges::all_of(options.key_logs, is_ordinary_file) &&
         (!platform::exists(fallback) || is_ordinary_file(fallback));
}

/// A finished analysis counts until it is taken, because its summary holds the tables.
std::uint64_t analyses_that_fit(const CommonOptions& options) {
  constexpr std::uint64_t beside_tables = 256 << 20;
  const std::uint64_t available = platform::available_memory();
  return options.memory_budget < available ? available / (options.memory_budget + beside_tables) : 0;
}

}  // namespace

/// One capture. It keeps what its analysis says until the captures before it have been shown.
struct SeparateAnalyses::Job final : DiagnosticHandler, ReadingListener {
  struct Message {
    bool is_error;
    std::string file, text;
  };

  void error(std::string_view file, std::string_view text) override {
    messages.push_back({true, std::string(file), std::string(text)});
  }
  void warning(std::string_view file, std::string_view text) override {
    messages.push_back({false, std::string(file), std::string(text)});
  }
  void on_progress(std::uint64_t bytes_so_far, std::uint64_t packets_so_far) override {
    bytes = bytes_so_far;
    packets = packets_so_far;
  }
  void on_read(const RunStats& run, bool had_tls_secrets) noexcept override {
    readings.emplace_back(run, had_tls_secrets);
  }

  unsigned threads = 1;
  std::atomic<std::uint64_t> bytes = 0, packets = 0;
  bool done = false;  ///< From then on, the members below belong to the thread that takes it.
  std::vector<Message> messages;
  std::vector<std::pair<RunStats, bool>> readings;
  Summary summary;
  int status = status_done;
  std::exception_ptr failure;
};

SeparateAnalyses::SeparateAnalyses(Context& context, const ReportSetup& setup)
    : context_(context), setup_(setup), threads_(threads_of(context.options)) {
  const std::vector<std::string>& captures = context.options.captures;
  if (threads_ < 2 || captures.size() < 2 || !are_independent(context.options, setup.analyzers())) return;
  // More jobs than threads, so that small captures go on while a large one before them is not finished.
  most_jobs_ = std::min<std::uint64_t>(analyses_that_fit(context.options), std::uint64_t{8} * threads_);
  // Each analysis opens its capture and the key logs. Half of the limit is left for the files that are open already.
  const std::size_t most_open = platform::open_file_limit() / 2 / (2 + context.options.key_logs.size());
  const auto workers = static_cast<unsigned>(std::min<std::size_t>({threads_, captures.size(), most_jobs_, most_open}));
  if (workers < 2) return;

  // A capture that is most of the work gets most of the threads.
  const auto total = static_cast<double>(std::max<std::uint64_t>(size_of(captures), 1));
  for (const std::string& name : captures) {
    const auto share = static_cast<unsigned>(std::lround(threads_ * static_cast<double>(size_of({name})) / total));
    threads_of_capture_.push_back(std::clamp(share, threads_ / workers, threads_));
  }
  workers_.reserve(workers);
  try {
    while (workers_.size() < workers) platform::move_to_another_processor(workers_.emplace_back([this] { work(); }));
  } catch (const std::system_error&) {  // Fewer threads only take longer.
  }
}

SeparateAnalyses::~SeparateAnalyses() {
  {
    const std::lock_guard lock(mutex_);
    abandoned_ = true;
  }
  stop_ = true;
  changed_.notify_all();
  for (std::thread& worker : workers_) worker.join();
}

int SeparateAnalyses::analyze(std::size_t index, Job* job, Summary& summary) const {
  CommonOptions options = for_one_capture(context_.options, context_.options.captures[index]);
  if (job != nullptr) {
    options.threads = job->threads;
    options.diagnostics = job;
    options.stop = &stop_;
    options.memory_hook = nullptr;  // It tunes the heap for one analysis.
  }
  Context of_capture{options, context_.out, context_.diagnostics, context_.feed};
  return setup_.analyze(of_capture, options.captures, summary);
}

bool SeparateAnalyses::may_start_next() const noexcept {
  const std::size_t next = taken_ + jobs_.size();
  return next < threads_of_capture_.size() && jobs_.size() < most_jobs_ &&
         busy_threads_ + threads_of_capture_[next] <= threads_;
}

void SeparateAnalyses::work() noexcept {
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return abandoned_ || may_start_next(); });
    if (abandoned_) return;
    const std::size_t index = taken_ + jobs_.size();
    Job& job = *jobs_.emplace_back(std::make_unique<Job>());
    busy_threads_ += job.threads = threads_of_capture_[index];
    lock.unlock();
    try {
      job.status = analyze(index, &job, job.summary);
    } catch (...) {
      job.failure = std::current_exception();
    }
    lock.lock();
    busy_threads_ -= job.threads;
    job.done = true;
    changed_.notify_all();
  }
}

int SeparateAnalyses::take_next(Summary& summary) {
  if (workers_.empty()) return analyze(taken_++, nullptr, summary);
  Diagnostics& diagnostics = context_.diagnostics;
  diagnostics.on_start(size_of({context_.options.captures[taken_]}));
  std::unique_lock lock(mutex_);
  for (;; changed_.wait_for(lock, std::chrono::milliseconds(50))) {
    if (context_.options.stop != nullptr && *context_.options.stop) stop_ = true;
    if (jobs_.empty()) continue;
    if (jobs_.front()->done) break;
    if (jobs_.front()->packets > 0) diagnostics.on_progress(jobs_.front()->bytes, jobs_.front()->packets);
  }
  const std::unique_ptr<Job> job = std::move(jobs_.front());
  jobs_.pop_front();
  const std::size_t index = taken_++;
  lock.unlock();
  changed_.notify_all();
  diagnostics.on_end();
  // It finished ahead of an interrupt. Reading it again stops at once, so that the output ends here.
  if (stop_ && !job->summary.run.stopped) return analyze(index, nullptr, summary);

  for (const auto& [is_error, file, text] : job->messages)
    is_error ? diagnostics.error(file, text) : diagnostics.warning(file, text);
  for (const auto& [run, had_tls_secrets] : job->readings) diagnostics.on_read(run, had_tls_secrets);
  if (job->failure) std::rethrow_exception(job->failure);
  summary = std::move(job->summary);
  return job->status;
}

int write_overview(Context& context, const ReportSetup& setup, Format format,
                   const std::function<int(const Summary&, int)>& judge) {
  overview::Overview all(setup.view());
  for (const auto& [name, why] : context.options.refused_inputs) all.add_unreadable(name, why);
  SeparateAnalyses analyses(context, setup);
  int status = status_done;
  std::size_t left = context.options.captures.size();
  for (bool stopped = false; left > 0 && !stopped; --left) {
    Summary summary;
    const int of_input = analyses.take_next(summary);
    const int of_capture = judge(summary, of_input);
    if (of_capture == status_usage) return status_usage;
    status = overall_status({status, of_capture, exit_status(all.add(summary))});
    stopped = summary.run.stopped;
  }
  for (const std::string& sentence : context.options.skipped_inputs) all.add_not_read(sentence);
  if (left > 0) all.add_not_read("The run was stopped with " + plural(left, "capture") + " to go");
  if (format == Format::html)
    html::write_overview(all, context.out);
  else
    overview::write_digest(all, context.color(), context.width(), context.out);
  return status;
}

}  // namespace kparse::cli
