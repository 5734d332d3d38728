// SPDX-License-Identifier: MIT
#include "checks/diagnose/snappy_payload.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checks/diagnose/decompressor.h"
#include "checks/diagnose/excerpt.h"
#include "checks/diagnose/snappy_elements.h"
#include "checks/diagnose/snappy_framing.h"
#include "kparse/framing.h"

namespace kparse::diagnose {
namespace {

/// What the lengths of a xerial stream enclose. Empty unless they lead exactly to its end.
std::vector<Bytes> framed_parts(Bytes payload, std::uint64_t& steps) {
  constexpr std::uint64_t steps_of_part = 16;
  if (framing_of(Codec::snappy, payload) != Framing::xerial) return {};
  std::vector<Bytes> parts;
  for (Bytes rest = payload.subspan(xerial_header.size()); !rest.empty(); steps -= steps_of_part) {
    const std::size_t size = rest.size() < 4 ? 0 : load_be<std::uint32_t>(rest.data());
    if (size == 0 || size > rest.size() - 4 || steps < steps_of_part) return {};
    parts.push_back(rest.subspan(4, size));
    rest = rest.subspan(4 + size);
  }
  return parts;
}

void append_block(std::string& stream, Bytes block) { (stream += encoded(std::ssize(block), {})) += text(block); }

class SnappySearch {
 public:
  SnappySearch(Bytes payload, Decompressor& decompressor, const ContentCheck& is_content)
      : payload_(payload),
        decompressor_(decompressor),
        is_content_(is_content),
        parts_(framed_parts(payload, decompressor.steps())) {}

  std::optional<ContainerMistake> find() {
    if (auto found = other_codec_in_blocks()) return found;
    if (auto found = wrong_elements()) return found;
    if (auto found = wrong_declared_size()) return found;
    return wrong_framing();
  }

 private:
  [[nodiscard]] std::size_t offset_of(Bytes part) const noexcept {
    return static_cast<std::size_t>(part.data() - payload_.data());
  }

