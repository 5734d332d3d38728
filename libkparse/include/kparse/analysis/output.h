// SPDX-License-Identifier: MIT
// Where rendered text goes.
#pragma once

#include <cstddef>
#include <cstring>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>

namespace kparse::analysis {

/// A buffer in front of a destination. Derive from it and override deliver(). Not thread-safe.
class Output {
 public:
  Output() noexcept = default;
  Output(const Output&) = delete;
  Output& operator=(const Output&) = delete;
  virtual ~Output() = default;

  /// Throws std::bad_alloc if there is no memory for the buffer.
  void write(std::string_view text) {
    if (text.size() >= large || text.size() >= capacity_ - size_) return write_slowly(text);
    if (!text.empty()) std::memcpy(buffer_.get() + size_, text.data(), text.size());
    size_ += text.size();
  }
  void write(char c) { write(std::string_view(&c, 1)); }
  /// Delivers what is buffered. Every function of the library that returns a Status does this before it returns.
  void flush();

  /// False once deliver() has returned false. Long operations then end early.
  [[nodiscard]] bool wanted() const noexcept { return wanted_; }
  /// CSV escapes control characters only for a terminal.
  [[nodiscard]] virtual bool is_terminal() const noexcept { return false; }

 protected:
  /// Writes to the destination. Returns false if it takes no more, such as a closed pipe or a full disk. It may throw
  /// std::bad_alloc and nothing else.
  virtual bool deliver(std::string_view text) = 0;
  /// Empties the buffer without delivering it, and sets wanted().
  void reset(bool wanted) noexcept {
    size_ = 0;
    wanted_ = wanted;
  }

 private:
  static constexpr std::size_t buffer_size = std::size_t{256} << 10;
  static constexpr std::size_t large = std::size_t{32} << 10;  ///< Longer text is delivered without a copy.

  void write_slowly(std::string_view text);

  std::unique_ptr<char[]> buffer_;
  std::size_t capacity_ = 0, size_ = 0;
  bool wanted_ = true;
};

/// Collects the text in a string.
class StringOutput final : public Output {
 public:
  [[nodiscard]] const std::string& text() {
    flush();
    return text_;
  }

 private:
  bool deliver(std::string_view text) override;
  std::string text_;
};

/// Writes to a stream, which must outlive this object and must not have exceptions enabled.
class StreamOutput final : public Output {
 public:
  explicit StreamOutput(std::ostream& stream) noexcept : stream_(stream) {}

 private:
  bool deliver(std::string_view text) override;
  std::ostream& stream_;
};

}  // namespace kparse::analysis
