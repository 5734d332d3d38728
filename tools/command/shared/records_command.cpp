// SPDX-License-Identifier: MIT
// kparse records: every record that was produced or fetched, with its headers.
#include <memory>

#include "base/support/format.h"
#include "options/command.h"
#include "options/header_setup.h"
#include "options/option_kinds.h"
#include "options/parse.h"
#include "options/record_options.h"
#include "platform/paths.h"
#include "protocol/dump/typed_headers.h"
#include "base/support/url.h"

namespace kparse::cli {
namespace {

class RecordsCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "List produced and fetched records, with their headers",
            .examples =
                "kparse records --topic orders node1.pcap\n"
                "kparse records --key order-17 --header 'tenant=acme*' captures/\n"
                "kparse records -p 2 --offset 1040- -c 10 -f '%o %k %s\\n' node1.pcap\n"
                "kparse records --format ndjson --names all *.pcap | jq .headers\n"
                "kparse records --batches --fate refused,damaged node1.pcap\n"
                "kparse records --registry http://localhost:8081 node1.pcap\n"
                "kparse records --offset 1040 /var/lib/kafka/data/orders-3\n"
                "In place of captures, it reads a broker's log segments: .log files, partition folders or a log directory.\n"
                "A template has these tokens, besides \\n, \\r, \\t, \\0, \\\\, \\xNN and %%:\n"
                "> %t topic      %k key     %K key size     %h all headers\n"
                "> %p partition  %s value   %S value size   %H{NAME} one header\n"
                "> %o offset     %T record time in ms       %R value size in 4 bytes\n"
                "> %c client id  %C capture time  %n packet  %v produce or fetch  %F fate\n"
                "Without %F or --fate, it lists only the copies that are stored, delivered or unknown.\n",
            .formats = {Format::text, Format::ndjson, Format::csv},
            .takes = Takes::captures | Takes::split | Takes::values | Takes::secrets | Takes::headers | Takes::schemas,
            .short_help =
                "--topic --api --key --header --without-header --value --template --count --partition --offset "
                "--fate --batches --names --format --output --client --registry"};
  }

  void declare(OptionTable& table) override {
    RecordFilter& filter = listing_.record_filter;
    add_record_options(table, filter, option_group::own);
    add_repeated(table, {"--value", "TEXT", "Only records whose value contains TEXT. Write bytes as 0x and hex digits; null also finds tombstones"}, append_to(filter.values))
        .takes_urls();
    add_repeated(table, {"--header", "NAME[=VALUE]", "Only records with this header; * and ? are wildcards"}, append_to(filter.headers))
        .takes_urls();
    add_repeated(table, {"--without-header", "NAME[=VALUE]", "Only records that lack this header (transaction markers are left out)"}, append_to(filter.without_headers))
        .takes_urls();
    add_comma_list(table,
                   {"--fate", "FATE", "Only these copies: stored, delivered, refused, repeated, aborted, skipped, damaged, unknown or all",
                    option_group::own, "stored, delivered, refused, repeated, aborted, skipped, damaged, unknown or all"},
                   [&filter](const std::string& word) {
                     const std::size_t before = filter.fates.size();
                     for (const Fate fate : all_fates)
                       if (word == "all" || word == name_of(fate)) filter.fates.push_back(fate);
                     return filter.fates.size() > before;
                   });
    add_flag(table, "--batches", listing_.batches, "List batches, with their compression, sizes and CRC");
    add_flag(table, "--unverified", listing_.unverified, "Also list the complete records of batches that were only partly captured. They are marked, because their CRC cannot be checked");
    add_flag(table, "--unmatched", listing_.unmatched, "Also list the batches of responses without a request. Their topic and partition are unknown");
    add_count_option(table, "records", listing_.count);
    add_text(table,
             {"--template,-f", "FORMAT", "Print each record as with kcat -f: %t topic, %p partition, %o offset, %k key, %s value, %H{NAME} a header"},
             listing_.record_template)
        .takes_urls()
        .command_line_only();
    add_flag(table, "--full", listing_.full, "Do not cut long keys, values and headers in text").command_line_only();
    add_repeated(table,
                 {"--header-type", "NAME=TYPE",
                  "Show and search these headers as TYPE: " + header_type_names() + ". NAME may have * and ?"},
                 append_to(listing_.header_types));
    add_flag(table, "--recognise", listing_.recognise,
             "Name the conventions that headers and values follow: trace contexts, CloudEvents, schema ids, wrappers");
  }

  std::string check_arguments(CommonOptions& options) override {
    for (const std::string& type : listing_.header_types)
      if (std::string wrong = HeaderTypes::check(type); !wrong.empty()) return wrong;
    if (!listing_.record_template) return "";
    if (options.format != Format::text) return "--template and --format cannot be used together";
    if (listing_.batches) return "--template and --batches cannot be used together; use --format csv or ndjson";
    if (listing_.recognise) return "--template and --recognise cannot be used together";
    const std::string& text = *listing_.record_template;
    if (text.find('%') == std::string::npos)
      return format_text("--template '{}' has no token such as %s; did you mean --format?{}",
                         url::without_credentials(text),
                         platform::is_windows ? " In a batch file, write each % as %%" : "");
    const std::string wrong = check_record_template(text);
    return wrong.empty() ? "" : "--template: " + wrong;
  }

  bool reads_twice() const noexcept override { return listing_.record_filter.without_aborted; }
  bool reads_log_segments() const noexcept override { return true; }

  int run(Context& context) override {
    if (const std::string& file = context.options.output_file; parse_range(file))
      context.diagnostics.warning(file, "the records are written to this file; unlike in kcat, -o is --output, not --offset");
    return run_listing(context, listing_);
  }

 private:
  ListingOptions listing_{.listing = Listing::records};
};

}  // namespace

std::unique_ptr<Command> make_records_command() { return std::make_unique<RecordsCommand>(); }

}  // namespace kparse::cli
