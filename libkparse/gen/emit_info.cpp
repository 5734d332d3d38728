// SPDX-License-Identifier: MIT
#include "emit_info.h"

#include <algorithm>
#include <iomanip>
#include <sstream>

#include "short_names.h"

namespace kschema {
namespace {

/// Valid in both languages.
std::string quoted_text(std::string_view text) {
  std::ostringstream out;
  out << std::quoted(text);
  return out.str();
}

std::string joined_paths(const InfoTerm& term) {
  std::string text;
  for (const std::string& path : term.paths) text += (text.empty() ? "" : ",") + path;
  return quoted_text(text);
}

bool is_in_row(const Info& info, const Field& f) { return std::ranges::find(info.in_rows, &f) != info.in_rows.end(); }

class InfoTables {
 public:
  std::string write(const Schema& schema) {
    std::string messages;
    Diagnostics reported_earlier;
    for (const Message& message : schema.messages) {
      const Info info = info_of(message, reported_earlier);
      messages += add_terms(info.items) + ",\n";
      fields_ += "{},\n";
      add_fields(info, message.fields);
    }
    for (const Message& message : schema.messages) {
      for (const Alternative& layout : message.alternatives) {
        fields_ += "{},\n";
        add_fields({}, layout.fields);
      }
    }
    std::string names;
    for (const ShortName& name : short_names())
      names += '{' + quoted_text("kparse." + std::string(name.name)) + ',' + quoted_text(name.label) +
               ",Type::" + std::string(name.type == "bool" ? "boolean" : name.type) + ',' + quoted_text(name.help) +
               "},\n";
    add_table("std::span<const InfoTerm>", "info_of_messages", messages);
    add_table("FieldUse", "field_uses", fields_);
    add_table("ShortName", "short_names", names);
    return "// SPDX-License-Identifier: MIT\n// Written by kschema from libkparse/schema/*.k.\n"
           "#include \"protocol/info/tables.h\"\n\nnamespace kparse::tables {\n\n" +
           out_ + "\n}  // namespace kparse::tables\n";
  }

 private:
  void add_table(const std::string& type, const std::string& name, const std::string& rows) {
    out_ += "constexpr " + type + ' ' + name + "_rows[] = {\n" + rows + "};\nconstinit const std::span<const " + type +
            "> " + name + '{' + name + "_rows};\n";
  }

  /// Returns the initialiser of a span.
  std::string add_terms(const std::vector<InfoTerm>& terms) {
    if (terms.empty()) return "{}";
    std::string rows;
    for (const InfoTerm& term : terms)
      rows += "{InfoForm::" + term.form + ',' + quoted_text(term.before) + ',' + quoted_text(term.after) + ',' +
              joined_paths(term) + ',' + quoted_text(term.argument) + ',' +
              (term.parts.empty() ? "nullptr" : add_terms(term.parts)) + ',' + std::to_string(term.parts.size()) + "},";
    const std::string name = "terms_" + std::to_string(lists_++);
    out_ += "constexpr InfoTerm " + name + "[] = {" + rows + "};\n";
    return name;
  }

  /// In the order of the nodes, as emit.cpp numbers them.
  void add_fields(const Info& info, const std::vector<Field>& fields) {
    for (const Field& f : fields) {
      fields_ += '{' + std::to_string(short_names_of(f)) + (is_in_row(info, f) ? ",true},\n" : ",false},\n");
      add_fields(info, f.fields);
    }
  }

  std::string out_;
  std::string fields_;
  int lists_ = 0;
};

}  // namespace

std::string emit_info(const Schema& schema) { return InfoTables().write(schema); }

std::string lua_terms(const std::vector<InfoTerm>& terms) {
  std::string text = "{";
  for (const InfoTerm& term : terms) {
    text += " { form = " + quoted_text(term.form) + ", paths = " + joined_paths(term);
    if (!term.before.empty()) text += ", before = " + quoted_text(term.before);
    if (!term.after.empty()) text += ", after = " + quoted_text(term.after);
    if (!term.argument.empty()) text += ", argument = " + quoted_text(term.argument);
    if (!term.parts.empty()) text += ", parts = " + lua_terms(term.parts);
    text += " },";
  }
  return text + " }";
}

std::string lua_short_names() {
  std::string text = "{\n";
  for (const ShortName& name : short_names())
    text += "  { name = " + quoted_text(name.name) + ", label = " + quoted_text(name.label) +
            ", type = " + quoted_text(name.type) + ", help = " + quoted_text(name.help) + " },\n";
  return text + '}';
}

std::string lua_info_members(const Info& info, const Field& field) {
  std::string names;
  const std::uint32_t bits = short_names_of(field);
  for (std::size_t i = 0; i < short_names().size(); ++i)
    if ((bits >> i & 1U) != 0) names += ' ' + quoted_text(short_names()[i].name) + ',';
  return (names.empty() ? "" : ", short_names = {" + names + " }") + (is_in_row(info, field) ? ", in_row = true" : "");
}

}  // namespace kschema
