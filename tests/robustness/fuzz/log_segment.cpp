// SPDX-License-Identifier: MIT
// A broker's log segment, with any damage.
#include "capture/file/log_segment.h"

#include <algorithm>
#include <vector>

#include "kparse/analysis/listing.h"
#include "memory_file.h"
#include "protocol/dump/internal_log.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

class SteppedSource final : public capture::ByteSource {
 public:
  SteppedSource(Bytes bytes, std::size_t step) : rest_(bytes), step_(step) {}

  std::size_t read(std::uint8_t* to, std::size_t room) override {
    const std::size_t size = std::min({room, step_, rest_.size()});
    std::copy_n(rest_.begin(), size, to);
    rest_ = rest_.subspan(size);
    return size;
  }

 private:
  Bytes rest_;
  std::size_t step_;
};

/// Checks that the pieces follow each other and leave only zeros. Returns their kinds and ends.
std::vector<std::uint64_t> log_pieces(Bytes input, std::size_t step) {
  SteppedSource source(input, step);
  capture::LogSegmentReader reader(source, 1024);
  std::vector<std::uint64_t> found;
  std::uint64_t end = 0;
  while (const std::optional<capture::LogPiece> piece = reader.next()) {
    KPARSE_HOLDS(piece->position == end && piece->size > 0 && piece->size <= input.size() - end);
    if (piece->kind == capture::LogPiece::Kind::batch)
      KPARSE_HOLDS(std::ranges::equal(piece->bytes, input.subspan(end, piece->size)));
    end += piece->size;
    found.insert(found.end(), {static_cast<std::uint64_t>(piece->kind), end});
  }
  KPARSE_HOLDS(std::ranges::all_of(input.subspan(end), [](std::uint8_t byte) { return byte == 0; }));
  return found;
}

}  // namespace

void log_segment(Bytes input) {
  KPARSE_HOLDS(log_pieces(input, SIZE_MAX) == log_pieces(input, 7));
  const std::string_view topic = InternalLogDetector().add(input, {});
  KPARSE_HOLDS(topic.empty() || topic.starts_with("__"));
  if (!capture::starts_log_segment(input)) return;
  const MemoryFile file(input);
  analysis::StringOutput out;
  const analysis::ListingOptions options{
      .listing = analysis::Listing::records,
      .format = input.size() % 2 == 0 ? analysis::Format::ndjson : analysis::Format::text,
      .records = {.max_batch = 1U << 20}};
  const analysis::Status status = analysis::list({file.name()}, {}, options, out);
  KPARSE_HOLDS(status.ok() || status.failure == analysis::Failure::unreadable_input);
}

}  // namespace kparse::fuzz
