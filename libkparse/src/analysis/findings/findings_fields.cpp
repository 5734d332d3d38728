// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/findings/findings_out.h"
#include "checks/diagnose/diagnoser.h"

namespace kparse::analysis {

std::vector<Stamp> packets_of(const Finding& f) {
  std::vector<Stamp> packets;
  for (const Stamp& at : f.places) {
    const bool there = std::any_of(packets.begin(), packets.end(),
                                   [&](const Stamp& p) { return p.file == at.file && p.packet == at.packet; });
    if (!there) packets.push_back(at);
  }
  return packets;
}

// Columns (kparse.findings): `field` and `offset` give the place of the first of the finding's `mistakes`. That list
// has no column. `injected` is true or false, never null.
// JSON (finding object): `severity` is `"error"`, `"warning"`, `"notice"` or `"info"`, and `packets` are the first five
// places where the finding occurred. `injected` marks the effect of a fault that `kparse proxy` injected.
// In a report, `message` quotes no bytes of records, and a mistake has only `**` as its excerpt, and no expected bytes.
void describe(Fields& f, const Finding& finding, bool every_member) {
  const Stamp& first = finding.places.front();
  f.text("rule", finding.rule->id);
  f.text("severity", kparse::name_of(finding.severity()));
  f.capture("capture", first);
  f.count("packet", first.packet);
  f.time("time", first.time_ns);
  f.count("conversation", finding.conversation, finding.in_conversation);
  f.text_or_null("client", finding.client);
  if (every_member || !finding.proxied.empty()) f.text_or_null("proxied", finding.proxied);
  f.text_or_null("server", finding.server);
  f.text_or_null("clientId", finding.client_id);
  f.text_or_null("api", finding.api);
  f.text_or_null("topic", finding.topic);
  f.integer_or_null("partition", finding.partition);
  f.text_or_null("group", finding.group);
  f.text("message", finding.message);
  f.count("count", finding.count);
  if (finding.injected && !every_member) f.flag("injected", true);
  f.rows("packets", packets_of(finding), [&](const Stamp& at) {
    f.capture("capture", at);
    f.count("packet", at.packet);
  });
  const bool located = !finding.mistakes.empty();
  if (!located && !every_member) return;
  f.text("field", located ? std::string_view(finding.mistakes.front().field) : "", located);
  f.count("offset", located ? finding.mistakes.front().offset : 0, located);
  if (every_member) return f.flag("injected", finding.injected);
  f.rows("mistakes", finding.mistakes, [&](const Mistake& mistake) {
    diagnose::each_member(mistake, [&f]<class T>(std::string_view name, const T& value) {
      if constexpr (std::is_same_v<T, std::string>) {
        f.text(name, value);
      } else if constexpr (std::is_same_v<T, bool>) {
        f.flag(name, value);
      } else if constexpr (std::is_same_v<T, std::uint64_t>) {
        f.count(name, value);
      } else {
        f.texts(name, value);
      }
    });
  });
}

void describe_list(Fields& f, const Findings& found) {
  f.rows("findings", found.findings, [&](const Finding& finding) { describe(f, finding); });
}

// JSON (lint): `known` counts the findings that the baseline hid, and `leftOut` counts the findings beyond the table's
// limit (30,000 by default).
void describe(Fields& f, const Findings& found) {
  describe_list(f, found);
  f.count("known", found.known);
  f.count("leftOut", found.left_out);
  f.limits(found.limits);
  describe(f, found.acknowledged);
}

}  // namespace kparse::analysis
