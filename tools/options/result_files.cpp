// SPDX-License-Identifier: MIT
#include "options/result_files.h"

#include <algorithm>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "live/privileges.h"
#include "options/command.h"
#include "options/output_readers.h"
#include "platform/process/interrupt.h"
#include "process/memory_file.h"

namespace kparse::cli {

ResultFiles::ResultFiles(const OptionTable& table, const CommonOptions& options, Diagnostics& diagnostics,
                         ResultTraits traits, bool live)
    : options_(options), diagnostics_(diagnostics), traits_(traits), live_(live) {
  any_named_ = !options.output_file.empty();  // It may come from the last argument.
  for (const Option& row : table.rows) {
    if (row.access != Option::Access::output) continue;
    any_named_ = any_named_ || !row.given.empty();
    // Packets from an interface are a recording, whichever command writes them.
    if (live && row.name() == "--output" && row.content == Content::capture) traits_.secret = true;
    for (const std::string& name : row.paths())
      if (std::optional<EarlierFile> file = look_at(name)) earlier_.push_back(std::move(*file));
  }
  if (any_named_) of_inputs_ = readers_of_inputs(table);
}

std::optional<ResultFiles::EarlierFile> ResultFiles::look_at(const std::string& name) {
  const platform::FileStatus status = platform::status_of(name);
  if (name == "-" || status.kind != platform::FileKind::regular || status.size == 0 || platform::named_descriptor(name))
    return std::nullopt;
  return EarlierFile{name, status, platform::readers_of(name).scope == platform::Readers::Scope::nobody};
}

FileOutput* ResultFiles::open_main() {
  // What --topic-ids and the like have read is not the command's input.
  diagnostics_.forget_readings();
  errors_before_ = diagnostics_.errors();
  main_ = open(options_.output_file, live_);
  return main_;
}

FileOutput* ResultFiles::open(const std::string& path, bool in_place) {
  FileOutput& file = add(std::make_unique<FileOutput>(diagnostics_));
  if (!file.open(path, in_place)) return nullptr;
  if (!live_) return &file;
  // Others may read the file while it grows, and after privileges are dropped its mode can no longer be changed.
  const platform::Readers allowed = readers();
  if (allowed.are_restricted() && file.new_file() >= 0) give_to_invoking_user(file.new_file());
  file.set_readers(allowed);
  return file.wanted() ? &file : nullptr;
}

platform::Readers ResultFiles::readers() const {
  if (!any_named_) return platform::owner_only;
  // A live run must decide before it knows whether SSLKEYLOGFILE has its keys.
  const bool may_decrypt = diagnostics_.readings().had_tls_secrets || (live_ && !options_.fallback_key_log.empty());
  return readers_of_results(options_, of_inputs_, traits_.secret || may_decrypt);
}

bool ResultFiles::may_lack_key_log() const {
  const bool has_private_inputs = of_inputs_.are_restricted() && options_.key_logs.empty();
  return !has_private_inputs && std::ranges::any_of(earlier_, &EarlierFile::is_private);
}

bool ResultFiles::was_stopped() const noexcept {
  // Ctrl-C in a pager reaches kparse too, and does no harm to a file once the captures have been read.
  const bool for_pager = main_ != nullptr && main_->is_paged() && !(any_named_ && diagnostics_.readings().stopped);
  return !live_ && !accepts_stop_ && !for_pager && options_.stop != nullptr && *options_.stop;
}

bool ResultFiles::reads_only_pipes() const {
  return !options_.captures.empty() && std::ranges::all_of(options_.captures, is_pipe);
}

ResultFiles::Objection ResultFiles::objection(int status, bool check_failed) const {
  constexpr const char* stopped = "the run was stopped before the end of its input";
  const Readings& read = diagnostics_.readings();
  if (was_stopped() && !reads_only_pipes()) return {stopped};
  // Log segments are not counted among the readings, but each one that cannot be read gives an error.
  if (!read.any && status == status_input && !options_.captures.empty() &&
      diagnostics_.errors() - errors_before_ >= options_.captures.size())
    return {"the run failed"};
  // With --separate, the result says what is wrong with each capture.
  if (read.any && !read.any_readable) return {"the input could not be read", options_.separate};
  // Ctrl-C is the usual end of `tcpdump -w - | kparse`. Other signals also end `zcat big.gz | kparse` too early.
  if (was_stopped() && !platform::stopped_by_keyboard()) return {stopped, true};
  // A report on encrypted traffic has estimates. But a private one was made with a key log that is now missing.
  const bool estimated = traits_.cover_any_traffic && read.any_encrypted && !may_lack_key_log();
  // A part of split work must be saved even if all Kafka traffic belongs to the other parts.
  if (read.any && !read.any_kafka && !estimated && !check_failed && !options_.split.any())
    return {"no Kafka traffic was read", traits_.cover_any_traffic, !traits_.cover_any_traffic};
  return {incomplete_, true};
}

int ResultFiles::finish(int status, bool check_failed) {
  if (std::exchange(finished_, true)) return status;
  if (status == status_usage) {
    discard();
    return status;
  }
  const Objection against = objection(status, check_failed);
  bool incomplete = was_stopped() && !reads_only_pipes();
  bool withheld = false, written = true;
  for (const std::unique_ptr<PendingResult>& result : results_) {
    // The output of a live run has been visible all along, and silence on an interface is a result.
    const bool objected = !against.reason.empty() && result->can_be_withheld() && !(live_ && result.get() == main_);
    if (objected && (result->would_replace() || !against.allows_new || result->is_empty())) {
      withheld = true;
      result->discard();
    } else if (status != status_done && !diagnostics_.readings().any_kafka && result->can_be_withheld() &&
               result->is_empty()) {
      result->discard();  // The command has failed before it had a result.
    } else {
      incomplete = incomplete || (objected && against.fails_if_new);
      result->set_readers(readers());
      written = result->commit() && written;
    }
  }
  if (status == status_done && written && !withheld && !incomplete) return status;

  const char* const otherwise = written ? "the run failed" : "the new one could not be written";
  const bool said = report_kept(against.reason.empty() ? otherwise : against.reason);
  if (!written) return status_input;
  if (!withheld && status != status_done) return status;
  if (!said && status != status_input) {
    const char* const outcome = withheld ? "no file was written" : "the result is incomplete";
    diagnostics_.error("", format_text("{}, because {}", outcome, against.reason));
  }
  return status_input;
}

bool ResultFiles::report_kept(const std::string& reason) const {
  std::vector<std::string> kept;
  for (const EarlierFile& file : earlier_)
    if (look_at(file.name) == file) kept.push_back(file.name);
  if (kept.empty()) return false;
  const std::string others =
      kept.size() == 1 ? "" : format_text(" (and {})", plural(kept.size() - 1, "other", "others"));
  diagnostics_.error(kept.front(), format_text("the earlier file{} was kept, because {}", others, reason));
  return true;
}

void ResultFiles::discard() noexcept {
  for (const std::unique_ptr<PendingResult>& result : results_) result->discard();
}

}  // namespace kparse::cli
