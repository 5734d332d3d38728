// SPDX-License-Identifier: MIT
// kparse dump: every frame decoded to the last field.
#include <memory>

#include "commands/command.h"
#include "commands/header_setup.h"

namespace kparse::cli {
namespace {

class DumpCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Every frame decoded to the last field",
            .examples =
                "kparse dump node1.pcap\n"
                "kparse dump --format ndjson --records batches *.pcap | jq 'select(.error)'\n"
                "kparse dump --api JoinGroup --client checkout node1.pcap",
            .formats = {Format::text, Format::ndjson},
            .takes = Takes::captures | Takes::values | Takes::secrets | Takes::records | Takes::headers};
  }

  int run(Context& context) override {
    return run_listing(context, {.listing = Listing::dump});
  }
};

}  // namespace

std::unique_ptr<Command> make_dump_command() { return std::make_unique<DumpCommand>(); }

}  // namespace kparse::cli
