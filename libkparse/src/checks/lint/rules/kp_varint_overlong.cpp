// SPDX-License-Identifier: MIT
#include "checks/lint/connections/header_tags.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_varint_overlong {
namespace {

class VarintOverlong final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_header_tags(Bytes tags) override { header(tags); }

  void on_overlong(NodeId node, Bytes encoding, Bytes) override {
    if (encoding.size() > 1 && encoding.back() == 0) say(path(node), encoding);
  }

  void end_batch(const RecordsSeen& seen, const BatchFacts& b, const Error&) override {
    const OddVarints::Found& f = b.odd_varints.overlong;
    if (f.encoding.empty()) return;
    const std::string name = topic(seen.topic);
    say(f.where, f.encoding, name, seen.partition);
  }

 private:
  /// Only their count: what tags say is nobody's business here.
  void header(Bytes tags) {
    if (tags.size() < 2 || tags[0] < 0x80) return;
    std::size_t n = 1;
    while (n < tags.size() && n < 5 && tags[n - 1] >= 0x80) ++n;
    if (tags[n - 1] == 0) say(header_text, tags.first(n));
  }

  void say(const std::string& where, Bytes encoding, std::string_view topic_name = {}, std::int32_t partition = -1) {
    std::size_t needed = encoding.size() - 1;
    while (needed > 1 && (encoding[needed - 1] & 0x7f) == 0) --needed;
    const std::string cause = subject(frames()).text() + ' ' + where;
    hit({.topic = topic_name, .partition = partition, .cause = cause,
         .stable_cause = field_cause(subject(frames()), topic_name.empty() ? std::string_view(where) : "records")},
        [&](Text& t) {
      t << "The varint for " << where << " takes " << encoding.size() << " bytes but needs only " << needed << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(VarintOverlong, Needs::message, .id = "KP-VARINT-OVERLONG", .severity = Severity::notice,
            .scope = RuleScope::frame,
            .condition = "A varint has more bytes than it needs: it has several bytes, and the last is 0. In batches, "
                         "only the first two records are checked, and after 4096 batches only one batch in 16.",
            .why = "Readers accept this, but no known Kafka software writes it.",
            .fix = "Write varints in their shortest form.",
            .example = "The varint for topics takes 2 bytes but needs only 1.",
            .sources = "Protocol Buffers' encoding, which Kafka's varints follow");

}  // namespace kparse::lint::kp_varint_overlong
