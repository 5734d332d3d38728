// SPDX-License-Identifier: MIT
// kparse audit: which clients break on a broker upgrade.
#include <memory>
#include <optional>
#include <string>

#include "analysis/run/audit_check.h"
#include "base/support/format.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/lint_setup.h"
#include "options/option_kinds.h"
#include "kparse/analysis/pipeline.h"
#include "protocol/schema/releases.h"

namespace kparse::cli {
namespace {

class AuditCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Find the clients that a broker upgrade will break (KIP-896)",
            .examples =
                "  kparse audit *.pcap\n"
                "  kparse audit --target 4.0 --fail-on refused day.pcap.zst\n"
                "  kparse audit --target 3.0 new-clients.pcap\n"
                "  kparse audit --format csv --output clients.csv *.pcap\n"
                "  kparse audit --format json *.pcap | jq '.clients[] | select(.verdict == \"refused\") | [.clientId, .fix]'\n",
            .formats = {Format::text, Format::json, Format::csv},
            .takes = Takes::captures,
            .short_help = "--target --fail-on --format --output --client --keylog"};
  }

  void declare(OptionTable& table) override {
    add_text(table,
             {"--target", "RELEASE",
              "Kafka release to check against, newer or older than the current brokers (default: the newest known)", "Upgrade"},
             target_);
    add_text(table,
             {"--fail-on", "VERDICT",
              "Exit with status 1 on this verdict or a worse one: refused, unknown or never. Otherwise exit with 3 if "
              "too little was seen", "Upgrade"},
             fail_on_);
    config_.add(table);
  }

  int run(Context& context) override {
    findings::Config config;
    if (!config_.load(context, config)) return status_usage;
    const std::string& target = target_ ? *target_ : config.audit_target;
    const std::string& fail_on = fail_on_ ? *fail_on_ : config.audit_fail_on;
    std::size_t release = current_release();
    if (target_ || !target.empty()) {
      const auto found = find_release(target);
      if (!found)
        return usage_error(context, "audit",
                           format_text("--target: unknown Kafka release '{}'; name one like 3.9 or 0.10.2", target));
      release = *found;
    }
    // lint's word for what makes it fail is a severity: the same here.
    const bool on_unknown = fail_on == "unknown" || fail_on == "notice" || fail_on == "info";
    const bool on_refused = on_unknown || fail_on == "refused" || fail_on == "error" || fail_on == "warning";
    if (!on_refused && fail_on_ && fail_on != "never")
      return usage_error(context, "audit", format_text("--fail-on: invalid value '{}' (expected refused, unknown or never)", fail_on));

    Summary summary;
    const int status =
        exit_status(Pipeline(context.options, {.report = false, .audit = true}).run(context.options.captures, summary));
    if (status == status_usage || read_nothing(summary.run)) return status;
    note_ending(context, summary.run);
    const RenderOptions view{.view = View::audit, .audit_target = release, .audit_target_name = target};
    context.show(summary, view);
    if (!on_refused) return status;
    const CheckResult check = check_of_audit(summary, view);
    const bool fails = check.result == name_of(audit::Verdict::refused) ||
                       (on_unknown && check.result == name_of(audit::Verdict::unknown));
    return check_status(context, {.failed = fails, .doubt = check.doubt}, status);
  }

 private:
  std::optional<std::string> target_, fail_on_;
  ConfigOptions config_;
};

}  // namespace

std::unique_ptr<Command> make_audit_command() { return std::make_unique<AuditCommand>(); }

}  // namespace kparse::cli
