// SPDX-License-Identifier: MIT
#include "capture/file/log_segment.h"

#include <algorithm>

#include "kparse/crc.h"

namespace kparse::capture {
namespace {

constexpr std::size_t log_overhead = 12;  // The offset and the length.
constexpr std::size_t log_magic_at = 16, log_batch_header = 61, smallest_log_message = 26;

/// With the offset and the length. 0 if that is too small for the format, or the format is unknown.
std::uint64_t stated_batch_size(Bytes head) noexcept {
  if (head.size() <= log_magic_at || head[log_magic_at] > 2) return 0;
  const std::int64_t size = std::int64_t{load_be<std::int32_t>(&head[8])} + std::int64_t{log_overhead};
  const auto least = static_cast<std::int64_t>(head[log_magic_at] == 2 ? log_batch_header : smallest_log_message);
  return size < least ? 0 : static_cast<std::uint64_t>(size);
}

bool batch_crc_is_right(Bytes batch) noexcept {
  return batch[log_magic_at] == 2 ? crc32c(batch.subspan(21)) == load_be<std::uint32_t>(&batch[17])
                                  : crc32(batch.subspan(log_magic_at)) == load_be<std::uint32_t>(&batch[12]);
}

std::size_t count_leading_zero_bytes(Bytes bytes) noexcept {
  constexpr std::size_t word = sizeof(std::uint64_t);
  std::size_t count = 0;
  while (count + word <= bytes.size() && load_be<std::uint64_t>(&bytes[count]) == 0) count += word;
  while (count < bytes.size() && bytes[count] == 0) ++count;
  return count;
}

}  // namespace

bool starts_log_segment(Bytes head) noexcept {
  const std::uint64_t size = stated_batch_size(head);
  if (size == 0 || head[0] != 0) return false;
  if (head[log_magic_at] == 2) {
    if (head.size() < log_batch_header) return false;
    const std::int64_t last_delta = load_be<std::int32_t>(&head[23]), count = load_be<std::int32_t>(&head[57]);
    return load_be<std::int32_t>(&head[12]) >= -1 && head[21] == 0 && (head[22] & 0x87) <= 4 && count >= 0 &&
           count <= last_delta + 1 && load_be<std::int64_t>(&head[43]) >= -1;
  }
  const std::size_t key_at = head[log_magic_at] == 0 ? 18 : 26;
  if (head.size() < key_at + 8 || (head[17] & 0xf4) != 0) return false;
  const std::int64_t key_size = load_be<std::int32_t>(&head[key_at]);
  const std::uint64_t value_at = key_at + 8 + static_cast<std::uint64_t>(std::max<std::int64_t>(key_size, 0));
  if (key_size < -1 || value_at > size) return false;
  if (value_at > std::min(head.size(), log_batch_header)) return true;
  const std::int64_t value_size = load_be<std::int32_t>(&head[value_at - 4]);
  return value_size >= -1 && value_at + static_cast<std::uint64_t>(std::max<std::int64_t>(value_size, 0)) == size;
}

std::string_view log_file_suffix(std::string_view path) noexcept {
  constexpr std::size_t digits = 20;
  path.remove_prefix(path.rfind('/') + 1);
  return path.find_first_not_of("0123456789") == digits ? path.substr(digits) : std::string_view();
}

Bytes LogSegmentReader::peek(std::uint64_t size) {
  if (!ended_ && window_.need(size) == nullptr) ended_ = true;
  const Bytes rest = window_.rest();
  return rest.first(std::min<std::uint64_t>(size, rest.size()));
}

Bytes LogSegmentReader::batch_here(bool after_damage) {
  const Bytes head = peek(log_batch_header);
  const std::uint64_t size = stated_batch_size(head);
  if (size == 0 || size > largest_batch_) return {};
  const auto offset = load_be<std::int64_t>(head.data());
  const bool plausible = starts_log_segment(head);
  // A record's value may itself contain batches.
  if (after_damage && (!plausible || offset <= last_offset_)) return {};
  // Many false headers with large lengths must not take quadratic time. The limit grows with the bytes passed.
  constexpr std::uint64_t effort = 64;
  if (wasted_ > 4 * largest_batch_ + effort * window_.offset()) return {};

  const Bytes bytes = peek(size);
  if (bytes.size() < size) return {};
  if (batch_crc_is_right(bytes)) {
    last_offset_ = offset;
    return bytes;
  }
  wasted_ += size;
  if (after_damage || !plausible) return {};
  // The length is right if the file ends here or the next batch follows.
  const Bytes with_next = peek(size + log_batch_header);
  return with_next.size() == size || starts_log_segment(with_next.subspan(size)) ? with_next.first(size) : Bytes();
}

std::optional<LogPiece> LogSegmentReader::skip_damage() {
  const std::uint64_t start = window_.offset();
  const Bytes head = peek(log_batch_header);
  const std::uint64_t stated = starts_log_segment(head) ? stated_batch_size(head) : 0;
  std::uint64_t data_end = start;  // Only zeros follow it.
  for (Bytes here = head; !here.empty(); here = peek(log_batch_header)) {
    // A length is not zero, so a batch starts less than 12 bytes before the end of a run of zeros.
    const std::size_t zeros = count_leading_zero_bytes(window_.rest());
    if (zeros == 0) data_end = window_.offset() + 1;
    window_.consume(zeros > log_overhead ? zeros - log_overhead : 1);
    if (batch_here(true).empty()) continue;
    const std::uint64_t size = window_.offset() - start;
    const bool too_large = stated > largest_batch_ && stated <= size;
    return LogPiece{too_large ? LogPiece::Kind::too_large : LogPiece::Kind::damaged, start, size};
  }
  const std::uint64_t all = window_.offset() - start, data = data_end - start;
  if (data == 0 && all >= log_overhead) return std::nullopt;
  if (stated > largest_batch_ && stated <= all)
    return LogPiece{LogPiece::Kind::too_large, start, std::max(data, stated)};
  const bool torn = data < std::max<std::uint64_t>(stated, log_batch_header);
  return LogPiece{torn ? LogPiece::Kind::torn : LogPiece::Kind::damaged, start, all < stated || data == 0 ? all : data};
}

std::optional<LogPiece> LogSegmentReader::next() {
  if (peek(1).empty()) return std::nullopt;
  const Bytes batch = batch_here(false);
  if (batch.empty()) return skip_damage();
  const std::uint64_t position = window_.offset();
  window_.consume(batch.size());
  return LogPiece{LogPiece::Kind::batch, position, batch.size(), batch};
}

}  // namespace kparse::capture
