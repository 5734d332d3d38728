// SPDX-License-Identifier: MIT
// Where the secrets of TLS come from: --keylog, SSLKEYLOGFILE, blocks in the captures.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "capture/file/file_info.h"
#include "kparse/key_log.h"
#include "pipeline/key_log_file.h"

namespace kparse::cli {

class Diagnostics;

/// Not thread-safe. Nothing is read before the first TLS connection but the files of --keylog.
class SecretStore {
 public:
  SecretStore(const std::vector<std::string>& key_logs, std::vector<std::string> captures, Diagnostics&);
  /// Warns of what only the end of the run can show: a broken last line, a key log that stayed empty or never appeared.
  ~SecretStore();
  SecretStore(const SecretStore&) = delete;
  SecretStore& operator=(const SecretStore&) = delete;

  [[nodiscard]] KeyLog& log() noexcept { return log_; }
  /// Call when a secret is missing. Reads what has not been read yet: new lines of the key logs and of SSLKEYLOGFILE,
  /// the blocks of all captures that can be read twice, and the blocks `met` so far. Returns true if there was any.
  /// If nothing is new, it costs three system calls for each key log.
  bool look_for_more(const std::vector<capture::Secret>& met);
  /// A file of --keylog could not be read.
  [[nodiscard]] bool unreadable() const noexcept { return unreadable_; }

 private:
  KeyLogFile& add_file(const std::string& name);
  void add_block(std::string_view source, const capture::Secret&);
  void tell(std::string_view source, std::uint64_t line, std::string_view what);
  void end_of(std::string_view source);

  std::vector<std::string> captures_;
  Diagnostics& diagnostics_;
  KeyLog log_;
  std::deque<KeyLogFile> files_;
  const KeyLogFile* from_environment_ = nullptr;
  std::set<std::string> blocks_;  ///< taken already: a scan meets those that the reading meets
  std::size_t met_ = 0;
  std::uint64_t broken_ = 0, left_out_ = 0, others_ = 0;
  bool looked_ = false, unreadable_ = false;
};

}  // namespace kparse::cli
