// SPDX-License-Identifier: MIT
#include "rewrite/decrypt/stream_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "process/diagnostics.h"

namespace kparse::cli {
namespace {

constexpr std::size_t most_open = 64, most_waiting = 64u << 10;

std::string stream_name(const std::string& folder, std::uint64_t key) {
  return fmt::format("{}/{}-{}.bin", folder, key / 2, key % 2 == 0 ? "client" : "server");
}

}  // namespace

StreamFiles::~StreamFiles() { discard(); }

void StreamFiles::fail(const std::string& name, int why) {
  if (!failed_) diagnostics_.error(name, fmt::format("can't be written: {}", std::strerror(why)));
  failed_ = true;
}

bool StreamFiles::open(bool in_place) {
  std::error_code error;
  made_folder_ = !std::filesystem::exists(folder_, error);
  std::filesystem::create_directories(folder_, error);
  if (error || !std::filesystem::is_directory(folder_, error)) {
    diagnostics_.error(folder_,
                       fmt::format("is no folder to write to{}{}", error ? ": " : "", error ? error.message() : ""));
    return false;
  }
  if (made_folder_) ::chmod(folder_.c_str(), 0700);
  if (in_place) return true;
  std::string staging = folder_ + "/.kparse-XXXXXX";
  if (::mkdtemp(staging.data()) == nullptr) fail(folder_, errno);
  if (!failed_) staging_ = std::move(staging);
  return !failed_;
}

std::string StreamFiles::begin_file(std::uint64_t key) {
  std::string name = stream_name(folder_, key);
  struct stat former {};
  const bool exists = ::lstat(name.c_str(), &former) == 0;
  if (staging_.empty() || (exists && !S_ISREG(former.st_mode))) return name;  // Such as a named pipe.
  would_replace_ = would_replace_ || (exists && former.st_size > 0);
  staged_.push_back(key);
  return stream_name(staging_, key);
}

bool StreamFiles::commit() {
  if (close_error_ != 0) fail(folder_, close_error_);
  for (std::size_t i = 0; i < staged_.size() && !failed_; ++i) {
    const std::string from = stream_name(staging_, staged_[i]), to = stream_name(folder_, staged_[i]);
    if (struct stat former {}; ::stat(to.c_str(), &former) == 0) ::chmod(from.c_str(), former.st_mode & 07777);
    if (::rename(from.c_str(), to.c_str()) != 0) fail(to, errno);
  }
  if (!failed_) made_folder_ = false;
  discard();
  return !failed_;
}

void StreamFiles::discard() noexcept {
  for (auto& [key, file] : files_) close_file(file);
  staged_.clear();
  try {
    if (std::error_code ignored; !staging_.empty()) std::filesystem::remove_all(std::exchange(staging_, {}), ignored);
  } catch (const std::bad_alloc&) {  // The hidden folder stays, and is private.
  }
  if (std::exchange(made_folder_, false)) ::rmdir(folder_.c_str());
}

void StreamFiles::close_file(File& f) {
  if (f.fd < 0) return;
  if (::close(f.fd) != 0) close_error_ = errno;  // Some file systems say only now that there is no space.
  f.fd = -1;
  open_.erase(f.place);
}

void StreamFiles::write(std::uint64_t key, File& f) {
  const std::string name = stream_name(folder_, key);
  const bool begins = f.path.empty();
  if (begins) f.path = begin_file(key);
  if (f.fd >= 0) {
    open_.splice(open_.begin(), open_, f.place);
  } else {
    if (open_.size() >= most_open) close_file(files_[open_.back()]);
    f.fd = ::open(f.path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | (begins ? O_TRUNC : O_APPEND), 0600);
    if (f.fd < 0) {
      fail(name, errno);
    } else {
      open_.push_front(key);
      f.place = open_.begin();
    }
  }
  for (std::size_t at = 0; f.fd >= 0 && at < f.waiting.size();) {
    const ssize_t n = ::write(f.fd, f.waiting.data() + at, f.waiting.size() - at);
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) {
      fail(name, errno);
      break;
    }
    at += static_cast<std::size_t>(n);
  }
  f.waiting.clear();
}

void StreamFiles::data(const OpenedConnection& c, bool from_client, std::uint64_t, Bytes b, Stamp) {
  const std::uint64_t key = c.number * 2 + (from_client ? 0 : 1);
  File& f = files_[key];
  f.waiting += text(b);
  if (f.waiting.size() >= most_waiting) write(key, f);
}

void StreamFiles::close(const OpenedConnection& c, Stamp) {
  for (const std::uint64_t key : {c.number * 2, c.number * 2 + 1}) {
    const auto found = files_.find(key);
    if (found == files_.end()) continue;
    if (!found->second.waiting.empty()) write(key, found->second);
    close_file(found->second);
    files_.erase(found);
  }
}

}  // namespace kparse::cli
