// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/records/batch_rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_varint_range {
namespace {

class VarintRange final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_request(const Conn&, const Request& r, const Error& e) override { error(e, r.frame.whole(), r.body); }
  void end_response(const Conn&, const Response& r, const Error& e) override { error(e, r.frame.whole(), r.body); }

  void on_overlong(NodeId node, Bytes encoding, Bytes body) override {
    if (encoding.size() == 5 && too_big(encoding) && encoding.data() != told_) say(path(node), encoding, body);
  }

  // Negative, as readers take it.
  void on_note(const Note& n, Bytes body) override {
    if (n.rule != Note::Rule::nullNotAllowed || n.node == no_node) return;
    const Bytes there = from(body, n.offset);
    if (!too_big(there)) return;
    told_ = there.data();  // it comes as what it is read as, too
    desk_.not_routine();
    say(path(n.node), there.first(5), body);
  }

  void end_batch(const RecordsSeen& seen, const BatchFacts& b, const Error& e) override {
    // Inside compressed data the place counts from the first byte of what was packed.
    const Bytes all = b.batch.codec == Codec::none ? seen.records : b.batch.opened;
    if (const OddVarints::Found& f = b.odd_varints.too_big; !f.encoding.empty()) {
      const std::string before = f.record > 0 ? " (" + std::to_string(f.record) + " records before it)" : std::string();
      return say(f.where + before, f.encoding, all, seen.topic, seen.partition);
    }
    // In a record that does not decode, such a length may be any misread bytes.
    if (const OddVarints::Found& f = b.odd_varints.odd_null; !f.encoding.empty() && !e && sound(b.batch))
      return report_odd_null(seen, f, all);
    if (e.code != Code::badVarint) return;
    say("a record (" + std::to_string(b.records) + " records before it)", from(all, e.offset), all, seen.topic,
        seen.partition);
  }

 private:
  /// Four bits are left for the fifth byte of 32 bits; readers drop the others.
  static bool too_big(Bytes b) noexcept {
    return b.size() >= 5 && (b[0] & b[1] & b[2] & b[3] & 0x80) != 0 && b[4] > 0x0f && b[4] < 0x80;
  }
  static Bytes from(Bytes all, std::uint64_t offset) {
    if (offset >= all.size()) return {};
    const Bytes rest = all.subspan(static_cast<std::size_t>(offset));
    return rest.first(std::min<std::size_t>(rest.size(), 11));
  }

  void report_odd_null(const RecordsSeen& seen, const OddVarints::Found& f, Bytes all) {
    const std::string name = topic(seen.topic), cause = subject(frames()).text() + " null";
    hit({.topic = name, .partition = seen.partition, .cause = cause,
         .stable_cause = field_cause(subject(frames()), "records")},
        [&](Text& text) {
      text << "The varint for " << f.where << " is below -1" << HexContent{f.encoding, all}
           << ". Write null as 01 (-1).";
    });
  }

  void error(const Error& e, bool whole, Bytes body) {
    told_ = nullptr;
    if (whole && e.code == Code::badVarint) say(path(e.node), from(body, e.offset).first(std::min<std::size_t>(6, from(body, e.offset).size())), body);
  }

  void say(const std::string& where, Bytes bytes, Bytes around, const TopicRef& t = {}, std::int32_t partition = -1) {
    const std::string name = t.id || !t.name.empty() ? topic(t) : std::string();
    const std::string cause = subject(frames()).text() + ' ' + (name.empty() ? where : "record");
    hit({.topic = name, .partition = partition, .cause = cause,
         .stable_cause = field_cause(subject(frames()), name.empty() ? std::string_view(where) : "records")},
        [&](Text& text) {
      text << "The varint for " << where << " is too large for its type" << HexContent{bytes, around} << ".";
    });
  }

  const std::uint8_t* told_ = nullptr;
};

}  // namespace

KPARSE_RULE(VarintRange, Needs::message,
            .id = "KP-VARINT-RANGE", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A varint takes more than 5 bytes for a 32-bit field or more than 10 for a 64-bit field "
                         "(timestamp deltas), or its value is out of range, as is a length below -1 in a record. In batches, the range is checked only in "
                         "the first two records, and after 4096 batches only in one batch in 16.",
            .why = "Readers differ: some fail, and others drop the extra bits or take any negative length for null.",
            .fix = "Write standard varints: unsigned in message bodies and zig-zag in records. They have 32 bits, or "
                   "64 for timestamp deltas.",
            .example = "The varint for topics is too large for its type: ff ff ff ff ff 01.",
            .sources = "franz-go#324; Kafka's ByteUtils");

}  // namespace kparse::lint::kp_varint_range
