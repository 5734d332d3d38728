// SPDX-License-Identifier: MIT
#include "checks/diagnose/snappy_elements.h"

#include <algorithm>
#include <bit>
#include <new>
#include <string_view>

#include "base/support/ascii.h"
#include "checks/diagnose/wording.h"
#include "kparse/framing.h"
#include "kparse/varint.h"

namespace kparse::diagnose {
namespace {

/// The size of the preamble, which has the block's uncompressed length. 0 if it is invalid.
std::size_t read_preamble(Bytes block, std::uint32_t& declared) noexcept {
  const std::uint8_t* const end =
      block.empty() ? nullptr : read_uvarint(block.data(), block.data() + block.size(), declared);
  return end == nullptr ? 0 : static_cast<std::size_t>(end - block.data());
}

std::string why_impossible(const SnappyElement& element, std::size_t left, std::uint64_t produced) {
  if (element.head > left) return "is cut off";
  if (element.is_literal) return "is longer than the rest of the block (" + bytes_text(left - element.head) + ')';
  if (element.distance == 0) return "has the offset 0";
  return "begins before the start of the output, which has " + bytes_text(produced) + " so far";
}

/// Calls `produce(element, literal)` for each element before the fault, and for the start of a cut literal. It returns
/// whether to go on.
template <class F>
std::optional<SnappyFault> walk_block(Bytes block, const F& produce) {
  constexpr std::size_t longest_preamble = 5;
  std::uint32_t declared = 0;
  const std::size_t preamble = read_preamble(block, declared);
  if (preamble == 0)
    return SnappyFault{"the uncompressed length is not a valid varint", 0, std::min(block.size(), longest_preamble),
                       block.size() < longest_preamble};
  std::uint64_t produced = 0;
  for (std::size_t at = preamble; at < block.size();) {
    const Bytes rest = block.subspan(at);
    const SnappyElement element = snappy_element(rest);
    const Bytes head = rest.first(std::min(element.head, rest.size()));
    const Bytes literal = rest.first(std::min<std::uint64_t>(element.size(), rest.size())).subspan(head.size());
    const bool is_possible = element.is_possible(rest.size(), produced);
    if ((is_possible || element.is_literal) && !produce(element, literal)) return std::nullopt;
    const bool has_room = element.length <= declared - produced;
    if (!is_possible || !has_room)
      return SnappyFault{std::string(element.is_literal ? "the literal" : "the copy") + " at byte " +
                             std::to_string(at) + " of the block " +
                             (is_possible ? "goes beyond the uncompressed length of " + bytes_text(declared)
                                          : why_impossible(element, rest.size(), produced)),
                         at, head.size(), has_room && produced < declared && element.size() > rest.size()};
    produced += element.length;
    at += static_cast<std::size_t>(element.size());
  }
  if (produced == declared) return std::nullopt;
  return SnappyFault{"the uncompressed length is " + bytes_text(declared) + ", but the literals and copies give only " +
                         std::to_string(produced),
                     0, preamble, true};
}

std::optional<SnappyFault> fault_of(Bytes block) {
  return walk_block(block, [](const SnappyElement& /*element*/, Bytes /*literal*/) { return true; });
}

struct XerialBlocks final : FramingVisitor {
  void part(const FramingPart& part) noexcept override {
    if (part.kind != FramingPart::Kind::data || !faulty.empty() || no_memory) return;
    const Bytes block = payload.subspan(part.offset, part.size);
    try {
      if (fault_of(block))
        faulty = block;
      else
        ++valid;
    } catch (const std::bad_alloc&) {
      no_memory = true;
    }
  }

