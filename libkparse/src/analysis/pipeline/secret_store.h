// SPDX-License-Identifier: MIT
// Where the secrets of TLS come from: --keylog, SSLKEYLOGFILE, blocks in the captures.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/file_info.h"
#include "kparse/analysis/options.h"
#include "kparse/key_log.h"
#include "analysis/pipeline/key_log_file.h"

namespace kparse::analysis {

/// Not thread-safe. Nothing is read before the first TLS connection but the files of --keylog.
class SecretStore {
 public:
  /// `options` must outlive this object.
  SecretStore(const PipelineOptions& options, std::vector<std::string> captures);
  SecretStore(const SecretStore&) = delete;
  SecretStore& operator=(const SecretStore&) = delete;

  [[nodiscard]] KeyLog& log() noexcept { return log_; }
  /// Call when a secret is missing. Reads what has not been read yet: new lines of the key logs and of SSLKEYLOGFILE,
  /// the blocks of all captures that can be read twice, and the blocks `met` so far. Returns true if there was any.
  /// If nothing is new, it costs three system calls for each key log.
  bool look_for_more(std::span<const capture::Secret> met);
  /// Warns of what only the end of the run can show: a broken last line, a key log that stayed empty or never appeared.
  void finish();
  /// Why a file of --keylog could not be read, or "".
  [[nodiscard]] const std::string& error() const noexcept { return error_; }

 private:
  KeyLogFile& add_file(const std::string& name);
  void add_block(std::string_view source, const capture::Secret&);
  void tell(std::string_view source, std::uint64_t line, std::string_view what);
  void end_of(std::string_view source);

  const PipelineOptions& options_;
  std::vector<std::string> captures_;
  DiagnosticHandler& diagnostics_;
  KeyLog log_;
  std::deque<KeyLogFile> files_;
  const KeyLogFile* from_environment_ = nullptr;
  std::set<std::string> blocks_;  ///< taken already: a scan meets those that the reading meets
  std::size_t met_ = 0;
  std::uint64_t broken_ = 0, left_out_ = 0, others_ = 0;
  bool looked_ = false;
  std::string error_;
};

}  // namespace kparse::analysis
