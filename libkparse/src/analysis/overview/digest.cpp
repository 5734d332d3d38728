// SPDX-License-Identifier: MIT
// The text of `report --separate`.
#include <algorithm>
#include <span>

#include "analysis/overview/overview.h"
#include "analysis/render/human.h"
#include "analysis/render/page.h"
#include "analysis/render/shell.h"
#include "analysis/render/text_renderer.h"
#include "base/support/format.h"

namespace kparse::analysis::overview {
namespace {

Style style_of_rank(Rank rank) {
  if (rank == Rank::failure) return Style::red;
  return rank < Rank::unchecked ? Style::yellow : Style::plain;
}

void compose_captures(Page& page, const std::vector<Listed>& listed) {
  Table table({{"Capture"}, key_column("result"), {"start (UTC)"}, {"longest wait", Align::right}, text_column("")});
  for (const Listed& item : listed) {
    const Capture& capture = *item.capture;
    table.row({printable(item.name), styled(style_of_rank(capture.rank), name_of(capture.rank)), capture.start_text(),
               capture.figure("longestWaitMs"), printable(capture.remark)});
  }
  page.blank();
  page.table(table, 0);
}

void compose_failures(Page& page, const Listed& item) {
  constexpr std::size_t most = 6;
  const Capture& capture = *item.capture;
  page.title(printable(item.name));
  for (const FailureLine& line : std::span(capture.failures).first(std::min(most, capture.failures.size()))) {
    page.line(0, "{} {}  {}", styled(Style::red, "!"), line.period, styled(Style::red, line.kind));
    page.paragraph(printable(line.sentence), 4);
  }
  if (capture.failure_count > most)
    page.line(2, Style::dim, format_text("… {} (see --all)", plural(capture.failure_count - most, "more failure")));
  for (const std::string& caveat : capture.caveats) page.paragraph(printable(caveat), 2);
}

}  // namespace

void write_digest(const Overview& all, bool color, std::size_t width, Output& out) {
  TextRenderer text(out, color, width);
  Page page(text);
  const RenderOptions& options = all.options();
  const std::vector<Listed> listed = all.worst_first();
  page.line(0, "{}: {}", styled(Style::bold, printable(all.title())), all.tally());
  if (!options.selection.empty())
    page.line(0, "Only the traffic selected by{}", printable(shell_words(options.selection)));
  if (!options.without_findings.empty()) page.line(0, Style::plain, options.without_findings);
  for (const std::string& sentence : all.not_read())
    page.paragraph(printable(sentence), 2, styled(Style::yellow, "Not read:") + " ");
  compose_captures(page, listed);
  bool any_failure = false;
  for (const Listed& item : listed) {
    if (item.capture->rank != Rank::failure) break;
    compose_failures(page, item);
    any_failure = true;
  }
  page.blank();
  page.line(0, Style::dim,
            format_text("{}--all prints the whole report of each capture.",
                        any_failure ? "Definitions and usual reasons: kparse explain KIND. " : ""));
  out.flush();
}

}  // namespace kparse::analysis::overview
