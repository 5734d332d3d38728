// SPDX-License-Identifier: MIT
// The rule for the files that a run writes (docs/output-formats.md): a result takes the place of an
// earlier one only if the run read something and was not stopped. output_readers.h says who may read it.
// It covers -o, --save, --write-baseline, --streams, --junit, and an output that is named as the last argument.
//
// - A run that read Kafka traffic writes its result, even if some captures were unreadable or the filters selected no
//   message. Only --write-baseline keeps an earlier baseline if no request was selected.
// - A run that could read no input, failed before it had a result, filled the disk, or got SIGINT, SIGTERM or SIGHUP
//   before the end of its input files writes nothing. Only `report --separate` reports on unreadable captures.
// - A run that read no Kafka traffic writes nothing and fails, unless a check failed or it is one part of split work.
//   report, merge, top and an extract of a whole capture have a result all the same (ResultTraits::cover_any_traffic).
// - Ctrl-C is the normal end of a pipe, so the result is complete.
// - An incomplete result does not replace an earlier file. It is written if there is none, or an empty one, but the
//   status is not 0. This applies to a pipe that SIGTERM or SIGHUP ended, an interrupted conform, a --batch without
//   any JSON object, and a `xerial decode` of damaged data.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "options/options.h"
#include "platform/files.h"
#include "process/diagnostics.h"
#include "process/file_output.h"

namespace kparse::cli {

/// What a command says about its results.
struct ResultTraits {
  /// They also describe traffic that is encrypted or is not Kafka, so they are a result without any Kafka.
  bool cover_any_traffic = false;
  /// They hold secrets or decrypted traffic, whatever the common options are.
  bool secret = false;
};

/// Owns the results of one run of the command.
class ResultFiles {
 public:
  /// Call it before anything is written. `options` and `diagnostics` must outlive this object.
  ResultFiles(const OptionTable& table, const CommonOptions& options, Diagnostics& diagnostics, ResultTraits traits,
              bool live);

  /// Whether the options name any output.
  [[nodiscard]] bool any_named() const noexcept { return any_named_; }

  /// Opens --output, just before the command runs. Null if that failed; the error has been printed.
  [[nodiscard]] FileOutput* open_main();
  /// Opens the file of another option. In a live run, call it before the first packet, when privileges are dropped.
  [[nodiscard]] FileOutput* open(const std::string& path, bool in_place = false);
  template <class Result>
  Result& add(std::unique_ptr<Result> result) {
    Result& added = *result;
    // The main output stays last, because committing it may wait for a pager.
    results_.insert(results_.begin(), std::move(result));
    return added;
  }

  /// The command has found that its results hold secrets.
  void mark_secret() noexcept { traits_.secret = true; }
  /// The results may be written to new files, but must not replace earlier ones. `reason` follows "because".
  void mark_incomplete(std::string reason) { incomplete_ = std::move(reason); }
  /// A signal is the usual end of this run, although it reads no capture from an interface or a pipe.
  void accept_stop() noexcept { accepts_stop_ = true; }

  /// Commits or discards each result, and says which earlier files were kept. It takes and returns an ExitStatus.
  /// A check that has failed counts as a result. Further calls only return `status`.
  [[nodiscard]] int finish(int status, bool check_failed = false);
  void discard() noexcept;

 private:
  /// Why a result must not replace an earlier one.
  struct Objection {
    std::string reason = {};   ///< Empty if there is none.
    bool allows_new = false;   ///< It is written if there is no earlier file.
    bool fails_if_new = true;  ///< The status is then not 0 all the same.
  };
  struct EarlierFile {
    std::string name;
    platform::FileStatus status;
    bool is_private;  ///< Only its owner can read it.

    bool operator==(const EarlierFile&) const = default;
  };

  /// Nothing unless it is a regular file with content.
  [[nodiscard]] static std::optional<EarlierFile> look_at(const std::string& name);
  [[nodiscard]] platform::Readers readers() const;
  /// Whether an earlier file is private for no reason that this run shares, as one that was made with a key log is.
  [[nodiscard]] bool may_lack_key_log() const;
  [[nodiscard]] bool was_stopped() const noexcept;
  [[nodiscard]] bool reads_only_pipes() const;
  [[nodiscard]] Objection objection(int status, bool check_failed) const;
  /// Returns false if no earlier file is unchanged.
  [[nodiscard]] bool report_kept(const std::string& reason) const;

  const CommonOptions& options_;
  Diagnostics& diagnostics_;
  ResultTraits traits_;
  bool live_;
  platform::Readers of_inputs_;
  std::vector<EarlierFile> earlier_;
  std::vector<std::unique_ptr<PendingResult>> results_;
  FileOutput* main_ = nullptr;
  std::string incomplete_;
  std::uint64_t errors_before_ = 0;
  bool any_named_ = false, accepts_stop_ = false, finished_ = false;
};

}  // namespace kparse::cli
