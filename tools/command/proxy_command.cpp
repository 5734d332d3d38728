// SPDX-License-Identifier: MIT
// kparse proxy: forwards a client's connections, shows and records their messages, and injects faults.
#include <algorithm>
#include <charconv>
#include <memory>
#include <random>

#include "base/support/format.h"
#include "command/broker_options.h"
#include "command/proxy_output.h"
#include "command/shared/lint_run.h"
#include "command/shared/message_name.h"
#include "options/annotate_option.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/header_setup.h"
#include "options/option_kinds.h"
#include "options/schema_find.h"
#include "platform/process/interrupt.h"
#include "process/time_text.h"
#include "proxy/server.h"

namespace kparse::cli {
namespace {

std::string hint_for(const proxy::RuleError& error) {
  constexpr std::size_t short_list = 20;
  std::string near = did_you_mean(error.word, error.choices);
  if (!near.empty() || error.choices.empty() || error.choices.size() > short_list) return near;
  return format_text("; expected one of {}", join_text(error.choices, ", "));
}

class ProxyCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {
        .summary = "Watch a client through a local proxy, and inject faults",
        .examples =
            "kparse proxy broker:9092  then point the client at 127.0.0.1:19092\n"
            "kparse proxy broker:9093 --tls --ca ca.pem -w session.pcapng\n"
            "kparse proxy broker --listen 0 --fail-on warning -- ./client-tests\n"
            "kparse proxy broker --fault api=Produce,nth=2,cut -- kcat -b {} -P -t t  {} stands for the proxy's "
            "address\n"
            "COMMAND gets the proxy's address in KPARSE_PROXY, in KAFKA_BOOTSTRAP_SERVERS and in place of {}. "
            "A fault rule has these parts, with commas between them:\n"
            "> which  api=NAME  topic=NAME  partition=N  client=ID\n"
            "> when   nth=N  every=N  times=N  chance=0.1\n"
            "> what   error=NAME  refuse=NAME  cut[=request]  blackhole[=request]\n"
            ">        delay=2s  throttle=500ms  max-version=N\n"
            "Without api=, ApiVersions and SASL requests match too. A request that names a topic by id matches only "
            "after a Metadata response has given that id. An incremental Fetch matches only the partitions that it "
            "lists.\n"
            "A rule applies to every matching request, counted over all connections, unless you limit it with nth=2 "
            "(only the second), every=3, times=2 (at most twice) or chance=0.1. Combined with one of the other "
            "three, nth sets the first request that can be affected.\n"
            "With these actions, the broker gets the request:\n"
            "> error=NAME         Put this error, by name or code, into the response\n"
            "> cut                Close the connection instead of forwarding the response\n"
            "> blackhole          Drop the response and all later traffic, but keep the\n"
            ">                    connection open\n"
            "> delay=2s           Hold back the response and the responses after it\n"
            "> throttle=500ms     Set the response's throttle time, without delaying it\n"
            "With these actions, it does not:\n"
            "> refuse=NAME        Send the proxy's own response with this error\n"
            "> cut=request        Close the connection instead of forwarding the request\n"
            "> blackhole=request  Like blackhole, but starting with the request\n"
            "The action max-version=N limits the rule's API to this version in ApiVersions responses. Here nth, "
            "every and times count ApiVersions requests.\n"
            "You can combine delay with any action except max-version, and throttle with error or refuse. If "
            "several refuse, cut or blackhole rules match, the first applies. Only these three actions affect "
            "requests with acks=0. The broker may also get requests that were sent just before a cut or blackhole "
            "took effect.\n"
            "The action error sets the error code of the selected topic or partition, or else the top-level error "
            "code. In Fetch, ShareFetch, ShareAcknowledge and Metadata, it uses the top-level code only for session "
            "errors and REBOOTSTRAP_REQUIRED. For Metadata, use refuse, because error leaves the topic's partitions "
            "in the response, which confuses librdkafka.\n",
        .formats = {Format::text, Format::ndjson, Format::json, Format::sarif},
        .takes = Takes::recording | Takes::secrets | Takes::values | Takes::records | Takes::headers | Takes::schemas,
        .arguments = "BROKER[,...] [-- COMMAND...]",
        .short_help =
            "--listen --show --annotate --write --fail-on --fault --deadline --map --tls --ca --properties --format "
            "--output"};
  }

