// SPDX-License-Identifier: MIT
#include "analysis/pipeline/key_log_file.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

namespace kparse::analysis {
namespace {
constexpr std::size_t tail_size = 256;  // more than a line, so it includes a client random
constexpr int signal_check_ms = 100;
}  // namespace

KeyLogFile::KeyLogFile(std::string path, KeyLog& log, KeyLogParser::OnBrokenLine on_broken_line,
                       const std::atomic<bool>* stop)
    : path_(std::move(path)), parser_(log, std::move(on_broken_line)), stop_(stop) {}

KeyLogFile::~KeyLogFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void KeyLogFile::read_first(std::optional<std::chrono::milliseconds> pipe_time_limit) {
  using Clock = std::chrono::steady_clock;
  if (!open()) return;
  auto deadline = Clock::time_point::max();
  while (!at_end_ && !stop_requested() && Clock::now() < deadline) {
    // Until a FIFO has had a writer, read() reports its end but poll() waits.
    pollfd input{.fd = descriptor_, .events = POLLIN, .revents = 0};
    if (::poll(&input, 1, signal_check_ms) <= 0) continue;
    if (read_available() && pipe_time_limit) deadline = std::min(deadline, Clock::now() + *pipe_time_limit);
  }
}

bool KeyLogFile::read_more() {
  bool any = descriptor_ >= 0 && read_available();  // a file that was renamed may have grown before that
  if (regular_ && open_new_file()) any = read_available() || any;
  return any;
}

void KeyLogFile::finish() { parser_.finish(); }

bool KeyLogFile::open() {
  const int descriptor = ::open(path_.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
  struct stat status {};
  if (descriptor < 0 || ::fstat(descriptor, &status) != 0) {
    if (descriptor_ < 0) error_ = std::strerror(errno);
    if (descriptor >= 0) ::close(descriptor);
    return false;
  }
  if (descriptor_ >= 0) ::close(descriptor_);
  descriptor_ = descriptor;
  device_ = status.st_dev;
  inode_ = status.st_ino;
  regular_ = S_ISREG(status.st_mode);
  error_.clear();
  return true;
}

/// Opens only regular files: opening or reading a pipe or a device would affect whoever else uses it.
bool KeyLogFile::open_new_file() {
  struct stat status {};
  const bool exists = ::stat(path_.c_str(), &status) == 0;
  if (!exists || !S_ISREG(status.st_mode)) {
    if (descriptor_ < 0) error_ = exists ? "it is not a regular file" : std::strerror(errno);
    return false;
  }
  const bool same = descriptor_ >= 0 && status.st_dev == device_ && status.st_ino == inode_;
  return !same && open();
}

/// Whether the file still has the bytes that were parsed last, in the same place. Its size cannot show that: a
/// truncated file may have grown again.
bool KeyLogFile::continues() const {
  std::array<char, tail_size> found{};
  const auto size = static_cast<ssize_t>(tail_.size());
  return ::pread(descriptor_, found.data(), tail_.size(), offset_ - size) == size &&
         std::equal(tail_.begin(), tail_.end(), found.begin());
}

bool KeyLogFile::read_available() {
  if (regular_ && !continues()) {
    parser_.finish();
    offset_ = 0;
    tail_.clear();
  }
  const off_t before = offset_;
  std::array<char, 16U << 10> block;
  while (!stop_requested()) {
    const ssize_t size = regular_ ? ::pread(descriptor_, block.data(), block.size(), offset_)
                                  : ::read(descriptor_, block.data(), block.size());
    if (size < 0 && errno == EINTR) continue;
    at_end_ = size == 0 || (size < 0 && errno != EAGAIN);
    if (size < 0 && at_end_) error_ = std::strerror(errno);
    if (size <= 0) break;
    const std::string_view piece(block.data(), static_cast<std::size_t>(size));
    parser_.add(piece);
    offset_ += size;
    tail_ += piece.substr(piece.size() - std::min(piece.size(), tail_size));
    tail_.erase(0, tail_.size() - std::min(tail_.size(), tail_size));
  }
  if (offset_ == before) return false;
  empty_ = false;
  parser_.try_last_line();
  return true;
}

}  // namespace kparse::analysis
