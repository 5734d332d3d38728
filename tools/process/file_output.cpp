// SPDX-License-Identifier: MIT
#include "process/file_output.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <cstring>

#include "process/diagnostics.h"
#include "process/named_descriptor.h"

namespace kparse::cli {

FileOutput::FileOutput(Diagnostics& diagnostics) : diagnostics_(diagnostics) { reset(false); }

FileOutput::~FileOutput() { discard(); }

bool FileOutput::open(const std::string& path, bool in_place) {
  reset(true);
  path_ = path == "-" ? "" : path;
  if (const std::optional<int> descriptor = path_.empty() ? STDOUT_FILENO : named_descriptor(path)) {
    is_inherited_ = true;
    if (path_.empty() || is_inherited_for_writing(*descriptor)) fd_ = *descriptor;
    return opened("cannot be opened for writing");
  }
  struct stat former {};
  is_new_ = ::stat(path.c_str(), &former) != 0;
  is_regular_ = is_new_ || S_ISREG(former.st_mode);
  would_replace_ = is_regular_ && !is_new_ && former.st_size > 0;
  // Both ways create a file with mode 0600, since only later is it known whether it holds secrets.
  if (in_place || !is_regular_) {
    fd_ = ::open(path.c_str(), O_WRONLY | O_CLOEXEC | (in_place ? O_CREAT : 0), 0600);
    has_former_content_ = is_regular_ && !is_new_;
    return opened("cannot be opened for writing");
  }
  target_ = path;
  if (char resolved[PATH_MAX]; !is_new_ && ::realpath(path.c_str(), resolved) != nullptr) target_ = resolved;
  const auto slash = target_.rfind('/');
  const std::size_t name = slash == std::string::npos ? 0 : slash + 1;
  temporary_ = target_.substr(0, name) + ".kparse-XXXXXX";
  fd_ = ::mkostemp(temporary_.data(), O_CLOEXEC);
  if (fd_ < 0) temporary_.clear();
  if (fd_ >= 0 && !is_new_) ::fchmod(fd_, former.st_mode & 07777);
  return opened("cannot be created");
}

bool FileOutput::opened(const char* otherwise) {
  state_ = State::open;
  if (fd_ < 0) fail(otherwise, errno);
  return fd_ >= 0;
}

void FileOutput::set_mode(bool owner_only) noexcept {
  if (new_file() < 0 || std::exchange(has_mode_, true) || owner_only) return;
  const mode_t mask = ::umask(0);
  ::umask(mask);
  ::fchmod(fd_, 0666 & ~mask);
}

bool FileOutput::is_empty() {
  flush();
  return !has_text_;
}

void FileOutput::drop_former_content() {
  if (std::exchange(has_former_content_, false) && ::ftruncate(fd_, 0) != 0) fail("cannot be written", errno);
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
  const char* data = text.data();
  std::size_t size = text.size();
  while (size > 0 && state_ == State::open) {
    const ssize_t n = ::write(pager_fd_ >= 0 ? pager_fd_ : fd_, data, size);
    if (n >= 0) {
      data += n;
      size -= static_cast<std::size_t>(n);
    } else if (errno == EPIPE) {
      state_ = State::pipe_closed;
    } else if (errno == EAGAIN) {  // Another process that shares the stream has made it non-blocking.
      pollfd stream{fd_, POLLOUT, 0};
      ::poll(&stream, 1, -1);
    } else if (errno != EINTR) {
      fail("cannot be written", errno);
    }
  }
  return state_ == State::open || stays_wanted_;
}

bool FileOutput::is_terminal() const noexcept { return fd_ >= 0 && path_.empty() && ::isatty(fd_) == 1; }

void FileOutput::fail(const char* what, int error_number) {
  state_ = State::failed;
  reset(false);
  diagnostics_.error(path_.empty() ? "standard output" : path_,
                     fmt::format("{}: {}", what, std::strerror(error_number)));
}

bool FileOutput::commit() {
  if (state_ == State::closed) return true;
  set_mode(false);
  if (state_ == State::open) drop_former_content();
  if (state_ == State::open) flush();
  if (!temporary_.empty() && state_ == State::open) {
    // Some file systems say only now that there is no space.
    if (::fsync(fd_) != 0 && errno != EINVAL) fail("cannot be written", errno);
    if (::close(fd_) != 0 && state_ == State::open) fail("cannot be written", errno);
    fd_ = -1;
    if (state_ == State::open && ::rename(temporary_.c_str(), target_.c_str()) != 0)
      fail("cannot be put in place", errno);
    if (state_ == State::open) temporary_.clear();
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
  if (struct stat named{}; new_file() >= 0 && temporary_.empty() && !has_text_ && ::lstat(path_.c_str(), &named) == 0 &&
                           S_ISREG(named.st_mode))
    ::unlink(path_.c_str());
  if (fd_ >= 0 && !is_inherited_) ::close(fd_);
  fd_ = -1;
  if (!temporary_.empty()) ::unlink(temporary_.c_str());
  temporary_.clear();
  if (state_ == State::open || state_ == State::pipe_closed) state_ = State::closed;
}

}  // namespace kparse::cli
