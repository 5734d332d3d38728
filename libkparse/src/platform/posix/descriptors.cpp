// SPDX-License-Identifier: MIT
#include "platform/descriptors.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

namespace kparse::platform {
namespace {

std::int64_t peek_into_pipe([[maybe_unused]] int descriptor, [[maybe_unused]] std::span<std::uint8_t> to) noexcept {
#ifdef __linux__
  std::array<int, 2> copy{};
  if (::pipe2(copy.data(), O_CLOEXEC) != 0) return 0;
  std::int64_t size = ::tee(descriptor, copy[1], to.size(), SPLICE_F_NONBLOCK);
  if (size > 0) size = read(copy[0], to.data(), to.size());
  for (const int end : copy) close(end);
  return size;
#else
  return 0;
#endif
}

}  // namespace

int open_for_reading(const std::string& path, bool waits) {
  return ::open(path.c_str(), O_RDONLY | O_NOCTTY | O_CLOEXEC | (waits ? 0 : O_NONBLOCK));
}

int open_for_writing(const std::string& path, Writing how) {
  const int flags = (how != Writing::existing ? O_CREAT : 0) | (how == Writing::truncate ? O_TRUNC : 0) |
                    (how == Writing::append ? O_APPEND : 0);
  return ::open(path.c_str(), O_WRONLY | O_CLOEXEC | flags, 0600);
}

int create_temporary_file(const std::string& folder, std::string& path) {
  std::string name = join(folder, ".kparse-XXXXXX");
  const int descriptor = ::mkostemp(name.data(), O_CLOEXEC);
  if (descriptor >= 0) path = std::move(name);
  return descriptor;
}

int create_nameless_file(const std::string& folder) {
  std::string path;
  const int descriptor = create_temporary_file(folder, path);
  if (descriptor >= 0) remove_path(path);
  return descriptor;
}

int create_memory_file() {
#ifdef KPARSE_NO_MEMFD_CREATE
  return create_nameless_file(temporary_folder());
#else
  return ::memfd_create("kparse", MFD_CLOEXEC);
#endif
}

bool close(int descriptor) noexcept { return ::close(descriptor) == 0; }

bool redirect(int source, int target) noexcept { return ::dup2(source, target) >= 0; }

std::int64_t read(int descriptor, void* to, std::size_t room) noexcept { return ::read(descriptor, to, room); }

std::int64_t read_at(int descriptor, void* to, std::size_t room, std::uint64_t offset) noexcept {
  return ::pread(descriptor, to, room, static_cast<off_t>(offset));
}

std::size_t peek(int descriptor, std::span<std::uint8_t> to) {
  const std::int64_t size = status_of(descriptor).kind == FileKind::regular
                                ? read_at(descriptor, to.data(), to.size(), ::lseek(descriptor, 0, SEEK_CUR))
                                : peek_into_pipe(descriptor, to);
  return std::max<std::int64_t>(size, 0);
}

bool wait_for_input(int descriptor, int milliseconds) noexcept {
#ifdef __APPLE__
  // There, poll() does not work on devices.
  if (descriptor >= 0 && descriptor < FD_SETSIZE) {
    fd_set set{};
    FD_SET(descriptor, &set);
    timeval limit{.tv_sec = milliseconds / 1000, .tv_usec = milliseconds % 1000 * 1000};
    const int ready = ::select(descriptor + 1, &set, nullptr, nullptr, &limit);
    return ready > 0 || (ready < 0 && errno != EINTR);
  }
#endif
  pollfd input{.fd = descriptor, .events = POLLIN, .revents = 0};
  const int ready = ::poll(&input, 1, milliseconds);
  return ready > 0 || (ready < 0 && errno != EINTR);
}

bool write(int descriptor, std::string_view bytes) noexcept {
  constexpr std::size_t most = 1 << 30;  // macOS refuses more than INT_MAX.
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), std::min(bytes.size(), most));
    if (written >= 0) {
      bytes.remove_prefix(written);
    } else if (errno == EAGAIN) {  // Another process that shares the stream has made it non-blocking.
      pollfd output{.fd = descriptor, .events = POLLOUT, .revents = 0};
      ::poll(&output, 1, -1);
    } else if (errno != EINTR) {
      return false;
    }
  }
  return true;
}

bool write_at(int descriptor, std::string_view bytes, std::uint64_t offset) noexcept {
  while (!bytes.empty()) {
    const ssize_t written = ::pwrite(descriptor, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (written <= 0) return false;
    bytes.remove_prefix(written);
    offset += written;
  }
  return true;
}

bool make_empty(int descriptor) noexcept { return ::ftruncate(descriptor, 0) == 0; }

bool flush_to_disk(int descriptor) noexcept { return ::fsync(descriptor) == 0 || errno == EINVAL; }

bool is_terminal(int descriptor) noexcept { return ::isatty(descriptor) == 1; }

bool is_inherited_for_writing(int descriptor) noexcept {
  // What kparse opens itself has FD_CLOEXEC, which no inherited descriptor can have.
  const bool usable = ::fcntl(descriptor, F_GETFD) == 0 && (::fcntl(descriptor, F_GETFL) & O_ACCMODE) != O_RDONLY;
  if (!usable) errno = EBADF;
  return usable;
}

InputStream open_stream(const std::string& path) {
  InputStream stream(std::fopen(path.c_str(), "rbe"));
  // Outside Linux, all who open /dev/fd/N share one position.
  if (stream) ::lseek(fileno(stream.get()), 0, SEEK_SET);
  return stream;
}

std::int64_t read_line(std::FILE* file, char*& buffer, std::size_t& capacity) noexcept {
  return ::getline(&buffer, &capacity, file);
}

}  // namespace kparse::platform
