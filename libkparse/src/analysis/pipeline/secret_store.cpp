// SPDX-License-Identifier: MIT
#include "analysis/pipeline/secret_store.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "base/support/format.h"
#include "capture/file/secrets.h"
#include "analysis/pipeline/reading.h"
#include "platform/files.h"

namespace kparse::analysis {
namespace {

constexpr std::uint64_t most_told = 5;  // broken lines of one source
// Beside a capture from a pipe, a key log from a pipe may stay open as long as the capture runs.
constexpr std::chrono::milliseconds live_key_log_wait(2000);

bool is_stream(const std::string& capture) {
  return capture == "-" || platform::is_fifo(capture);
}

std::string read_error(const KeyLogFile& file) { return "the key log can't be read: " + file.error(); }

}  // namespace

SecretStore::SecretStore(const PipelineOptions& options, std::vector<std::string> captures)
    : options_(options), captures_(options.live != nullptr ? std::vector<std::string>() : std::move(captures)),
      diagnostics_(diagnostics_of(options)) {
  const bool live = captures_.empty() || std::ranges::any_of(captures_, is_stream);
  for (const std::string& name : options.key_logs) {
    KeyLogFile& file = add_file(name);
    file.read_first(live ? std::optional(live_key_log_wait) : std::nullopt);
    end_of(name);
    if (file.error().empty()) continue;
    diagnostics_.error(name, read_error(file));
    error_ = name + ": " + read_error(file);
  }
}

void SecretStore::finish() {
  for (KeyLogFile& file : files_) {
    (void)file.read_more();  // the last line may have been completed since it was last needed
    file.finish();
    if (file.empty()) diagnostics_.warning(file.path(), "the key log is empty");
    end_of(file.path());
  }
  if (from_environment_ != nullptr && !from_environment_->error().empty())
    diagnostics_.warning(from_environment_->path(), read_error(*from_environment_) + " (SSLKEYLOGFILE)");
}

KeyLogFile& SecretStore::add_file(const std::string& name) {
  return files_.emplace_back(name, log_,
                             [this, name](std::uint64_t line, std::string_view what) { tell(name, line, what); },
                             options_.stop);
}

void SecretStore::tell(std::string_view source, std::uint64_t line, std::string_view what) {
  if (broken_++ < most_told)
    diagnostics_.warning(source, format_text("line {} of the key log is left out: {}", line, what));
}

void SecretStore::end_of(std::string_view source) {
  throw_if_no_memory(log_.error());
  if (broken_ > most_told)
    diagnostics_.warning(source, format_text("{} more lines of the key log are left out", broken_ - most_told));
  broken_ = 0;
  const KeyLog::Counts& c = log_.counts();
  if (c.other > std::exchange(others_, c.other))
    diagnostics_.warning(source, "the key log has different secrets for the same connection: the first ones count");
  if (c.left_out > std::exchange(left_out_, c.left_out))
    diagnostics_.warning(source, "the key log has more connections than can be kept: the last ones are left out");
}

void SecretStore::add_block(std::string_view source, const capture::Secret& s) {
  if (s.type != capture::tls_key_log || !blocks_.insert(s.data).second) return;
  log_.add_text(s.data, [&](std::uint64_t line, std::string_view what) { tell(source, line, what); });
  end_of(source);
}

bool SecretStore::look_for_more(std::span<const capture::Secret> met) {
  bool more = met.size() > met_;
  for (; met_ < met.size(); ++met_) add_block("", met[met_]);
  const bool first = !std::exchange(looked_, true);
  if (first && !options_.fallback_key_log.empty()) from_environment_ = &add_file(options_.fallback_key_log);
  for (KeyLogFile& file : files_) {
    if (!file.read_more()) continue;
    end_of(file.path());
    more = true;
  }
  if (!first) return more;
  for (const std::string& name : captures_)
    for (const capture::Secret& s : capture::read_secrets(name, options_.stop)) add_block(name, s);
  return true;
}

}  // namespace kparse::analysis
