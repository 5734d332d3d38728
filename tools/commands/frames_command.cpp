// SPDX-License-Identifier: MIT
// kparse frames: one line per request and response.
#include <memory>

#include "commands/command.h"
#include "commands/header_setup.h"

namespace kparse::cli {
namespace {

class FramesCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "One line per request and response, with latency",
            .examples = "  kparse frames node1.pcap\n"
                        "  kparse frames --api Produce --topic orders node1.pcap\n"
                        "  kparse frames --format ndjson *.pcap | jq 'select(.latencyNs > 1e9)'\n",
            .formats = {Format::text, Format::ndjson, Format::csv},
            .takes = Takes::captures | Takes::secrets};
  }

  int run(Context& context) override {
    return run_listing(context, {.listing = Listing::frames});
  }
};

}  // namespace

std::unique_ptr<Command> make_frames_command() { return std::make_unique<FramesCommand>(); }

}  // namespace kparse::cli
