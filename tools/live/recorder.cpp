// SPDX-License-Identifier: MIT
#include "live/recorder.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "live/privileges.h"
#include "platform/descriptors.h"
#include "platform/process/permissions.h"

namespace kparse::cli {
namespace {

std::size_t block_size(std::string_view blocks) noexcept {
  std::size_t size = 0;
  for (std::size_t i = 8; i-- > 4;) size = size << 8 | static_cast<std::uint8_t>(blocks[i]);
  return size;
}

/// The size of the whole blocks within the first `room` bytes.
std::size_t whole_blocks(std::string_view blocks, std::uint64_t room) noexcept {
  std::size_t size = 0;
  while (size < blocks.size() && size + block_size(blocks.substr(size)) <= room)
    size += block_size(blocks.substr(size));
  return size;
}

std::uint64_t count_blocks(std::string_view blocks) noexcept {
  std::uint64_t count = 0;
  for (; !blocks.empty(); ++count) blocks.remove_prefix(block_size(blocks));
  return count;
}

}  // namespace

Recorder::Recorder(RecordingOptions options, Diagnostics& diagnostics)
    : options_(std::move(options)), diagnostics_(diagnostics), writer_([this](std::string_view block) {
        if (!queue_.push({block})) ++missing_;
      }) {}

Recorder::~Recorder() {
  queue_.close();
  if (thread_.joinable()) thread_.join();
  for (const File& file : files_)
    if (file.descriptor >= 0) ::close(file.descriptor);
}

bool Recorder::open(std::string header) {
  header_ = std::move(header);
  (void)std::signal(SIGXFSZ, SIG_IGN);  // A file size limit is then an error like a full disk.
  for (std::uint32_t i = 0; i < std::max(options_.files, 1U); ++i) {
    File& file = files_.emplace_back();
    file.path = options_.files == 0 ? options_.path : ring_file(options_.path, i);
    // A pipe is opened again, so that making it non-blocking does not affect the caller.
    const std::optional<int> given =
        platform::is_file(file.path) ? platform::named_descriptor(file.path) : std::nullopt;
    if (given) {
      file.descriptor = platform::is_inherited_for_writing(*given) ? ::fcntl(*given, F_DUPFD_CLOEXEC, 0) : -1;
      if (write_some(file, header_) == header_.size()) continue;
      diagnostics_.error(file.path, "cannot be written: " + error_);
      return false;
    }
    file.descriptor = ::open(file.path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    const bool existed = file.descriptor < 0 && errno == EEXIST;
    if (existed) file.descriptor = ::open(file.path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    struct stat status{};
    if (file.descriptor < 0 || ::fstat(file.descriptor, &status) != 0) {
      diagnostics_.error(file.path, format_text("cannot be created: {}", std::strerror(errno)));
      return false;
    }
    file.regular = S_ISREG(status.st_mode);
    if (file.regular && existed) {
      if (!platform::restrict_permissions(file.descriptor, platform::owner_only)) {
        diagnostics_.error(file.path, format_text("cannot be made private: {}", std::strerror(errno)));
        return false;
      }
      continue;  // It keeps its content until the capture starts, because the command may yet be refused.
    }
    if (file.regular) {
      give_to_invoking_user(file.descriptor);
    } else {
      ::fcntl(file.descriptor, F_SETFL, O_NONBLOCK);
    }
    if (write_some(file, header_) < header_.size()) {
      diagnostics_.error(file.path, "cannot be written: " + error_);
      return false;
    }
  }
  return true;
}

void Recorder::start() {
  files_.front().used = true;
  for (File& file : files_) {
    if (file.size > 0 || broken_) continue;
    truncate(file, 0);
    broken_ = broken_ || write_some(file, header_) < header_.size();
  }
  thread_ = std::thread([this] { run(); });
}

void Recorder::add(const capture::Packet& packet, std::string_view comment) {
  writer_.packet(0, packet.stamp.time_ns, {packet.data}, packet.wire_length, comment);
}

void Recorder::run() {
  for (std::string blocks; queue_.take(blocks);) {
    const bool had_error = !error_.empty();
    write_blocks(blocks);
    if (!had_error && !error_.empty())
      diagnostics_.error(files_[current_].path, format_text("cannot be written: {}. Packets are not recorded", error_));
  }
}

void Recorder::write_blocks(std::string_view blocks) {
  while (!blocks.empty() && !broken_) {
    File& file = files_[current_];
    std::size_t size = blocks.size();
    if (options_.files > 0) size = whole_blocks(blocks, options_.file_bytes - std::min(options_.file_bytes, file.size));
    if (size == 0 && file.size > header_.size()) {
      current_ = (current_ + 1) % files_.size();
      files_[current_].used = true;
      truncate(files_[current_], header_.size());
      continue;
    }
    if (size == 0) size = block_size(blocks);
    const std::size_t written = write_some(file, blocks.substr(0, size));
    const std::size_t kept = written == size ? size : whole_blocks(blocks, written);
    blocks.remove_prefix(kept);
    if (written == size) continue;
    truncate(file, file.size - (written - kept));
    break;
  }
  missing_ += count_blocks(blocks);
}

void Recorder::truncate(File& file, std::uint64_t size) {
  const auto offset = static_cast<off_t>(size);
  broken_ =
      !file.regular || ::ftruncate(file.descriptor, offset) != 0 || ::lseek(file.descriptor, offset, SEEK_SET) < 0;
  if (broken_ && error_.empty()) error_ = std::strerror(errno);
  file.size = size;
}

std::size_t Recorder::write_some(File& file, std::string_view bytes) {
  constexpr int patience_ms = 2000;  // for a pipe's reader, once the capture has ended
  std::size_t done = 0;
  while (done < bytes.size()) {
    const ssize_t written = ::write(file.descriptor, bytes.data() + done, bytes.size() - done);
    if (written >= 0) {
      done += static_cast<std::size_t>(written);
    } else if (errno == EAGAIN) {
      pollfd output{.fd = file.descriptor, .events = POLLOUT, .revents = 0};
      if (::poll(&output, 1, patience_ms) != 0 || !queue_.closed()) continue;
      error_ = "its reader has stopped reading";
      break;
    } else if (errno != EINTR) {
      error_ = std::strerror(errno);
      break;
    }
  }
  file.size += done;
  return done;
}

bool Recorder::finish() {
  queue_.close();
  if (thread_.joinable()) thread_.join();
  for (File& file : files_) {
    // Some file systems report a full disk only now.
    if (::close(std::exchange(file.descriptor, -1)) != 0) error_ = std::strerror(errno);
    // If the unprivileged user cannot delete an unused file of the ring, it remains as an empty capture.
    if (file.regular && !file.used && file.size > 0) ::unlink(file.path.c_str());
  }
  if (missing_ == 0 && error_.empty()) return true;
  diagnostics_.error(options_.path,
                     format_text("{} not recorded: {}", analysis::plural(missing_, "packet was", "packets were"),
                                 error_.empty() ? "writing was too slow" : error_));
  return false;
}

}  // namespace kparse::cli