  Bytes payload, faulty;
  std::size_t valid = 0;
  bool no_memory = false;
};

/// Each is a bit in a set, by its index in `slip_words`.
enum Slip : std::uint8_t {
  big_endian_length = 1,
  big_endian_offset = 2,
  whole_literal = 4,
  whole_copy = 8,
  whole_long_literal = 16,
};
constexpr std::string_view slip_words[] = {"the length of a snappy literal is big-endian instead of little-endian",
                                           "the offset of a snappy copy is big-endian instead of little-endian",
                                           "a snappy literal has its length instead of its length minus 1",
                                           whole_copy_words,
                                           "a long snappy literal has its length instead of its length minus 1"};

/// Corrects the tag and the number after it. False if an encoder with these slips cannot have written them.
bool correct_head(std::span<char> head, unsigned slips) noexcept {
  const auto tag = static_cast<std::uint8_t>(head[0]);
  const bool is_literal = (tag & 3U) == 0;
  if ((tag & 3U) == 1) return true;  // It has one byte of offset, and its length has another base.
  const std::span<char> number = head.subspan(1);
  if ((slips & (is_literal ? big_endian_length : big_endian_offset)) != 0) std::ranges::reverse(number);
  unsigned whole_length = is_literal ? whole_literal : whole_copy;
  if (is_literal && !number.empty()) whole_length |= whole_long_literal;
  if ((slips & whole_length) == 0) return true;
  if (!is_literal || number.empty()) {
    head[0] = static_cast<char>(tag - 4);
    return tag >= 4;
  }
  for (char& digit : number) {
    digit = static_cast<char>(static_cast<std::uint8_t>(digit) - 1);
    if (digit != '\xff') return true;
  }
  return false;
}

/// Corrects the block at `start` in `found.corrected`, and notes the first change. False unless it is valid then.
bool correct_block(Bytes block, std::size_t start, unsigned slips, ContainerMistake& found, std::uint64_t& steps) {
  const std::span<char> copy = std::span(found.corrected).subspan(start, block.size());
  std::uint32_t declared = 0;
  std::uint64_t produced = 0;
  std::size_t at = read_preamble(block, declared);
  if (at == 0) return false;
  while (at < block.size() && steps > 0) {
    --steps;
    const std::size_t head = snappy_element(block.subspan(at)).head;
    if (head > block.size() - at || !correct_head(copy.subspan(at, head), slips)) return false;
    const std::string_view rest(&copy[at], block.size() - at);
    if (found.length == 0 && !rest.starts_with(text(block.subspan(at, head)))) {
      found.offset = start + at;
      found.length = head;
      found.right = rest.substr(0, head);
    }
    const SnappyElement element = snappy_element(bytes_of(rest));
    if (!element.is_possible(rest.size(), produced)) return false;
    produced += element.length;
    at += static_cast<std::size_t>(element.size());
  }
  return at == block.size() && produced == declared;
}

}  // namespace

std::optional<SnappyFault> find_snappy_fault(Bytes payload) {
  const bool is_framed = framing_of(Codec::snappy, payload) == Framing::xerial;
  XerialBlocks blocks;
  blocks.payload = payload;
  if (is_framed) throw_if_no_memory(read_framing(Codec::snappy, payload, blocks));
  if (blocks.no_memory) throw_no_memory();
  const Bytes block = is_framed ? blocks.faulty : payload;
  std::optional<SnappyFault> fault = block.empty() ? std::nullopt : fault_of(block);
  if (!fault) return fault;
  fault->offset += static_cast<std::size_t>(block.data() - payload.data());
  fault->message.insert(0, is_framed ? "in xerial block [" + std::to_string(blocks.valid) + "], "
                                     : "without a xerial header it is one raw snappy block, in which ");
  return fault;
}

std::optional<SnappyFault> read_up_to_fault(Bytes block, std::string& output, std::size_t most) {
  return walk_block(block, [&](const SnappyElement& element, Bytes literal) {
    output += text(literal);
    for (std::uint64_t n = 0; !element.is_literal && n < element.length; ++n)
      output += output[output.size() - element.distance];
    return output.size() <= most;
  });
}

std::optional<ContainerMistake> find_element_mistake(Bytes payload, std::span<const Bytes> blocks,
                                                     std::uint64_t& steps) {
  constexpr unsigned kinds = std::size(slip_words);
  for (int count = 1; count <= static_cast<int>(kinds); ++count) {
    for (unsigned slips = 1; slips < 1U << kinds && steps > 0; ++slips) {
      if (std::popcount(slips) != count) continue;
      ContainerMistake found{.kind = "container", .field = "records", .message = {}};
      found.corrected = text(payload);
      steps -= std::min<std::uint64_t>(steps, payload.size() / 1024);
      const auto corrects = [&](Bytes block) {
        return correct_block(block, static_cast<std::size_t>(block.data() - payload.data()), slips, found, steps);
      };
      if (!std::ranges::all_of(blocks, corrects) || found.length == 0) continue;
      for (unsigned kind = 0; kind < kinds; ++kind)
        if ((slips >> kind & 1U) != 0) (found.message += found.message.empty() ? "" : ", and ") += slip_words[kind];
      return found;
    }
  }
  return std::nullopt;
}

}  // namespace kparse::diagnose
