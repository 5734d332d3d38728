// SPDX-License-Identifier: MIT
// kparse dump: every frame decoded to the last field.
#include <memory>

#include "options/annotate_option.h"
#include "options/command.h"
#include "options/header_setup.h"
#include "options/packet_option.h"

namespace kparse::cli {
namespace {

class DumpCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Show every field of each message",
            .examples =
                "kparse dump node1.pcap\n"
                "kparse dump --packet 20 node1.pcap  the packet that a finding cites\n"
                "kparse dump --annotate --api Fetch node1.pcap  each field beside its bytes\n"
                "kparse dump --format ndjson --records batches *.pcap | jq 'select(.error)'\n"
                "kparse dump --api JoinGroup --client checkout node1.pcap",
            .formats = {Format::text, Format::ndjson},
            .takes = Takes::captures | Takes::split | Takes::values | Takes::secrets | Takes::records | Takes::headers | Takes::schemas,
            .short_help =
                "--packet --annotate --api --topic --client --conversation --count --from --to --records --format "
                "--output --keylog"};
  }

  void declare(OptionTable& table) override {
    packets_.add_to(table);
    add_annotate_option(table, listing_.annotate);
    add_count_option(table, "messages", listing_.count);
  }

  std::string check_arguments(CommonOptions& options) override {
    return listing_.annotate ? conflict_with_annotate(options.format) : "";
  }

  bool reads_twice() const noexcept override { return !packets_.empty(); }

  int run(Context& context) override {
    const std::string wrong = packets_.resolve(context.options.captures, listing_.message_filter.packets);
    return wrong.empty() ? run_listing(context, listing_) : usage_error(context, "dump", wrong);
  }

 private:
  ListingOptions listing_{.listing = Listing::dump};
  PacketOption packets_;
};

}  // namespace

std::unique_ptr<Command> make_dump_command() { return std::make_unique<DumpCommand>(); }

}  // namespace kparse::cli
