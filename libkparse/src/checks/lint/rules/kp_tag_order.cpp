// SPDX-License-Identifier: MIT
#include "checks/lint/connections/header_tags.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_tag_order {
namespace {

constexpr std::string_view instead[] = {"KP-TAGBUF"};

class TagOrder final : public Rule {
 public:
  using Rule::Rule;

  void on_header_tags(Bytes tags) override { header(tags); }

  void on_note(const Note& n, Bytes body) override {
    if (n.rule == Note::Rule::tagOrder && n.offset < body.size())
      say(body.subspan(static_cast<std::size_t>(n.offset)), path(n.node));
  }

 private:
  void header(Bytes tags) {
    if (tags.size() < 5 || tags[0] < 2) return;
    std::int64_t before = -1;
    bool ordered = true;
    (void)each_tag(tags, [&](std::uint32_t tag, Bytes) {
      ordered = ordered && tag > before;
      before = tag;
    });
    if (!ordered) say(tags, header_text);
  }

  void say(Bytes tags, const std::string& where) {
    const std::string what = subject(frames()).text();
    const std::string cause = what + (subject(frames()).answer ? " < " : " > ") + where;
    hit({.cause = cause, .stable_cause = field_cause(subject(frames()), where)}, [&](Text& t) {
      t << what << ": tags ";
      int shown = 0;
      (void)each_tag(tags, [&](std::uint32_t tag, Bytes) {
        if (shown < 8) t << (shown > 0 ? ", " : "") << tag;
        if (shown++ == 8) t << ", ...";
      });
      t << " in " << where << " are not in ascending order.";
    });
  }
};

}  // namespace

KPARSE_RULE(TagOrder, Needs::message, .id = "KP-TAG-ORDER", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "The tag numbers of a struct's tagged fields are not strictly ascending.",
            .why = "KIP-482 requires unique tags in ascending order, and strict readers reject anything else.",
            .fix = "Sort tagged fields by number when writing.",
            .example = "Metadata v12: tags 5, 1 in MetadataRequest are not in ascending order.", .sources = "KIP-482",
            .instead = instead);

}  // namespace kparse::lint::kp_tag_order
