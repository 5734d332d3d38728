// SPDX-License-Identifier: MIT
#include "info.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "text.h"

namespace kschema {
namespace {

using FieldList = std::vector<const Field*>;

InfoTerm term_of(std::string form, std::vector<std::string> paths) {
  InfoTerm term;
  term.form = std::move(form);
  term.paths = std::move(paths);
  return term;
}

bool is_topic_field(const Field& f) { return !f.array && (f.mark == "topic" || f.mark == "topicId"); }
bool is_topic_struct(const Field& f) { return std::ranges::any_of(f.fields, is_topic_field); }
bool is_partition_field(const Field& f) { return f.mark == "partition"; }

/// Adds the paths of the outermost fields that pass the test.
void find_paths(const std::vector<Field>& fields, const std::string& prefix, bool (*test)(const Field&),
                std::vector<std::string>& paths) {
  for (const Field& f : fields) {
    const std::string path = prefix + f.name;
    if (!test(f))
      find_paths(f.fields, path + '.', test, paths);
    else if (std::ranges::find(paths, path) == paths.end())
      paths.push_back(path);
  }
}

class InfoReader {
 public:
  InfoReader(const Message& message, Diagnostics& diagnostics)
      : message_(message), diagnostics_(diagnostics), place_(&message.place) {}

  Info run() {
    if (message_.is_api()) add_general("group", "group ", "", [](const Field& f) { return f.mark == "group"; });
    for (const Statement& statement : message_.info) read_statement(statement);
    if (message_.is_api() && message_.info.empty()) add_topics();
    if (message_.kind == "response")
      add_general("reason", "\"", "\"", [](const Field& f) { return ends_with(f.name, "rrorMessage"); });
    return std::move(info_);
  }

 private:
  void say(const std::string& what) { diagnostics_.say(*place_, what); }

  void add_general(const char* form, const char* before, const char* after, bool (*test)(const Field&)) {
    InfoTerm term = term_of(form, {});
    find_paths(message_.fields, "", test, term.paths);
    term.before = before;
    term.after = after;
    info_.items.push_back(std::move(term));
  }

  void add_topics() {
    InfoTerm term;
    find_paths(message_.fields, "", is_topic_struct, term.paths);
    if (term.paths.empty()) return;
    describe_topics(term, find({}, term.paths));
    info_.items.push_back(std::move(term));
  }

  void read_statement(const Statement& statement) {
    place_ = &statement.place;
    if (statement.word == "rows") return show_in_rows(find({}, words(statement.text)));
    if (statement.text == "none") return;
    for (const std::string& text : split(statement.text, '|')) {
      rest_ = text;
      while (rest_.starts_with(' ')) rest_.remove_prefix(1);
      while (rest_.ends_with(' ')) rest_.remove_suffix(1);
      InfoTerm item = term_of("sequence", {});
      item.parts = read_terms({});
      if (!rest_.empty()) say("'}' without '{'");
      info_.items.push_back(item.parts.size() == 1 ? item.parts.front() : item);
    }
  }

  std::string take_until(std::string_view stops) {
    const std::string taken(rest_.substr(0, rest_.find_first_of(stops)));
    rest_.remove_prefix(taken.size());
    return taken;
  }

  bool skip(std::string_view start) {
    if (!rest_.starts_with(start)) return false;
    rest_.remove_prefix(start.size());
    return true;
  }

  /// Without `structs`, the paths start at the message.
  FieldList find(const FieldList& structs, const std::vector<std::string>& paths) {
    FieldList found;
    for (const std::string& path : paths) {
      const std::size_t known = found.size();
      if (structs.empty()) follow(message_.fields, path, found);
      for (const Field* outer : structs) follow(outer->fields, path, found);
      if (found.size() == known) say("there is no field '" + path + "'");
    }
    return found;
  }

  static void follow(const std::vector<Field>& fields, const std::string& path, FieldList& found) {
    const std::size_t dot = path.find('.');
    for (const Field& f : fields) {
      if (f.name != path.substr(0, dot)) continue;
      dot == std::string::npos ? found.push_back(&f) : follow(f.fields, path.substr(dot + 1), found);
    }
  }

