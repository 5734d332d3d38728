// SPDX-License-Identifier: MIT
#include "bindings/c/invocation.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <future>

#include "analysis/pipeline/connection_split.h"
#include "base/support/format.h"
#include "base/support/url.h"
#include "options/check_status.h"
#include "options/command_line.h"
#include "options/inputs.h"
#include "options/topic_id_files.h"

namespace kparse::c {

using cli::status_done, cli::status_input, cli::status_usage;

Invocation::Invocation(const cli::CommandRow& command) : command_(command.make()), name_(command.name) {
  declare_options(table_, *command_, options_);
  set_up();
}

Invocation::Invocation(cli::Takes takes, const std::function<void(cli::OptionTable&)>& declare) {
  cli::add_common_options(table_, options_, takes, {Format::text});
  if (declare) declare(table_);
  set_up();
}

Invocation::~Invocation() = default;

void Invocation::set_up() {
  out_.open_string(output_);
  diagnostics_.redirect([this](bool error, std::string message) {
    const std::lock_guard lock(mutex_);
    (error ? errors_ : warnings_).push_back(std::move(message));
  });
  options_.diagnostics = &diagnostics_;
  options_.stop = &stop_;
}

int Invocation::refuse(std::string_view why) {
  diagnostics_.error("", why);
  return status_usage;
}

int Invocation::parse(const Words& options) {
  if (const std::string wrong = cli::parse_binding_options(table_, options); !wrong.empty()) return refuse(wrong);
  if (std::ranges::count(options_.topic_id_files, "-") > 0)
    return refuse("standard input is only for the command line");
  if (const std::string wrong = wrong_with(options_.split); !wrong.empty()) return refuse(wrong);
  if (const std::string wrong = command_ ? command_->check_arguments(options_) : ""; !wrong.empty())
    return refuse(wrong);
  diagnostics_.set_quiet(options_.quiet);
  diagnostics_.set_verbose(options_.verbose);
  if (const char* const key_log = std::getenv("SSLKEYLOGFILE"))
    options_.fallback_key_log = url::shown_argument(key_log);
  return status_done;
}

int Invocation::set_captures(Words paths) {
  if (paths.empty()) return refuse("no capture was given");
  if (std::ranges::count(paths, "-") > 0) return refuse("standard input is only for the command line");
  for (std::string& path : paths) path = url::shown_argument(path);
  options_.captures = std::move(paths);
  return status_done;
}

int Invocation::prepare() {
  if (!options_.captures.empty()) {
    const cli::PreparedInputs inputs = prepare_inputs(options_, command_.get(), diagnostics_);
    if (!inputs.readable) return status_input;
    input_status_ = inputs.status;
  }
  cli::TopicIdFiles topic_ids(options_, diagnostics_);
  if (const int wrong = topic_ids.read_lists()) return wrong;
  if (const int wrong = topic_ids.read_captures()) return wrong;
  return values_.load(options_, diagnostics_);
}

int Invocation::run() {
  return run([this](cli::Context& context) { return command_->run(context); });
}

int Invocation::run(const std::function<int(cli::Context&)>& work) {
  if (const int wrong = prepare()) return wrong;
  const int status = work(context_);
  if (status == status_usage) return status;
  if (!stop_) values_.finish(diagnostics_);
  return cli::overall_status({status, input_status_, cli::status_of_readings(diagnostics_)});
}

Words Invocation::take_warnings() {
  const std::lock_guard lock(mutex_);
  return std::exchange(warnings_, {});
}

Result Invocation::take_result(int status) {
  if (stop_) return {KPARSE_STOPPED, "the work was stopped"};
  constexpr kparse_status statuses[] = {KPARSE_OK, KPARSE_BAD_DATA, KPARSE_BAD_ARGUMENT, KPARSE_UNREADABLE_INPUT};
  out_.flush();
  Result result{.status = statuses[status], .data = std::exchange(output_, {})};
  const std::lock_guard lock(mutex_);
  if (status == status_done) warnings_.insert(warnings_.end(), errors_.begin(), errors_.end());
  if (status != status_done) result.error = join_text(errors_, "\n");
  if (status != status_done && errors_.empty()) result.error = "not everything could be decoded; the data says where";
  for (const std::string& warning : warnings_) (result.warnings += warning) += '\n';
  errors_.clear();
  warnings_.clear();
  return result;
}

Result run_stoppable(Invocation& call, const Callbacks& callbacks, const std::function<Result()>& work) {
  if (!callbacks.can_stop()) return work();
  std::future<Result> result = std::async(std::launch::async, work);
  while (result.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
    if (!call.stopped() && callbacks.should_stop()) call.stop();
  return call.stopped() ? call.take_result(status_done) : result.get();
}

}  // namespace kparse::c
