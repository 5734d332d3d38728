// SPDX-License-Identifier: MIT
// Where a command's result goes: standard output, or a file that is written whole or not at all.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/support/format.h"
#include "process/library.h"
#include "platform/process/pager.h"
#include "process/pending_result.h"
#include "kparse/analysis/output.h"

namespace kparse::cli {

class Diagnostics;

/// Buffered; not thread-safe. A file is written beside its name and renamed into place by commit(); what isn't a
/// regular file (/dev/null, a named pipe) is written directly, and so is a descriptor such as /dev/stdout.
///
/// A descriptor is written at its current position. A symbolic link stays a link, and the file that it leads to is
/// written. On Windows, that file must exist.
///
/// platform::grant_permissions() says what remains of the owner and the mode of a file that is replaced. If the user may
/// write another user's file but cannot give files away, the finished result is copied into it, so a full disk at that
/// moment can leave it incomplete. Otherwise the result is a new file, and other hard links keep the old content.
class FileOutput final : public Output, public PendingResult {
 public:
  explicit FileOutput(Diagnostics&);
  /// Discards what was not committed.
  ~FileOutput() override;

  /// "" is standard output. False: it can't be written; the error has been printed.
  /// `in_place`: a file is written under its own name from the start, so that it can be followed while it grows.
  /// Call set_readers() before the first write then.
  [[nodiscard]] bool open(const std::string& path, bool in_place = false);

  /// Appends to `text`, which must outlive this object, in place of a file.
  void open_string(std::string& text) noexcept {
    reset(true);
    string_ = &text;
  }

  template <class... Args>
  void print(FormatString<Args...> format, const Args&... args) {
    write(format_text(format, args...));
  }

  /// Text for a terminal goes through a pager if it is longer than the screen. Call it before the first write.
  void allow_pager() noexcept { may_page_ = true; }
  /// wanted() stays true after a closed pipe or a write error, and further text is discarded.
  void stay_wanted() noexcept { stays_wanted_ = true; }

  /// Is standard output, and that is a terminal.
  [[nodiscard]] bool is_terminal() const noexcept override;
  [[nodiscard]] bool is_paged() const noexcept { return pager_fd_ >= 0; }
  /// The descriptor of a file that did not exist before, or -1.
  [[nodiscard]] int new_file() const noexcept { return is_new_ ? fd_ : -1; }
  /// A name by which this process can read what has been flushed, until commit(). "" for a pipe, a device or a descriptor.
  [[nodiscard]] std::string name_for_reading() const;

  [[nodiscard]] bool can_be_withheld() const noexcept override { return state_ == State::open && is_regular_; }
  [[nodiscard]] bool would_replace() const noexcept override { return would_replace_; }
  [[nodiscard]] bool is_empty() override;
  void set_readers(platform::Readers readers) override;
  /// Flushes, and puts the file in its place. False: it could not be written (the error has been printed).
  /// A closed pipe is no error.
  [[nodiscard]] bool commit() override;
  /// A file keeps its former content. Standard output keeps what was written.
  void discard() noexcept override;

 private:
  enum class State { closed, open, pipe_closed, failed };

  bool deliver(std::string_view) override;
  bool opened(const char* otherwise);
  void drop_former_content();
  void fail(const char* what, int error_number);

  Diagnostics& diagnostics_;
  std::string path_;       ///< as given, for messages
  std::string target_;     ///< what is replaced: path_ with symbolic links followed
  std::string temporary_;  ///< "" when the file is written directly
  int fd_ = -1;
  std::string* string_ = nullptr;
  platform::Pager pager_;
  int pager_fd_ = -1;
  bool may_page_ = false;
  bool has_former_content_ = false;  ///< A file that is written in place keeps it until there is a result.
  bool stays_wanted_ = false;
  bool can_rename_ = true;  ///< False if the temporary file cannot get the owner of the one that it replaces.
  bool is_inherited_ = false;  ///< `fd_` belongs to the caller.
  bool is_regular_ = false, is_new_ = false, would_replace_ = false, has_text_ = false;
  std::optional<platform::Readers> readers_;  ///< Once they have been set.
  State state_ = State::closed;
};

}  // namespace kparse::cli
