// SPDX-License-Identifier: MIT
// Files that the caller reads.
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <shared_mutex>

#include "capture/file/virtual_file.h"
#include "kparse/c.h"

namespace kparse::c {

/// The library may hold it for longer than the caller holds its kparse_file.
class CallersReader {
 public:
  CallersReader(kparse_read_at function, void* context) noexcept : function_(function), context_(context) {}

  std::int64_t read(std::uint64_t offset, std::uint8_t* to, std::size_t room) {
    const std::shared_lock lock(mutex_);
    const std::int64_t count = function_ != nullptr ? function_(context_, offset, to, room) : -1;
    return count < 0 || static_cast<std::uint64_t>(count) > room ? -1 : count;
  }
  void close() {
    const std::lock_guard lock(mutex_);
    function_ = nullptr;
  }

 private:
  std::shared_mutex mutex_;
  kparse_read_at function_;
  void* context_;
};

}  // namespace kparse::c

using kparse::c::CallersReader;

struct kparse_file {
  std::shared_ptr<CallersReader> reader;
  kparse::capture::VirtualPath path;
};

kparse_file* kparse_file_new(uint64_t size, kparse_read_at read, void* context) try {
  if (read == nullptr) return nullptr;
  const auto reader = std::make_shared<CallersReader>(read, context);
  return new kparse_file{reader, kparse::capture::VirtualPath({size, std::bind_front(&CallersReader::read, reader)})};
} catch (const std::exception&) {
  return nullptr;
}

const char* kparse_file_path(const kparse_file* file) { return file != nullptr ? file->path.text().c_str() : ""; }

void kparse_file_free(kparse_file* file) {
  if (file != nullptr) file->reader->close();
  delete file;
}
