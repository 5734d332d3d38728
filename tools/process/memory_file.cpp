// SPDX-License-Identifier: MIT
#include "process/memory_file.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstring>

#include "process/words.h"

namespace kparse::cli {
namespace {

int open_anonymous_file() noexcept {
#ifdef KPARSE_NO_MEMFD_CREATE
  std::FILE* const file = std::tmpfile();
  if (file == nullptr) return -1;
  const int fd = ::fcntl(::fileno(file), F_DUPFD_CLOEXEC, 0);
  (void)std::fclose(file);
  return fd;
#else
  return ::memfd_create("kparse", MFD_CLOEXEC);
#endif
}

/// The descriptor that `name` stands for, or -1.
int descriptor_of(std::string_view name) noexcept {
  if (name == "-" || name == "/dev/stdin") return STDIN_FILENO;
  int fd = -1;
  if (take_prefix(name, "/dev/fd/") || take_prefix(name, "/proc/self/fd/"))
    std::from_chars(name.data(), name.data() + name.size(), fd);
  return fd;
}

std::string copy_pipe(int from, MemoryFile& to) {
  char block[65536];
  for (ssize_t size = 0; to.whole() && (size = ::read(from, block, sizeof block)) != 0;) {
    if (size < 0 && errno == EINTR) break;  // Ctrl-C ends the input, as it does for any pipe.
    if (size < 0) return std::strerror(errno);
    to.write({block, static_cast<std::size_t>(size)});
  }
  return to.whole()
             ? ""
             : "this pipe has to be read twice, and is too large to keep in memory (the limit is 1 GiB). Save it "
               "to a file";
}

}  // namespace

MemoryFile::MemoryFile(std::uint64_t limit) noexcept : fd_(open_anonymous_file()), room_(limit), whole_(fd_ >= 0) {}

MemoryFile::~MemoryFile() {
  if (fd_ >= 0) ::close(fd_);
}

void MemoryFile::write(std::string_view text) noexcept {
  whole_ = whole_ && text.size() <= room_;
  while (whole_ && !text.empty()) {
    const ssize_t written = ::write(fd_, text.data(), text.size());
    whole_ = written > 0;
    if (!whole_) return;
    room_ -= static_cast<std::size_t>(written);
    text.remove_prefix(static_cast<std::size_t>(written));
  }
}

std::string MemoryFile::name() const { return "/dev/fd/" + std::to_string(fd_); }

bool is_pipe(const std::string& name) noexcept {
  struct stat info {};
  const int failed = name == "-" ? ::fstat(STDIN_FILENO, &info) : ::stat(name.c_str(), &info);
  return failed == 0 && (S_ISFIFO(info.st_mode) || S_ISSOCK(info.st_mode) || S_ISCHR(info.st_mode));
}

std::string make_rereadable(std::string& name) {
  if (is_pipe(name)) {
    const int known = descriptor_of(name);
    const int fd = known >= 0 ? known : ::open(name.c_str(), O_RDONLY | O_CLOEXEC);
    if (fd < 0) return std::strerror(errno);
    MemoryFile copy(std::uint64_t{1} << 30);
    if (std::string why = copy_pipe(fd, copy); !why.empty()) return why;
    // In the pipe's place, so that messages keep the name that was typed.
    if (::dup2(copy.fd(), fd) < 0) return std::strerror(errno);
    if (known < 0) name = "/dev/fd/" + std::to_string(fd);
  }
  if (name == "-") name = "/dev/stdin";
  return "";
}

}  // namespace kparse::cli
