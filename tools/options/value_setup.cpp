// SPDX-License-Identifier: MIT
#include "options/value_setup.h"

#include <cstdlib>
#include <sstream>

#include "base/support/format.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "platform/paths.h"
#include "platform/process/environment.h"
#include "process/whole_file.h"
#include "serde/schema_folder.h"

namespace kparse::cli {
namespace {

ValueParser store_text(std::string& to) {
  return [&to](const std::string& text) { return !(to = text).empty(); };
}

/// A schema may refer to others of its kind, beside it or in the folders below.
Paths files_of_formats(const SchemaOptions& options) {
  Paths files;
  for (const auto& [topics, part, format] : options.formats) {
    const std::size_t colon = format.rfind(':');
    const std::string file = colon < platform::root_of(format).size() ? format : format.substr(0, colon);
    const std::string extension(platform::extension(file));
    files.insert(files.end(), {format, file});
    if (extension != ".proto" && extension != ".avsc") continue;
    for (const char* below : {"*", "*/*", "*/*/*", "*/*/*/*"})
      files.push_back(platform::join(platform::parent_of(file), below + extension));
  }
  return files;
}

/// An earlier JSON result may lie among the schemas.
Paths files_of_folders(const SchemaOptions& options) {
  Paths files = options.folders;
  for (const std::string& folder : options.folders)
    for (std::string& file : serde::files_of_schema_folder(folder))
      if (std::string text; !read_whole(file, text).empty() || !text.starts_with("{\"schemaVersion\":"))
        files.push_back(std::move(file));
  return files;
}

void add_format_option(OptionTable& table, SchemaOptions& options, RecordPart part, const char* help) {
  add_repeated(table,
               {format_text("--{}-schema", name_of(part)), "TOPIC=FILE", help, option_group::values,
                "TOPIC=FILE or TOPIC=FORMAT, such as orders=order.avsc or ids=int64"},
               [&options, part](const std::string& text) {
                 // A topic's name has no slash, so an equals sign after one belongs to a path.
                 const std::size_t end = std::min(text.find('='), text.find_first_of(platform::separators));
                 const bool has_topic = end != std::string::npos && text[end] == '=';
                 std::string format = has_topic ? text.substr(end + 1) : text;
                 // A shell leaves the tilde after "TOPIC=" alone.
                 if (const auto home = platform::home_folder();
                     home && format.starts_with('~') && platform::is_separator(format[1]))
                   format.replace(0, 1, *home);
                 options.formats.push_back({has_topic ? text.substr(0, end) : "*", part, format});
                 return !format.empty() && !options.formats.back().topics.empty();
               })
      .input([&options] { return files_of_formats(options); });
}

void add_registry_options(OptionTable& table, serde::RegistryOptions& registry) {
  const char* const group = option_group::values;
  add_value(table, {"--registry", "URL", "Ask this schema registry for schemas", group, "a URL"},
            store_text(registry.url))
      .takes_urls();
  const auto add = [&](const char* name, const char* type, const char* help, std::string& to) -> Option& {
    add_value(table, {name, type, help, group, "a value that is not empty"}, store_text(to)).needs = "--registry";
    return table.rows.back();
  };
  add("--registry-user", "USER:PASSWORD", "Basic authentication (default: $KPARSE_REGISTRY_USER)", registry.user)
      .not_repeated()
      .takes_urls();
  add("--registry-token", "TOKEN", "Bearer authentication (default: $KPARSE_REGISTRY_TOKEN)", registry.token)
      .not_repeated()
      .takes_urls();
  add_repeated(
      table,
      {"--registry-header", "'NAME: VALUE'",
       "Send this header with each request (default: the lines of $KPARSE_REGISTRY_HEADERS)", group, "NAME: VALUE"},
      [&registry](const std::string& text) { return !registry.headers.emplace_back(text).empty(); })
      .not_repeated()
      .takes_urls()
      .needs = "--registry";
  add("--registry-ca", "FILE", "Trust these certificates (PEM) for the registry", registry.ca_file).settings_input();
  add("--registry-cert", "FILE", "Client certificate (PEM) for the registry", registry.certificate_file)
      .settings_input();
  add("--registry-key", "FILE", "The key (PEM) of that certificate", registry.key_file).settings_input();
  add_value(table,
            {"--registry-timeout", "DURATION", "Give up a request after this time (default: 10s)", group,
             "a duration such as 500ms or 30s"},
            [&registry](const std::string& text) {
              registry.timeout_ms = parse_duration(text).value_or(0) / 1'000'000;
              return registry.timeout_ms > 0;
            })
      .needs = "--registry";
}

/// The environment keeps credentials out of process lists and shell histories.
serde::RegistryOptions with_environment(serde::RegistryOptions options) {
  if (const char* headers = std::getenv("KPARSE_REGISTRY_HEADERS"); headers != nullptr && options.headers.empty()) {
    std::istringstream lines(headers);
    for (std::string line; std::getline(lines, line);)
      if (line.find_first_not_of(" \t\r") != std::string::npos) options.headers.push_back(line);
  }
  if (!options.user.empty() || !options.token.empty() || options.url.find('@') != std::string::npos) return options;
  if (const char* user = std::getenv("KPARSE_REGISTRY_USER")) options.user = user;
  if (const char* token = std::getenv("KPARSE_REGISTRY_TOKEN")) options.token = token;
  return options;
}

}  // namespace

void add_schema_options(OptionTable& table, SchemaOptions& options, bool reads_traffic) {
  const char* const group = option_group::values;
  if (reads_traffic) {
    add_flag(table, "--decode-values", options.decode_values,
             "Decode Avro, Protobuf and JSON Schema keys and values with the schemas in the captured HTTP traffic "
             "of a registry. The options below imply it",
             group);
  }
  add_repeated(
      table, {"--schemas", "DIR", "Read saved registry responses, .avsc and .proto files from DIR", group, "a folder"},
      [&options](const std::string& text) { return !options.folders.emplace_back(text).empty(); })
      .input([&options] { return files_of_folders(options); });
  add_format_option(
      table, options, RecordPart::value,
      "Decode a topic's values by an .avsc, .proto[:MESSAGE], .desc[:MESSAGE] or .json schema, or as int32, int64, "
      "double, uuid, string or protobuf. TOPIC may have * and ?");
  add_format_option(table, options, RecordPart::key, "Like --value-schema, but for a topic's keys");
  add_registry_options(table, options.registry);
}

int ValueSetup::load(CommonOptions& options, Diagnostics& diagnostics) {
  const SchemaOptions& schemas = options.schemas;
  if (!schemas.any()) return status_done;
  decoder_ = std::make_unique<serde::SchemaDecoder>();
  decoder_->set_warning_handler([&diagnostics](std::string_view message) {
    const bool only_traffic = message.ends_with("not in the captured HTTP traffic") ||
                              message.find("is unknown; this build of kparse has no HTTP parser") != message.npos;
    diagnostics.warning("", std::string(message) + (only_traffic ? "; give --registry or --schemas" : ""));
  });
  for (const std::string& folder : schemas.folders) {
    if (const std::string wrong = decoder_->add_folder(folder); !wrong.empty()) {
      diagnostics.error(folder, wrong);
      return status_input;
    }
  }
  if (!schemas.registry.url.empty()) {
    std::string wrong;
    decoder_->set_registry(serde::open_registry(with_environment(schemas.registry), wrong));
    if (!wrong.empty()) {
      diagnostics.error("", "--registry: " + wrong);
      return status_usage;
    }
  }
  for (const auto& [topics, part, format] : schemas.formats) {
    if (const std::string wrong = decoder_->set_format(topics, part, format); !wrong.empty()) {
      diagnostics.error("", format_text("--{}-schema: {}", name_of(part), wrong));
      return platform::looks_like_path(format) ? status_input : status_usage;
    }
  }
  traffic_ = serde::watch_registry_traffic(*decoder_);
  options.values = decoder_.get();
  options.streams = traffic_.get();
  return status_done;
}

void ValueSetup::finish(Diagnostics& diagnostics) const {
  if (!decoder_) return;
  for (const std::string& topics : decoder_->unused_formats())
    diagnostics.warning("", format_text("the format for the topic '{}' was not used for any record", topics));
}

}  // namespace kparse::cli
