// SPDX-License-Identifier: MIT
// Open files. They are binary, and other programs do not inherit them. A function that fails returns -1, false or
// null, and sets errno.
#pragma once

#include <cstdint>
#include <cstdio>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "platform/files.h"

namespace kparse::platform {

inline constexpr int standard_input = 0, standard_output = 1, standard_error = 2;

/// Without `waits`, it does not wait for the writer of a named pipe. Call wait_for_input() before each read() then.
[[nodiscard]] int open_for_reading(const std::string& path, bool waits = true);

/// All but the first create a missing file, which only its owner can read. The first two keep the content.
enum class Writing : std::uint8_t { existing, create, truncate, append };
[[nodiscard]] int open_for_writing(const std::string& path, Writing how);

/// A private file with a new, hidden name in `folder`. `path` is set only if it was created.
[[nodiscard]] int create_temporary_file(const std::string& folder, std::string& path);
/// A file for reading and writing that vanishes when it is closed. See descriptor_name().
[[nodiscard]] int create_nameless_file(const std::string& folder);
/// The same in memory, where the system has that, and otherwise in temporary_folder().
[[nodiscard]] int create_memory_file();

bool close(int descriptor) noexcept;

/// Owns a descriptor, or -1.
class File {
 public:
  explicit File(int descriptor = -1) noexcept : descriptor_(descriptor) {}
  File(File&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
  File& operator=(File other) noexcept {
    std::swap(descriptor_, other.descriptor_);
    return *this;
  }
  ~File() {
    if (descriptor_ >= 0) close(descriptor_);
  }

  explicit operator bool() const noexcept { return descriptor_ >= 0; }
  [[nodiscard]] int get() const noexcept { return descriptor_; }

 private:
  int descriptor_;
};

/// Makes `target` refer to the file of `source`.
[[nodiscard]] bool redirect(int source, int target) noexcept;

/// Returns 0 at the end. An interrupt can make it fail with EINTR.
[[nodiscard]] std::int64_t read(int descriptor, void* to, std::size_t room) noexcept;
/// Of a regular file. On Windows, this and write_at() move its position.
[[nodiscard]] std::int64_t read_at(int descriptor, void* to, std::size_t room, std::uint64_t offset) noexcept;
/// The next bytes of a regular file or a pipe, which stay in it. It does not wait, and on macOS sees nothing in a pipe.
[[nodiscard]] std::size_t peek(int descriptor, std::span<std::uint8_t> to);
/// Whether read() would return now. It gives up early after an interrupt.
[[nodiscard]] bool wait_for_input(int descriptor, int milliseconds) noexcept;

/// Writes all of it. errno is EPIPE if the reader has gone. Text for a terminal is UTF-8.
bool write(int descriptor, std::string_view bytes) noexcept;
[[nodiscard]] bool write_at(int descriptor, std::string_view bytes, std::uint64_t offset) noexcept;
[[nodiscard]] bool make_empty(int descriptor) noexcept;
[[nodiscard]] bool flush_to_disk(int descriptor) noexcept;

[[nodiscard]] bool is_terminal(int descriptor) noexcept;
/// Whether the process was started with this descriptor open for writing.
[[nodiscard]] bool is_inherited_for_writing(int descriptor) noexcept;

/// Gives an existing file the content of another. Unlike rename_file(), it keeps the owner, but is not one step.
[[nodiscard]] inline bool overwrite_file(const std::string& from, const std::string& to) {
  const File source(open_for_reading(from));
  const File target(source ? open_for_writing(to, Writing::existing) : -1);
  if (!target || !make_empty(target.get())) return false;
  std::string block(std::size_t{1} << 16U, '\0');
  for (;;) {
    const std::int64_t size = read(source.get(), block.data(), block.size());
    if (size <= 0) return size == 0 && flush_to_disk(target.get());
    if (!write(target.get(), {block.data(), static_cast<std::size_t>(size)})) return false;
  }
}

struct CloseStream {
  void operator()(std::FILE* file) const noexcept {
    if (file != stdin) (void)std::fclose(file);
  }
};
using InputStream = std::unique_ptr<std::FILE, CloseStream>;

/// A regular file is read from its start, also if the name is that of a descriptor.
[[nodiscard]] InputStream open_stream(const std::string& path);
/// As POSIX's getline(). The caller frees `buffer` with std::free().
[[nodiscard]] std::int64_t read_line(std::FILE* file, char*& buffer, std::size_t& capacity) noexcept;

}  // namespace kparse::platform
