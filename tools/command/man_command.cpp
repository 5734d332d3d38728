// SPDX-License-Identifier: MIT
// kparse man: a manual page, from the same definitions as --help.
#include <algorithm>
#include <cctype>
#include <memory>

#include "base/support/format.h"
#include "command/command_spec.h"
#include "command/help.h"
#include "kparse/version.h"
#include "options/option_kinds.h"

namespace kparse::cli {
namespace {

/// Hyphens and quotes are escaped so that they can be copied into a shell.
std::string roff(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '.' && (out.empty() || out.back() == '\n')) out += "\\&";
    out += c == '\\' ? "\\e" : c == '-' ? "\\-" : c == '\'' ? "\\(aq" : c == '`' ? "\\(ga" : std::string(1, c);
  }
  return out;
}

std::string upper_case(std::string text) {
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return text;
}

std::string roff_examples(const std::vector<ExampleLine>& lines) {
  std::string page = lines.empty() ? "" : ".SH EXAMPLES\n";
  for (const ExampleLine& line : lines) {
    if (line.kind == ExampleLine::Kind::prose) {
      page += format_text(".PP\n{}\n", roff(line.text));
    } else if (line.kind == ExampleLine::Kind::verbatim) {
      page += format_text(".EX\n  {}\n.EE\n", roff(line.text));
    } else {
      page += format_text(".PP\n.EX\n{}{}.EE\n", line.comment.empty() ? "" : "# " + roff(line.comment) + '\n',
                          roff(continued_command(line.text, 0, 70)));
    }
  }
  return page;
}

std::string man_page(const CommandSpec& spec) {
  const std::string title = spec.name.empty() ? "kparse" : "kparse-" + spec.name;
  std::string page = format_text(".TH {} 1 \"\" \"kparse {}\" \"kparse manual\"\n.nh\n.ad l\n.SH NAME\n{} \\- {}\n",
                                 roff(upper_case(title)), KPARSE_VERSION_STRING, roff(title), roff(spec.summary));
  page += format_text(".SH SYNOPSIS\n.B kparse{}{}\n{}\n", spec.name.empty() ? "" : " ", spec.name, roff(spec.usage));
  for (const OptionSection& section : spec.sections) {
    page += format_text(".SH {}\n", upper_case(section.title));
    for (const OptionSpec& option : section.options)
      page += format_text(".TP\n\\fB{}\\fR\n{}\n", roff(option.label()), roff(option.help));
  }
  page += roff_examples(spec.examples) + format_text(".SH EXIT STATUS\n{}\n", exit_status_help);
  if (!spec.name.empty()) return page + ".SH SEE ALSO\n.BR kparse (1)\n";
  page +=
      ".SH ENVIRONMENT\n"
      ".TP\n.B KPARSE_PAGER, PAGER\nThe pager for long text (default: less). If it is empty, none is used.\n"
      ".TP\n.B COLUMNS\nOverrides the width of the terminal.\n"
      ".TP\n.B NO_COLOR\nTurns colours off.\n"
      ".TP\n.B SSLKEYLOGFILE\nA key log for decrypting TLS.\n"
      ".SH SEE ALSO\n";
  for (const CommandRow& row : command_table()) page += format_text(".BR kparse\\-{} (1),\n", row.name);
  return page + ".BR tcpdump (1),\n.BR tshark (1)\n";
}

class ManCommand final : public Command {
 public:
  [[nodiscard]] CommandInfo info() const override {
    return {.summary = "Print a manual page in roff",
            .examples = "kparse man | man -l -\nkparse man records -o kparse-records.1\n",
            .formats = {},
            .short_help = "--output"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"command", "COMMAND", "The command whose page to print (default: the page of kparse itself)"},
             name_);
  }

  int run(Context& context) override {
    const auto row = std::ranges::find(command_table(), name_, &CommandRow::name);
    if (!name_.empty() && row == command_table().end())
      return usage_error(context, "man", format_text("unknown command '{}'", name_));
    context.out.write(man_page(name_.empty() ? spec_of_kparse() : spec_of(*row)));
    return status_done;
  }

 private:
  std::string name_;
};

}  // namespace

std::unique_ptr<Command> make_man_command() { return std::make_unique<ManCommand>(); }

}  // namespace kparse::cli
