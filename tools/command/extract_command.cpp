// SPDX-License-Identifier: MIT
// kparse extract: a small capture out of a big one.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "capture/file/pcapng_writer.h"
#include "capture/net/segment_writer.h"
#include "common/process/memory_file.h"
#include "common/options/command.h"
#include "common/options/option_kinds.h"
#include "common/options/packet_option.h"
#include "common/options/result_name.h"
#include "command/extract/copier.h"
#include "command/extract/selection.h"
#include "kparse/draft_headers.h"
#include "render/human.h"
#include "kparse/version.h"
#include "pipeline/event_source.h"

namespace kparse::cli {
namespace {

constexpr std::uint64_t max_checked = 256u << 20;

std::uint64_t differing(const FramePrints& a, const FramePrints& b) {
  std::uint64_t wrong = 0;
  for (std::size_t c = 0; c < std::max(a.size(), b.size()); ++c) {
    for (std::size_t side = 0; side < 2; ++side) {
      static const std::vector<FramePrint> none;
      const auto& x = c < a.size() ? a[c][side] : none;
      const auto& y = c < b.size() ? b[c][side] : none;
      for (std::size_t n = 0; n < std::max(x.size(), y.size()); ++n) wrong += n >= x.size() || n >= y.size() || !(x[n] == y[n]);
    }
  }
  return wrong;
}

class ExtractCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Copy some messages into a small capture, optionally redacted",
            .examples =
                "kparse extract --packet 1234 big.pcap -o one.pcapng  one message, and those that are needed to decode it\n"
                "kparse extract --packet 1234-1240 --redact big.pcap -o bug.pcapng\n"
                "kparse extract --conversation 3 big.pcap connection.pcapng\n"
                "kparse extract --api Fetch --topic orders --redact big.pcap bug.pcapng\n"
                "Without --output, the last name is that of the result. Redaction keeps all lengths, except those of "
                "compressed batches, and corrects the checksums.\n",
            .formats = {},
            .takes = Takes::captures | Takes::limits | Takes::headers,
            .arguments = "CAPTURE... [RESULT]",
            .writes = Content::capture};
  }

  void declare(OptionTable& table) override {
    packets_.add_to(table);
    add_flag(table, "--redact", redact_,
             "Replace keys, values, header values, secrets, configuration values, offset metadata, error messages "
             "and other opaque bytes. Names, ids and numbers stay");
    add_flag(table, "--redact-names", redact_names_,
             "Also replace topics, groups, client ids, users, hosts, addresses and header names");
  }

  std::string check_arguments(CommonOptions& options) override {
    if (packets_.empty() && !options.filter.any() && !options.from && !options.to)
      return "say what to extract with --packet, --conversation, --api, --topic, --group, --client, --host, --from or --to";
    if (!packets_.empty() && !options.packet_filter.empty()) return "--packet and --filter cannot be used together";
    return options.output_file.empty() ? take_result_name(options) : "";
  }
  bool reads_twice() const noexcept override { return true; }

  int run(Context& context) override {
    std::vector<PacketRange> ranges;
    if (const std::string wrong = packets_.resolve(context.options.captures, ranges); !wrong.empty())
      return usage_error(context, "extract", wrong);
    const int status = extract(context, context.options, ranges, context.out);
    if (!written_) context.out.discard();
    return status;
  }

 private:
  /// Options without what narrows it down: the filters are the selection's.
  static CommonOptions everything(CommonOptions o) {
    o.filter = {};
    o.from_ns = o.to_ns = std::nullopt;
    o.names_first = false;
    return o;
  }

  /// One of several readings: what there is to say of the captures is said by another.
  static RunStats run_quietly(Context& context, CommonOptions options, Cluster& cluster, Observer& observer, FileOutput* out = nullptr) {
    options.output = out;
    context.diagnostics.set_quiet(true);
    const RunStats s =
        read_events(options, options.captures, cluster, observer, {.reads_drafts = !context.options.draft_headers.empty()});
    context.diagnostics.set_quiet(context.options.quiet);
    return s;
  }

  int extract(Context& context, const CommonOptions& options, const std::vector<PacketRange>& ranges, FileOutput& out) {
    const Redact how = redact_names_ ? Redact::names : redact_ ? Redact::content : Redact::nothing;
    const CommonOptions all = everything(options);
    Cluster cluster;
    if (!options.filter.topics.empty()) {  // a topic that is named by id has to have its name first
      Observer nobody;
      (void)run_quietly(context, all, cluster, nobody);
    }
    const std::vector<AskedPacket> packets = look_up(ranges, options.captures, options.archive_limits);
    if (!ranges.empty() && packets.empty()) {
      context.diagnostics.error("", "the captures have no such packet");
      return status_findings;
    }
    Selection selection(options, packets, cluster, how == Redact::nothing);
    Status status;
    const RunStats summary = read_events(all, all.captures, cluster, selection,
                                         {.as_given = &options, .reads_drafts = !options.draft_headers.empty()}, &status);
    if (!status.ok()) return exit_status(status);
    if (summary.stopped) return status_input;
    if (selection.asked() == 0) {
      context.diagnostics.error("", nothing_there(selection));
      return status_findings;
    }

    const auto profile = find_draft_profile(options.draft_headers);
    FrameRedactor redactor(how, {.max_batch = options.max_batch, .max_ratio = options.max_ratio, .draft = profile});
    MemoryFile copy(max_checked);
    capture::PcapngWriter blocks([&](std::string_view block) {
      out.write(block);
      copy.write(block);
    });
    blocks.section(comment(how), fmt::format("kparse {}", KPARSE_VERSION_STRING));
    blocks.interface(capture::raw_ip, 0);
    Copier copier(selection, how == Redact::nothing ? nullptr : &redactor, blocks);
    Cluster again;
    const RunStats second = run_quietly(context, all, again, copier, &out);
    if (second.stopped || second.unreadable) return status_input;
    copier.finish();
    written_ = true;
    tell(context, selection, copier, redactor, how);
    return check(context, copier, copy);
  }

  static std::string nothing_there(const Selection& selection) {
    std::string text = "there is no Kafka message to extract";
    for (const std::string& other : selection.others())
      text += fmt::format("; {}", other == "TLS" ? "there is encrypted traffic (pass --keylog FILE to decrypt it)" : "there is " + other);
    return text;
  }

  static std::string comment(Redact how) {
    return fmt::format(
        "Written by kparse extract: chosen Kafka frames of a capture. {}Times and ports are those of the capture; IP and "
        "TCP headers are made up, and what was inside TLS is in plain.",
        how == Redact::nothing   ? ""
        : how == Redact::content ? "Keys, values, header values and secrets are replaced by other bytes. "
                                 : "Keys, values, header values, secrets, names and addresses are replaced by others. ");
  }

  static void tell(Context& context, const Selection& selection, const Copier& copier, const FrameRedactor& redactor, Redact how) {
    context.diagnostics.detail(
        "", fmt::format("{} messages of {} connections, of which {} were selected", human_count(selection.all()),
                        human_count(copier.conversations()), human_count(selection.asked())));
    if (how == Redact::nothing) return;
    if (const auto n = redactor.records().recompressed(); n > 0)
      context.diagnostics.detail("", fmt::format("{} batches were recompressed, which changed their length", human_count(n)));
    if (const auto n = redactor.records().closed(); n > 0)
      context.diagnostics.warning("", fmt::format("{} batches could not be decoded, and were overwritten with filler bytes", human_count(n)));
  }

  /// Reads the result and compares it frame by frame with what was written.
  int check(Context& context, const Copier& copier, const MemoryFile& copy) {
    if (!copy.whole()) {
      context.diagnostics.warning("", "the result is too large to be checked");
      return status_done;
    }
    PrintTaker taken;
    Cluster cluster;
    CommonOptions plain;
    plain.captures = {copy.name()};
    (void)run_quietly(context, plain, cluster, taken);
    const std::uint64_t wrong = differing(copier.prints(), taken.prints());
    if (wrong == 0) return status_done;
    context.diagnostics.error("", fmt::format("{} message{} in the result {} from the capture", human_count(wrong),
                                              wrong == 1 ? "" : "s", wrong == 1 ? "differs" : "differ"));
    return status_findings;
  }

  PacketOption packets_;
  bool redact_ = false, redact_names_ = false, written_ = false;
};

}  // namespace

std::unique_ptr<Command> make_extract_command() { return std::make_unique<ExtractCommand>(); }

}  // namespace kparse::cli
