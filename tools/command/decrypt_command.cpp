// SPDX-License-Identifier: MIT
// kparse decrypt: the inside of TLS as a plain capture, or as files; or a capture with its secrets inside.
#include <memory>
#include <string>
#include <vector>

#include "base/support/format.h"
#include "capture/file/pcapng_writer.h"
#include "capture/file/secrets.h"
#include "capture/net/segment_writer.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "options/output_guard.h"
#include "options/result_name.h"
#include "rewrite/decrypt/embed.h"
#include "rewrite/decrypt/inner_capture.h"
#include "rewrite/decrypt/packets.h"
#include "rewrite/decrypt/stream_files.h"
#include "analysis/render/human.h"
#include "kparse/version.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/pipeline/reading.h"

namespace kparse::cli {
namespace {

/// Wants to know only which connections there are.
struct Nobody final : InnerWriter {
  void data(const OpenedConnection&, bool, std::uint64_t, Bytes, Stamp) override {}
};

/// To packets, to files, or both.
struct Both final : InnerWriter {
  std::vector<InnerWriter*> all;

  void begin(const OpenedConnection& c, Stamp at) override {
    for (auto* w : all) w->begin(c, at);
  }
  void data(const OpenedConnection& c, bool from_client, std::uint64_t offset, Bytes b, Stamp now) override {
    for (auto* w : all) w->data(c, from_client, offset, b, now);
  }
  void missing(const OpenedConnection& c, bool from_client, const Missing& m, Stamp now) override {
    for (auto* w : all) w->missing(c, from_client, m, now);
  }
  void end(const OpenedConnection& c, bool from_client, Stamp at) override {
    for (auto* w : all) w->end(c, from_client, at);
  }
  void close(const OpenedConnection& c, Stamp at) override {
    for (auto* w : all) w->close(c, at);
  }
};

std::string names_of(const std::vector<std::string>& captures) {
  std::string names;
  for (const std::string& c : captures) names += (names.empty() ? "" : ", ") + c;
  return names;
}

RunStats read_captures(PipelineOptions options, const std::vector<std::string>& captures, InnerCapture& streams,
                       ReadingTls& tls, const Output* out) {
  options.output = out;
  Reading reading(options, captures, streams, tls);
  reading.read_files(true);
  RunStats stats = reading.finish(true);
  tls.met = nullptr;
  return stats;
}

void report_reading(RunStats summary, InnerCapture& streams, Diagnostics& diagnostics) {
  summary.connections = streams.counts().unread;
  explain(summary);
  if (summary.unmatched.empty()) summary.unmatched = streams.unmatched();
  warn_of_not_seen(summary, false, diagnostics);
  summary.connections.kafka = streams.counts().opened;  // This command takes whatever is inside TLS for Kafka.
  diagnostics.on_read(summary, true);
}

void tell(const OpenedCounts& counts, Diagnostics& diagnostics) {
  const auto say = [&diagnostics](std::uint64_t n, std::string_view what) {
    if (n > 0) diagnostics.warning("", format_text("{} {}", human_count(n), what));
  };
  for (const auto& [why, n] : counts.unread.encrypted) {
    if (!hides_data(why))
      say(n, format_text("TLS connection{} not decrypted: {}", n == 1 ? "" : "s",
                         why == TlsSealed::no ? "no data was seen" : reason_of(why)));
  }
  if (counts.opened == 0) diagnostics.warning("", "no TLS connection was decrypted, so the result is empty");
  diagnostics.detail(
      "", format_text("{} decrypted; {} without TLS left out", human_count(counts.opened), human_count(counts.plain)));
}

class DecryptCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Decrypt TLS to a plaintext capture",
            .examples =
                "  kparse decrypt --keylog keys.txt in.pcap out.pcapng\n"
                "  kparse decrypt --keylog keys.txt --streams streams in.pcap    # streams/0-client.bin, ...\n"
                "  kparse decrypt --keylog keys.txt --embed-secrets in.pcap out.pcapng\n"
                "  Without --output or --streams, the last argument is the file to write.\n",
            .formats = {Format::text},
            .takes = Takes::captures,
            .arguments = "CAPTURE... [RESULT]",
            .writes = Content::capture,
            .short_help = "--keylog --output --streams --embed-secrets --conversation --port",
            .refuses = "--api --topic --group --client --host --from --to --names --topic-id --topic-ids"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"--streams", "DIR",
                     "Write the plaintext of connection N to DIR/N-client.bin and DIR/N-server.bin"}, streams_)
        .output(Content::bytes, [this] { return existing_files(streams_, "[0-9]*-[cs]?????.bin"); });
    add_flag(table, "--embed-secrets", embed_, "Copy the capture, and embed the TLS secrets of its connections");
  }

  std::string check_arguments(CommonOptions& options) override {
    const FilterOptions& f = options.filter;
    if (!(f.apis.empty() && f.topics.empty() && f.groups.empty() && f.clients.empty() && f.hosts.empty()) ||
        options.from || options.to || options.names_first || !options.topic_ids.empty() ||
        !options.topic_id_files.empty())
      return "the only filters that work here are --conversation, --port and --filter";
    if (embed_ && !streams_.empty()) return "--streams and --embed-secrets cannot be used together";
    if (embed_ && (!f.conversations.empty() || !options.ports.empty() || !options.packet_filter.empty()))
      return "--embed-secrets copies the whole capture, and takes no filter";
    if (!options.output_file.empty() || (!streams_.empty() && options.captures.size() == 1)) return "";
    if (!embed_ || options.captures.size() != 2) return take_result_name(options);
    const std::string wrong = take_result_name(options, CaptureOrigin::generated);
    return wrong.empty() || is_copy_with_secrets(options.output_file, options.captures[0]) ? "" : wrong;
  }
  bool reads_twice() const noexcept override { return embed_; }
  ResultTraits result_traits() const noexcept override { return {.secret = true}; }

  int run(Context& context) override {
    const CommonOptions& options = context.options;
    if (embed_ && options.captures.size() != 1)
      return usage_error(context, "decrypt", "--embed-secrets takes one capture");
    SecretStore secrets(options, options.captures);
    const int status = embed_ ? embed(context, options, secrets, context.out)
                              : write(context, options, secrets, options.output_file.empty() ? nullptr : &context.out);
    secrets.finish();
    if (!written_) context.out.discard();
    return status;
  }

 private:
  int write(Context& context, const CommonOptions& options, SecretStore& secrets, FileOutput* out) {
    ReadingTls tls(secrets);
    capture::PcapngWriter blocks([out](std::string_view block) { out->write(block); });
    PacketWriter packets(blocks);
    Both both;
    if (out != nullptr) {
      blocks.section(
          format_text(
              "Written by kparse decrypt: what was inside TLS in {}. Plain text. Addresses, ports and times are those "
              "of the capture; IP and TCP headers are made up.",
              names_of(options.captures)),
          format_text("kparse {}", KPARSE_VERSION_STRING));
      blocks.interface(capture::raw_ip, 0);
      both.all.push_back(&packets);
    }
    if (!streams_.empty()) {
      StreamFiles& files = context.files->add(std::make_unique<StreamFiles>(streams_, context.diagnostics));
      if (!files.open(context.feed != nullptr)) return status_input;
      both.all.push_back(&files);
    }
    InnerCapture streams(options, tls, both);
    const RunStats summary = read_captures(options, options.captures, streams, tls, out);
    if (summary.bad_filter) return status_usage;
    if (out != nullptr) packets.finish();
    if (out != nullptr && !out->wanted()) context.files->mark_incomplete("the output failed before the end of the input");
    written_ = true;
    report_reading(summary, streams, context.diagnostics);
    tell(streams.counts(), context.diagnostics);
    return !secrets.error().empty() || summary.unreadable ? status_input : status_done;
  }

  int embed(Context& context, const CommonOptions& options, SecretStore& secrets, FileOutput& out) {
    ReadingTls tls(secrets);
    Nobody nobody;
    InnerCapture streams(options, tls, nobody);
    const RunStats summary = read_captures(options, options.captures, streams, tls, &out);
    if (summary.unreadable) return status_input;
    report_reading(summary, streams, context.diagnostics);
    KeyLog inside;
    for (const capture::Secret& s : capture::read_secrets(options.captures[0]))
      if (s.type == capture::tls_key_log) inside.add_text(s.data);
    const std::string lines = key_log_lines(secrets.log(), streams.counts().randoms, inside);
    if (lines.empty() && inside.empty()) {
      context.diagnostics.error(options.captures[0], "there are no secrets for its connections: nothing was written");
      return status_input;
    }
    const std::string marked = lines.empty() ? "" : std::string(embedded_secrets_mark) + lines;
    const std::string why =
        embed_secrets(options.captures[0], marked, [&out](std::string_view block) { out.write(block); });
    if (!why.empty()) {
      context.diagnostics.error(options.captures[0], why);
      return status_input;
    }
    written_ = true;
    if (const std::uint64_t n = streams.counts().without_hello; n > 0)
      context.diagnostics.warning(
          "", format_text("Wireshark cannot decrypt {} without a handshake; leave out --embed-secrets to get the "
                          "plaintext", plural(n, "connection")));
    return secrets.error().empty() ? status_done : status_input;
  }

  std::string streams_;
  bool embed_ = false, written_ = false;
};

}  // namespace

std::unique_ptr<Command> make_decrypt_command() { return std::make_unique<DecryptCommand>(); }

}  // namespace kparse::cli
