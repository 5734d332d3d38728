// SPDX-License-Identifier: MIT
// The report as one HTML file, which loads nothing and reads well without scripts.
#pragma once

#include <string>

#include "analysis/incidents/verdict.h"
#include "analysis/timeline/timeline_view.h"
#include "kparse/analysis/document.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/render.h"

namespace kparse::analysis::html {

/// Whatever the pointers refer to may be absent.
struct Content {
  const Summary& summary;
  const report::Report& report;
  const analysis::incidents::Verdict* incidents;
  const timeline::View* timeline;
  const RenderOptions& options;
  const Document& text;  ///< The text report, for the sections that have no layout of their own here.
};

void write_report(const Content& content, Output& out);

/// Everything before <body>. `title` is HTML.
[[nodiscard]] std::string page_head(const std::string& title);
/// Everything from </main> on.
[[nodiscard]] std::string page_end();

}  // namespace kparse::analysis::html
