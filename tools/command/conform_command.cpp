// SPDX-License-Identifier: MIT
// kparse conform: runs a producer through faults, and compares what it reports with what the broker has stored.
#include <algorithm>
#include <filesystem>
#include <set>

#include "base/support/format.h"
#include "command/broker_options.h"
#include "command/json_document.h"
#include "options/command.h"
#include "process/time_text.h"
#include "process/words.h"
#include "proxy/conform/report.h"

namespace kparse::cli {
namespace {

std::string conform_examples() {
  std::string text =
      "kparse conform localhost:9092 -- python3 producer.py\n"
      "kparse conform localhost --ordered --junit results.xml -- ./producer\n"
      "COMMAND gets three more arguments: ADDRESS TOPIC COUNT. It sends the numbers from 0 as text values, 50 ms "
      "apart and without waiting, except that it sends the last number only when all others have succeeded or "
      "failed. For each number it prints a line 'ok N' or 'error N WHY'. docs/commands/conform.md has the whole "
      "contract.\n"
      "Each scenario creates a topic with one partition, injects its fault at the third Produce request, and "
      "deletes the topic. The faults are those of the command proxy:\n";
  for (const conform::Scenario& scenario : conform::scenarios)
    text += format_text("> {:<16}{}\n>   {}\n", scenario.name,
                        scenario.fault.empty() ? std::string_view("no fault") : scenario.fault, scenario.what);
  return text +
         "A scenario fails for one of these reasons:\n"
         "> lost         An acknowledged record is not stored\n"
         "> duplicated   An idempotent producer's record is stored twice\n"
         "> reordered    Records are stored out of order, and you gave --ordered\n"
         "> no-recovery  After the fault, a record gets no result or the last record\n"
         ">              fails\n"
         "> failed       Records fail although no fault was injected\n"
         "> malformed    Lint finds an error in a request's bytes\n"
         "> crashed      A signal kills the program\n"
         "> contract     The program's results are missing or impossible\n"
         "Observations do not change a scenario's verdict. They report duplicates, reordering and failed records "
         "that are allowed, whether the producer waited when throttled (throttle), records that were stored "
         "although reported as failed (stored-with-error), and an unusual exit (exit).\n";
}

class ConformCommand final : public Command {
 public:
  CommandInfo info() const override {
    static const std::string examples = conform_examples();
    return {
        .summary = "Test a producer against faults, on a test broker",
        .examples = examples,
        .formats = {Format::text, Format::json},
        .arguments = "BROKER[,...] -- COMMAND...",
        .short_help = "--scenario --ordered --junit --timeout --recordings --map --tls --properties --format --output"};
  }

  void take_arguments(std::vector<std::string>& arguments) override { brokers_.take_command(arguments); }

  void declare(OptionTable& table) override {
    add_flag(table, "--ordered", options_.promises_order, "The client promises to keep the order of its records");
    std::vector<std::string_view> names;
    names.reserve(conform::scenarios.size());
    for (const conform::Scenario& scenario : conform::scenarios) names.push_back(scenario.name);
    const std::string choices = format_text("one of {}", join_text(names, ", "));
    add_comma_list(table,
                   {"--scenario", "NAME", "Run only these scenarios; NAME is " + choices, option_group::own, choices},
                   [this](const std::string& name) {
                     const auto* const found = std::ranges::find_if(
                         conform::scenarios, [&](const auto& one) { return equal_ignoring_case(one.name, name); });
                     return found != conform::scenarios.end() && (chosen_.insert(found), true);
                   });
    add_integer(table, {"--count", "N", "Records for each scenario, from 5 to 10000 (default: 40)"}, options_.count);
    add_value(table,
              {"--timeout", "TIME", "How long to wait for the producer's next result (default: 45s)", option_group::own,
               "a number and a unit from 1s to 24h, such as 30s"},
              [this](const std::string& text) {
                options_.timeout = std::chrono::nanoseconds(parse_duration(text).value_or(0));
                return options_.timeout >= std::chrono::seconds(1) && options_.timeout <= std::chrono::hours(24);
              });
    add_text(table, {"--junit", "FILE", "Also write the result as JUnit XML"}, junit_).output();
    add_text(
        table,
        {"--recordings", "DIR", "Save the recordings of scenarios that did not pass in DIR (default: kparse-conform)"},
        options_.folder)
        .output(Content::capture, [] { return Paths(); });  // Each run creates a new folder in it.
    add_text(table, {"--topic-prefix", "TEXT", "Prefix for the names of the test topics (default: kparse-conform-)"},
             options_.topic_prefix);
    brokers_.declare(table);
  }

  std::string check_arguments(CommonOptions& /*options*/) override {
    constexpr int fewest = 5, most = 10'000;
    if (std::string wrong = brokers_.check(); !wrong.empty()) return wrong;
    if (!brokers_.command) return "missing -- and the producer's command";
    if (brokers_.uses_sasl) return "conform cannot log in with SASL to create its topics; use a listener without SASL";
    if (options_.count < fewest || options_.count > most)
      return invalid_value("--count", std::to_string(options_.count), "a number from 5 to 10000");
    options_.server = brokers_.server;
    options_.server.listen.port = 0;
    options_.command = *brokers_.command;
    for (const conform::Scenario& scenario : conform::scenarios)
      if (chosen_.empty() || chosen_.contains(&scenario)) options_.scenarios.push_back(&scenario);
    return "";
  }

  int run(Context& context) override {
    // CI systems like to have all results in one folder.
    if (std::error_code ignored; !junit_.empty())
      std::filesystem::create_directories(std::filesystem::path(junit_).parent_path(), ignored);
    FileOutput* const junit = junit_.empty() ? nullptr : context.files->open(junit_);
    const bool can_report = junit_.empty() || junit != nullptr;
    const conform::Run result = can_report ? conform::run(options_, context.diagnostics)
                                           : conform::not_started(options_, "cannot write the file " + junit_);
    if (context.options.format == Format::json) {
      write_document(context.out, [&result](JsonWriter& json) { write_json(result, json); });
    } else if (result.outcomes.front().ran) {
      write_text(result, context.out, context.color());
    }
    if (result.interrupted) context.files->mark_incomplete("the run was stopped");
    if (!can_report) return status_input;
    if (junit != nullptr) write_junit(result, *junit);
    const conform::Verdict verdict = result.verdict();
    return verdict == conform::Verdict::pass   ? status_done
           : verdict == conform::Verdict::fail ? status_findings
                                               : status_input;
  }

 private:
  BrokerOptions brokers_;
  conform::RunOptions options_;
  std::set<const conform::Scenario*> chosen_;
  std::string junit_;
};

}  // namespace

std::unique_ptr<Command> make_conform_command() { return std::make_unique<ConformCommand>(); }

}  // namespace kparse::cli
