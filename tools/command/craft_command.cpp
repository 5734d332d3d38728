// SPDX-License-Identifier: MIT
// kparse craft: a capture from a script.
#include <vector>

#include <fmt/format.h>

#include "capture/file/pcapng_writer.h"
#include "command/shared/byte_input.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "options/result_name.h"
#include "kparse/convert.h"
#include "kparse/text.h"
#include "platform/files.h"
#include "rewrite/craft/item.h"
#include "rewrite/craft/script.h"
#include "rewrite/craft/timeline.h"
#include "analysis/render/human.h"
#include "kparse/version.h"

namespace kparse::cli {
namespace {

class CraftCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Build a capture from a script of requests and responses",
            .examples =
                "  kparse craft hello.yaml -o hello.pcapng\n"
                "  kparse craft hello.yaml hello.pcapng               the same\n"
                "  kparse craft hello.yaml -o - | kparse dump -\n"
                "A script, YAML or JSON:\n"
                "> clientId: demo\n"
                "> steps:\n"
                ">   - request: ApiVersions\n"
                ">     version: 3\n"
                ">     body: {clientSoftwareName: demo, clientSoftwareVersion: '1'}\n"
                ">     answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 9}]}\n"
                ">   - request: Produce\n"
                ">     version: 9\n"
                ">     body:\n"
                ">       acks: -1\n"
                ">       topicData:\n"
                ">         - name: orders\n"
                ">           partitionData:\n"
                ">             - records:\n"
                ">                 - codec: lz4\n"
                ">                   records: [{key: k, value: v, headers: [[trace, '42']]}]\n"
                ">     answer:\n"
                ">       responses:\n"
                ">         - {name: orders, partitionResponses: [{index: 0, baseOffset: 7}]}\n"
                "docs/commands/craft.md describes the rest: several connections, old record formats, loss, SASL, raw bytes.\n",
            .formats = {},
            .takes = Takes::nothing,
            .writes = Content::capture,
            .short_help = "--output"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"script", "SCRIPT|-", "The script, or - for standard input"}, script_).input();
    add_text(table, {"out", "OUT",
                     "The capture to write (pcapng). Unlike --output, it replaces an existing file only if kparse generated that file"}, to_).output(Content::capture);
  }

  std::string check_arguments(CommonOptions& options) override {
    return options.output_file.empty() ? check_result_name(to_, CaptureOrigin::generated) : "";
  }

  int run(Context& context) override {
    if (script_.empty()) return usage_error(context, "craft", "it takes a script and the name of the capture");
    const bool named = !context.options.output_file.empty();
    if (named == !to_.empty())
      return usage_error(context, "craft", named ? "the capture is named twice" : "the name of the capture is missing (- is standard output)");
    const std::string name = script_ == "-" ? "standard input" : script_;
    std::vector<std::uint8_t> bytes;
    const InputFile in = open_input(script_);
    if (!in || !read_all(in.get(), bytes)) {
      context.diagnostics.error(name, platform::error_text());
      return status_input;
    }
    const std::string content = text_file_to_utf8({bytes.begin(), bytes.end()});
    if (!plain_utf8(content))
      context.diagnostics.warning(name, "is not UTF-8, and its bytes are used as they are. For text, save it as UTF-8");
    craft::Script script;
    try {
      script = craft::read_script(content);
    } catch (const craft::ScriptError& e) {
      context.diagnostics.error(e.line() > 0 ? fmt::format("{}:{}", name, e.line()) : name, e.reason());
      return status_findings;
    }

    FileOutput* const out = named || to_ == "-" ? &context.out : context.files->open(to_);
    if (out == nullptr) return status_input;
    capture::PcapngWriter blocks([out](std::string_view block) { out->write(block); });
    const craft::Written w = craft::write_packets(script, fmt::format("kparse {}", KPARSE_VERSION_STRING), blocks);
    context.diagnostics.detail(name, fmt::format("{} packets, {} left out", human_count(w.packets), human_count(w.left_out)));
    return status_done;
  }

 private:
  std::string script_, to_;
};

}  // namespace

std::unique_ptr<Command> make_craft_command() { return std::make_unique<CraftCommand>(); }

}  // namespace kparse::cli
