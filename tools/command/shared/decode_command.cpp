// SPDX-License-Identifier: MIT
// kparse decode: message bytes, record batches and payloads to JSON, without a capture.
#include "command/shared/decode_command.h"

#include <algorithm>
#include <memory>

#include "base/support/format.h"
#include "capture/file/log_segment.h"
#include "command/shared/batch.h"
#include "command/shared/byte_input.h"
#include "options/annotate_option.h"
#include "options/check_status.h"
#include "options/command.h"
#include "command/shared/decode_input.h"
#include "command/shared/decode_printer.h"
#include "options/header_setup.h"
#include "command/shared/message_name.h"
#include "options/option_kinds.h"
#include "options/schema_find.h"
#include "options/lint/settings.h"
#include "analysis/pipeline/log_segment_files.h"
#include "platform/files.h"
#include "platform/process/terminal.h"

namespace kparse::cli {
namespace {

bool is_segment_file(const std::string& name) {
  const bool named = !capture::log_file_suffix(name).empty() || name.ends_with(".log") || name.ends_with(".checkpoint");
  return named && names_log_segments({name});
}

/// The topic that the folders of all these segments name, or "".
std::string common_topic(const std::vector<std::string>& files) {
  const std::string topic = origin_of_segment(files.front()).topic;
  const auto has_topic = [&topic](const std::string& file) { return origin_of_segment(file).topic == topic; };
  return std::ranges::all_of(files, has_topic) ? topic : "";
}

class Decode final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Decode message bytes that you paste or save, without a capture",
            .examples =
                "kparse decode 0000000e0012000000000007000464656d6f    a request\n"
                "kparse decode --annotate request.txt response.txt\n"
                "kparse decode --message FetchResponse --version 12 response.bin\n"
                "kparse decode --records 00000000000000000001.log\n"
                "kparse decode --header-set 020469640237\n"
                "kparse decode --payload connect-assignment assignment.bin\n"
                "kparse decode --batch < messages.ndjson\n",
            .formats = {Format::json, Format::text},
            .takes = Takes::values | Takes::secrets | Takes::headers | Takes::schemas,
            .arguments = "[BYTES|FILE]...",
            .short_help =
                "--annotate --message --version --records --header-set --payload --raw-records --batch --format --output"};
  }

  void declare(OptionTable& table) override {
    table_ = &table;
    add_flag(table, "--annotate,-x", annotate_, "Show each field beside its bytes; the same as --format text")
        .command_line_only();
    add_text(table,
             {"--message", "NAME",
              "The message or its API, such as FetchResponse. Needed for a response without its request, and for a body without a header"},
             job_.name);
    add_message_version(table, "The message's version (default: the newest that fits)", job_.version);
    add_flag(table, "--header", job_.header, "The bytes include the request or response header (default: detected)");
    add_flag(table, "--frame", frame_, "The bytes start with the size prefix (default: detected)");
    add_flag(table, "--binary", binary_, "The file holds the bytes themselves, even if it looks like text");
    add_flag(table, "--records", records_, "The bytes are record batches");
    add_flag(table, "--header-set", header_set_, "The bytes are the headers of one record, from their count on");
    add_text(table, {"--payload", "KIND", "The bytes are the content of a field, such as consumer-assignment"},
             payload_)
        .kind = Option::Kind::optional_value;
    add_integer(table, {"--api-key", "N", "With --payload coordinator-value: the record type in its key"}, job_.api_key);
    add_flag(table, "--batch", batch_, "Read and write ndjson, one line for each message").command_line_only();
    add_flag(table, "--unknown-tags,!--no-unknown-tags", unknown_tags_,
             "Show tagged fields that the schema lacks as \"$tags\", which Kafka's own JSON omits (default: on)");
    add_flag(table, "--raw-records", raw_records_, "Show record batches in base64, as kparse encode needs them");
    add_value(table, {"--fail-on", "SEVERITY", "Exit with status 1 on a mistake in the bytes of this severity or worse, such as a wrong CRC: error (the default), warning or never",
                      option_group::own, "error, warning or never"},
              [this](const std::string& text) {
                const auto parsed = findings::parse_fail_on(text);
                if (parsed) fail_on_ = parsed->at_least;
                is_check_ = fail_on_.has_value();
                return parsed && (!fail_on_ || *fail_on_ >= Severity::warning);
              });
    add_repeated(table, {"input", "BYTES|FILE", "Hex, a hex dump, base64 or a byte array from any language; a file with these or with the bytes; or - for standard input (the default)"},
                 append_to(inputs_))
        .input([this] { return inputs_.empty() ? Paths{"-"} : inputs_; })
        .takes_urls()  // The text column of a hex dump may have one.
        .kind = Option::Kind::remaining;
  }

  std::string check_arguments(CommonOptions& options) override {
    if (annotate_ && options.format != Format::text && table_->was_given("--format"))
      return conflict_with_annotate(options.format);
    if (annotate_) options.format = Format::text;
    const bool describes_message = !job_.name.empty() || job_.version >= 0 || job_.header || frame_;
    if (header_set_ && (describes_message || records_ || payload_))
      return "--header-set cannot be used with --message, --version, --header, --frame, --records or --payload";
    if (options.format == Format::text && (batch_ || payload_)) return "--batch and --payload have only JSON output";
    if (batch_ && (inputs_.size() > 1 || frame_)) return "--batch takes one file, and no --frame";
    return "";
  }

  int run(Context& context) override {
    const CommonOptions& o = context.options;
    JsonOptions json;
    // A payload comes without what is around it, and shows as Kafka's classes print it.
    json.show_secrets = o.show_secrets;
    json.unknown_tags = unknown_tags_;
    if (raw_records_) json.records = RecordsAs::base64;
    json.bytes = o.bytes;
    json.record_limits.max_batch = o.max_batch;
    json.max_listed = std::max(json.max_listed, o.max_batch);
    json.record_limits.max_ratio = o.max_ratio;
    json.record_limits.lz4_header = Lz4Header::checked;  // what would Kafka make of these bytes?
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;
    json.record_limits.draft = headers.decoder();
    json.record_limits.values = o.values;
    JobDecoder decoder(json);

    const bool payload = payload_.has_value();
    if (records_ && payload) return usage_error(context, "decode", "--records and --payload cannot be used together");
    if ((records_ || payload) && !job_.name.empty())
      return usage_error(context, "decode", "--message cannot be used with --records or --payload");
    if (records_) job_.what = DecodeWhat::records;
    if (header_set_) job_.what = DecodeWhat::header_set;
    if (payload) {
      job_.what = DecodeWhat::payload;
      job_.name = *payload_;
    }
    DecodeFindings findings(json.record_limits, fail_on_);
    const int status = batch_ ? many(context, decoder, findings) : one(context, decoder, findings, json.record_limits);
    Check check{.failed = findings.failed()};
    if (!is_check_) return check_status(context, check, status);
    if (batch_ && (!context.out.wanted() || (o.stop != nullptr && *o.stop))) check.doubt = "reading was stopped";
    if (!batch_ && decoder.found_no_batch()) check.doubt = "there is no whole batch to check";
    return check_status(context, check, status);
  }

 private:
  int many(Context& context, JobDecoder& decoder, DecodeFindings& findings) {
    const std::string name = inputs_.empty() ? "-" : inputs_[0];
    const InputFile in = open_input(name);
    const BatchCounts counts = in ? decode_batch(in.get(), job_, decoder, findings, context.out) : BatchCounts();
    const bool unreadable = !in || std::ferror(in.get()) != 0;
    if (unreadable) context.diagnostics.error(name == "-" ? "standard input" : name, platform::error_text());
    return overall_status({unreadable ? status_input : status_done, end_batch(context, name, counts)});
  }

  int one(Context& context, JobDecoder& decoder, DecodeFindings& findings, const RecordOptions& records) {
    if (job_.what == DecodeWhat::payload && job_.name.empty()) return usage_error(context, "decode", "--payload needs a KIND");
    MessageHints hints{.version = job_.version, .header = job_.header, .size_prefix = frame_};
    hints.drafts = records.draft != nullptr;
    if (job_.what == DecodeWhat::message && !job_.name.empty())
      if (const std::string wrong = resolve_hints(hints); !wrong.empty()) return usage_error(context, "decode", wrong);
    if (inputs_.empty() && !context.input && platform::is_terminal(platform::standard_input)) context.diagnostics.warning("", format_text("paste the bytes, then press {}", platform::end_of_input_keys));
    const bool segments = !inputs_.empty() && std::ranges::all_of(inputs_, is_segment_file);
    if (segments && job_.what == DecodeWhat::message && capture::log_file_suffix(inputs_[0]) == ".log")
      return usage_error(context, "decode", format_text("{} is a log segment. Read it with kparse records, or pass --records", inputs_[0]));
    if (segments) job_.topic = common_topic(inputs_);
    std::vector<Paste> pastes;
    if (const int wrong = read_decode_input(context, inputs_, binary_, pastes)) return wrong;
    DecodePrinter printer(context, decoder, findings);
    if (job_.what == DecodeWhat::message) return printer.messages(std::move(pastes), hints);
    return printer.data(job_, pastes);
  }

  std::string resolve_hints(MessageHints& hints) const {
    const SchemaMatch match = find_in_schema(job_.name);
    hints.api = match.api;
    const std::string_view name = match.api ? match.api->request->name : match.message ? match.message->name : job_.name;
    const Message* message = find_message(name);
    const int version = job_.version < 0 && message ? message->versions.hi : job_.version;
    if (std::string wrong = resolve_message(name, version, message); !wrong.empty()) return wrong;
    if (!match.api) hints.message = message;
    HeaderOf header;
    return job_.header || frame_ ? resolve_header(*message, version, header) : "";
  }

  const OptionTable* table_ = nullptr;
  DecodeJob job_;
  std::optional<std::string> payload_;  ///< Its kind, which may be empty with --batch.
  std::optional<Severity> fail_on_ = Severity::error;
  bool is_check_ = false;  ///< --fail-on was given.
  std::vector<std::string> inputs_;
  bool records_ = false, batch_ = false, unknown_tags_ = true, raw_records_ = false;
  bool annotate_ = false, header_set_ = false, frame_ = false, binary_ = false;
};

}  // namespace

std::unique_ptr<Command> make_decode_command() { return std::make_unique<Decode>(); }

}  // namespace kparse::cli
