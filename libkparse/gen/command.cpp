// SPDX-License-Identifier: MIT
#include "command.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>

#include "check.h"
#include "classes.h"
#include "emit.h"
#include "emit_info.h"
#include "lua.h"
#include "lua_rows.h"
#include "parse.h"
#include "print.h"
#include "text.h"
#ifdef KSCHEMA_IMPORT
#include "merge.h"
#endif

namespace kschema {
namespace {

namespace fs = std::filesystem;

/// Leaves a file alone that already says so, so that nothing is built again without need.
bool write(const fs::path& path, const std::string& text, std::string& messages) {
  if (fs::exists(path) && read_text(path) == text) return true;
  std::error_code failed;
  fs::create_directories(path.parent_path(), failed);
  std::ofstream out(path, std::ios::binary);
  out << text;
  out.close();
  if (!out) messages += "kschema: can't write " + path.string() + "\n";
  return static_cast<bool>(out);
}

int report(const Diagnostics& d, std::string& messages) {
  for (const auto& line : d.lines) messages += line + "\n";
  return d.ok() ? 0 : 1;
}

int compile(const fs::path& dir, const fs::path* out, std::string& messages) {
  Diagnostics d;
  const Schema schema = parse_folder(dir, d);
  if (d.ok()) check(schema, d);
  if (d.ok()) check_classes(schema, d);
  for (const Message& message : schema.messages) info_of(message, d);
  if (!d.ok() || !out) return report(d, messages);
  const Emitted e = emit(schema);
  return write(*out / "schema_tables.cpp", e.tables, messages) && write(*out / "protocol/schema/rows.h", e.rows, messages) &&
                 write(*out / "info_tables.cpp", emit_info(schema), messages) &&
                 write(*out / "include/kparse/node.h", e.nodes, messages) &&
                 write(*out / "include/kparse/api_key.h", e.api_keys, messages)
             ? 0
             : 2;
}

/// A table of the library or the plugin that becomes a module of the Lua dissector.
struct SharedTable {
  const char* module;
  const char* file;
  const char* marker;
};
constexpr SharedTable shared_tables[] = {
    {"legacy_table", "dissector/fields/legacy_table.cpp", " names[] ="},
    {"header_type_table", "libkparse/src/protocol/headers/header_value.cpp", " header_types[] ="},
    {"framework_header_table", "libkparse/src/protocol/headers/header_value.cpp", " framework_headers[] ="},
    {"amqp_property_table", "libkparse/src/protocol/dump/typed_headers.cpp", " names[] ="},
    {"convention_table", "libkparse/src/protocol/headers/carriers.cpp", " table[] ="},
    {"convention_header_table", "libkparse/src/protocol/headers/carriers.cpp", " header_names[] ="},
    {"internal_topic_table", "libkparse/src/protocol/dump/internal.cpp", " internal_topics{"},
};

/// `source` is the top folder of the repository.
int lua(const fs::path& source, const fs::path& out, std::string& messages) {
  Diagnostics d;
  const Schema schema = parse_folder(source / "libkparse/schema", d);
  if (d.ok()) check(schema, d);
  for (const Message& message : schema.messages) info_of(message, d);
  if (!d.ok()) return report(d, messages);
  const fs::path runtime = source / "dissector/lua";
  const fs::path severities = source / "libkparse/src/checks/lint/errors/error_severity.txt";
  std::error_code failed;
  std::map<std::string, std::string> modules;
  for (const auto& entry : fs::directory_iterator(runtime, failed))
    if (entry.path().extension() == ".lua") modules[entry.path().stem().string()] = read_text(entry.path());
  const std::string rules = read_text(severities);
  if (!modules.contains("main") || rules.empty()) {
    messages += "kschema: can't read " + (rules.empty() ? severities : runtime / "main.lua").string() + "\n";
    return 2;
  }
  for (const SharedTable& table : shared_tables) {
    const std::string rows = lua_rows(read_text(source / table.file), table.marker);
    if (rows.empty()) {
      messages += std::string("kschema: found no table after '") + table.marker + "' in " + table.file + "\n";
      return 2;
    }
    modules[table.module] = "return " + rows + "\n";
  }
  return write(fs::absolute(out), lua_dissector(schema, modules, rules), messages) ? 0 : 2;
}

#ifdef KSCHEMA_IMPORT
/// In a file: a request before its response, a record's key before its value, by type.
bool before(const Message* a, const Message* b) {
  const auto rank = [](const Message* m) {
    return std::pair(m->kind == "early-data" ? 99999 : m->api_key, m->kind == "response" || m->kind == "value");
  };
  return rank(a) < rank(b);
}

int import(const std::vector<std::string>& inputs, const fs::path& dir, std::string& messages) {
  Diagnostics d;
  Import in;
  std::vector<fs::path> files;
  for (const auto& input : inputs) {
    if (!fs::is_directory(input)) {
      files.emplace_back(input);
      continue;
    }
    std::vector<fs::path> found;
    for (const auto& entry : fs::recursive_directory_iterator(input))
      if (entry.path().extension() == ".json") found.push_back(entry.path());
    std::sort(found.begin(), found.end());
    files.insert(files.end(), found.begin(), found.end());
  }
  for (const auto& file : files) {
    const std::string text = read_text(file);
    if (text.empty()) {
      messages += "kschema: can't read " + file.string() + "\n";
      return 2;
    }
    read_json(file.string(), text, in, d);
  }
  fs::create_directories(dir);
  Schema schema = parse_folder(dir, d);
  if (!d.ok()) return report(d, messages);
  merge(in, schema, d);
  std::map<std::string, std::vector<const Message*>> by_file;
  for (const Message& m : schema.messages) by_file[m.place.file].push_back(&m);
  for (auto& [file, list] : by_file) {
    std::stable_sort(list.begin(), list.end(), before);
    if (!write(dir / file, print(list), messages)) return 2;
  }
  return report(d, messages);
}
#endif

}  // namespace

int run(const std::vector<std::string>& args, std::string& messages) {
  if (args.size() == 3 && args[0] == "compile") {
    const fs::path out = args[2];
    return compile(args[1], &out, messages);
  }
  if (args.size() == 2 && args[0] == "check") return compile(args[1], nullptr, messages);
  if (args.size() == 3 && args[0] == "lua") return lua(args[1], args[2], messages);
#ifdef KSCHEMA_IMPORT
  if (args.size() >= 4 && args[0] == "import" && args[args.size() - 2] == "--to")
    return import({args.begin() + 1, args.end() - 2}, args.back(), messages);
#endif
  messages += "kschema compile DIR OUT\nkschema check DIR\nkschema lua REPOSITORY OUT\nkschema import IN... --to DIR\n";
  return 2;
}

}  // namespace kschema
