// SPDX-License-Identifier: MIT
#include "checks/diagnose/snappy_framing.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "base/support/ascii.h"
#include "base/support/sort_rows.h"
#include "checks/diagnose/probe.h"
#include "checks/diagnose/wording.h"

namespace kparse::diagnose {
namespace {

constexpr std::string_view xerial_magic = xerial_header.substr(0, 8), xerial_versions = xerial_header.substr(8);

/// A way to write the length of a block.
struct LengthFormat {
  Encoding encoding;
  std::string_view difference;

  [[nodiscard]] std::string write(std::size_t value) const {
    std::string bytes = encoded(static_cast<std::int64_t>(value), {encoding.format, encoding.width});
    if (encoding.little_endian) std::ranges::reverse(bytes);
    return bytes;
  }
};

constexpr LengthFormat length_formats[] = {
    {{}, ""},
    {{.little_endian = true}, "is little-endian instead of big-endian"},
    {{.width = 8}, "is an int64 instead of an int32"},
    {{.width = 8, .little_endian = true}, "is a little-endian int64 instead of a big-endian int32"},
    {{.width = 3}, "has three bytes instead of four"},
    {{.width = 2}, "is an int16 instead of an int32"},
    {{.width = 2, .little_endian = true}, "is a little-endian int16 instead of a big-endian int32"},
    {{.format = Encoding::Format::unsigned_varint}, "is an unsigned varint instead of an int32"},
    {{.format = Encoding::Format::zigzag_varint}, "is a zigzag varint instead of an int32"},
    {{.width = 1}, "is one byte instead of an int32"},
};
constexpr const LengthFormat& big_int32 = length_formats[0];
constexpr const LengthFormat& little_int32 = length_formats[1];

enum class Counts : std::uint8_t { block, also_skipped, uncompressed, also_itself };

/// A number that precedes every block.
struct LengthField {
  const LengthFormat* format = &big_int32;
  Counts counts = Counts::block;
  std::size_t skipped = 0;  ///< The bytes between it and the block.

  [[nodiscard]] std::string before(const SnappyBlock& block) const {
    if (counts == Counts::uncompressed) return format->write(block.uncompressed);
    const std::size_t own = counts == Counts::also_itself ? format->write(block.size()).size() : 0;
    return format->write(block.size() + own + (counts == Counts::block ? 0 : skipped));
  }
  [[nodiscard]] bool is_int32() const noexcept { return format == &big_int32 || format == &little_int32; }
};

/// Where a header certainly reaches to, so that none of its bytes is taken for a length.
std::size_t known_header_end(std::string_view head) noexcept {
  if (const std::size_t at = head.find(xerial_versions); at != std::string_view::npos)
    return at + xerial_versions.size();
  if (!head.starts_with(xerial_magic)) return 0;
  return head.size() >= xerial_header.size() + 4 ? xerial_header.size() : xerial_magic.size();
}

/// Whether the first byte of the magic has become U+0082 or the replacement character.
bool starts_as_utf8(std::string_view head) noexcept {
  return head.starts_with("\xc2\x82SN") || head.starts_with("\xef\xbf\xbdSN");
}

class Comparer {
 public:
  Comparer(Bytes payload, const SnappyBlocks& blocks)
      : payload_(text(payload)),
        blocks_(blocks),
        header_end_(known_header_end(payload_.substr(0, blocks.front().start))),
        trailer_start_(blocks.back().end) {
    for (const SnappyBlock& block : blocks) starts_.push_back(block.start);
  }

  FramingComparison compare() && {
    const std::optional<LengthField> length = find_length();
    const bool is_raw = !length && header_end_ == 0 && blocks_.size() == 1;
    result_.has_lengths = length.has_value();
    if (length) {
      describe_length(*length);
      describe_second_length(*length);
    } else if (!is_raw) {
      describe_unknown_length();
    }
    describe_gaps();
    const std::string_view head = payload_.substr(0, starts_.front());
    if (!is_raw) {
      describe_header(head);
    } else if (!head.empty()) {
      add("the raw snappy block is preceded by " + other_bytes(head), 0, head.size());
    }
    describe_trailer();
    return summary();
  }