  /// The framing is right, but what it encloses is not raw snappy.
  std::optional<ContainerMistake> other_codec_in_blocks() {
    if (parts_.empty()) return std::nullopt;
    for (const Codec codec : {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
      // Any bytes could be uncompressed ones.
      if (codec == Codec::none && !is_content_) continue;
      std::string content;
      const auto append = [&](Bytes part) { return decompressor_.append(content, codec, part); };
      if (framing_of(codec, parts_.front()) == Framing::raw || !std::ranges::all_of(parts_, append)) continue;
      if (is_content_ && !is_content_(bytes_of(content))) continue;
      const std::string are = codec == Codec::none     ? "are not compressed"
                              : codec == Codec::snappy ? "have xerial framing of their own"
                                                       : "are compressed with " + std::string(name_of(codec));
      return ContainerMistake{"container",
                              "records",
                              "the xerial blocks " + are + ", but each must be raw snappy",
                              offset_of(parts_.front()),
                              std::min<std::size_t>(parts_.front().size(), 4),
                              {},
                              is_content_ ? snappy_of(bytes_of(content)) : ""};
    }
    return std::nullopt;
  }

  /// A payload without xerial framing is taken for one block.
  [[nodiscard]] std::vector<Bytes> enclosed_blocks() const { return parts_.empty() ? std::vector{payload_} : parts_; }

  std::optional<ContainerMistake> wrong_elements() {
    auto found = find_element_mistake(payload_, enclosed_blocks(), decompressor_.steps());
    if (!found) return found;
    // Only the block's size confirms the lengths of copies, and one damaged byte can make it fit.
    return (is_content_ ? holds_content(found->corrected) : found->message != whole_copy_words) ? found : std::nullopt;
  }

  /// A block with a wrong size at its start does not delimit itself, so its end must be known.
  std::optional<ContainerMistake> wrong_declared_size() {
    const std::vector<Bytes> blocks = enclosed_blocks();
    for (const std::size_t width : {0U, 1U, 2U, 3U, 4U}) {
      std::string stream(xerial_header);
      std::optional<ContainerMistake> found;
      const auto correct = [&](Bytes block) {
        const Bytes elements = block.subspan(std::min(width, block.size()));
        const auto size = size_produced_by(elements, decompressor_.steps());
        if (!size || elements.empty()) return false;
        const std::string right = encoded(static_cast<std::int64_t>(*size), {Encoding::Format::unsigned_varint});
        const std::string_view written = text(block.first(width));
        const bool is_int32 = written == encoded(static_cast<std::int64_t>(*size), {});
        // Then the block is right, and other bytes precede it.
        if (written.ends_with(right) && written != right && !is_int32) return false;
        // Damage can give a block any size. Without a check of the content, only a known form shows a mistake.
        const bool is_zigzag = written == encoded(static_cast<std::int64_t>(*size), {Encoding::Format::zigzag_varint});
        const bool is_known =
            is_int32 || (width == 4 && little_endian(block.first(width)) == *size) || (!parts_.empty() && is_zigzag);
        if (!is_content_ && !is_known) return false;
        append_block(stream, bytes_of(right + std::string(text(elements))));
        if (!found && written != right)
          found = {"container",
                   "records",
                   "a snappy block does not begin with its size before compression as an unsigned varint",
                   offset_of(block),
                   width,
                   right};
        return true;
      };
      if (!std::ranges::all_of(blocks, correct) || !found || (is_content_ && !holds_content(stream))) continue;
      found->corrected = std::move(stream);
      return found;
    }
    return std::nullopt;
  }

  /// Takes the sequence of blocks that accounts for the most bytes.
  std::optional<ContainerMistake> wrong_framing() {
    std::optional<ContainerMistake> best;
    // A header or a little-endian length can pass for a short block, or for the start of a long one.
    constexpr std::size_t worth_of_lengths = 16;
    std::size_t most = 0;
    each_block_sequence(payload_, decompressor_.steps(), [&](const SnappyBlocks& blocks) {
      // The end of a right header reads as a block of one byte.
      if (text(payload_).starts_with(xerial_header) && blocks.front().start < xerial_header.size()) return;
      FramingComparison comparison = compare_with_xerial(payload_, blocks);
      std::size_t accounted = comparison.recognized;
      for (const SnappyBlock& block : blocks) accounted += block.size();
      const std::size_t score = accounted + (comparison.has_lengths ? worth_of_lengths : 0);
      if (score <= most) return;
      if (is_content_) {
        std::string& stream = comparison.mistake.corrected = xerial_header;
        for (const SnappyBlock& block : blocks) append_block(stream, payload_.subspan(block.start, block.size()));
        if (!holds_content(stream)) return;
      }
      most = score;
      const bool is_shown = comparison.differences > 0 && (is_content_ || is_evident(blocks, comparison, accounted));
      best = is_shown ? std::optional(std::move(comparison.mistake)) : std::nullopt;
    });
    return decompressor_.steps() > 0 ? best : std::nullopt;
  }

  bool holds_content(const std::string& stream) {
    const Content content = decompressor_.content_of(Codec::snappy, bytes_of(stream));
    return content && is_content_(*content);
  }

  /// Whether neither chance nor damage to a right payload explains these blocks.
  [[nodiscard]] bool is_evident(const SnappyBlocks& blocks, const FramingComparison& comparison,
                                std::size_t accounted) const {
    const std::size_t unknown = payload_.size() - accounted;
    const bool may_be_cut = comparison.unknown_trailer > (comparison.differences == 1 ? 0U : 8U);
    if (may_be_cut || may_skip_damaged_block(blocks) || unknown > accounted) return false;
    if (!parts_.empty() && !are_padded_alike(blocks)) return false;
    if (!comparison.has_lengths && !is_regular(blocks, unknown)) return false;
    // Records are full of bytes that read as a tiny block and its length.
    const std::size_t largest = std::ranges::max(blocks, {}, &SnappyBlock::uncompressed).uncompressed;
    if (unknown > 0 && largest < 4) return false;
    // Each of these holds by chance about once in 256 times, or less.
    std::size_t coincidences = blocks.size() + comparison.recognized;
    for (const SnappyBlock& block : blocks) coincidences += block.copies / 2;
    return coincidences >= (unknown == 0 ? 2U : 4U);
  }

  [[nodiscard]] bool may_skip_damaged_block(const SnappyBlocks& blocks) const {
    constexpr std::size_t room_for_block = 13;  // Two lengths, and a block of three literal bytes.
    if (!parts_.empty() && blocks.size() != parts_.size()) return true;
    const std::string_view all = text(payload_);
    std::size_t end = all.starts_with(xerial_header) ? xerial_header.size() : blocks.front().start;
    for (const SnappyBlock& block : blocks) {
      const std::string_view gap = all.substr(end, block.start - end);
      if (gap.size() >= room_for_block && gap.find("SNAPPY") == std::string_view::npos) return true;
      end = block.end;
    }
    return false;
  }

  /// Parts of a damaged block may be valid blocks, but they leave bytes of any number between and after them.
  [[nodiscard]] bool is_regular(const SnappyBlocks& blocks, std::size_t unknown) const {
    if (blocks.back().end != payload_.size()) return false;
    if (unknown == 0) return true;
    if (framing_of(Codec::snappy, payload_) != Framing::xerial) return blocks.size() == 1;
    const auto lacks_length = [](const SnappyBlock& a, const SnappyBlock& b) { return b.start - a.end != 4; };
    return unknown == 4 * blocks.size() && std::ranges::adjacent_find(blocks, lacks_length) == blocks.end();
  }

  /// Damage can make a block end early, but an encoder adds the same to every block.
  [[nodiscard]] bool are_padded_alike(const SnappyBlocks& blocks) const {
    const auto padding = [&](std::size_t index) { return parts_[index].size() - blocks[index].size(); };
    for (std::size_t index = 1; index < blocks.size(); ++index)
      if (padding(index) != padding(0)) return false;
    return true;
  }

  Bytes payload_;
  Decompressor& decompressor_;
  const ContentCheck& is_content_;
  std::vector<Bytes> parts_;
};

std::optional<ContainerMistake> other_format(Bytes payload) {
  const auto is = [&](const std::string& what) {
    return ContainerMistake{"container", "", "the payload is " + what, 0, std::min<std::size_t>(payload.size(), 4)};
  };
  if (text(payload).starts_with(snappy_stream_magic))
    return is("in Snappy's own framing format (sNaPpY), but Kafka needs xerial framing or one raw block");
  for (const Codec codec : {Codec::gzip, Codec::lz4, Codec::zstd})
    if (framing_of(codec, payload) != Framing::unknown) {
      ContainerMistake found = is("compressed with " + std::string(name_of(codec)) + " instead of snappy");
      found.kind = "codec";
      return found;
    }
  return std::nullopt;
}

std::string clause_of_failure(Bytes payload, const Error& error) {
  if (payload.empty()) return "the payload is empty";
  if (error.code == Code::tooLarge)
    return "the decompressed payload would exceed the limit on its size (raise --max-batch)";
  if (error.code == Code::tooDense)
    return "the payload would exceed the limit on the compression ratio (raise --max-ratio)";
  if (error.code == Code::noMemory) return "there is not enough memory to decompress the payload";
  if (error.code == Code::truncated)
    return "the payload is truncated, or a length is wrong: a block should have " + std::to_string(error.need) +
           " bytes, but the payload ends after " + std::to_string(error.have);
  return "the length of a xerial block is not positive, or a later header has a version below 1";
}

}  // namespace

std::optional<ContainerMistake> find_snappy_mistake(Bytes payload, Decompressor& decompressor,
                                                    const ContentCheck& is_content) {
  return SnappySearch(payload, decompressor, is_content).find();
}

Mistake diagnose_snappy(Bytes payload, const Error& error) {
  std::optional<ContainerMistake> found = other_format(payload);
  std::uint64_t steps = Diagnoser::steps_of_message;
  if (!found && (error.code == Code::corrupt || error.code == Code::truncated)) {
    Scratch scratch;
    Decompressor decompressor(scratch, steps);
    found = find_snappy_mistake(payload, decompressor, {});
  }
  Mistake mistake;
  mistake.field = "payload";
  if (found) {
    mistake.kind = found->kind;
    mistake.message = std::move(found->message);
    mistake.count = 1;
    locate(mistake, {payload}, found->offset, found->length, found->right);
  } else {
    mistake.kind = "unexplained";
    const auto fault = error.code == Code::corrupt ? find_snappy_fault(payload) : std::nullopt;
    mistake.message = (fault ? fault->message : clause_of_failure(payload, error)) +
                      (steps > 0 ? "" : "; the search for its cause reached its limit");
    const auto stop = static_cast<std::size_t>(std::min<std::uint64_t>(error.offset, payload.size()));
    locate(mistake, {payload}, fault ? fault->offset : stop, fault ? fault->length : 0, {});
  }
  return mistake;
}

}  // namespace kparse::diagnose
