// SPDX-License-Identifier: MIT
// kparse encode: Kafka's JSON to message bytes.
#include "command/shared/encode_command.h"

#include "base/support/format.h"
#include "command/shared/batch.h"
#include "command/shared/byte_input.h"
#include "command/shared/json_brackets.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "kparse/convert.h"
#include "platform/files.h"

namespace kparse::cli {
namespace {

/// Names the option of decode whose output can be encoded.
std::string_view hint_for(const EncodeError& error) {
  if (error.code == EncodeError::Code::redacted) return "; decode the message with --secrets show";
  const bool has_decoded_records = error.code == EncodeError::Code::wrongType && error.got == Value::Kind::object &&
                                   error.place.node < fields().size() && field(error.place.node).type == Type::records;
  return has_decoded_records ? "; decode the message with --raw-records" : "";
}

class Encode final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Encode a message from JSON",
            .examples =
                "  kparse encode --message ListGroupsRequest --version 4 '{\"statesFilter\":[\"Stable\"]}'\n"
                "  kparse encode --message MetadataRequest --version 12 --raw request.json > request.bin\n"
                "  kparse decode --raw-records request.bin | kparse encode --raw > copy.bin\n"
                "  kparse encode --batch < messages.ndjson\n",
            .formats = {Format::text},
            .takes = Takes::nothing,
            .writes = Content::bytes,
            .short_help = "--message --version --raw --header --frame --defaults --batch --output"};
  }

  void declare(OptionTable& table) override {
    add_text(table,
             {"--message", "NAME", "Kafka's name of the message, such as FetchRequest (default: as in decode's JSON)"},
             job_.name);
    add_message_version(table, "The message's version", job_.version);
    add_flag(table, "--header", job_.header,
             "Include the header. The JSON is then {\"header\":{...},\"body\":{...}}, as decode --header prints it");
    add_flag(table, "--frame", job_.frame, "Include the header and the size prefix, ready for a socket");
    add_flag(table, "--defaults", job_.defaults, "Give fields that the JSON leaves out their default values");
    add_flag(table, "--raw", raw_, "Write the bytes, not their hex digits");
    add_flag(table, "--batch", batch_, "Read and write ndjson. Each line has {\"message\",\"version\",\"json\"}")
        .command_line_only();
    add_text(table,
             {"input", "JSON|FILE|-", "A file with JSON, - for standard input, or the JSON object itself"},
             input_)
        .input([this] { return Paths{input_.empty() ? "-" : input_}; })
        .takes_urls();
  }

  int run(Context& context) override {
    if (batch_ && raw_) return usage_error(context, "encode", "--batch and --raw cannot be used together");
    JobEncoder encoder;
    return batch_ ? many(context, encoder) : one(context, encoder);
  }

 private:
  int unreadable(Context& context) {
    context.diagnostics.error(input_ == "-" ? "standard input" : input_, platform::error_text());
    return status_input;
  }

  int many(Context& context, JobEncoder& encoder) {
    if (input_.empty()) input_ = "-";
    const InputFile in = open_input(input_);
    if (!in) return unreadable(context);
    const BatchCounts counts = encode_batch(in.get(), job_, encoder, context.out);
    const int of_input = std::ferror(in.get()) == 0 ? status_done : unreadable(context);
    return overall_status({of_input, end_batch(context, input_, counts)});
  }

  int one(Context& context, JobEncoder& encoder) {
    std::string text;
    const bool given = input_.find_first_not_of(" \t\n") != std::string::npos &&
                       input_[input_.find_first_not_of(" \t\n")] == '{' && !platform::exists(input_);
    if (context.input) input_ = *context.input;
    if (given || context.input) {
      text = input_;
      input_ = job_.name.empty() ? "JSON" : job_.name;
    } else {
      if (input_.empty()) input_ = "-";
      const InputFile in = open_input(input_);
      if (!in || !read_all(in.get(), text)) return unreadable(context);
      if (input_ == "-") input_ = "standard input";
    }
    const std::string json = text_file_to_utf8(std::move(text));
    const std::vector<std::string_view> messages =
        names_message() ? std::vector<std::string_view>{json} : split_json_values(json);
    if (messages.empty()) return usage_error(context, "encode", missing_option());
    Writer bytes;
    for (std::size_t i = 0; i < messages.size(); ++i) {
      const std::string source = messages.size() == 1 ? input_ : format_text("{}, message {}", input_, i + 1);
      if (const int status = append(context, encoder, messages[i], source, bytes); status != status_done) return status;
    }
    write(context, bytes.view());
    return status_done;
  }

  bool names_message() const { return !job_.name.empty() && job_.version >= 0; }

  const char* missing_option() const {
    return job_.name.empty() ? "--message is needed, because the input does not name its message as decode's JSON does"
                             : "--version is needed";
  }

  /// Fills what the options leave out from the JSON of `decode`. Returns "" or what is wrong.
  /// Given both --message and --version, `decode` does not name the message, so `encode` needs the same two options. If
  /// those bytes had a header, it also needs --frame or --header.
  std::string complete_job(const Json& json, EncodeJob& job) const {
    if (names_message()) return "";
    if (!json.IsObject() || !json.HasMember("message") || !json.HasMember("version") || !json.HasMember("body"))
      return missing_option();
    job.frame = job.frame || !job.header;
    const std::string wrong = job.name.empty() ? take_text(json, "message", job.name) : "";
    return wrong.empty() && job.version < 0 ? take_number(json, "version", job.version) : wrong;
  }

  int append(Context& context, JobEncoder& encoder, std::string_view json, const std::string& source, Writer& bytes) {
    rapidjson::Document d;
    if (const std::string wrong = parse_json(json, d); !wrong.empty()) {
      context.diagnostics.error(source, wrong);
      return status_findings;
    }
    EncodeJob job = job_;
    if (const std::string wrong = complete_job(d, job); !wrong.empty()) return usage_error(context, "encode", wrong);
    if (const std::string wrong = encoder.run(job, d, bytes); !wrong.empty())
      return usage_error(context, "encode", wrong);
    for (const auto& n : encoder.notes()) context.diagnostics.warning(source, place(n.field) + n.message);
    if (!encoder.name_error().empty()) {
      context.diagnostics.error(source, encoder.name_error());
      return status_findings;
    }
    if (encoder.error()) {
      char path[512], message[512];
      context.diagnostics.error(source, format_text("{}{}{}", place(path_of(encoder.error().place, path)),
                                                    message_of(encoder.error(), message), hint_for(encoder.error())));
      return status_findings;
    }
    return status_done;
  }

  static std::string place(std::string_view field) { return field.empty() ? "" : format_text("{}: ", field); }

  void write(Context& context, Bytes bytes) const {
    if (raw_) return context.out.write(kparse::text(bytes));
    context.out.write(to_hex(bytes));
    context.out.write('\n');
  }

  EncodeJob job_;
  std::string input_;
  bool raw_ = false, batch_ = false;
};

}  // namespace

std::unique_ptr<Command> make_encode_command() { return std::make_unique<Encode>(); }

}  // namespace kparse::cli
