// SPDX-License-Identifier: MIT
// kparse extract: a small capture out of a big one.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/support/format.h"
#include "capture/file/pcapng_writer.h"
#include "capture/net/segment_writer.h"
#include "process/memory_file.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "options/packet_option.h"
#include "options/result_name.h"
#include "rewrite/extract/copier.h"
#include "rewrite/extract/packet_copier.h"
#include "rewrite/extract/selection.h"
#include "kparse/draft_headers.h"
#include "analysis/render/human.h"
#include "kparse/version.h"
#include "analysis/pipeline/event_source.h"
#include "base/support/extract_comments.h"

namespace kparse::cli {
namespace {

constexpr std::uint64_t max_checked = 256u << 20;

class ExtractCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Copy a capture without its data, or only some of its messages",
            .examples =
                "kparse extract --redact big.pcap -o shared.pcapng  all Kafka packets, without keys, values and secrets\n"
                "kparse extract --packet 1234 big.pcap -o one.pcapng  one message, and those that are needed to decode it\n"
                "kparse extract --packet 1234-1240 --redact big.pcap -o bug.pcapng\n"
                "kparse extract --conversation 3 big.pcap connection.pcapng\n"
                "kparse extract --api Fetch --topic orders --redact big.pcap bug.pcapng\n"
                "Without --output, the last argument is the file to write. With -o -, the copy goes to standard output. "
                "Redaction corrects the checksums and keeps all lengths, except those of compressed batches in a "
                "selection.\n",
            .formats = {},
            .takes = Takes::captures | Takes::limits | Takes::headers,
            .arguments = "CAPTURE... [RESULT]",
            .writes = Content::capture,
            .short_help =
                "--redact --redact-names --output --packet --conversation --api --topic --client --from --to --keylog"};
  }

  void declare(OptionTable& table) override {
    packets_.add_to(table);
    add_flag(table, "--redact", redact_,
             "Replace keys, values, header values, secrets, configuration values, error messages and all other text "
             "and bytes, including the user in a SASL login. Other names, such as those of users in ACLs, are kept, "
             "as are protocol constants, ids and numbers");
    add_flag(table, "--redact-names", redact_names_,
             "Also replace topics, groups, client ids, users, hosts, addresses and header names");
  }

  std::string check_arguments(CommonOptions& options) override {
    whole_ = packets_.empty() && !options.filter.any() && !options.from && !options.to;
    if (whole_ && how() == Redact::nothing)
      return "say what to extract with --packet, --conversation, --api, --topic, --group, --client, --host, --from or "
             "--to, or copy the whole capture with --redact";
    if (!packets_.empty() && !options.packet_filter.empty()) return "--packet and --filter cannot be used together";
    return options.output_file.empty() ? take_result_name(options) : "";
  }
  bool reads_twice() const noexcept override { return true; }
  ResultTraits result_traits() const noexcept override { return {.cover_any_traffic = whole_}; }

  int run(Context& context) override {
    std::vector<PacketRange> ranges;
    if (const std::string wrong = packets_.resolve(context.options.captures, ranges); !wrong.empty())
      return usage_error(context, "extract", wrong);
    const int status = whole_ ? copy_whole(context) : extract(context, context.options, ranges);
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
    options.diagnostics = nullptr;
    return read_events(options, options.captures, cluster, observer, {.reads_drafts = !context.options.draft_headers.empty(), .keeps_whole_messages = true});
  }

  int extract(Context& context, const CommonOptions& options, const std::vector<PacketRange>& ranges) {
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
    Selection selection(options, packets, cluster, how() == Redact::nothing);
    Status status;
    const RunStats summary = read_events(all, all.captures, cluster, selection,
                                         {.as_given = &options, .reads_drafts = !options.draft_headers.empty(), .keeps_whole_messages = true}, &status);
    if (!status.ok()) return exit_status(status);
    if (summary.stopped) return status_input;
    if (selection.asked() == 0) {
      context.diagnostics.error("", nothing_there(selection));
      return status_of_nothing(context);
    }
    return copy_messages(context, &selection, summary);
  }

  [[nodiscard]] Redact how() const noexcept {
    return redact_names_ ? Redact::names : redact_ ? Redact::content : Redact::nothing;
  }

  static RedactLimits limits_of(const CommonOptions& options, bool keep_lengths) {
    return {.max_batch = options.max_batch,
            .max_ratio = options.max_ratio,
            .draft = find_draft_profile(options.draft_headers),
            .keep_lengths = keep_lengths};
  }

  /// In generated TCP segments. Without a selection, all messages are copied.
  int copy_messages(Context& context, const Selection* selection, const RunStats& input) {
    FrameRedactor redactor(how(), limits_of(context.options, false));
    std::optional<MemoryFile> copy;
    if (context.out.name_for_reading().empty()) copy.emplace(max_checked);
    capture::PcapngWriter blocks([&](std::string_view block) {
      context.out.write(block);
      if (copy) copy->write(block);
    });
    write_section(blocks, input, true);
    blocks.interface(capture::raw_ip, 0);
    Copier copier(selection, how() == Redact::nothing ? nullptr : &redactor, blocks);
    Cluster again;
    const RunStats second = run_quietly(context, everything(context.options), again, copier, &context.out);
    if (second.unreadable) context.diagnostics.error("", "a capture could not be read a second time");
    if (second.stopped || second.unreadable) return status_input;
    copier.finish();
    if (copier.copied_secrets()) context.files->mark_secret();
    written_ = true;
    const std::uint64_t all = copier.messages().size();
    context.diagnostics.detail(
        "", format_text("{} messages of {} connections, of which {} were selected", human_count(all),
                        human_count(copier.conversations()), human_count(selection != nullptr ? selection->asked() : all)));
    if (const auto n = redactor.records().recompressed(); n > 0)
      context.diagnostics.detail("", format_text("{} batches were recompressed, which changed their length", human_count(n)));
    report_filler(context, redactor);
    if (!copy) return check_output(context, copier.messages(), {});
    if (copy->whole()) return check(context, copier.messages(), copy->name(), {});
    context.diagnostics.warning("", "the result is too large to be checked");
    return status_done;
  }

  int copy_whole(Context& context) {
    const CommonOptions all = everything(context.options);
    FrameRedactor redactor(how(), limits_of(all, true));
    StreamStore store;
    if (failed(context, store.error())) return status_input;
    StreamRedactor streams(redactor, store, all.ports);
    Cluster cluster;
    Status status;
    const RunStats input = read_events(all, all.captures, cluster, streams, {.reads_drafts = !all.draft_headers.empty(), .keeps_whole_messages = true}, &status);
    if (!status.ok()) return exit_status(status);
    if (input.stopped) return status_input;
    if (streams.decrypted()) {
      context.diagnostics.warning("",
                                  "TLS was decrypted, so the copy has all messages in plaintext with generated TCP "
                                  "headers, and cannot show network problems. Without the TLS secrets, it keeps the packets");
      return copy_messages(context, nullptr, input);
    }
    const CopyJob job{all.captures, all, store, redactor.names()};
    const CopyPlan plan = plan_copy(job, streams);
    if (!plan.complete || failed(context, store.error())) return status_input;
    if (plan.tls_left_out > 0)
      context.diagnostics.warning("", format_text("left out {}; if that is Kafka, list all Kafka ports with --port",
                                                  plural(plan.tls_left_out, "TLS connection to an unusual port", "TLS connections to unusual ports")));
    if (!all.ports.empty() || !all.packet_filter.empty())
      context.diagnostics.warning("", "the copy has only the traffic that --port and --filter admit, and does not say so");
    if (plan.connections == 0) {
      context.diagnostics.error("", "there is no Kafka connection to copy");
      return status_of_nothing(context);
    }
    report_filler(context, redactor);
    return write_whole(context, job, plan, input, streams.messages());
  }

  int write_whole(Context& context, const CopyJob& job, const CopyPlan& plan, const RunStats& input, const MessageTally& messages) {
    std::optional<TemporaryFile> copy;
    if (context.out.name_for_reading().empty()) copy.emplace();
    capture::PcapngWriter blocks([&](std::string_view block) {
      context.out.write(block);
      if (copy) copy->append({reinterpret_cast<const std::uint8_t*>(block.data()), block.size()});
    });
    write_section(blocks, input, false);
    const CopiedPackets packets = copy_packets(job, plan, blocks);
    if (failed(context, job.store.error())) return status_input;
    if (!context.out.wanted()) {  // The pipe was closed, or the error has been printed.
      written_ = true;
      return status_done;
    }
    if (!packets.complete) return status_input;
    written_ = true;
    context.diagnostics.detail("", format_text("copied {} of {}, and left out {}", plural(packets.written, "packet", "packets"),
                                               plural(plan.connections, "connection", "connections"), plural(packets.left_out, "other packet", "other packets")));
    if (!copy) return check_output(context, messages, job.options);
    const std::string name = copy->flush();
    if (copy->error().empty()) return check(context, messages, name, job.options);
    context.diagnostics.warning("", "the result was not checked: " + copy->error());
    return status_done;
  }

  static bool failed(Context& context, const std::string& error) {
    if (!error.empty()) context.diagnostics.error("", error);
    return !error.empty();
  }

  /// What was asked for may be in the part that could not be read.
  static int status_of_nothing(const Context& context) {
    return status_of_readings(context.diagnostics) == status_done ? status_findings : status_input;
  }

  static std::string nothing_there(const Selection& selection) {
    std::string text = "there is no Kafka message to extract";
    for (const std::string& other : selection.others())
      text += format_text("; {}", other == "TLS" ? "there is encrypted traffic (pass --keylog FILE to decrypt it)" : "there is " + other);
    return text;
  }

  void write_section(capture::PcapngWriter& blocks, const RunStats& input, bool selected) const {
    extract_mark::Marks marks{.selected = selected, .content = how() != Redact::nothing, .names = how() == Redact::names};
    for (const capture::FileInfo& file : input.inputs) marks |= {file.selected, file.redacted, file.redacted_names};
    // take_result_name() lets a result replace a file that says who wrote it.
    blocks.section("Written by kparse extract.\n" + extract_mark::section_comment(marks), format_text("kparse {}", KPARSE_VERSION_STRING));
  }

  static void report_filler(Context& context, FrameRedactor& redactor) {
    const RecordRedactor& records = redactor.records();
    if (const Pseudonyms* const names = redactor.names(); names != nullptr && names->unreplaced() > 0)
      context.diagnostics.warning("", format_text("there was no replacement left for a name in {}, so different names became the same filler",
                                                  plural(names->unreplaced(), "field", "fields")));
    if (const auto n = records.marked(); n > 0)
      context.diagnostics.detail("", format_text("{} compressed batches have marked filler in place of their records", human_count(n)));
    if (const auto n = records.closed(); n > 0)
      context.diagnostics.warning("", format_text("{} batches could not be decoded, and were overwritten with filler bytes", human_count(n)));
  }

  static int check_output(Context& context, const MessageTally& written, const PipelineOptions& like) {
    context.out.flush();
    if (!context.out.wanted()) return status_done;  // The error has been printed, and commit() will fail.
    return check(context, written, context.out.name_for_reading(), like);
  }

  /// Reads the result, with the ports of `like`, and compares its messages with those that were written.
  static int check(Context& context, const MessageTally& written, const std::string& copy, const PipelineOptions& like) {
    MessageTally found;
    Cluster cluster;
    CommonOptions plain;
    plain.captures = {copy};
    plain.ports = like.ports;
    plain.port_only = like.port_only;
    (void)run_quietly(context, plain, cluster, found);
    const std::uint64_t wrong = written.differing(found);
    if (wrong == 0) return status_done;
    context.diagnostics.error("", format_text("{} message{} in the result {} from the capture", human_count(wrong),
                                              wrong == 1 ? "" : "s", wrong == 1 ? "differs" : "differ"));
    return status_findings;
  }

  PacketOption packets_;
  bool redact_ = false, redact_names_ = false, whole_ = false, written_ = false;
};

}  // namespace

std::unique_ptr<Command> make_extract_command() { return std::make_unique<ExtractCommand>(); }

}  // namespace kparse::cli
