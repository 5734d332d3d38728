// SPDX-License-Identifier: MIT
// kparse_table. A pipeline pushes rows and an Arrow consumer pulls batches, so a thread and a short queue join the two.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <optional>
#include <thread>

#include "analysis/pipeline/log_segment_files.h"
#include "bindings/c/arrow_builder.h"
#include "bindings/c/invocation.h"
#include "kparse/analysis/inputs.h"
#include "options/output_guard.h"
#include "options/output_readers.h"

using namespace kparse;
using namespace kparse::c;

namespace {

struct TableName {
  std::string_view name;
  RowKind kind;
  cli::CommandRow command;  ///< Empty for one that comes from a report.
};
constexpr TableName table_names[] = {{"records", RowKind::records, {"records", cli::make_records_command}},
                                     {"frames", RowKind::frames, {"frames", cli::make_frames_command}},
                                     {"findings", RowKind::findings, {"lint", cli::make_lint_command}},
                                     {"timeline", RowKind::timeline, {}}};
constexpr const char* unknown_table = "the table must be records, frames, findings or timeline";

int error_number(kparse_status status) noexcept {
  constexpr int numbers[] = {0, EINVAL, EIO, EIO, ENOMEM, ECANCELED, ENOTRECOVERABLE};
  return numbers[status];
}

class TableStream {
 public:
  TableStream(const TableName& table, Callbacks callbacks) : kind_(table.kind), callbacks_(std::move(callbacks)) {
    if (table.command.make == nullptr) {
      report_ = std::make_unique<ReportInvocation>();
    } else {
      command_ = std::make_unique<Invocation>(table.command);
    }
  }
  TableStream(const TableStream&) = delete;
  TableStream& operator=(const TableStream&) = delete;
  ~TableStream() {
    stop();
    if (reader_.joinable()) reader_.join();
  }

  [[nodiscard]] Invocation& call() noexcept { return report_ ? report_->call : *command_; }
  /// Call it when the options have been parsed.
  void choose_columns() {
    for (const cli::Option& option : call().table().rows)
      if (option.name() == "--batches" && !option.given.empty()) kind_ = RowKind::batches;
  }
  [[nodiscard]] const char* last_error() const noexcept { return kparse_result_error(&outcome_); }

  int get_schema(ArrowSchema& schema) noexcept {
    return keep(attempt([&] {
      columns_of(kind_).export_schema(schema);
      return Result();
    }));
  }

  int get_next(ArrowArray& array) noexcept {
    array = {};
    if (outcome_.status != KPARSE_OK) return error_number(outcome_.status);
    return keep(attempt([&] { return wait_for_batch(array); }));
  }

 private:
  static constexpr std::size_t queued_batches = 2;

  int keep(Result result) noexcept {
    const int number = error_number(result.status);
    if (number != 0) outcome_ = std::move(result);
    return number;
  }

  void stop() noexcept {
    const std::lock_guard lock(mutex_);
    call().stop();
    changed_.notify_all();
  }

  Result wait_for_batch(ArrowArray& array) {
    if (!reader_.joinable()) reader_ = std::thread([this] { read(); });
    for (;;) {
      if (callbacks_.should_stop()) {
        stop();
        return {KPARSE_STOPPED, "the reading was stopped"};
      }
      std::unique_lock lock(mutex_);
      changed_.wait_for(lock, std::chrono::milliseconds(50), [this] { return !batches_.empty() || end_; });
      if (!batches_.empty()) {
        array = batches_.front().take();
        batches_.pop_front();
        changed_.notify_all();
        return {};
      }
      if (!end_) continue;
      lock.unlock();
      for (const std::string& warning : std::exchange(warnings_, {})) callbacks_.warn(warning);
      return *end_;
    }
  }

  void read() noexcept {
    Result result = attempt([this] {
      BatchBuilder rows(kind_, [this](ExportedBatch batch) {
        std::unique_lock lock(mutex_);
        changed_.wait(lock, [this] { return batches_.size() < queued_batches || call().stopped(); });
        if (!call().stopped()) batches_.push_back(std::move(batch));
        changed_.notify_all();
      });
      call().context().rows = &rows;
      const int status = report_ ? call().run([this](cli::Context& c) { return timeline(c); }) : call().run();
      rows.flush();
      warnings_ = call().take_warnings();
      return call().take_result(status);
    });
    const std::lock_guard lock(mutex_);
    end_ = std::move(result);
    changed_.notify_all();
  }