 private:
  /// The bytes before a block that are not yet described.
  [[nodiscard]] std::string_view gap(std::size_t index) const noexcept {
    const std::size_t from = index == 0 ? header_end_ : blocks_[index - 1].end;
    return payload_.substr(from, starts_[index] - from);
  }
  [[nodiscard]] std::string_view trailer() const noexcept { return payload_.substr(trailer_start_); }

  template <class F>
  [[nodiscard]] bool for_all_blocks(const F& holds, std::size_t first = 0) const {
    for (std::size_t index = first; index < blocks_.size(); ++index)
      if (!holds(index)) return false;
    return true;
  }

  [[nodiscard]] bool is_present(const LengthField& field) const {
    return for_all_blocks([&](std::size_t index) {
      const std::string_view room = gap(index);
      return room.size() > field.skipped &&
             room.substr(0, room.size() - field.skipped).ends_with(field.before(blocks_[index]));
    });
  }

  /// The first gap may also hold a wrong header, so the last one decides.
  [[nodiscard]] bool fills_gap(const LengthField& field) const {
    return field.before(blocks_.back()).size() == gap(blocks_.size() - 1).size();
  }

  /// A short number matches other bytes by chance, so it gets less freedom than an int32.
  [[nodiscard]] std::optional<LengthField> find_length() const {
    constexpr std::size_t most_skipped = 16;
    for (const Counts counts : {Counts::block, Counts::uncompressed, Counts::also_itself})
      for (const LengthFormat& format : length_formats)
        if (const LengthField field{&format, counts}; fills_gap(field) && is_present(field)) return field;
    for (const Counts counts : {Counts::block, Counts::also_skipped, Counts::uncompressed, Counts::also_itself})
      for (std::size_t skipped = 0; skipped <= most_skipped; ++skipped)
        for (const LengthFormat* format : {&big_int32, &little_int32})
          if (const LengthField field{format, counts, skipped}; is_present(field) && !is_shifted(field)) return field;
    if (gap(blocks_.size() - 1).size() == 4 || (header_end_ == 0 && blocks_.size() == 1)) return std::nullopt;
    for (const LengthFormat& format : length_formats)
      if (const LengthField field{&format};
          format.encoding.width != 8 && format.encoding.width != 3 && is_present(field))
        return field;
    return std::nullopt;
  }

  /// Beside zeros, a small number can be read in both byte orders. Fields are likelier to be whole int32s apart.
  [[nodiscard]] bool is_shifted(const LengthField& field) const {
    if (field.skipped % 4 == 0) return false;
    const LengthFormat* const other = field.format == &big_int32 ? &little_int32 : &big_int32;
    return is_present({other, field.counts, field.skipped + 4 - field.skipped % 4});
  }

  /// Marks the field as described, and returns the size of the first one.
  std::size_t take(const LengthField& field) {
    for (std::size_t index = 0; index < blocks_.size(); ++index) {
      const std::size_t size = field.before(blocks_[index]).size();
      starts_[index] -= size + field.skipped;
      result_.recognized += size;
    }
    return field.before(blocks_.front()).size();
  }

  void describe_length(const LengthField& field) {
    const std::size_t size = take(field);
    std::string wrong(field.format->difference);
    const auto also = [&wrong](std::string_view what) { (wrong += wrong.empty() ? "" : " and ") += what; };
    if (field.counts == Counts::uncompressed) also("is the size before compression instead of after it");
    if (field.counts == Counts::also_itself) also("counts its own bytes");
    if (!wrong.empty()) add_length(wrong, size);
    if (field.skipped == 0) return;
    const std::size_t at = blocks_.front().start - field.skipped;
    const bool are_sizes =
        field.skipped == 4 && for_all_blocks([&](std::size_t index) {
          return payload_.substr(blocks_[index].start - 4, 4) == field.format->write(blocks_[index].uncompressed);
        });
    add("each block is separated from its length by " +
            (are_sizes ? "its size before compression" : bytes_text(field.skipped)),
        at, field.skipped);
  }

  void describe_second_length(const LengthField& first) {
    const LengthField second{first.format, Counts::uncompressed};
    if (!first.is_int32() || !is_present(second)) return;
    take(second);
    const bool is_hadoop = starts_.front() == 0 && differences_.empty();
    add(std::string("the length of each block is preceded by its size before compression") +
            (is_hadoop ? ", as in Hadoop's snappy framing" : ""),
        starts_.front(), 4);
  }

