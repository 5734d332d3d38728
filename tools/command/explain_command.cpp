// SPDX-License-Identifier: MIT
// kparse explain: the definition of a kind of event, or of a lint rule.
#include <memory>
#include <string>
#include <vector>

#include "analysis/common/earlier_causes.h"
#include "analysis/incidents/kinds.h"
#include "analysis/render/json_renderer.h"
#include "analysis/render/reflow.h"
#include "base/support/format.h"
#include "command/unknown_kind.h"
#include "options/command.h"
#include "options/habits.h"
#include "options/lint/catalogue.h"
#include "options/option_kinds.h"

namespace kparse::cli {
namespace {

using incidents::UsualReason;

std::vector<UsualReason> reasons_of(const incidents::Kind& kind) {
  std::vector<UsualReason> reasons(kind.reasons.begin(), kind.reasons.end());
  std::erase_if(reasons, [](const UsualReason& usual) { return usual.reason.empty(); });
  return reasons;
}

void print_kind(Context& context, const Painter& paint, const incidents::Kind& kind) {
  constexpr std::size_t default_width = 100;
  const auto paragraph = [&](std::string_view first, const std::string& text) {
    const std::size_t width =
        std::max<std::size_t>(context.width() > 0 ? context.width() : default_width, 20) - first.size();
    std::string indent(first);
    for (const std::string& line : reflow(text, width, width)) {
      context.out.write(indent + line + '\n');
      indent.assign(indent.size(), ' ');
    }
  };
  const incidents::Definition definition = kind.define();
  context.out.write(paint(Style::bold, kind.id) + '\n');
  paragraph("  ", definition.line);
  context.out.write("\nA failure:\n");
  paragraph("  ", definition.failure);
  context.out.write("\nUsual reasons, and what tells them apart:\n");
  for (const UsualReason& usual : reasons_of(kind)) paragraph("  - ", format_text("{} {}", usual.reason, usual.check));
}

// JSON (explain): `definition` says when the report has a line of the kind `id`, and `failure` when that is an
// incident. Each of `usualReasons` has a `reason`, and a `check` that tells it from the others.
void describe_kind(Fields& f, const incidents::Kind& kind) {
  const incidents::Definition definition = kind.define();
  f.text("id", kind.id);
  f.text("definition", definition.line);
  f.text("failure", definition.failure);
  f.rows("usualReasons", reasons_of(kind), [&](const UsualReason& usual) {
    f.text("reason", usual.reason);
    f.text("check", usual.check);
  });
}

class ExplainCommand final : public Command {
 public:
  [[nodiscard]] CommandInfo info() const override {
    return {.summary = "Define a kind of event or a lint rule, and give its usual reasons",
            .examples =
                "  kparse explain               all kinds of events\n"
                "  kparse explain no-response\n"
                "  kparse explain KP-CRC\n",
            .formats = {Format::text, Format::json},
            .short_help = "--format --output"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"KIND", "", "A kind of event, or a lint rule's id"}, name_);
  }

  int run(Context& context) override {
    std::vector<const incidents::Kind*> kinds(std::begin(incidents::kinds), std::end(incidents::kinds));
    const incidents::Kind* const kind = incidents::find_kind(name_);
    const RuleInfo* const rule = kind == nullptr && !name_.empty() ? find_rule(name_) : nullptr;
    if (kind == nullptr && rule == nullptr && !name_.empty())
      return usage_error(context, "explain", unknown_kind(name_));
    if (kind != nullptr) kinds = {kind};

    const Painter paint(wants_color(context.options.color, context.out.is_terminal()));
    if (context.options.format == Format::json) {
      JsonRenderer json(context.out);
      Fields fields(json, context.options.captures);
      json.begin_document();
      if (rule != nullptr)
        findings::describe_rules(fields, std::vector{rule});
      else
        fields.rows("kinds", kinds, [&](const incidents::Kind* each) { describe_kind(fields, *each); });
      json.end(Nesting::object);
    } else if (rule != nullptr) {
      findings::print_rule(context.out, paint, *rule, context.width());
    } else {
      for (const incidents::Kind* each : kinds) {
        if (each != kinds.front()) context.out.write("\n");
        print_kind(context, paint, *each);
      }
    }
    return status_done;
  }

 private:
  std::string name_;
};

}  // namespace

std::string unknown_kind(const std::string& word) {
  if (const auto kinds = analysis::kinds_of_earlier_cause(word); !kinds.empty())
    return format_text("'{}' is a cause of earlier releases; its kinds are now {}", word, join_text(kinds, ", "));
  std::vector<std::string> ids;
  for (const incidents::Kind* kind : incidents::kinds) ids.emplace_back(kind->id);
  const std::string near = nearest(word, ids);
  return format_text("'{}' is no kind of event; {}", word,
                     near.empty() ? "kparse explain lists them" : "did you mean " + near + "?");
}

std::unique_ptr<Command> make_explain_command() { return std::make_unique<ExplainCommand>(); }

}  // namespace kparse::cli
