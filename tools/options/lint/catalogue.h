// SPDX-License-Identifier: MIT
// The rules of lint, explained.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "process/library.h"
#include "analysis/findings/findings_out.h"
#include "kparse/lint.h"
#include "process/file_output.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "analysis/render/text.h"

namespace kparse::findings {

using Rules = std::span<const RuleInfo* const>;

/// What stands between "; " in RuleInfo::sources.
[[nodiscard]] std::vector<std::string_view> sources_of(const RuleInfo&);
/// "500 ms", "0.05", "104857600 bytes".
[[nodiscard]] std::string value_text(const RuleOption&);

/// What is guaranteed, and when Redpanda departs from it.
[[nodiscard]] std::string guarantee_text(const model::Guarantee&);

/// What a rule checks, in words for people: "message", "batch".
[[nodiscard]] std::string_view scope_text(const RuleInfo&);

/// Each rule with its condition. `width` is the terminal's number of columns, or 0 without a terminal.
void print_rules(cli::FileOutput&, const analysis::Painter&, Rules, std::size_t width = 0);
void print_rule(cli::FileOutput&, const analysis::Painter&, const RuleInfo&, std::size_t width = 0);
/// The member "rules".
void describe_rules(Fields&, Rules);
/// The page docs/rules.md.
[[nodiscard]] std::string rules_page(Rules);

}  // namespace kparse::findings
