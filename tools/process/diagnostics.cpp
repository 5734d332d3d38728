// SPDX-License-Identifier: MIT
#include "process/diagnostics.h"

#include <algorithm>
#include <string>

#include "platform/process/terminal.h"
#include "analysis/render/reflow.h"
#include "analysis/render/text.h"
#include "base/support/url.h"
#include "capture/file/damage.h"

namespace kparse::cli {

std::string fit_to_standard_error(const std::string& line) {
  const std::size_t columns = platform::terminal_size(platform::standard_error).columns;
  return columns == 0 ? line + '\n' : hanging("", line, 2, columns);
}

void Diagnostics::error(std::string_view file, std::string_view message) {
  errors_.fetch_add(1, std::memory_order_relaxed);
  print(file, message, true);
}

void Diagnostics::warning(std::string_view file, std::string_view message) {
  if (!quiet_) print(file, message);
}

void Diagnostics::illustrated(bool is_error, std::string_view file, std::string_view message, std::string_view lines) {
  if (is_error) errors_.fetch_add(1, std::memory_order_relaxed);
  if (is_error || !quiet_) print(file, message, is_error, lines);
}

void Diagnostics::detail(std::string_view file, std::string_view message) {
  if (verbose_) print(file, message);
}

void Diagnostics::on_read(const RunStats& run, bool had_tls_secrets) noexcept {
  readings_.any = true;
  readings_.stopped = readings_.stopped || run.stopped;
  readings_.had_tls_secrets = readings_.had_tls_secrets || had_tls_secrets;
  // The runs that saved the parts of a merge have reported their own files.
  if (run.merged.parts == 0 && std::ranges::any_of(run.inputs, capture::is_unfinished)) readings_.any_unfinished = true;
  if (read_nothing(run)) return;
  readings_.any_readable = true;
  readings_.any_encrypted = readings_.any_encrypted || !run.connections.encrypted.empty();
  readings_.any_kafka = readings_.any_kafka || run.connections.kafka > 0;
}

void Diagnostics::hold() {
  const std::lock_guard lock(mutex_);
  holding_ = true;
  if (progress_) progress_->clear();
}

void Diagnostics::release() noexcept {
  const std::lock_guard lock(mutex_);
  holding_ = false;
  platform::write(platform::standard_error, held_);
  held_.clear();
}

void Diagnostics::print(std::string_view file, std::string_view message, bool error, std::string_view lines) {
  std::string line = sink_ ? "" : "kparse: ";
  if (!file.empty()) {
    append_printable(line, url::shown_argument(file));
    line += ": ";
  }
  append_printable(line, url::shown_message(message));
  if (sink_) return sink_(error, std::move(line));
  (line = fit_to_standard_error(line)) += lines;
  const std::lock_guard lock(mutex_);
  if (holding_) {
    held_ += line;
    return;
  }
  if (progress_) progress_->clear();
  // One write a message, so that messages of several processes don't mix. Nobody to tell when it fails.
  platform::write(platform::standard_error, line);
}

}  // namespace kparse::cli
