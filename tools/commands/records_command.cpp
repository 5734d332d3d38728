// SPDX-License-Identifier: MIT
// kparse records: every record that was produced or fetched, with its headers.
#include <memory>

#include <CLI/App.hpp>

#include "commands/command.h"
#include "commands/header_setup.h"

namespace kparse::cli {
namespace {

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
    return run_listing(context, {.listing = Listing::records, .recognise = recognise_});
  }

 private:
  bool recognise_ = false;
};

}  // namespace

std::unique_ptr<Command> make_records_command() { return std::make_unique<RecordsCommand>(); }

}  // namespace kparse::cli
