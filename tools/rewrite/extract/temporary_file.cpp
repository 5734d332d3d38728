// SPDX-License-Identifier: MIT
#include "rewrite/extract/temporary_file.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/support/url.h"

namespace kparse::cli {
namespace {

constexpr std::size_t cache_page_size = 8U << 10, cached_pages = 512;

}  // namespace

TemporaryFile::TemporaryFile() : pages_(cached_pages) {
  const char* const named = std::getenv("TMPDIR");  // NOLINT(concurrency-mt-unsafe): nothing changes the environment
  folder_ = named != nullptr && *named != '\0' ? named : "/tmp";
  std::string name = folder_ + "/kparse-XXXXXX";
  fd_ = ::mkstemp(name.data());
  if (fd_ < 0 || ::unlink(name.c_str()) != 0) fail();
}

TemporaryFile::~TemporaryFile() {
  if (fd_ >= 0) ::close(fd_);
}

void TemporaryFile::fail() {
  const std::string reason = std::strerror(errno);
  if (error_.empty())
    error_ = "cannot use a temporary file in " + url::shown_argument(folder_) + ": " + reason +
             ". Set TMPDIR to another folder";
}

void TemporaryFile::write_out(Page& page) {
  if (!page.dirty) return;
  page.dirty = false;
  const auto size = static_cast<std::size_t>(std::min<std::uint64_t>(cache_page_size, size_ - page.start));
  for (std::size_t done = 0; done < size && error_.empty();) {
    const ssize_t n = ::pwrite(fd_, page.bytes.data() + done, size - done, static_cast<off_t>(page.start + done));
    if (n <= 0) return fail();
    done += static_cast<std::size_t>(n);
  }
}

TemporaryFile::Page& TemporaryFile::page_of(std::uint64_t at) {
  Page& page = pages_[at / cache_page_size % cached_pages];
  const std::uint64_t start = at - at % cache_page_size;
  if (page.start == start) return page;
  write_out(page);
  page.start = start;
  page.bytes.assign(cache_page_size, 0);
  if (start < size_ && ::pread(fd_, page.bytes.data(), cache_page_size, static_cast<off_t>(start)) < 0) fail();
  return page;
}

void TemporaryFile::write(std::uint64_t at, Bytes bytes) {
  while (!bytes.empty()) {
    Page& page = page_of(at);
    const auto from = static_cast<std::size_t>(at - page.start);
    const std::size_t n = std::min(bytes.size(), cache_page_size - from);
    std::memcpy(page.bytes.data() + from, bytes.data(), n);
    page.dirty = true;
    bytes = bytes.subspan(n);
    at += n;
    size_ = std::max(size_, at);
  }
}

void TemporaryFile::read(std::uint64_t at, std::span<std::uint8_t> to) {
  for (std::span<std::uint8_t> rest = to; !rest.empty();) {
    const Page& page = page_of(at);
    const auto from = static_cast<std::size_t>(at - page.start);
    const std::size_t n = std::min(rest.size(), cache_page_size - from);
    std::memcpy(rest.data(), page.bytes.data() + from, n);
    rest = rest.subspan(n);
    at += n;
  }
  if (!error_.empty()) std::ranges::fill(to, 0);
}

std::string TemporaryFile::flush() {
  for (Page& page : pages_) write_out(page);
  return "/dev/fd/" + std::to_string(fd_);
}

}  // namespace kparse::cli
