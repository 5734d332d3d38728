// SPDX-License-Identifier: MIT
// kparse rules: the catalogue of lint.
#include <memory>
#include <string>
#include <vector>

#include "options/habits.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "analysis/render/json_renderer.h"
#include "options/lint/catalogue.h"

namespace kparse::cli {
namespace {

class RulesCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "List the lint rules, or explain one",
            .examples =
                "  kparse rules\n"
                "  kparse rules KP-CRC\n"
                "  kparse rules --format json | jq -r '.rules[].id'\n",
            .formats = {Format::text, Format::json, Format::markdown},
            .short_help = "--format --output"};
  }

  void declare(OptionTable& table) override { add_text(table, {"RULE", "", "Explain this rule"}, rule_); }

  int run(Context& context) override {
    std::vector<const RuleInfo*> rules(rule_catalogue().begin(), rule_catalogue().end());
    if (!rule_.empty()) {
      const RuleInfo* rule = find_rule(rule_);
      if (!rule) rule = find_rule("KP-" + rule_);
      if (!rule) {
        std::vector<std::string> ids;
        for (const RuleInfo* r : rules) ids.emplace_back(r->id);
        const std::string near = nearest(rule_, ids);
        return usage_error(context, "rules",
                           "unknown rule '" + rule_ + "'" + (near.empty() ? "" : "; did you mean " + near + "?"));
      }
      rules = {rule};
    }
    if (context.options.format == Format::json) {
      JsonRenderer json(context.out);
      Fields fields(json, context.options.captures);
      json.begin_document();
      findings::describe_rules(fields, rules);
      json.end(Nesting::object);
    } else if (context.options.format == Format::markdown) {
      context.out.write(findings::rules_page(rules));
    } else {
      const Painter paint(wants_color(context.options.color, context.out.is_terminal()));
      if (rule_.empty())
        findings::print_rules(context.out, paint, rules, context.width());
      else
        findings::print_rule(context.out, paint, *rules[0], context.width());
    }
    return status_done;
  }

 private:
  std::string rule_;
};

}  // namespace

std::unique_ptr<Command> make_rules_command() { return std::make_unique<RulesCommand>(); }

}  // namespace kparse::cli
