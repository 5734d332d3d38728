// SPDX-License-Identifier: MIT
// kparse frames: one line per request and response.
#include <memory>

#include "options/command.h"
#include "options/header_setup.h"
#include "options/option_kinds.h"
#include "options/packet_option.h"

namespace kparse::cli {
namespace {

class FramesCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "List requests and responses, one line each, with latency",
            .examples = "kparse frames node1.pcap\n"
                        "kparse frames --errors captures/\n"
                        "kparse frames --errors --ends node1.pcap  also resets and refused connections\n"
                        "kparse frames --api Produce --slower-than 250ms node1.pcap\n"
                        "kparse frames --format ndjson *.pcap | jq 'select(.size > 1e6)'\n"
                        "A > marks a request and a < a response. The column conn has the number for --conversation.\n",
            .formats = {Format::text, Format::ndjson, Format::csv},
            .takes = Takes::captures | Takes::split | Takes::secrets,
            .short_help =
                "--api --errors --slower-than --topic --client --from --to --conversation --count --ends --format "
                "--output --keylog --interface"};
  }

  void declare(OptionTable& table) override {
    MessageFilter& filter = listing_.message_filter;
    add_flag(table, "--errors", filter.errors, "Only messages that have an error code or could not be decoded");
    add_value(table,
              {"--slower-than", "TIME", "Only responses that took longer than this, such as 250ms or 2s",
               option_group::own, "a number and a unit, such as 250ms or 2s"},
              [&filter](const std::string& text) { return (filter.slower_than_ns = parse_duration(text)).has_value(); });
    add_flag(table, "--ends", listing_.ends,
             "Also list how connections end in ndjson and CSV, as text does. With --errors, list only abnormal ends");
    packets_.add_to(table);
    add_count_option(table, "messages", listing_.count);
  }

  bool reads_twice() const noexcept override { return !packets_.empty(); }

  int run(Context& context) override {
    const FilterOptions& chosen = context.options.filter;
    if (listing_.ends && (listing_.message_filter.slower_than_ns || !packets_.empty() || !chosen.apis.empty() ||
                          !chosen.topics.empty() || !chosen.groups.empty()))
      return usage_error(context, "frames", "--ends cannot be used with --api, --topic, --group, --slower-than or --packet, which choose messages");
    const std::string wrong = packets_.resolve(context.options.captures, listing_.message_filter.packets);
    return wrong.empty() ? run_listing(context, listing_) : usage_error(context, "frames", wrong);
  }

 private:
  ListingOptions listing_{.listing = Listing::frames};
  PacketOption packets_;
};

}  // namespace

std::unique_ptr<Command> make_frames_command() { return std::make_unique<FramesCommand>(); }

}  // namespace kparse::cli