  void describe_unknown_length() {
    const std::size_t size = gap(blocks_.size() - 1).size();
    const bool are_equal = for_all_blocks([&](std::size_t index) { return gap(index).size() == size; }, 1);
    const bool ends_in_header = blocks_.size() == 1 && header_end_ == xerial_magic.size();
    if (size == 0 || (ends_in_header && size == xerial_versions.size()) || (are_equal && !precedes_first_block(size)))
      return add_length("is missing", 0);
    if (!are_equal || ends_in_header)
      return add("no block is preceded by its length as an int32", blocks_.front().start, 0);
    for (std::size_t& start : starts_) start -= size;
    if (size != 4)
      return add("each block is preceded by " + bytes_text(size) + " instead of its length as an int32",
                 starts_.front(), size, big_int32.write(blocks_.front().size()));
    const auto excess = [this](std::size_t index) {
      return load_be<std::int32_t>(bytes_of(payload_).data() + starts_[index]) -
             static_cast<std::int64_t>(blocks_[index].size());
    };
    // Only some of the lengths may be wrong.
    std::size_t first = 0;
    while (first + 1 < blocks_.size() && excess(first) == 0) ++first;
    const std::int64_t by = excess(first);
    const bool is_constant =
        std::abs(by) <= 32 && for_all_blocks([&](std::size_t index) { return excess(index) == by; });
    add_length(is_constant ? "is too " + std::string(by > 0 ? "large" : "small") + " by " + std::to_string(std::abs(by))
                           : "is not the size of the compressed block",
               size, first);
  }

  /// Whether the bytes between blocks belong to the following block, and not to the preceding one.
  [[nodiscard]] bool precedes_first_block(std::size_t size) const noexcept {
    return gap(0).size() == size || (gap(0).size() > size && trailer().size() < size);
  }

  void describe_gaps() {
    const std::string_view head = payload_.substr(0, starts_.front());
    // A stream may follow another.
    const auto is_extra = [&](std::size_t index) { return !gap(index).empty() && gap(index) != xerial_header; };
    std::size_t first = 1;
    while (first < blocks_.size() && !is_extra(first)) ++first;
    if (first == blocks_.size()) return;
    const std::size_t size = gap(first).size(), at = blocks_[first - 1].end;
    if (!for_all_blocks([&](std::size_t index) { return gap(index).size() == size; }, 1))
      return add("block " + std::to_string(first) + " is followed by " + other_bytes(gap(first)), at, size);
    if (header_end_ > 0 && for_all_blocks([&](std::size_t index) { return gap(index) == head; }, 1))
      return add("the header is repeated for each block", at, size);
    if (precedes_first_block(size)) {
      starts_.front() -= size;
      return add("the length of each block is preceded by " + bytes_text(size), starts_.front(), size);
    }
    if (trailer().size() < size) return add("the blocks are separated by " + bytes_text(size), at, size);
    trailer_start_ += size;
    add("each block is followed by " + bytes_text(size), at, size);
  }

  void describe_header(std::string_view head) {
    const std::size_t whole = xerial_header.size();
    const bool has_versions = head.ends_with(xerial_versions);
    // The versions begin with the zero that the magic ends in.
    const bool has_magic = head.starts_with(xerial_magic) && (!has_versions || head.size() >= whole);
    std::size_t known = 0;
    for (const std::string_view part : {xerial_magic, xerial_versions})
      if (head.find(part) != std::string_view::npos) known += part.size();
    result_.recognized += has_magic && head.size() == whole ? whole : std::min(known, head.size());
    if (has_magic && head.size() == whole) return;  // Readers accept other versions.
    if (head.empty()) return add("the xerial header is missing", 0, 0, xerial_header);
    if (head.starts_with(xerial_header))
      return add("the xerial header is followed by " + other_bytes(head.substr(whole)), whole, head.size() - whole);
    if (head.ends_with(xerial_header) && !starts_as_utf8(head))
      return add("the xerial header is preceded by " + other_bytes(head.substr(0, head.size() - whole)), 0,
                 head.size() - whole);
    if (head == xerial_magic)
      return add("the xerial header lacks its two version fields", xerial_magic.size(), 0, xerial_versions);
    if (has_magic)
      return add("the xerial magic is followed by " + bytes_text(head.size() - xerial_magic.size()) +
                     " instead of two int32 version fields",
                 xerial_magic.size(), head.size() - xerial_magic.size(), xerial_versions);
    if (has_versions) return describe_magic(head.substr(0, head.size() - xerial_versions.size()));
    add("the payload begins with " + other_bytes(head) + " instead of the xerial header", 0, head.size(),
        xerial_header);
  }

