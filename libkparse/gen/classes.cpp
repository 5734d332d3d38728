// SPDX-License-Identifier: MIT
#include "classes.h"

#include <vector>

namespace kschema {
namespace {

/// Empty if the class is right.
std::string problem_with_class(const Field& f) {
  const std::string& written = f.field_class;
  if (f.type != "string" && f.type != "bytes") return written.empty() ? "" : "'class' is for strings and bytes";
  if (f.secret) return written.empty() ? "" : "a secret has no other class";
  if (written.empty()) return "'" + f.name + "' needs 'secret', or 'class' with name, word, text or data";
  if (written == "data") return "";
  if (written != "name" && written != "word" && written != "text") return "unknown class '" + written + "'";
  return f.type == "string" ? "" : "bytes are 'class data' or 'secret'";
}

void check_classes_of(const std::vector<Field>& fields, Diagnostics& diagnostics) {
  for (const Field& f : fields) {
    if (const std::string problem = problem_with_class(f); !problem.empty()) diagnostics.say(f.place, problem);
    check_classes_of(f.fields, diagnostics);
  }
}

}  // namespace

std::string class_of(const Field& field) {
  if (field.secret) return "secret";
  if (field.type == "records") return "data";
  return field.field_class.empty() ? "none" : field.field_class;
}

void check_classes(const Schema& schema, Diagnostics& diagnostics) {
  for (const Message& message : schema.messages) {
    check_classes_of(message.fields, diagnostics);
    for (const Alternative& alternative : message.alternatives) check_classes_of(alternative.fields, diagnostics);
  }
}

}  // namespace kschema
