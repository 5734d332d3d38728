// SPDX-License-Identifier: MIT
#include "command/shared/finding_stream.h"

#include <algorithm>
#include <cstdlib>

#include "analysis/findings/findings_out.h"
#include "analysis/pipeline/reading.h"
#include "analysis/render/json_renderer.h"
#include "base/support/format.h"

namespace kparse::cli {
namespace {

std::string without_numbers(std::string text) {
  std::erase_if(text, [](char c) { return std::string_view("0123456789.,").contains(c); });
  return text;
}

/// A message changes when the response comes or a topic id gets its name. A number that has grown is no news.
std::string news_in(const std::string& message, const std::string& printed) {
  const std::string known = without_numbers(printed);
  std::string news;
  for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 2) {
    end = message.find(". ", begin);
    const std::string sentence = message.substr(begin, end == std::string::npos ? end : end + 1 - begin);
    if (known.contains(without_numbers(sentence))) continue;
    if (begin == 0) return message;
    news += ' ' + sentence;
  }
  return news.empty() ? "" : format_text("{}.{}", analysis::as_above, news);
}

}  // namespace

FindingStream::FindingStream(Context& context, findings::Baseline& known, const Cluster& cluster, Severity least)
    : context_(context), known_(known), cluster_(cluster), least_(least), live_(context.feed != nullptr) {}

// The final totals omit a finding that was printed early if a later finding explains it.
void FindingStream::on_finding(const Finding& finding, const Stamp& /*at*/) noexcept {
  if (finding.order < next_order_) return;
  next_order_ = finding.order + 1;
  if (seen_.size() >= max_remembered) seen_.erase(seen_.begin());
  seen_.emplace(finding.conversation, finding.rule->id);
  add(finding, overdue_.empty() || !overdue_.contains(fingerprint(finding)), true);
}

void FindingStream::on_overdue(const Finding& finding) noexcept {
  if (overdue_.size() >= max_remembered) overdue_.clear();
  overdue_.insert(fingerprint(finding));
  add(finding, true, false);
}

void FindingStream::add(const Finding& finding, bool prints, bool counts) {
  constexpr std::int64_t recent_ns = 60'000'000'000;
  if (std::exchange(named_topics_, cluster_.topics()) != cluster_.topics()) known_.name_topics(cluster_);
  if (finding.severity() < least_ || known_.has(finding)) return;
  held_.push_back({finding, prints, counts});
  live_ = live_ || std::abs(wall_clock_ns() - finding.places.front().time_ns) < recent_ns;
}

void FindingStream::on_wait(std::int64_t waited_ns) {
  live_ = live_ || (waited_ns >= pipe_pause_ns && !held_.empty());
  release();
  context_.out.flush();
}

void FindingStream::release() {
  if (!live_) return;
  for (const Held& held : held_) {
    const Finding& finding = held.finding;
    const auto explains = [&](std::string_view rule) { return seen_.contains({finding.conversation, rule}); };
    if (std::ranges::any_of(finding.rule->instead, explains)) continue;
    std::optional<Severity>& worst = finding.injected ? worst_injected_ : worst_;
    if (held.counts && worst < finding.severity()) worst = finding.severity();
    if (!held.prints) continue;
    print(held);
    printed_ = true;
  }
  held_.clear();
}

void FindingStream::omit_printed(std::vector<Finding>& findings) const {
  for (Finding& finding : findings) {
    const auto printed = texts_.find(finding.order);
    if (printed == texts_.end()) continue;
    finding.message = news_in(finding.message, printed->second);
    finding.mistakes.clear();
  }
}

// JSON (finding object): On live traffic, `early` marks a finding that was printed when it first occurred.
void FindingStream::print(const Held& held) {
  const Finding& finding = held.finding;
  if (context_.options.format == Format::text) {
    if (texts_.size() >= max_remembered) texts_.erase(texts_.begin());
    if (held.counts) texts_[finding.order] = finding.message;  // An overdue request has a number of another table.
    context_.out.write(finding_line(finding, context_.color()));
    const std::string advice = advice_line(finding, context_.color());
    if (!advice.empty() && advised_.insert(finding.rule).second) context_.out.write(advice);
    return;
  }
  JsonRenderer json(context_.out);
  Fields fields(json, context_.options.captures);
  fields.object({}, [&] {
    describe(fields, finding);
    fields.flag("early", true);
  });
}

}  // namespace kparse::cli
