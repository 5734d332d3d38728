// SPDX-License-Identifier: MIT
#include "rewrite/decrypt/stream_files.h"

#include <cerrno>
#include <utility>

#include "base/support/format.h"
#include "platform/descriptors.h"
#include "process/diagnostics.h"

namespace kparse::cli {
namespace {

constexpr std::size_t most_open = 64, most_waiting = 64u << 10;

std::string stream_name(const std::string& folder, std::uint64_t key) {
  return format_text("{}/{}-{}.bin", folder, key / 2, key % 2 == 0 ? "client" : "server");
}

/// Returns -1, and sets errno, if that fails. A file that cannot be made private keeps its content.
int open_private_and_empty(const std::string& path) {
  const int fd = platform::open_for_writing(path, platform::Writing::create);
  if (fd < 0 || platform::status_of(fd).kind != platform::FileKind::regular) return fd;
  if (platform::restrict_permissions(fd, platform::owner_only) && platform::make_empty(fd)) return fd;
  const int error = errno;
  platform::close(fd);
  errno = error;
  return -1;
}

}  // namespace

StreamFiles::~StreamFiles() { discard(); }

void StreamFiles::fail(const std::string& name, int why) {
  if (!failed_) diagnostics_.error(name, format_text("can't be written: {}", platform::error_text(why)));
  failed_ = true;
}

bool StreamFiles::open(bool in_place) {
  made_folder_ = !platform::exists(folder_) && !platform::is_link(folder_);
  if (!platform::create_private_folders(folder_)) {
    diagnostics_.error(folder_, "is no folder to write to: " + platform::error_text());
    return false;
  }
  if (in_place) return true;
  staging_ = platform::create_temporary_folder(folder_);
  if (staging_.empty()) fail(folder_, errno);
  return !failed_;
}

std::string StreamFiles::begin_file(std::uint64_t key) {
  std::string name = stream_name(folder_, key);
  const platform::FileStatus former = platform::status_of(name);
  const bool replaceable = former.kind == platform::FileKind::none || former.kind == platform::FileKind::regular;
  if (staging_.empty() || !replaceable || platform::is_link(name)) return name;  // Such as a named pipe.
  would_replace_ = would_replace_ || former.size > 0;
  staged_.push_back(key);
  return stream_name(staging_, key);
}

bool StreamFiles::commit() {
  if (close_error_ != 0) fail(folder_, close_error_);
  for (std::size_t i = 0; i < staged_.size() && !failed_; ++i) {
    const std::string from = stream_name(staging_, staged_[i]), to = stream_name(folder_, staged_[i]);
    const bool can_rename =
        platform::grant_permissions(platform::File(platform::open_for_reading(from)).get(), to, platform::owner_only);
    if (!(can_rename ? platform::rename_file(from, to) : platform::overwrite_file(from, to))) fail(to, errno);
  }
  if (!failed_) made_folder_ = false;
  discard();
  return !failed_;
}

void StreamFiles::discard() noexcept {
  for (auto& [key, file] : files_) close_file(file);
  try {
    for (const std::uint64_t key : std::exchange(staged_, {})) platform::remove_path(stream_name(staging_, key));
    if (!staging_.empty()) platform::remove_path(std::exchange(staging_, {}));
  } catch (const std::bad_alloc&) {  // The hidden folder stays, and is private.
  }
  if (std::exchange(made_folder_, false)) platform::remove_path(folder_);
}

void StreamFiles::close_file(File& f) {
  if (f.fd < 0) return;
  if (!platform::close(f.fd)) close_error_ = errno;  // Some file systems say only now that there is no space.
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
    f.fd = begins ? open_private_and_empty(f.path) : platform::open_for_writing(f.path, platform::Writing::append);
    if (f.fd < 0) {
      fail(name, errno);
    } else {
      open_.push_front(key);
      f.place = open_.begin();
    }
  }
  if (f.fd >= 0 && !platform::write(f.fd, f.waiting)) fail(name, errno);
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
