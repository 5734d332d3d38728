// SPDX-License-Identifier: MIT
#include "c/invocation.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <future>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "commands/arguments.h"
#include "commands/command_spec.h"
#include "commands/inputs.h"
#include "commands/topic_id_files.h"
#include "pipeline/connection_split.h"

namespace kparse::c {
namespace {

using cli::status_done, cli::status_input, cli::status_usage;

/// They choose an input or an output, which is the caller's business here.
constexpr const char* refused_options[] = {"--format",    "--output",        "--color",    "--no-pager", "--progress",
                                           "--interface", "--write",         "--ring",     "--duration", "--buffer",
                                           "--user",      "--separate",      "--template", "--batch",    "--annotate",
                                           "--fail-on",   "--write-baseline"};

}  // namespace

Invocation::Invocation(std::string_view name)
    : command_(std::ranges::find(cli::command_table(), name, &cli::CommandRow::name)->make()),
      app_(std::make_unique<CLI::App>("", std::string(name))) {
  cli::declare_options(*app_, *command_, options_);
  set_up();
}

Invocation::Invocation(cli::Takes takes, const std::function<void(CLI::App&)>& declare)
    : app_(std::make_unique<CLI::App>()) {
  cli::add_common_options(*app_, options_, takes, {Format::text});
  declare(*app_);
  set_up();
}

Invocation::~Invocation() = default;

void Invocation::set_up() {
  app_->set_help_flag();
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

int Invocation::parse(Words options) {
  const Words given = options;
  if (const std::string wrong = cli::expand_options(*app_, options); !wrong.empty()) return refuse(wrong);
  // A later release may make an abbreviation ambiguous.
  if (const auto [typed, full] = std::ranges::mismatch(given, options); typed != given.end())
    return refuse(fmt::format("unknown option '{}'; did you mean {}?", *typed, *full));
  try {
    app_->parse(Words(options.rbegin(), options.rend()));
  } catch (const CLI::ParseError& error) {
    const std::string_view text = error.what();
    return refuse(text.substr(0, text.find('\n')));
  }
  for (const char* name : refused_options)
    if (const CLI::Option* const option = app_->get_option_no_throw(name); option != nullptr && option->count() > 0)
      return refuse(fmt::format("{} is only for the command line", name));
  for (const CLI::Option* option : app_->get_options())
    if (option->get_positional() && option->count() > 0)
      return refuse(fmt::format("'{}' is neither an option nor the value of one", option->results().front()));
  if (std::ranges::count(options_.topic_id_files, "-") > 0)
    return refuse("standard input is only for the command line");
  if (const std::string wrong = wrong_with(options_.split); !wrong.empty()) return refuse(wrong);
  if (const std::string wrong = command_ ? command_->check_arguments(options_) : ""; !wrong.empty())
    return refuse(wrong);
  diagnostics_.set_quiet(options_.quiet);
  diagnostics_.set_verbose(options_.verbose);
  if (const char* const key_log = std::getenv("SSLKEYLOGFILE")) options_.fallback_key_log = key_log;
  options_.archive_limits = {.max_out = options_.max_batch, .max_ratio = options_.max_ratio};
  return status_done;
}

int Invocation::set_captures(Words paths) {
  if (paths.empty()) return refuse("no capture was given");
  if (std::ranges::count(paths, "-") > 0) return refuse("standard input is only for the command line");
  options_.captures = std::move(paths);
  return status_done;
}

int Invocation::prepare() {
  if (!options_.captures.empty()) {
    const cli::PreparedInputs inputs = prepare_inputs(options_, command_ && command_->reads_twice(), diagnostics_);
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
  return std::max(status, input_status_);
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
  if (status != status_done) result.error = fmt::format("{}", fmt::join(errors_, "\n"));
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
