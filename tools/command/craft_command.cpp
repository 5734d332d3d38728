// SPDX-License-Identifier: MIT
// kparse craft: a capture from a script.
#include <vector>

#include "base/support/format.h"
#include "capture/file/pcapng_writer.h"
#include "command/shared/byte_input.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "options/result_name.h"
#include "kparse/convert.h"
#include "base/wire/text.h"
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
                "The top level of a script takes these settings:\n"
                "> start        When the capture starts, in RFC 3339 (default: 2026-01-01)\n"
                "> seed         The seed for trouble and for TCP sequence numbers. Captures\n"
                ">              that you read together need different seeds\n"
                "> lose         A list of packet numbers to omit\n"
                "> snaplen      How many bytes of each packet are captured\n"
                "> comment      The file's comment\n"
                "> connections  A list of connections\n"
                "A connection's settings go in an entry of connections, or at the top level if the script has only "
                "one connection. With several connections, the top level can hold defaults for server, clientId, "
                "took, pause, rtt, mss and trouble.\n"
                "> client       10.0.0.1:50000 (the default) or '[2001:db8::1]:50000'\n"
                "> server       The same for the broker (default: 10.0.0.9:9092)\n"
                "> clientId     Text or null (default: craft)\n"
                "> took         The response time (default: 1ms)\n"
                "> pause        The wait before each step (default: 1ms)\n"
                "> rtt          The round trip of the TCP handshake (default: 200us)\n"
                "> mss          The largest TCP segment (default: 1460)\n"
                "> trouble      {loss: 0.1, retransmit: 0.1, duplicate: 0.1, reorder: 0.1}\n"
                ">              gives the fractions of data packets that are missing from the\n"
                ">              capture, retransmitted after 200 ms, captured twice, or swapped\n"
                ">              with the next packet. With {blackHole: 1400}, the first segment\n"
                ">              above 1,400 bytes is never acknowledged; give its request no\n"
                ">              answer\n"
                "> begin        When the connection opens, as a time since start\n"
                "> handshake    false omits the TCP handshake\n"
                "> acks         false omits the TCP acknowledgements without data\n"
                "> close        How the connection ends: fin (the default), reset or open\n"
                "> closedBy     Who ends it: client (the default) or server\n"
                "> steps        A list of steps\n"
                "A step is one of these. The client sends it, unless a frame, bytes, token, gap or window step has "
                "'from: server'.\n"
                "> request: Fetch     A request in the given version with the fields in body,\n"
                ">                    and a response with those in answer. There is no response\n"
                ">                    if answer is absent or a Produce request has acks: 0. It\n"
                ">                    also takes clientId, correlationId, took and pipelined,\n"
                ">                    and for a mismatched response answerVersion and\n"
                ">                    answerCorrelationId\n"
                "> frame: 0012 0000   These bytes after a size field; size: 5 sets a wrong size\n"
                "> bytes: 5052 4f58   These bytes alone, such as a PROXY header or half a frame\n"
                "> token: \"\\0me\\0pw\"  A raw SASL token, after SaslHandshake version 0\n"
                "> gap: 100           100 bytes that are missing from the capture\n"
                "> window: 0          An acknowledgement that sets the receive window\n"
                "> pause: 1s          Alone, it sends nothing and delays the next step\n"
                "Each step waits for the response to the previous request, unless that request has 'pipelined: "
                "true'. With 'pause: 5s', a step waits before it is sent. With 'at: 5s', it is sent five seconds "
                "after the capture's start, but never before the previous step.\n"
                "A step's body and answer use Kafka's JSON form, so you can paste them from the ndjson output of "
                "the command dump. An omitted field gets its default. A string is read as base64 in a field of type "
                "bytes, and as text in a record's key, value or header value. All of these also accept the "
                "following forms:\n"
                "> {text: abc}, {hex: 00ff}, {base64: AP8=} or !hex 00ff\n"
                ">     These bytes; add times: 1000 to repeat them\n"
                "> {message: ConsumerProtocolSubscription, version: 1, body: {topics: [a]}}\n"
                ">     An embedded message, preceded by its version number\n"
                "> {records: [...]}\n"
                ">     A record set\n"
                "A records field is base64, {hex: ...} or a list of batches. The form {batches: [...], truncate: "
                "20} drops the last 20 bytes. A batch takes:\n"
                "> records        A list of records\n"
                "> magic          The message format: 0, 1 or 2 (the default)\n"
                "> codec          none, gzip, snappy, lz4 or zstd. Snappy has xerial framing\n"
                ">                with the block size xerialBlock, unless you set xerial: false\n"
                ">                or framing: raw\n"
                "> baseOffset     The first offset\n"
                "> timestampType  CreateTime or LogAppendTime\n"
                "> timestamp      The default timestamp of its records\n"
                "> crcValid       false breaks the checksum\n"
                "> wrong          Deliberate mistakes: crc: true breaks the checksum; length,\n"
                ">                magic, attributes and count replace those fields; surplus\n"
                ">                adds bytes after the last record\n"
                "> draft          The format of a KIP-82 draft, such as kip82-int32. Header\n"
                ">                keys are then integers. With kip82-map and kip82-map-always,\n"
                ">                a record has map instead of headers\n"
                "> draftIntegers  A draft's variable-length integers: messagepack or tfile\n"
                "With magic 2, a batch also takes the header fields producerId, producerEpoch, baseSequence, "
                "transactional, control, partitionLeaderEpoch and deleteHorizon. The fields baseTimestamp, "
                "maxTimestamp and lastOffsetDelta override the values that are computed from the records.\n"
                "A record takes key, value, timestamp, offset and attributes, and also:\n"
                "> headers        A list of [name, value] pairs, or a map\n"
                "> control        COMMIT or ABORT makes it a transaction marker, which also\n"
                ">                takes coordinatorEpoch\n"
                "> wrong          Deliberate mistakes: crc: true, or a value for length,\n"
                ">                offsetDelta, timestampDelta, keyLength, valueLength or\n"
                ">                headerCount\n",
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
    std::string bytes;
    const InputFile in = open_input(script_);
    if (!in || !read_all(in.get(), bytes)) {
      context.diagnostics.error(name, platform::error_text());
      return status_input;
    }
    const std::string content = text_file_to_utf8(std::move(bytes));
    if (!plain_utf8(content))
      context.diagnostics.warning(name, "is not UTF-8, and its bytes are used as they are. For text, save it as UTF-8");
    craft::Script script;
    try {
      script = craft::read_script(content);
    } catch (const craft::ScriptError& e) {
      context.diagnostics.error(e.line() > 0 ? format_text("{}:{}", name, e.line()) : name, e.reason());
      return status_findings;
    }

    FileOutput* const out = named || to_ == "-" ? &context.out : context.files->open(to_);
    if (out == nullptr) return status_input;
    capture::PcapngWriter blocks([out](std::string_view block) { out->write(block); });
    const craft::Written w = craft::write_packets(script, format_text("kparse {}", KPARSE_VERSION_STRING), blocks);
    context.diagnostics.detail(name, format_text("{} packets, {} left out", human_count(w.packets), human_count(w.left_out)));
    return status_done;
  }

 private:
  std::string script_, to_;
};

}  // namespace

std::unique_ptr<Command> make_craft_command() { return std::make_unique<CraftCommand>(); }

}  // namespace kparse::cli
