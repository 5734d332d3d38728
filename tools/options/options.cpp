// SPDX-License-Identifier: MIT
#include "options/options.h"

#include <cstdlib>
#include <limits>

#include "base/support/format.h"
#include "options/live_input.h"
#include "options/option_kinds.h"
#include "options/output_guard.h"
#include "options/parse.h"
#include "options/schema_find.h"
#include "options/split_options.h"
#include "kparse/draft_headers.h"
#include "analysis/pipeline/selection_values.h"
#include "platform/paths.h"
#include "platform/process/environment.h"

namespace kparse::cli {
namespace {

using option_group::filters, option_group::limits, option_group::output, option_group::reading;

template <class T>
struct Choice {
  std::string_view name;
  T value;
};

constexpr Choice<Format> formats_all[] = {
    {"text", Format::text}, {"json", Format::json}, {"ndjson", Format::ndjson}, {"csv", Format::csv},
    {"sarif", Format::sarif}, {"markdown", Format::markdown}, {"html", Format::html}};
constexpr Choice<BytesAs> bytes_modes[] = {
    {"auto", BytesAs::text}, {"base64", BytesAs::base64}, {"hex", BytesAs::hex}, {"none", BytesAs::nothing}};
constexpr Choice<bool> names_modes[] = {{"first", false}, {"all", true}};
constexpr Choice<RecordsAs> records_modes[] = {
    {"none", RecordsAs::nothing}, {"batches", RecordsAs::batches}, {"full", RecordsAs::full}};
constexpr Choice<When> whens[] = {{"auto", When::automatic}, {"always", When::always}, {"never", When::never}};

template <class T, class Choices>
Option& add_enum(OptionTable& table, const OptionText& text, T& to, const Choices& choices) {
  std::vector<std::string_view> names;
  std::vector<T> values;
  for (const Choice<T>& choice : choices) {
    names.push_back(choice.name);
    values.push_back(choice.value);
  }
  return add_choice(table, text, names, [&to, values](std::size_t index) { to = values[index]; });
}

/// Adds the name as Kafka writes it; of a key that the tables don't have, the key.
bool add_api(const std::string& text, std::vector<std::string>& to) {
  const SchemaMatch match = find_in_schema(text);
  if (const Api* api = find_named_api(text)) {
    to.emplace_back(api->name);
    return true;
  }
  if (!match.nearest.empty())
    throw WrongValue(format_text("unknown API '{}' for --api; did you mean {}?", text, match.nearest));
  const auto key = parse_range(text);
  if (!key || key->first != key->last || key->first > INT16_MAX) return false;
  to.push_back(std::to_string(key->first));
  return true;
}

void add_output_options(OptionTable& table, CommonOptions& o, const std::vector<Format>& formats, Content writes) {
  if (!formats.empty()) {
    std::vector<Choice<Format>> choices;
    for (const Format f : formats) choices.push_back({name_of(f), f});
    o.format = formats.front();
    add_enum(table, {"--format", "", format_text("Output format (default: {})", name_of(o.format)), output}, o.format,
             choices)
        .command_line_only();
  }
  add_text(table,
           {"--output,-o", "FILE",
            "Write to FILE. An existing FILE is replaced when the result is ready, or at once for live traffic", output},
           o.output_file)
      .output(writes, [&o] { return Paths{o.output_file}; });
  add_enum(table, {"--color", "", "Use colours (default: auto, on a terminal unless NO_COLOR is set)", output}, o.color,
           whens)
      .command_line_only();
  add_flag(table, "--no-pager", o.no_pager, "Do not show long text in a pager", output).command_line_only();
  add_flag(table, "--quiet,-q", o.quiet, "Print no warnings", output).not_repeated();
  add_flag(table, "--verbose,-v", o.verbose, "Print more detail on standard error", output).not_repeated();
}

bool add_topic_id(const std::string& text, std::vector<NamedTopicId>& to) {
  const auto equals = text.rfind('=');  // The id may end in padding.
  const auto id = equals == std::string::npos ? std::nullopt : topic_id_of(std::string_view(text).substr(0, equals));
  if (!id || equals + 1 == text.size()) return false;
  to.push_back({*id, text.substr(equals + 1)});
  return true;
}

void add_topic_id_options(OptionTable& table, CommonOptions& o, const char* group) {
  add_repeated(table,
               {"--topic-id", "ID=NAME", "Give the name for a topic id, if the capture does not contain it", group,
                "a topic id in base64 or hex, '=' and a name"},
               [&o](const std::string& text) { return add_topic_id(text, o.topic_ids); });
  add_repeated(table,
               {"--topic-ids", "FILE",
                "Read the names for topic ids from the output of kafka-topics --describe, ID=NAME lines, a broker's log directory, or another capture", group,
                "a file name"},
               [&o](const std::string& text) { return append_to(o.topic_id_files)(text) && !text.empty(); })
      .input([&o] {
        Paths files = with_captures_inside(o.topic_id_files);
        for (const std::string& folder : with_files_inside(o.topic_id_files)) files.push_back(folder + "/partition.metadata");
        return files;
      });
}

void add_reading_options(OptionTable& table, CommonOptions& o) {
  add_repeated(table,
               {"CAPTURE", "",
                "A pcap or pcapng file (also compressed), an archive, a directory, or - for standard input. Multiple "
                "files are merged into one timeline"},
               append_to(o.captures))
      .input([&o] {
        Paths files = with_captures_inside(o.captures);
        std::erase(files, o.interface.name);
        for (const std::string& name : o.captures)  // A log segment's topic id is in this file.
          for (const std::string& folder : {std::string(platform::folder_prefix(name)), name + "/", name + "/*/"})
            files.push_back(folder + "partition.metadata");
        return files;
      });
  add_comma_list(table,
           {"--port", "PORTS", "Read only these TCP ports, such as 9092,19092-19094", reading,
            "a port or a range of ports, from 1 to 65535"},
           [&o](const std::string& text) { return parse_ports(text, o.ports); });
  add_flag(table, "--port-only", o.port_only, "Treat all traffic on --port as Kafka, without detection", reading)
      .needs = "--port";
  add_enum(table,
           {"--names", "", "With all, read the captures twice, so that earlier messages show topic names instead of topic ids", reading},
           o.names_first, names_modes);
  add_topic_id_options(table, o, reading);
  add_repeated(table,
               {"--keylog", "FILE", "Decrypt TLS with this key log. SSLKEYLOGFILE and secrets in pcapng files are used too",
                reading, "a file name"},
               [&o](const std::string& text) { return append_to(o.key_logs)(text) && !text.empty(); })
      .input([&o] {
        Paths files = o.key_logs;
        if (const auto name = platform::variable("SSLKEYLOGFILE")) files.push_back(*name);
        return files;
      });
  add_value(table, {"--threads", "N", "Number of threads (default: 0, one for each processor)", reading, "a number from 0 to 1024"},
            [&o](const std::string& text) {
              const auto n = parse_size(text);
              if (!n || *n > 1024) return false;
              o.threads = static_cast<unsigned>(*n);
              return true;
            })
      .not_repeated();
  add_enum(table, {"--progress", "", "Show a progress bar (default: auto, on a terminal after one second)", reading},
           o.progress, whens)
      .command_line_only();
}

void add_message_filters(OptionTable& table, CommonOptions& o) {
  auto& f = o.filter;
  add_comma_list(table, {"--api", "API", "Only these APIs, by name (such as Produce) or key", filters, "an API's name or key; kparse schema lists them"},
           [&f](const std::string& text) { return add_api(text, f.apis); });
  add_comma_list(table, {"--topic", "TOPIC", "Only these topics, by name, id or a pattern such as 'orders.*'", filters},
           append_to(f.topics))
      .urls = Option::Urls::shortened;
  add_repeated(table, {"--group", "GROUP", "Only these groups, by name or a pattern such as 'billing-*'", filters}, append_to(f.groups))
      .takes_urls();
  add_repeated(table, {"--client", "ID", "Only these client ids, or a pattern such as 'checkout-*'", filters}, append_to(f.clients))
      .takes_urls();
}

void add_capture_filters(OptionTable& table, CommonOptions& o) {
  auto& f = o.filter;
  add_comma_list(table, {"--host", "HOST", "Only connections with this IP, IP:PORT or network (10.0.0.0/24) at either end", filters},
           append_to(f.hosts));
  add_comma_list(table, {"--conversation", "N", "Only these connections, by the numbers in the conn column of kparse frames", filters, "a number"},
           [&f](const std::string& text) {
             const auto n = parse_size(text);
             if (n) f.conversations.push_back(*n);
             return n.has_value();
           });
  const auto add_time = [&](const char* name, std::optional<TypedTime>& to, const char* help) {
    add_value(table,
              {name, "TIME", help, filters,
               "a time such as '2024-05-01 12:00:00', 12:00:00, a Unix time, +30s or -5m; a time zone must be UTC or "
               "an offset such as +01:00"},
              [&to](const std::string& text) { return (to = parse_typed_time(text)).has_value(); });
  };
  add_time("--from", o.from,
           "Only messages from this time on: '2024-05-01 12:00:00' or 12:00:00 (UTC unless a zone follows), a Unix "
           "time, +30s after the first packet, or -5m before the last");
  add_time("--to", o.to, "Only messages up to this time");
  add_text(table,
           {"--filter", "BPF", "Only packets that match this capture filter, in tcpdump's syntax", filters},
           o.packet_filter);
}

void add_limit_options(OptionTable& table, CommonOptions& o) {
  add_value(table,
            {"--max-batch", "SIZE", "Skip record batches that decompress to more than SIZE (default: 256M). If given, it also limits archives",
             limits, "a size such as 4096, 64K, 256M or 1G"},
            [&o](const std::string& text) {
              const auto size = parse_size(text);
              if (size) o.archive_limits.max_out = o.max_batch = *size;
              return size.has_value();
            });
  add_value(table,
            {"--max-ratio", "N", "Skip batches, and stop reading archives, that expand more than N times (default: 2000)", limits,
             "a positive number"},
            [&o](const std::string& text) {
              const auto n = parse_size(text);
              if (!n || *n == 0 || *n > std::numeric_limits<std::uint32_t>::max()) return false;
              o.archive_limits.max_ratio = o.max_ratio = static_cast<std::uint32_t>(*n);
              return true;
            });
}

void add_budget_option(OptionTable& table, CommonOptions& o) {
  add_value(table,
            {"--memory-budget", "SIZE", "Memory for incomplete messages, and the tables of clients, topics, groups and findings (default: 1G)",
             limits, "a size of at least 1M, such as 256M or 4G"},
            [&o](const std::string& text) {
              o.memory_budget = parse_size(text).value_or(0);
              return o.memory_budget >= 1'000'000;
            });
}

void add_header_options(OptionTable& table, CommonOptions& o, Takes takes) {
  if (takes & Takes::drafts) {
    std::vector<Choice<std::string>> profiles;
    for (const DraftProfileInfo& p : draft_profiles()) profiles.push_back({p.name, std::string(p.name)});
    add_enum(table, {"--draft-headers", "PROFILE", "Decode record headers as in a draft of KIP-82; kparse headers lists the profiles", output},
             o.draft_headers, profiles);
  }
  if (!(takes & Takes::register_file)) return;
  add_text(table,
           {"--header-register", "FILE", "Read the names of your own headers and header keys from FILE", output},
           o.header_register)
      .input();
}

}  // namespace

std::string_view name_of(Format format) noexcept {
  for (const auto& choice : formats_all)
    if (choice.value == format) return choice.name;
  return "";
}

void add_common_options(OptionTable& table, CommonOptions& options, Takes takes, const std::vector<Format>& formats, Content writes) {
  add_output_options(table, options, formats, writes);
  if (takes & Takes::bytes)
    add_enum(table, {"--bytes", "", "How to show keys, values and header values (default: auto, text where possible)", output},
             options.bytes, bytes_modes);
  add_header_options(table, options, takes);
  if (takes & Takes::records)
    add_enum(table, {"--records", "", "How much of record batches to show (default: full)", output}, options.records,
             records_modes);
  if (takes & Takes::secrets)
    add_choice(table, {"--secrets", "", "Show passwords, tokens and keys instead of redacting them", output}, {"show"},
               [&options](std::size_t) { options.show_secrets = true; });
  if (takes & Takes::schemas) add_schema_options(table, options.schemas, takes & (Takes::captures | Takes::recording));
  if (takes & (Takes::filters | Takes::captures)) add_message_filters(table, options);
  if (takes & Takes::captures) {
    add_capture_filters(table, options);
    add_reading_options(table, options);
    add_interface_options(table, options);
  } else if (takes & Takes::topic_ids) {
    add_topic_id_options(table, options, output);
  }
  if (takes & (Takes::recording | Takes::captures)) add_recording_options(table, options);
  if (takes & Takes::split) add_split_options(table, options.split);
  if (takes & Takes::separate)
    add_flag(table, "--separate", options.separate, "Analyse each capture alone. Text and HTML are a digest, with the worst first", reading).command_line_only();
  if (takes & (Takes::limits | Takes::captures)) add_limit_options(table, options);
  if (takes & (Takes::budget | Takes::captures | Takes::recording)) add_budget_option(table, options);
}

}  // namespace kparse::cli
