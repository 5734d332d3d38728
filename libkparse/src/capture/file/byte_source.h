// SPDX-License-Identifier: MIT
// Where bytes come from: a file, standard input, or either unpacked on the way.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/file_info.h"
#include "kparse/bytes.h"

namespace kparse::capture {

struct VirtualFile;

class ByteSource {
 public:
  virtual ~ByteSource() = default;
  /// Up to `room` bytes; 0 = the end, or damage().
  virtual std::size_t read(std::uint8_t* to, std::size_t room) = 0;
  /// Moves on without reading. False: this source cannot, and nothing has changed.
  virtual bool skip(std::uint64_t /*bytes*/) { return false; }
  /// Why read() gave 0 although there should be more.
  [[nodiscard]] const std::optional<Damage>& damage() const noexcept { return damage_; }

 protected:
  std::optional<Damage> damage_;
};

/// Reads `most` bytes, or fewer at the end.
[[nodiscard]] std::vector<std::uint8_t> first_bytes(ByteSource& source, std::size_t most);

/// See PipelineOptions::on_wait.
using OnWait = std::function<void(std::int64_t)>;

/// A file as it is. Not opened before the first read.
class RawSource : public ByteSource {
 public:
  /// `stop`: when it is set, a read that is waiting ends as if the file did. May be null.
  RawSource(std::string name, const std::atomic<bool>* stop) : name_(std::move(name)), stop_(stop) {}
  ~RawSource() override;
  RawSource(const RawSource&) = delete;
  RawSource& operator=(const RawSource&) = delete;

  /// Empty, or why it can't be opened.
  [[nodiscard]] std::string open();
  std::size_t read(std::uint8_t* to, std::size_t room) override;
  bool skip(std::uint64_t bytes) override;
  /// Bytes of the file that were read or skipped. Any thread may ask.
  [[nodiscard]] std::uint64_t offset() const noexcept { return offset_; }
  /// Of the file itself, after open().
  [[nodiscard]] const std::string& name() const noexcept { return name_; }
  [[nodiscard]] const std::atomic<bool>* stop() const noexcept { return stop_; }
  /// The path within an archive, if the name goes on after that of a regular file. Set by open().
  [[nodiscard]] const std::string& member() const noexcept { return member_; }
  /// Gives these bytes again before any others.
  void unread(Bytes);
  /// Can be opened a second time and gives the same bytes (pipes don't).
  [[nodiscard]] bool regular() const noexcept { return regular_; }
  /// From now on the file is open during a read only. Has no effect on what isn't a regular file.
  void close_between_reads() noexcept;
  /// Called before each read of what is not a regular file. It must outlive this object, and may be null or empty.
  void set_on_wait(const OnWait* on_wait) noexcept { on_wait_ = on_wait != nullptr && *on_wait ? on_wait : nullptr; }

 private:
  [[nodiscard]] bool wait_for_data() const;

  std::string name_, member_;
  const std::atomic<bool>* stop_;
  const OnWait* on_wait_ = nullptr;
  int fd_ = -1;
  std::shared_ptr<const VirtualFile> virtual_;  ///< In place of fd_.
  bool regular_ = false;
  bool close_between_reads_ = false;
  std::atomic<std::uint64_t> offset_ = 0;
  std::uint64_t end_ = UINT64_MAX;  ///< See KeepFileSizes.
  std::vector<std::uint8_t> again_;
  std::size_t again_at_ = 0;
};

enum class Packing : std::uint8_t { none, gzip, zstd };

/// By the first bytes (4 are enough).
[[nodiscard]] Packing packing_of(Bytes head) noexcept;

/// Unpacks what `raw` gives, several members or frames one after another too. `raw` must outlive it.
[[nodiscard]] std::unique_ptr<ByteSource> unpacker(Packing, ByteSource& raw);

}  // namespace kparse::capture