  void describe_magic(std::string_view written) {
    std::string wrong = written.empty()                         ? "is missing"
                        : written.size() == xerial_magic.size() ? "is wrong"
                                                                : "has " + bytes_text(written.size()) + " instead of 8";
    if (starts_as_utf8(written)) wrong += ", because its first byte was encoded as UTF-8";
    add("the magic of the xerial header " + wrong, 0, written.size(), xerial_magic);
  }

  void describe_trailer() {
    if (trailer().empty()) return;
    std::string what = other_bytes(trailer());
    if (trailer() == big_int32.write(0) || trailer() == "\xff\xff\xff\xff")
      what = "a length of " + std::string(trailer()[0] == 0 ? "0" : "-1") + ", but xerial framing has no end mark";
    else if (trailer().size() > 4 && trailer().find_first_not_of('\0') == std::string_view::npos)
      what += " of zeros";
    const bool is_known = what != other_bytes(trailer());
    (is_known ? result_.recognized : result_.unknown_trailer) += trailer().size();
    add("the last snappy block is followed by " + what, trailer_start_, trailer().size());
  }

  /// Their number, and what they are if that is evident. `bytes` are part of the payload.
  [[nodiscard]] std::string other_bytes(std::string_view bytes) const {
    std::size_t uncompressed = 0;
    for (const SnappyBlock& block : blocks_) uncompressed += block.uncompressed;
    const auto following = static_cast<std::size_t>(payload_.data() + payload_.size() - bytes.data()) - bytes.size();
    const std::pair<std::size_t, std::string_view> numbers[] = {{uncompressed, "the size before compression"},
                                                                {following, "the size of what follows"}};
    for (const auto& [value, name] : numbers)
      if (value > 0 && (bytes == big_int32.write(value) || bytes == little_int32.write(value)))
        return bytes_text(bytes.size()) + " with " + std::string(name);
    return bytes_text(bytes.size());
  }

  void add(std::string clause, std::size_t offset, std::size_t length, std::string_view right = {}) {
    differences_.push_back({"container", "records", std::move(clause), offset, length, std::string(right)});
  }

  void add_length(const std::string& wrong, std::size_t size, std::size_t index = 0) {
    add("the length of a xerial block " + wrong, starts_[index], size, big_int32.write(blocks_[index].size()));
    differences_.back().kind = "block-length";
  }

  FramingComparison summary() {
    // At the same offset, the header comes first, and it was described last.
    std::ranges::reverse(differences_);
    sort_rows(differences_, {}, &ContainerMistake::offset);
    result_.differences = differences_.size();
    if (differences_.empty()) return std::move(result_);
    ContainerMistake& all = result_.mistake = differences_.front();
    for (std::size_t index = 1; index < differences_.size(); ++index) {
      all.kind = "container";
      all.message += (index + 1 == differences_.size() ? ", and " : ", ") + differences_[index].message;
    }
    if (blocks_.size() > 1 && blocks_.front().start == 0 && differences_.size() == 2 && trailer().empty() &&
        gap(1).empty()) {
      all.message = "the payload is " + std::to_string(blocks_.size()) +
                    " raw snappy blocks without a header or lengths, but Kafka needs xerial framing or one raw block";
      all.right += big_int32.write(blocks_.front().size());
    }
    return std::move(result_);
  }

  std::string_view payload_;
  const SnappyBlocks& blocks_;
  std::size_t header_end_, trailer_start_;
  std::vector<std::size_t> starts_;  ///< Of each block with the fields before it that have been described.
  std::vector<ContainerMistake> differences_;
  FramingComparison result_;
};

}  // namespace

FramingComparison compare_with_xerial(Bytes payload, const SnappyBlocks& blocks) {
  return Comparer(payload, blocks).compare();
}

}  // namespace kparse::diagnose
