// SPDX-License-Identifier: MIT
#include "protocol/decode/reliable_part.h"

#include <algorithm>

#include "kparse/walker.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/plausible.h"

namespace kparse {
namespace {

/// The size of the longest field of a fixed size, a UUID. A wrong count leaves more.
constexpr std::size_t most_appended = 16;

struct Evidence : Sink {
  explicit Evidence(Bytes all) noexcept : body(all) {}

  void integer(NodeId node, std::int64_t value, Bytes /*span*/) noexcept {
    const Mark mark = field(node).mark;
    implausible = implausible || !is_plausible(mark, value) ||
                  (mark == Mark::error && error_name(static_cast<int>(value)).empty());
    throttled = throttled || (mark == Mark::throttle && value != 0);
    has_content = has_content || (mark == Mark::error && value != 0);
  }
  void string(NodeId /*node*/, std::string_view value, Bytes /*span*/) noexcept {
    implausible = implausible || !is_plausible_text(value);
    has_content = has_content || !value.empty();
  }
  void records(NodeId /*node*/, Bytes value, Bytes /*span*/) noexcept {
    if (implausible || CutRecords{value, value.size()}.whole_batches().empty()) return;
    has_content = true;
    records_end = static_cast<std::size_t>(value.data() + value.size() - body.data());
  }
  void unknown_tag(NodeId /*node*/, std::uint32_t /*tag*/, Bytes /*value*/) noexcept { implausible = true; }
  void note(const Note& n) noexcept {
    if (n.rule == Note::Rule::surplusBytes)
      surplus = {.code = Code::surplus, .node = n.node, .offset = n.offset, .have = n.have};
    else if (n.rule != Note::Rule::nullNotAllowed || field(n.node).type != Type::records)
      implausible = true;
  }

  /// Nothing acts on a response as a broker does on a request, so it needs evidence that its fields are in place.
  [[nodiscard]] bool response_is_in_place() const noexcept {
    const Bytes rest = body.last(static_cast<std::size_t>(surplus.have));
    // The throttle time is often the last field, and nearly any four bytes make a plausible one.
    if (throttled) return false;
    return std::ranges::all_of(rest, [](std::uint8_t b) { return b == 0; }) ||
           (has_content && rest.size() <= most_appended);
  }

  Bytes body;
  Error surplus;
  std::size_t records_end = 0;
  bool implausible = false, throttled = false, has_content = false;
};

}  // namespace

ReliablePart reliable_part(const Program& program, Kind kind, Bytes body) {
  Evidence found(body);
  const Error error = walk(program, body, found);
  throw_if_no_memory(error);
  if (error) return {found.records_end, error};
  if (!found.surplus || (!found.implausible && (kind == Kind::request || found.response_is_in_place())))
    return {body.size(), {}};
  return {found.records_end, found.surplus};
}

}  // namespace kparse
