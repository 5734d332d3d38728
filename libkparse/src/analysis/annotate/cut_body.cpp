// SPDX-License-Identifier: MIT
#include "analysis/annotate/cut_body.h"

#include <algorithm>
#include <bit>

#include "base/wire/batch_header.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/plausible.h"

namespace kparse::analysis {
namespace {

constexpr int against = -2 * evidence_of_name;
/// A count or a partition that was read two bytes too late is at least this.
constexpr std::int64_t shifted_number = 1 << 16;

int evidence_of_number(Mark mark, std::int64_t value) {
  if (!is_plausible(mark, value) || (mark == Mark::partition && value >= shifted_number)) return against;
  // These are nearly always 0, unlike the size or correlation id that a wrong reading puts in their place.
  return (mark == Mark::throttle || mark == Mark::error) && value != 0 ? -3 : 0;
}

int evidence_of_records(Bytes set) {
  if (set.size() <= batch_format::magic.at) return 0;
  return declared_batch_size(set) > 0 ? evidence_of_name : against;
}

int evidence_of_row(const TreeNode& row, Bytes body) {
  const Bytes value = body.subspan(row.value_offset, row.value_length);
  switch (row.what) {
    case TreeNode::What::string:
      return value.empty() && field(row.node).mark == Mark::topic ? against : evidence_of_text(value, value.size());
    case TreeNode::What::integer:
      return evidence_of_number(field(row.node).mark, row.integer);
    case TreeNode::What::boolean:
      return body[row.offset] > 1 ? against : 0;
    case TreeNode::What::array:
      return row.integer > 0 ? 1 : 0;
    case TreeNode::What::records:
      return evidence_of_records(value);
    case TreeNode::What::unknown_tag:
      return against;
    default:
      return 0;
  }
}

}  // namespace

int evidence_of_text(Bytes start, std::uint64_t size) {
  constexpr std::uint64_t longest_usual = 4096;  // Two letters that are read as a length give more.
  if (!is_plausible_text(text(start)) || (size > start.size() && size > longest_usual)) return against;
  const auto ascii = std::ranges::count_if(start, [](std::uint8_t c) { return c < 0x7f; });
  return static_cast<int>(std::min<std::int64_t>(2 * ascii, evidence_of_name));
}

CutBody::CutBody(ProgramSet& programs, const Layout& layout, Bytes body, Tree& tree, bool is_cut)
    : bytes_(body.begin(), body.end()), tree_(tree) {
  const bool compact = layout.alt != nullptr ? layout.alt->flexible : layout.message->flexible.has(layout.version);
  error_ = tree.fill(programs, layout, body);
  while (is_cut && lower_count(compact)) error_ = tree.fill(programs, layout, bytes_);
  throw_if_no_memory(error_);
}

bool CutBody::lower_count(bool compact) {
  constexpr std::size_t deepest = 8;
  if (error_.code != Code::badCount || !runs_out() || error_.have == 0 || counts_.size() >= deepest) return false;
  const std::size_t width = compact ? static_cast<std::size_t>(std::bit_width(error_.need + 1) + 6) / 7 : 4;
  const auto encoded = [&](std::uint64_t count) {
    std::vector<std::uint8_t> out(width);
    for (std::size_t i = 0; i < width; ++i)
      out[i] = static_cast<std::uint8_t>(compact ? (count + 1) >> (7 * i) | 0x80 : count >> (24 - 8 * i));
    if (compact) out.back() &= 0x7f;
    return out;
  };
  if (error_.have + width > bytes_.size()) return false;
  const std::size_t at = bytes_.size() - error_.have - width;
  // A count of tagged fields gives the same error, but is encoded differently.
  if (!std::ranges::equal(encoded(error_.need), bytes().subspan(at, width))) return false;
  std::ranges::copy(encoded(error_.have), &bytes_[at]);
  return counts_.emplace(at, error_.need).second;
}

std::int64_t CutBody::count_at(std::size_t offset, std::int64_t read) const {
  const auto found = counts_.find(offset);
  return found == counts_.end() ? read : found->second;
}

bool CutBody::runs_out() const noexcept {
  return error_.limit != Limit::tag &&
         (error_.code == Code::truncated || (error_.code == Code::badCount && error_.need < shifted_number));
}

int CutBody::evidence() const {
  // The counts of arrays were lowered, so this one is absurd or counts tagged fields.
  int sum = error_.code == Code::badCount && error_.have > 0 ? against : 0;
  for (const TreeNode& row : tree_.nodes()) sum += evidence_of_row(row, bytes_);
  for (const Note& note : tree_.notes())
    if (note.rule != Note::Rule::surplusBytes && note.rule != Note::Rule::altLayout) sum += against;
  if (const CutRecords cut = cut_records(bytes_, error_)) return sum + evidence_of_records(cut.bytes);
  // If only a few bytes are needed, the cut may be in a length or a count.
  const bool in_text = error_.code == Code::truncated && runs_out() && error_.node != no_node &&
                       field(error_.node).type == Type::string && error_.need > 4 && error_.have <= bytes_.size();
  return in_text ? sum + evidence_of_text(bytes().last(error_.have), error_.need) : sum;
}

}  // namespace kparse::analysis