  int timeline(cli::Context& context) {
    if (const int wrong = report_->setup.load(context)) return wrong;
    AnalyzerOptions analyzers{.timeline = true, .records = report_->setup.analyzers().records};
    Summary summary;
    const int status = cli::exit_status(Pipeline(context.options, analyzers).run(context.options.captures, summary));
    if (status != cli::status_usage) (void)cli::exit_status(describe_rows(summary, kind_, *context.rows));
    return status;
  }

  RowKind kind_;
  const Callbacks callbacks_;
  std::unique_ptr<Invocation> command_;
  std::unique_ptr<ReportInvocation> report_;
  Result outcome_;  ///< The first error that the consumer got.
  Words warnings_;  ///< The reader sets them before end_.

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<ExportedBatch> batches_;
  std::optional<Result> end_;
  std::thread reader_;
};

TableStream& stream_of(ArrowArrayStream* stream) noexcept { return *static_cast<TableStream*>(stream->private_data); }

/// Calls `work` with an invocation that has these arguments, and has read nothing.
kparse_result* with_output(const char* output, const char* table, const char* const* paths, const char* const* options,
                           const auto& work) {
  return entry([&]() -> Result {
    if (output == nullptr) return null_argument();
    // The timeline has the options of a report.
    const auto* const found = std::ranges::find(table_names, table != nullptr ? table : "timeline", &TableName::name);
    if (found == std::end(table_names)) return {KPARSE_BAD_ARGUMENT, unknown_table};
    TableStream unread(*found, Callbacks(nullptr));
    Invocation& call = unread.call();
    if (const int wrong = call.parse(words_of(options))) return call.take_result(wrong);
    call.options().captures = words_of(paths);
    call.options().output_file = std::string_view(output) == "-" ? "./-" : output;
    return work(call);
  });
}

}  // namespace

kparse_result* kparse_table(const char* table, const char* const* paths, const char* const* options,
                            const kparse_callbacks* callbacks, ArrowArrayStream* stream) {
  Callbacks own(callbacks);
  if (stream != nullptr) *stream = {};
  return entry([&]() -> Result {
    if (table == nullptr || stream == nullptr) return null_argument();
    const auto* const found = std::ranges::find(table_names, table, &TableName::name);
    if (found == std::end(table_names)) return {KPARSE_BAD_ARGUMENT, unknown_table};
    auto made = std::make_unique<TableStream>(*found, std::move(own));
    Invocation& call = made->call();
    if (const int wrong = call.parse(words_of(options))) return call.take_result(wrong);
    if (const int wrong = call.set_captures(words_of(paths))) return call.take_result(wrong);
    made->choose_columns();
    stream->get_schema = [](ArrowArrayStream* self, ArrowSchema* schema) {
      return stream_of(self).get_schema(*schema);
    };
    stream->get_next = [](ArrowArrayStream* self, ArrowArray* array) { return stream_of(self).get_next(*array); };
    stream->get_last_error = [](ArrowArrayStream* self) { return stream_of(self).last_error(); };
    stream->release = [](ArrowArrayStream* self) {
      delete &stream_of(self);
      self->release = nullptr;
    };
    stream->private_data = made.release();
    return {};
  });
}

kparse_result* kparse_check_output(const char* output, const char* table, const char* const* paths,
                                   const char* const* options) {
  return with_output(output, table, paths, options, [table](Invocation& call) -> Result {
    // Without a table, the result may be that of kparse_save.
    for (cli::Option& row : call.table().rows)
      if (table == nullptr && row.name() == "--output") row.content = cli::Content::summary;
    if (const std::string why = cli::check_outputs(call.table()); !why.empty()) return {KPARSE_BAD_ARGUMENT, why};
    return {.data = cli::readers_of_inputs(call.table()).are_restricted() ? "private" : ""};
  });
}

kparse_result* kparse_permit_output(int descriptor, const char* output, const char* table, const char* const* paths,
                                    const char* const* options) {
  return with_output(output, table, paths, options, [descriptor](Invocation& call) -> Result {
    cli::CommonOptions& chosen = call.options();
    const platform::Readers of_inputs = cli::readers_of_inputs(call.table());
    (void)(names_log_segments(chosen.captures) ? expand_log_segments(chosen.captures, chosen)
                                               : expand_inputs(chosen.captures, chosen));
    const bool has_secrets =
        !chosen.fallback_key_log.empty() || std::ranges::any_of(chosen.captures, cli::may_have_tls_secrets);
    const platform::Readers readers = cli::readers_of_results(chosen, of_inputs, has_secrets);
    return {.data = platform::grant_permissions(descriptor, chosen.output_file, readers) ? "" : "copy"};
  });
}
