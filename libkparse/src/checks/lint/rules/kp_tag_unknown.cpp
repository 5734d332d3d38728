// SPDX-License-Identifier: MIT
#include "checks/lint/connections/header_tags.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_tag_unknown {
namespace {

class TagUnknown final : public Rule {
 public:
  using Rule::Rule;

  void on_header_tags(Bytes tags) override { header(tags); }

  void on_unknown_tag(NodeId node, std::uint32_t tag, Bytes value, Bytes) override {
    if (repeated(node, tag, subject(frames()).version)) return;
    say(tag, value.size(), path(node));
  }

 private:
  void header(Bytes tags) {
    if (tags.size() < 3) return;   // no header has a tag in its schema
    (void)each_tag(tags, [&](std::uint32_t tag, Bytes value) { say(tag, value.size(), header_text); });
  }

  /// One that the schema has comes this way where it stands twice.
  static bool repeated(NodeId node, std::uint32_t tag, int version) {
    const Field& s = field(node);
    for (int n = node + 1; n <= node + s.below; ++n) {
      const Field& f = field(static_cast<NodeId>(n));
      if (f.parent == node && f.tag >= 0 && static_cast<std::uint32_t>(f.tag) == tag && f.tagged.has(version)) return true;
    }
    return false;
  }

  void say(std::uint32_t tag, std::size_t size, const std::string& where) {
    const std::string what = subject(frames()).text();
    const std::string cause = what + (subject(frames()).answer ? " < " : " > ") + where + ' ' + std::to_string(tag);
    hit({.cause = cause,
         .stable_cause = field_cause(subject(frames()), where) + ' ' + std::to_string(tag)}, [&](Text& t) {
      t << what << " has an unknown tagged field " << tag << " of " << size << " bytes in " << where << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(TagUnknown, Needs::message, .id = "KP-TAG-UNKNOWN", .severity = Severity::info, .scope = RuleScope::frame,
            .condition = "A tagged field's number is not in the schema of that version.",
            .why = "This is legal, and readers skip the field. The sender is newer than this kparse, or uses a "
                   "private extension.",
            .fix = "Nothing.",
            .example = "Metadata v12 has an unknown tagged field 7 of 3 bytes in MetadataRequest.",
            .sources = "KIP-482",
            .healthy = true);

}  // namespace kparse::lint::kp_tag_unknown
