// SPDX-License-Identifier: MIT
// kparse records: every record that was produced or fetched, with its headers.
#include <memory>

#include <fmt/format.h>
#include <CLI/App.hpp>

#include "commands/command.h"
#include "commands/header_setup.h"
#include "render/human.h"
#include "render/text.h"
#include "pipeline/pipeline.h"
#include "analysis/records/record_json.h"
#include "analysis/records/record_observer.h"
#include "analysis/records/record_text.h"

namespace kparse::cli {
namespace {

std::unique_ptr<RecordOut> make_out(const CommonOptions& o, Output& out, RecordExtras extras) {
  const BytesAs bytes = o.bytes;
  if (o.format == Format::ndjson) return std::make_unique<RecordJson>(out, o.captures, bytes, o.show_secrets, extras);
  if (o.format == Format::csv) return std::make_unique<RecordCsv>(out, o.captures, bytes, o.show_secrets, extras);
  return std::make_unique<RecordText>(out, bytes, Painter(o.color, out.is_terminal()), o.show_secrets, extras);
}

void tell(const RecordObserver::Unread& unread, const CommonOptions& options, Diagnostics& diagnostics) {
  const auto file_of = [&](const Stamp& at) {
    return at.file < options.captures.size() ? options.captures[at.file] : "";
  };
  if (unread.wrong_crcs > 0) {
    diagnostics.warning(
        file_of(unread.wrong_crc_at),
        fmt::format("{} batch{} with a wrong CRC, the first in the frame of packet {}: records may be damaged",
                    human_count(unread.wrong_crcs), unread.wrong_crcs == 1 ? "" : "es", unread.wrong_crc_at.packet));
  }
  if (unread.batches > 0) {
    const Stamp at = unread.at;
    diagnostics.warning(file_of(at),
                        fmt::format("{} batch{} could not be read to the end, the first in the frame of packet {}: {}",
                                    human_count(unread.batches), unread.batches == 1 ? "" : "es", at.packet,
                                    name_of(unread.error.code)));
  }
  if (unread.snapshot_bytes > 0) {
    diagnostics.warning("", fmt::format("{} of snapshots could not be read: what goes before it is not in the captures",
                                        human_bytes(unread.snapshot_bytes)));
  }
}

class RecordsCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Every record that was produced or fetched, with its headers",
            .examples = "  kparse records --topic orders node1.pcap\n"
                        "  kparse records --format ndjson --names all *.pcap | jq 'select(.key == \"order-17\")'\n"
                        "  kparse records --format csv --bytes none node1.pcap\n",
            .formats = {Format::text, Format::ndjson, Format::csv},
            .takes = Takes::captures | Takes::values | Takes::secrets | Takes::headers};
  }

  void add_options(CLI::App& app) override {
    app.add_flag("--recognise", recognise_,
                 "Say what headers and values look like: trace contexts, CloudEvents, schema ids, wrappers (carrier)");
  }

  int run(Context& context) override {
    CommonOptions options = context.options;
    options.last_reading = true;
    RecordOptions limits;
    limits.max_batch = options.max_batch;
    limits.max_ratio = options.max_ratio;
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;
    limits.draft = headers.decoder();
    const auto out = make_out(options, context.out,
                              {.recognise = recognise_, .draft = headers.decoder(), .short_cuts = options.short_cuts});
    Cluster cluster;
    RecordObserver observer(cluster, limits, *out, options.short_cuts);
    const Summary summary = run_pipeline(options, options.captures, cluster, observer, Names::while_reading, context.diagnostics, &context.out);
    tell(observer.unread(), options, context.diagnostics);
    return status_of(summary);
  }

 private:
  bool recognise_ = false;
};

}  // namespace

std::unique_ptr<Command> make_records_command() { return std::make_unique<RecordsCommand>(); }

}  // namespace kparse::cli