  void take_arguments(std::vector<std::string>& arguments) override { brokers_.take_command(arguments); }

  void declare(OptionTable& table) override {
    add_text(
        table,
        {"--listen", "HOST:PORT", "Loopback address for clients; port 0 picks a free one (default: 127.0.0.1:19092)"},
        listen_);
    add_choice(table, {"--show", "", "What to print besides findings (default: frames)"},
               {"frames", "dump", "records", "findings"}, [this](std::size_t choice) {
                 listing_ =
                     std::array<std::optional<Listing>, 4>{Listing::frames, Listing::dump, Listing::records}[choice];
                 show_given_ = true;
               });
    add_annotate_option(table, annotate_);
    add_repeated(table, {"--fault", "RULE", "Inject a fault, such as api=Produce,nth=2,cut; may be repeated"},
                 append_to(rules_));
    add_value(table,
              {"--seed", "N", "Random seed for fault rules that have chance= (default: random)", option_group::own,
               "a number"},
              [this](const std::string& text) {
                const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed_.emplace(0));
                return error == std::errc() && end == text.data() + text.size();
              });

    add_value(table,
              {"--deadline", "TIME", "If COMMAND still runs after this time, stop it and exit with status 1",
               option_group::own, "a number and a unit, such as 30s"},
              [this](const std::string& text) { return (deadline_ns_ = parse_duration(text)).value_or(0) > 0; });
    add_flag(table, "--require-faults", requires_faults_, "Exit with status 1 if a --fault rule never had an effect");
    brokers_.declare(table);
    lint_.add_options(table);
  }

  std::string check_arguments(CommonOptions& options) override {
    if (std::string wrong = brokers_.check(); !wrong.empty()) return wrong;
    if (deadline_ns_ && !command_) return "--deadline needs -- and a command";
    if (deadline_ns_ && options.duration_ns) return "--deadline and --duration cannot be used together";
    if (requires_faults_ && rules_.empty()) return "--require-faults needs --fault";
    if (const std::string wrong = listen_ ? parse_listen_address(*listen_, server_.listen) : ""; !wrong.empty())
      return "--listen: " + wrong;

    for (const std::string& text : rules_)
      if (const auto wrong = parse_fault_rule(text, server_.faults.emplace_back(), find_named_api))
        return format_text("--fault '{}': {}{}", text, wrong->message, hint_for(*wrong));
    if (annotate_) {
      if (std::string wrong = conflict_with_annotate(options.format); !wrong.empty()) return wrong;
      if (show_given_ && listing_ != Listing::dump) return "--annotate shows whole messages: leave out --show";
      listing_ = Listing::dump;
    }
    if (options.format == Format::json || options.format == Format::sarif) {
      if (listing_ && show_given_)
        return format_text("--format {} has only the findings: leave out --show", name_of(options.format));
      listing_.reset();
    }
    server_.show_secrets = options.show_secrets;
    server_.reads_drafts = !options.draft_headers.empty();
    return "";
  }

  ResultTraits result_traits() const noexcept override { return {.secret = server_.tls.enabled}; }

  int run(Context& context) override {
    if (const int wrong = lint_.load(context, "proxy")) return wrong;
    lint_.be_strict();
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;
    Diagnostics& diagnostics = context.diagnostics;
    server_.seed = seed_ ? *seed_ : std::random_device()();

    proxy::Child child;
    const std::unique_ptr<proxy::Server> server = make_server(server_);
    const std::vector<std::string> errors = server->open(platform::stop_flag());
    for (const std::string& error : errors) diagnostics.error("", error);
    if (!errors.empty()) return status_input;
    LiveFeed feed(*server, diagnostics, &platform::stop_flag(),
                  deadline_ns_ ? deadline_ns_ : context.options.duration_ns);
    if (!feed.record(context.options.recording, "Recorded by kparse proxy. The IP and TCP headers are synthetic."))
      return status_input;

    diagnostics.warning("", "listening on " + server->address().text());
    if (!seed_ && std::ranges::any_of(server_.faults, [](const auto& rule) { return rule.chance.has_value(); }))
      diagnostics.warning("", format_text("to repeat these chances, use --seed {}", server_.seed));
    if (command_) {
      if (const std::string wrong = child.start(*command_, server->address().text()); !wrong.empty()) {
        diagnostics.error("", wrong);
        return child.status();
      }
      server->serve(child);
    }

    const StalledOutputWatch watch(
        [&] { return server->has_ended() && (platform::stop_flag() || proxy::Child::interrupted()); });
    const int status = analyze(context, feed, headers);
    const bool recorded = feed.finish();
    if (watch.gave_up()) diagnostics.warning("", "the rest of the output was dropped, because nothing read it");
    // Finished here, because main() would take the command's status for that of kparse.
    const int final_status = overall_status({status, context.files->finish(status, context.failed_check)});
    if (child.was_ended() && deadline_ns_) {
      diagnostics.error("", "the command had not finished at its --deadline, and was ended");
      return status_findings;
    }
    if (child.was_ended())
      diagnostics.warning(
          "", "the command had not finished after --duration, and was ended; with --deadline that is a failure");
    if (child.status() != 0) return child.status();
    if (requires_faults_ && !server->applied_all_faults()) {
      diagnostics.error("", "--require-faults: a fault never applied");
      return status_findings;
    }
    return overall_status({final_status, recorded ? status_done : status_input});
  }

 private:
  int analyze(Context& outer, LiveFeed& feed, HeaderSetup& headers) {
    CommonOptions options = outer.options;
    options.captures = {"proxy"};
    options.live = &feed;
    options.idle_timeout_ns = 0;  // The proxy records the end of every connection.
    options.stop = nullptr;       // The feed ends when the proxy has, and its last packets still count.
    Context context{options, outer.out, outer.diagnostics, &feed, outer.files};
    context.out.stay_wanted();  // --fail-on needs the whole analysis, also if the output is closed.
    feed.on_note = [&outer](std::string_view note) {
      outer.out.flush();
      outer.diagnostics.warning("", note);
    };
    const RecordOptions records = options.record_options(headers.decoder());
    const int status = lint_.run(
        context, records, [&](const PipelineOptions& pipeline, const AnalyzerOptions& analyzers, Summary& summary) {
          if (!listing_) return Pipeline(pipeline, analyzers).run(options.captures, summary);
          return list(options.captures, pipeline,
                      {.listing = *listing_,
                       .format = options.format,
                       .color = context.color(),
                       .show_secrets = options.show_secrets,
                       .bytes = options.bytes,
                       .records = records,
                       .records_as = options.records,
                       .width = context.width(),
                       .annotate = annotate_},
                      context.out, analyzers, summary);
        });
    outer.failed_check = context.failed_check;
    // If the analysis has ended early, the client still needs the proxy.
    for (capture::Packet packet; !feed.ended();) (void)feed.next(packet);
    return status;
  }

  BrokerOptions brokers_;
  proxy::ServerOptions& server_ = brokers_.server;
  const std::optional<std::vector<std::string>>& command_ = brokers_.command;
  std::vector<std::string> rules_;
  std::optional<std::int64_t> deadline_ns_;
  std::optional<std::string> listen_;
  std::optional<std::uint64_t> seed_;
  std::optional<Listing> listing_ = Listing::frames;
  bool annotate_ = false, show_given_ = false, requires_faults_ = false;
  LintRun lint_;
};

}  // namespace

std::unique_ptr<Command> make_proxy_command() { return std::make_unique<ProxyCommand>(); }

}  // namespace kparse::cli