  void show_in_rows(const FieldList& fields) {
    for (const Field* f : fields) {
      const bool is_plain = f->type != "string" || f->field_class == "name" || f->field_class == "word";
      const bool is_value = f->type != "struct" && f->type != "bytes" && f->type != "records" && f->type != "float64";
      if (is_value && is_plain && !f->array && !is_topic_field(*f)) info_.in_rows.push_back(f);
    }
  }

  std::vector<InfoTerm> read_terms(const FieldList& structs) {
    std::vector<InfoTerm> terms;
    std::string text = take_until("{}");
    while (skip("{")) {
      terms.push_back(read_term(structs));
      terms.back().before = text;
      if (!skip("}")) say("'{' without '}'");
      text = take_until("{}");
    }
    if (terms.empty())
      say("an item needs a term in braces");
    else
      terms.back().after = text;
    return terms;
  }

  InfoTerm read_term(const FieldList& structs) {
    InfoTerm term = term_of("value", split(take_until(" :}"), ','));
    const FieldList fields = find(structs, term.paths);
    if (fields.empty()) {
      take_until("}");
      return term;
    }
    const Field& first = *fields.front();
    if (skip(" count ")) {
      term.form = "count";
    } else if (skip(" null ")) {
      term.form = "null";
    } else if (first.type == "struct") {
      read_structs(term, fields);
      return term;
    } else if (first.mark == "assignment" || first.mark == "metadata") {
      term.form = "consumer";
      skip(" or ");
    } else if (first.mark == "authBytes") {
      term.form = "sasl";
    } else {
      read_values(term, fields);
      return term;
    }
    term.argument = take_until("}");
    return term;
  }

  void read_values(InfoTerm& term, const FieldList& fields) {
    for (const Field* f : fields) {
      const bool is_opaque = f->type == "bytes" || f->type == "records" || f->type == "float64" || f->type == "struct";
      if (is_opaque || f->secret || f->field_class == "data") say("'" + f->name + "' cannot be shown");
    }
    show_in_rows(fields);
    if (is_partition_field(*fields.front())) term.form = "partitions";
    if (skip(" number")) term.form = "number";
    if (fields.front()->type != "bool") return;
    term.form = "choice";
    skip(" ");
    term.argument = take_until("}");
    if (term.argument.find('/') == std::string::npos) say("a bool needs words such as commit/abort");
  }

  void read_structs(InfoTerm& term, const FieldList& structs) {
    if (skip(" or ")) term.argument = take_until(":}");
    if (skip(": ")) {
      term.form = "each";
      term.parts = read_terms(structs);
      return;
    }
    if (!std::ranges::all_of(structs, [](const Field* f) { return is_topic_struct(*f); }))
      say("a struct without a topic needs a colon and terms");
    describe_topics(term, structs);
    if (!skip(" @")) return;
    InfoTerm& partitions = term.parts.back();
    partitions.argument = take_until("}");
    std::vector<std::string> paths;
    paths.reserve(partitions.paths.size());
    for (const std::string& path : partitions.paths)
      paths.push_back(path.substr(0, path.rfind('.') + 1) + partitions.argument);
    const FieldList beside = find(structs, paths);
    if (!std::ranges::all_of(beside, [](const Field* f) { return integer_type(f->type) && !f->array; }))
      say("'" + partitions.argument + "' is no integer");
    show_in_rows(beside);
  }

  static void describe_topics(InfoTerm& term, const FieldList& structs) {
    term.form = "topics";
    term.parts = {term_of("topic", {}), term_of("partitions", {})};
    term.parts[1].before = " ";
    for (const Field* topic : structs) {
      find_paths(topic->fields, "", is_topic_field, term.parts[0].paths);
      find_paths(topic->fields, "", is_partition_field, term.parts[1].paths);
    }
  }

  const Message& message_;
  Diagnostics& diagnostics_;
  const Place* place_;
  std::string_view rest_;  ///< Of the item that is being read.
  Info info_;
};

}  // namespace

Info info_of(const Message& message, Diagnostics& diagnostics) { return InfoReader(message, diagnostics).run(); }

}  // namespace kschema
