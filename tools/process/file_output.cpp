// SPDX-License-Identifier: MIT
#include "process/file_output.h"

#include <cerrno>

#include "platform/descriptors.h"
#include "process/diagnostics.h"

namespace kparse::cli {
namespace {

/// A colon would name a hidden stream of another file, and Windows 10 takes "aux.txt" for the device AUX.
bool is_misread_by_windows(const std::string& path) {
  const std::string full = platform::absolute_path(path);
  if (full.starts_with(R"(\\.\)") && platform::extension(full).empty()) return !platform::extension(path).empty();
  return platform::file_name(path).find_first_of(R"(<>:"|?*)") != std::string_view::npos;
}

}  // namespace

FileOutput::FileOutput(Diagnostics& diagnostics) : diagnostics_(diagnostics) { reset(false); }

FileOutput::~FileOutput() { discard(); }

bool FileOutput::open(const std::string& path, bool in_place) {
  reset(true);
  path_ = path == "-" ? "" : path;
  if (const std::optional<int> descriptor =
          path_.empty() ? platform::standard_output : platform::named_descriptor(path)) {
    is_inherited_ = true;
    if (path_.empty() || platform::is_inherited_for_writing(*descriptor)) fd_ = *descriptor;
    return opened("cannot be opened for writing");
  }
  if (platform::is_windows && is_misread_by_windows(path)) {
    errno = EILSEQ;
    return opened("cannot be created");
  }
  const platform::FileStatus former = platform::status_of(path);
  is_new_ = former.kind == platform::FileKind::none;
  // Such as a loop, or a link that the system does not let this user follow.
  if (const int error = errno; is_new_ && error != ENOENT && platform::is_link(path)) {
    errno = error;
    return opened("cannot be created");
  }
  is_regular_ = is_new_ || former.kind == platform::FileKind::regular;
  would_replace_ = is_regular_ && former.size > 0;
  // Both ways create a private file, since only later is it known whether it holds secrets.
  if (in_place || !is_regular_) {
    fd_ = platform::open_for_writing(path, in_place ? platform::Writing::create : platform::Writing::existing);
    has_former_content_ = is_regular_ && !is_new_;
    return opened("cannot be opened for writing");
  }
  target_ = platform::real_path(path);
  if (platform::is_link(target_)) {
    errno = ENOENT;
    return opened("cannot be created");
  }
  fd_ = platform::create_temporary_file(platform::parent_of(target_), temporary_);
  return opened("cannot be created");
}

bool FileOutput::opened(const char* otherwise) {
  state_ = State::open;
  if (fd_ < 0) fail(otherwise, errno);
  return fd_ >= 0;
}

void FileOutput::set_readers(platform::Readers readers) {
  if (state_ != State::open || !is_regular_) return;
  const std::optional<platform::Readers> before = std::exchange(readers_, readers & readers_.value_or(readers));
  // A live capture has by then dropped the right to change the file.
  if (before == readers_) return;
  if (!before && (is_new_ || !temporary_.empty())) {
    can_rename_ = platform::grant_permissions(fd_, target_, readers);
  } else if (!platform::restrict_permissions(fd_, readers_.value())) {
    fail("cannot be made private", errno);
  } else if (readers.are_restricted()) {
    can_rename_ = true;  // A copy would have the permissions of the former file.
  }
}

std::string FileOutput::name_for_reading() const { return temporary_.empty() ? "" : platform::descriptor_name(fd_); }

bool FileOutput::is_empty() {
  flush();
  return !has_text_;
}

void FileOutput::drop_former_content() {
  if (std::exchange(has_former_content_, false) && !platform::make_empty(fd_)) fail("cannot be written", errno);
}

bool FileOutput::deliver(std::string_view text) {
  if (string_ != nullptr) {
    string_->append(text);
    return true;
  }
  if (text.empty()) return state_ == State::open || stays_wanted_;
  has_text_ = true;
  drop_former_content();
  if (std::exchange(may_page_, false) && is_terminal()) {
    diagnostics_.hold();
    pager_fd_ = pager_.start_for(text);
    if (pager_fd_ < 0) diagnostics_.release();
  }
  if (state_ == State::open && !platform::write(pager_fd_ >= 0 ? pager_fd_ : fd_, text)) {
    if (errno == EPIPE) {
      state_ = State::pipe_closed;
    } else {
      fail("cannot be written", errno);
    }
  }
  return state_ == State::open || stays_wanted_;
}

bool FileOutput::is_terminal() const noexcept { return fd_ >= 0 && path_.empty() && platform::is_terminal(fd_); }

void FileOutput::fail(const char* what, int error_number) {
  state_ = State::failed;
  reset(false);
  diagnostics_.error(path_.empty() ? "standard output" : path_,
                     format_text("{}: {}", what, platform::error_text(error_number)));
}

bool FileOutput::commit() {
  if (state_ == State::closed) return true;
  if (!readers_) set_readers({});
  if (state_ == State::open) drop_former_content();
  if (state_ == State::open) flush();
  if (!temporary_.empty() && state_ == State::open) {
    // Some file systems say only now that there is no space.
    if (!platform::flush_to_disk(fd_)) fail("cannot be written", errno);
    if (!platform::close(fd_) && state_ == State::open) fail("cannot be written", errno);
    fd_ = -1;
    const auto put_in_place = can_rename_ ? platform::rename_file : platform::overwrite_file;
    if (state_ == State::open && !put_in_place(temporary_, target_)) fail("cannot be put in place", errno);
    if (state_ == State::open && can_rename_) temporary_.clear();
  }
  const bool good = state_ == State::open || state_ == State::pipe_closed;
  if (good) is_new_ = false;
  discard();
  return good;
}

void FileOutput::discard() noexcept {
  if (state_ == State::open && is_inherited_) flush();
  reset(false);
  if (std::exchange(pager_fd_, -1) >= 0) {
    pager_.finish();
    diagnostics_.release();
  }
  // A file that was created in place, and never got a result.
  if (new_file() >= 0 && temporary_.empty() && !has_text_ && !platform::is_link(path_)) platform::remove_path(path_);
  if (fd_ >= 0 && !is_inherited_) platform::close(fd_);
  fd_ = -1;
  if (!temporary_.empty()) platform::remove_path(temporary_);
  temporary_.clear();
  if (state_ == State::open || state_ == State::pipe_closed) state_ = State::closed;
}

}  // namespace kparse::cli
