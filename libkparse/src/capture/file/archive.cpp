// SPDX-License-Identifier: MIT
#include "capture/file/archive.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <exception>
#include <vector>

#include "platform/posix/shared_library.h"

namespace kparse::capture {
namespace {

// clang-format off
#define KPARSE_ARCHIVE_FUNCTIONS(X) \
  X(entry_filetype) X(entry_pathname) X(entry_pathname_utf8) X(entry_size) X(entry_size_is_set) X(error_string) \
  X(read_data) X(read_free) X(read_header_position) X(read_new) X(read_next_header) X(read_open2) X(read_support_filter_bzip2) \
  X(read_support_filter_lz4) X(read_support_filter_xz) X(read_support_format_empty) X(read_support_format_raw) \
  X(read_support_format_tar) X(read_support_format_zip_streamable)
// clang-format on

constexpr const char* without_libarchive = "reading it needs libarchive (" KPARSE_LIBARCHIVE "), or extract it first";

struct Libarchive {
// NOLINTNEXTLINE(bugprone-macro-parentheses): it is the name of a member
#define KPARSE_DECLARE(name) decltype(&archive_##name) name = nullptr;
  KPARSE_ARCHIVE_FUNCTIONS(KPARSE_DECLARE)
#undef KPARSE_DECLARE
  bool loaded = true;

  Libarchive() noexcept {
    const platform::SharedLibrary library{KPARSE_LIBARCHIVE, "libarchive.2.dylib"};  // The second is Apple's.
#define KPARSE_FIND(name) loaded = loaded && library.find("archive_" #name, name);
    KPARSE_ARCHIVE_FUNCTIONS(KPARSE_FIND)
#undef KPARSE_FIND
  }
};

const Libarchive& libarchive() noexcept {
  static const Libarchive functions;
  return functions;
}

/// False if libarchive lacks the codec. It would then start an external program.
bool enable(const Libarchive& lib, archive* handle, Container container) noexcept {
  if (container == Container::tar) return lib.read_support_format_tar(handle) == ARCHIVE_OK;
  if (container == Container::zip) return lib.read_support_format_zip_streamable(handle) == ARCHIVE_OK;
  const auto filter = container == Container::xz      ? lib.read_support_filter_xz
                      : container == Container::bzip2 ? lib.read_support_filter_bzip2
                                                      : lib.read_support_filter_lz4;
  return filter(handle) == ARCHIVE_OK && lib.read_support_format_raw(handle) == ARCHIVE_OK &&
         lib.read_support_format_empty(handle) == ARCHIVE_OK;
}

}  // namespace

struct Archive::State {
  ByteSource& from;
  bool is_tar;
  std::vector<std::uint8_t> input = std::vector<std::uint8_t>(std::size_t{64} << 10);
  archive* handle = nullptr;
  std::uint64_t consumed = 0;
  std::exception_ptr exception{};  ///< It must not unwind through libarchive.

  static la_ssize_t read(archive*, void* self, const void** buffer) noexcept {
    State& state = *static_cast<State*>(self);
    try {
      *buffer = state.input.data();
      const std::size_t size = state.from.read(state.input.data(), state.input.size());
      state.consumed += size;
      return size == 0 && state.from.damage() ? -1 : static_cast<la_ssize_t>(size);
    } catch (...) {
      state.exception = std::current_exception();
      return -1;
    }
  }

  static la_int64_t skip(archive*, void* self, la_int64_t bytes) noexcept {
    State& state = *static_cast<State*>(self);
    if (bytes <= 0 || !state.from.skip(static_cast<std::uint64_t>(bytes))) return 0;
    state.consumed += static_cast<std::uint64_t>(bytes);
    return bytes;
  }
};

Archive::Archive(Container container, ByteSource& from) : state_(new State{from, container == Container::tar}) {
  const Libarchive& lib = libarchive();
  if (lib.loaded) state_->handle = lib.read_new();
  if (!lib.loaded || state_->handle == nullptr || !enable(lib, state_->handle, container))
    damage_ = Damage{without_libarchive, 0, true};
  else if (lib.read_open2(state_->handle, state_.get(), nullptr, State::read, State::skip, nullptr) != ARCHIVE_OK)
    damage_ = from.damage().value_or(Damage{"the archive is truncated or damaged", state_->consumed, true});
}

Archive::~Archive() {
  if (const Libarchive& lib = libarchive(); lib.loaded && state_->handle != nullptr) lib.read_free(state_->handle);
}

void Archive::fail() {
  if (state_->exception) std::rethrow_exception(state_->exception);
  const char* const message = libarchive().error_string(state_->handle);
  std::string why = message != nullptr ? message : "no reason given";
  why.erase(why.find_last_not_of("\n. ") + 1);
  // A file that is only cut off at its end is ordinary; see is_cut_last_packet().
  const bool is_cut = why.starts_with("Truncated ");
  why = is_cut ? "the archive data ends early" : "the archive cannot be read (" + why + ")";
  damage_ = state_->from.damage().value_or(Damage{why, state_->consumed, true});
}

std::optional<Archive::Member> Archive::next_member() {
  const Libarchive& lib = libarchive();
  const platform::Utf8Locale locale;  // libarchive drops a name that does not fit the locale's character set.
  while (lib.loaded && !damage_) {
    archive_entry* entry = nullptr;
    const int result = lib.read_next_header(state_->handle, &entry);
    if (result == ARCHIVE_EOF) {
      // libarchive accepts a tar that was cut between two members.
      if (state_->is_tar && static_cast<std::uint64_t>(lib.read_header_position(state_->handle)) == state_->consumed)
        damage_ = Damage{"the archive has no end marker, so members may be missing", state_->consumed, true};
      break;
    }
    if (result != ARCHIVE_OK && result != ARCHIVE_WARN) {
      fail();
    } else if (lib.entry_filetype(entry) == AE_IFREG) {
      const char* name = lib.entry_pathname(entry);
      if (name == nullptr) name = lib.entry_pathname_utf8(entry);
      Member member{name != nullptr ? name : "", std::nullopt,
                    static_cast<std::uint64_t>(lib.read_header_position(state_->handle))};
      if (lib.entry_size_is_set(entry) != 0) member.size = static_cast<std::uint64_t>(lib.entry_size(entry));
      return member;
    }
  }
  return std::nullopt;
}

std::size_t Archive::read(std::uint8_t* to, std::size_t room) {
  // In small steps, because libarchive drops what a call has read if it then fails.
  constexpr std::size_t step = 2048;
  std::size_t filled = 0;
  const Libarchive& lib = libarchive();
  while (lib.loaded && !damage_ && filled < room) {
    const la_ssize_t size = lib.read_data(state_->handle, to + filled, std::min(room - filled, step));
    if (size < 0) fail();
    if (size <= 0) break;
    filled += static_cast<std::size_t>(size);
  }
  return filled;
}

}  // namespace kparse::capture
