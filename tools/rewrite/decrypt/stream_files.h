// SPDX-License-Identifier: MIT
// Inner streams as files: DIR/N-client.bin and DIR/N-server.bin.
#pragma once

#include <cstdint>
#include <list>
#include <string>
#include <unordered_map>
#include <vector>

#include "rewrite/decrypt/inner_capture.h"
#include "process/pending_result.h"

namespace kparse::cli {

class Diagnostics;

/// Bytes that are missing are left out. Few files are open at a time. They are written in a hidden folder, and
/// commit() moves them into place. Only the owner can read the files, and a new folder.
class StreamFiles final : public InnerWriter, public PendingResult {
 public:
  StreamFiles(std::string folder, Diagnostics& diagnostics) : folder_(std::move(folder)), diagnostics_(diagnostics) {}
  ~StreamFiles() override;

  /// Makes the folder. False: it can't be written; the error has been printed.
  /// `in_place`: the files have their names from the start, so that they can be followed while they grow.
  [[nodiscard]] bool open(bool in_place);

  [[nodiscard]] bool can_be_withheld() const noexcept override { return !staging_.empty() && !failed_; }
  [[nodiscard]] bool would_replace() const noexcept override { return would_replace_; }
  [[nodiscard]] bool is_empty() override { return staged_.empty(); }
  void set_readers(platform::Readers /*readers*/) override {}
  [[nodiscard]] bool commit() override;
  void discard() noexcept override;

  void data(const OpenedConnection&, bool from_client, std::uint64_t offset, Bytes, Stamp now) override;
  void close(const OpenedConnection&, Stamp) override;

 private:
  struct File {
    int fd = -1;  ///< -1: not open now
    std::string waiting;
    std::string path;  ///< Where it is written. Empty before the first write.
    std::list<std::uint64_t>::iterator place;  ///< in open_, while it is
  };
  void write(std::uint64_t key, File&);
  void close_file(File&);
  void fail(const std::string& name, int why);
  [[nodiscard]] std::string begin_file(std::uint64_t key);

  std::string folder_;
  std::string staging_;                ///< The hidden folder, while it exists.
  std::vector<std::uint64_t> staged_;  ///< The keys of its files.
  Diagnostics& diagnostics_;
  std::unordered_map<std::uint64_t, File> files_;  ///< by conversation * 2, + 1 for the server
  std::list<std::uint64_t> open_;                  ///< the one used last in front
  int close_error_ = 0;
  bool failed_ = false, made_folder_ = false, would_replace_ = false;
};

}  // namespace kparse::cli
