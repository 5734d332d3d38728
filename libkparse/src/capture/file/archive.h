// SPDX-License-Identifier: MIT
// Archives and compressed files, read through libarchive. It is loaded when the first one is met, because loading it
// takes longer than reading a small capture.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "capture/file/byte_source.h"
#include "capture/file/head.h"

namespace kparse::capture {

/// read() gives the bytes of the current member.
class Archive final : public ByteSource {
 public:
  /// For xz, bzip2, lz4, zip and tar. A compressed file has one member without a name. `from` must outlive it.
  Archive(Container, ByteSource& from);
  ~Archive() override;
  Archive(const Archive&) = delete;
  Archive& operator=(const Archive&) = delete;

  struct Member {
    std::string name;
    std::optional<std::uint64_t> size;  ///< Uncompressed, if the archive says.
    std::uint64_t offset = 0;           ///< Of its header, from where another Archive can start.
  };
  /// Moves to the next regular file. Nothing at the end, or after damage().
  [[nodiscard]] std::optional<Member> next_member();
  std::size_t read(std::uint8_t* to, std::size_t room) override;

 private:
  struct State;
  void fail();

  std::unique_ptr<State> state_;
};

}  // namespace kparse::capture
