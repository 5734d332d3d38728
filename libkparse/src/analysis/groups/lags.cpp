// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/common/people.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/groups.h"

namespace kparse::analysis::groups {

std::vector<Lag> lags(const Group& g, const GroupsSeen& seen) {
  // A client may fetch offsets by topic name and commit them by topic id, or the reverse. If nothing in the capture
  // pairs the two, a later commit in the other form may have replaced the fetched offset, which is then unknown.
  enum class Form : std::uint8_t { name, id, both };
  const auto form_of = [&seen](const PartitionKey& key) {
    const TopicLabel& label = seen.topics.label(seen.topics.same(key.topic));
    return label.id.empty() ? Form::name : label.name.empty() ? Form::id : Form::both;
  };
  std::map<std::pair<Form, std::int32_t>, Stamp> last_commits;
  for (const auto& [key, p] : g.progress) {
    if (p.committed < 0) continue;
    Stamp& last = last_commits.try_emplace({form_of(key), key.partition}, p.at).first->second;
    if (earlier(last, p.at)) last = p.at;
  }
  const auto may_be_outdated = [&](const PartitionKey& key, const Stamp& fetched_at) {
    const Form form = form_of(key);
    const auto other = last_commits.find({form == Form::name ? Form::id : Form::name, key.partition});
    return form != Form::both && other != last_commits.end() && earlier(fetched_at, other->second);
  };

  std::map<PartitionKey, Lag> rows;
  for (const auto& [key, p] : g.progress) {
    Lag& l = rows[seen.topics.same(key)];
    l.commits += p.commits;
    l.failed += p.failed;
    const bool current = !may_be_outdated(key, p.told_at);
    if (p.committed >= 0 && (!l.committed_here || earlier(l.at, p.at))) {
      l.committed = p.committed;
      l.at = p.at;
      l.committed_here = true;
    } else if (!l.committed_here && p.told >= 0 && current) {
      l.committed = p.told;
    }
    l.none = l.none || (p.told_none && current);
  }
  std::vector<Lag> out;
  for (auto& [key, l] : rows) {
    l.partition = key;
    if (const auto end = seen.ends.find(key); end != seen.ends.end()) l.end = end->second;
    out.push_back(l);
  }
  sort_rows(out, [&](const Lag& a, const Lag& b) { return seen.topics.before(a.partition, b.partition); });
  return out;
}

}  // namespace kparse::analysis::groups
