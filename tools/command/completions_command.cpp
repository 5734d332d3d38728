// SPDX-License-Identifier: MIT
// kparse completions: a shell's completion script, from the same definitions as --help.
#include <memory>

#include "base/support/format.h"
#include "command/command_spec.h"
#include "options/option_kinds.h"

namespace kparse::cli {
namespace {

std::vector<OptionSpec> options_of(const CommandSpec& spec) {
  std::vector<OptionSpec> all;
  for (const OptionSection& section : spec.sections)
    all.insert(all.end(), section.options.begin(), section.options.end());
  return all;
}

/// The start of a help text, without the characters that the shells would need escaped.
std::string short_help(std::string_view help) {
  std::string text(help.substr(0, std::min({help.find(". "), help.find(" ("), help.find(": ")})));
  std::erase_if(text, [](char c) { return std::string_view("'\"[]:\\`$").find(c) != std::string_view::npos; });
  return text;
}

std::string bash_script(const std::vector<CommandSpec>& commands) {
  std::string cases;
  std::string names;
  for (const CommandSpec& command : commands) {
    names += command.name + ' ';
    std::string flags;
    std::string arguments;
    cases += format_text("    {})\n      case $previous in\n", command.name);
    for (const OptionSpec& option : options_of(command)) {
      const std::string choices = join_text(option.choices(), " ");
      for (const std::string& name : option.names) flags += name + ' ';
      if (option.names.empty()) {
        arguments += choices;
      } else if (!option.value.empty()) {
        cases += format_text("        {}) words='{}'{} ;;\n", join_text(option.names, "|"), choices,
                             option.takes_file() ? "" : "; compopt +o default 2>/dev/null");
      }
    }
    cases += format_text("        *) if [[ $current == -* ]]; then words='{}'; else words='{}'; fi ;;\n      esac ;;\n",
                         flags, arguments);
  }
  return format_text(R"(# bash completion for kparse
_kparse() {{
  local current=${{COMP_WORDS[COMP_CWORD]}} previous=${{COMP_WORDS[COMP_CWORD-1]}} words=
  if [[ $current == = ]]; then current=; elif [[ $previous == = ]]; then previous=${{COMP_WORDS[COMP_CWORD-2]}}; fi
  if ((COMP_CWORD == 1)); then words='{}--help --version'; else case ${{COMP_WORDS[1]}} in
{}  esac; fi
  # shellcheck disable=SC2207
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}}
complete -o default -F _kparse kparse
)",
                     names, cases);
}

std::string zsh_arguments(const CommandSpec& command) {
  std::string text;
  for (const OptionSpec& option : options_of(command)) {
    const std::vector<std::string> choices = option.choices();
    const std::string action = option.takes_file() ? "_files"
                               : choices.empty()   ? " "
                                                   : format_text("({})", join_text(choices, " "));
    const std::string value = option.value.empty() ? "" : format_text(":{}:{}", short_help(option.value), action);
    if (option.names.empty()) text += format_text(" \\\n      '{}{}'", option.value == "CAPTURE" ? "*" : "", value);
    for (const std::string& name : option.names) {
      const std::string_view joiner = option.value.empty() ? "" : name.size() == 2 ? "+" : "=";
      text += format_text(" \\\n      '*{}{}[{}]{}'", name, joiner, short_help(option.help), value);
    }
  }
  return text;
}

std::string zsh_script(const std::vector<CommandSpec>& commands) {
  std::string names;
  std::string cases;
  for (const CommandSpec& command : commands) {
    names += format_text("    '{}:{}'\n", command.name, short_help(command.summary));
    cases += format_text("    {}) _arguments -S{} ;;\n", command.name, zsh_arguments(command));
  }
  return format_text(R"(#compdef kparse
_kparse() {{
  local -a subcommands=(
{}  )
  if ((CURRENT == 2)); then
    _describe command subcommands || _files
    return
  fi
  shift words
  ((CURRENT--))
  case $words[1] in
{}    *) _files ;;
  esac
}}
if [[ $funcstack[1] == _kparse ]]; then _kparse "$@"; else compdef _kparse kparse; fi
)",
                     names, cases);
}

std::string fish_script(const std::vector<CommandSpec>& commands) {
  std::string text = "# fish completion for kparse\n";
  for (const CommandSpec& command : commands) {
    text += format_text("complete -c kparse -n __fish_use_subcommand -a {} -d '{}'\n", command.name,
                        short_help(command.summary));
    for (const OptionSpec& option : options_of(command)) {
      const std::vector<std::string> choices = option.choices();
      if (option.names.empty() && choices.empty()) continue;
      text += format_text("complete -c kparse -n 'test (commandline -opc)[2] = {} 2>/dev/null'", command.name);
      for (const std::string& name : option.names)
        text += name.size() == 2 ? " -s " + name.substr(1) : " -l " + name.substr(2);
      if (!option.names.empty() && !option.value.empty()) text += option.takes_file() ? " -r" : " -x";
      if (!choices.empty()) text += format_text(" -a '{}'", join_text(choices, " "));
      text += format_text(" -d '{}'\n", short_help(option.help));
    }
  }
  return text;
}

class CompletionsCommand final : public Command {
 public:
  [[nodiscard]] CommandInfo info() const override {
    return {.summary = "Print the completion script for bash, zsh or fish",
            .examples =
                "kparse completions bash -o ~/.local/share/bash-completion/completions/kparse\n"
                "kparse completions zsh -o \"${fpath[1]}/_kparse\"\n"
                "kparse completions fish -o ~/.config/fish/completions/kparse.fish\n",
            .formats = {},
            .arguments = "bash|zsh|fish",
            .short_help = "--output"};
  }

  void declare(OptionTable& table) override {
    add_choice(table, {"shell", "", "Your shell"}, {"bash", "zsh", "fish"}, [this](std::size_t index) {
      shell_ = index;
    }).required = true;
  }

  int run(Context& context) override {
    std::vector<CommandSpec> commands;
    for (const CommandRow& row : command_table()) commands.push_back(spec_of(row));
    constexpr std::array scripts{bash_script, zsh_script, fish_script};
    context.out.write(scripts.at(shell_)(commands));
    return status_done;
  }

 private:
  std::size_t shell_ = 0;
};

}  // namespace

std::unique_ptr<Command> make_completions_command() { return std::make_unique<CompletionsCommand>(); }

}  // namespace kparse::cli
