// SPDX-License-Identifier: MIT
#include "serde/protobuf/descriptors.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include "kparse/convert.h"
#include "serde/protobuf/common_files.h"
#include "serde/protobuf/versions.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

struct FirstError final : ProtobufErrors {
  std::string text;

  void on_error(std::string_view place, std::string_view message) override {
    if (!text.empty()) return;
    text = clipped(place) + ": " + clipped(message, 200);
    if (text.ends_with('.')) text.pop_back();
  }
};

/// libprotobuf's parser recurses without a limit.
void check_brace_depth(const std::string& text) {
  constexpr int most = 32;
  FirstError ignored;
  pb::io::ArrayInputStream stream(text.data(), static_cast<int>(text.size()));
  pb::io::Tokenizer tokens(&stream, &ignored);
  for (int depth = 0; tokens.Next();) {
    if (tokens.current().text == "}") depth = std::max(depth - 1, 0);
    if (tokens.current().text == "{" && ++depth > most)
      fail(ValueProblem::bad_schema, "it is nested more than " + std::to_string(most) + " levels deep");
  }
}

/// Returns a file of an edition in the grammar of proto3, on the same lines, and nothing for other files. Every
/// libprotobuf then reads it alike, whichever editions it knows.
std::optional<std::string> without_edition(const std::string& text) {
  FirstError ignored;
  pb::io::ArrayInputStream stream(text.data(), static_cast<int>(text.size()));
  pb::io::Tokenizer tokenizer(&stream, &ignored);
  if (!tokenizer.Next() || tokenizer.current().text != "edition") return std::nullopt;
  std::vector<std::pair<std::string, int>> tokens;
  do {
    tokens.emplace_back(tokenizer.current().text, tokenizer.current().line);
  } while (tokenizer.Next());
  const auto word = [&](std::size_t i) { return i < tokens.size() ? std::string_view(tokens[i].first) : ""; };
  std::string result = "syntax = 'proto3';";
  int line = 0;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const bool begins = i == 0 || word(i - 1) == ";" || word(i - 1) == "{" || word(i - 1) == "}";
    if (begins && (word(i) == "export" || word(i) == "local") && (word(i + 1) == "message" || word(i + 1) == "enum"))
      continue;
    if (i == 0 || (begins && ((word(i) == "reserved" && word(i + 1) != "=") ||
                              (word(i) == "import" && word(i + 1) == "option")))) {
      while (i < tokens.size() && word(i) != ";") ++i;
      continue;
    }
    result.append(static_cast<std::size_t>(tokens[i].second - std::exchange(line, tokens[i].second)), '\n');
    result += tokens[i].first + ' ';
  }
  return result;
}

/// For the parts of a descriptor that only editions have. An older libprotobuf ignores them as unknown fields.
void clear_if_known(pb::Message& descriptor, const std::string& name) {
  if (const pb::FieldDescriptor* const field = descriptor.GetDescriptor()->FindFieldByName(name))
    descriptor.GetReflection()->ClearField(&descriptor, field);
}

/// proto2 has the same wire format, keeps a field that is set to its default as editions do, and has fewer rules.
void make_proto2(pb::DescriptorProto& message) {
  for (pb::FieldDescriptorProto& field : *message.mutable_field()) field.clear_proto3_optional();
  for (pb::DescriptorProto& nested : *message.mutable_nested_type()) make_proto2(nested);
}

void make_proto2(pb::FileDescriptorProto& file) {
  file.set_syntax("proto2");
  clear_if_known(file, "edition");
  clear_if_known(file, "option_dependency");
  for (pb::DescriptorProto& message : *file.mutable_message_type()) make_proto2(message);
}

/// Returns whether it was text.
bool parse_proto_file(const std::string& text, pb::FileDescriptorProto& file) {
  const std::string_view digits = std::string_view(text).substr(0, text.find_last_not_of(" \r\n") + 1);
  if (const std::optional<std::string> binary = from_base64(digits); binary && !digits.empty()) {
    if (!file.ParseFromString(*binary)) fail(ValueProblem::bad_schema, "it is base64, but not a FileDescriptorProto");
    return false;
  }
  check_brace_depth(text);
  const std::optional<std::string> edition = without_edition(text);
  const std::string& source = edition ? *edition : text;
  FirstError error;
  pb::io::ArrayInputStream stream(source.data(), static_cast<int>(source.size()));
  pb::io::Tokenizer tokens(&stream, &error);
  pb::compiler::Parser parser;
  parser.RecordErrorsTo(&error);
  if (!parser.Parse(&tokens, &file) || !error.text.empty())
    fail(ValueProblem::bad_schema,
         error.text + (edition ? " (this may be a feature of editions that kparse lacks)" : ""));
  if (edition) make_proto2(file);
  return true;
}

template <class Options>
bool has_true_option(const Options& options, const std::string& name) {
  return std::ranges::any_of(options.uninterpreted_option(), [&](const pb::UninterpretedOption& option) {
    return option.name_size() == 1 && option.name(0).name_part() == name && option.identifier_value() == "true";
  });
}

void strip_enum(pb::EnumDescriptorProto& type) {
  const bool aliases = type.options().allow_alias() || has_true_option(type.options(), "allow_alias");
  type.clear_options();
  clear_if_known(type, "visibility");
  if (aliases) type.mutable_options()->set_allow_alias(true);
  // Without it, release 22 and later refuse symbols such as A and FOO_A in an enum Foo, also in proto2.
  if (const auto* const lenient =
          pb::EnumOptions::descriptor()->FindFieldByName("deprecated_legacy_json_field_conflicts"))
    pb::EnumOptions::GetReflection()->SetBool(type.mutable_options(), lenient, true);
  for (pb::EnumValueDescriptorProto& value : *type.mutable_value()) value.clear_options();
}

// Options need imports that registries leave out. Extensions and groups become unknown fields, which are reported.
void strip_message(pb::DescriptorProto& message) {
  const bool map_entry = message.options().map_entry() || has_true_option(message.options(), "map_entry");
  message.clear_options();
  if (map_entry) message.mutable_options()->set_map_entry(true);
  clear_if_known(message, "visibility");
  message.clear_extension();
  message.clear_extension_range();
  message.clear_reserved_range();
  for (pb::FieldDescriptorProto& field : *message.mutable_field()) {
    field.clear_options();
    if (field.type() != pb::FieldDescriptorProto::TYPE_GROUP) continue;
    field.set_type(pb::FieldDescriptorProto::TYPE_BYTES);
    field.clear_type_name();
    if (field.label() == pb::FieldDescriptorProto::LABEL_REQUIRED)
      field.set_label(pb::FieldDescriptorProto::LABEL_OPTIONAL);
  }
  for (pb::OneofDescriptorProto& oneof : *message.mutable_oneof_decl()) oneof.clear_options();
  for (pb::EnumDescriptorProto& type : *message.mutable_enum_type()) strip_enum(type);
  for (pb::DescriptorProto& nested : *message.mutable_nested_type()) strip_message(nested);
}

void strip_file(pb::FileDescriptorProto& file) {
  file.clear_options();
  file.clear_service();
  file.clear_extension();
  file.clear_source_code_info();
  file.clear_weak_dependency();
  for (pb::EnumDescriptorProto& type : *file.mutable_enum_type()) strip_enum(type);
  for (pb::DescriptorProto& message : *file.mutable_message_type()) strip_message(message);
}

bool has_same_fields(const pb::Descriptor& a, const pb::Descriptor& b) {
  const auto shape = [](const pb::FieldDescriptor& field) {
    return std::tuple(field.number(), field.name(), field.type(), field.is_repeated(), field.is_required(),
                      field.is_map(), field.message_type() != nullptr ? field.message_type()->full_name() : "");
  };
  if (a.field_count() != b.field_count()) return false;
  for (int i = 0; i < a.field_count(); ++i) {
    const pb::FieldDescriptor &ours = *a.field(i), &theirs = *b.field(i);
    if (shape(ours) != shape(theirs)) return false;
    if (ours.is_map() && !has_same_fields(*ours.message_type(), *theirs.message_type())) return false;
  }
  return true;
}

/// The JSON form of these types is picked by their names alone, and relies on their fields.
void check_well_known_types(const pb::DescriptorPool& pool) {
  for (const pb::FileDescriptor* file : well_known_files()) {
    for (int i = 0; i < file->message_type_count(); ++i) {
      const pb::Descriptor& known = *file->message_type(i);
      if (known.well_known_type() == pb::Descriptor::WELLKNOWNTYPE_UNSPECIFIED) continue;
      const pb::Descriptor* const own = pool.FindMessageTypeByName(known.full_name());
      if (own != nullptr && !has_same_fields(known, *own))
        fail(ValueProblem::bad_schema, "it redefines " + std::string(known.full_name()));
    }
  }
}

class PoolBuilder {
 public:
  PoolBuilder(Imports& imports, pb::DescriptorPool& pool) : imports_(imports), pool_(pool) {}

  ProtoFile build(const SchemaText& schema, const std::string& path) {
    pb::FileDescriptorProto file;
    const bool from_text = parse_proto_file(schema.text, file);
    file.set_name(path);
    return {&build_file(schema, std::move(file)), from_text};
  }

  ProtoFile build_set(const SchemaText& schema, std::string_view message) {
    if (!set_.ParseFromString(schema.text) || set_.file_size() == 0)
      fail(ValueProblem::bad_schema, "it is not a descriptor set, as protoc -o writes it");
    // protoc writes a file after those that it imports.
    const pb::FileDescriptorProto* chosen = &*set_.file().rbegin();
    if (message.starts_with('.')) message.remove_prefix(1);
    for (const pb::FileDescriptorProto& file : set_.file()) {
      const std::string package = file.package() + '.';
      const std::string_view name = message.substr(message.starts_with(package) ? package.size() : 0);
      for (const pb::DescriptorProto& type : file.message_type())
        if (type.name() == name.substr(0, name.find('.'))) chosen = &file;
    }
    tried_.insert(chosen->name());
    return {&build_file(schema, *chosen), false};
  }

  const pb::FileDescriptor& build_file(const SchemaText& schema, pb::FileDescriptorProto file) {
    if (file.syntax() == "editions") make_proto2(file);
    strip_file(file);
    const std::string missing = build_imports(schema, file);
    FirstError error;
    const pb::FileDescriptor* built = pool_.BuildFileCollectingErrors(file, &error);
    if (built == nullptr && file.syntax() == "proto3") {
      // Newer releases accept names that differ only in case or underscores, and the enums of editions.
      make_proto2(file);
      built = pool_.BuildFileCollectingErrors(file, &error);
    }
    if (built != nullptr) return *built;
    const bool undefined = error.text.find("not defined") != std::string::npos;
    fail(ValueProblem::bad_schema,
         undefined && !missing.empty() ? "the import " + missing + " is missing (" + error.text + ")" : error.text);
  }

  void add_well_known(const pb::FileDescriptor& known) {
    if (pool_.FindFileByName(known.name()) != nullptr) return;
    for (int i = 0; i < known.dependency_count(); ++i) add_well_known(*known.dependency(i));
    pb::FileDescriptorProto file;
    known.CopyTo(&file);
    FirstError ignored;
    (void)pool_.BuildFileCollectingErrors(file, &ignored);
  }

 private:
  /// Removes the imports that are missing, since many only define options, and returns their names.
  std::string build_imports(const SchemaText& schema, pb::FileDescriptorProto& file) {
    const std::vector<std::string> paths(file.dependency().begin(), file.dependency().end());
    const std::set<int> exported(file.public_dependency().begin(), file.public_dependency().end());
    file.clear_dependency();
    file.clear_public_dependency();
    std::string missing;
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (!build_import(schema, paths[i])) {
        std::string name = paths[i];
        if (const auto reference = std::ranges::find(schema.references, name, &Reference::name);
            reference != schema.references.end())
          name += " (" + reference->target() + ")";
        if (name != "confluent/meta.proto")
          missing = clipped(missing.append(missing.empty() ? "" : " or ").append(name), 300);
        continue;
      }
      if (exported.contains(static_cast<int>(i))) file.add_public_dependency(file.dependency_size());
      file.add_dependency(paths[i]);
    }
    return missing;
  }

  bool build_import(const SchemaText& from, const std::string& path) {
    // A path that was tried before is missing, or is being built and so imports itself.
    if (!tried_.insert(path).second) return pool_.FindFileByName(path) != nullptr;
    if (tried_.size() > limits::references)
      fail(ValueProblem::bad_schema, "it imports more than " + std::to_string(limits::references) + " files");
    for (const pb::FileDescriptor* known : well_known_files())
      if (known->name() == path) add_well_known(*known);
    if (pool_.FindFileByName(path) != nullptr) return true;
    for (const pb::FileDescriptorProto& file : set_.file()) {
      if (file.name() != path) continue;
      (void)build_file(from, file);
      return true;
    }
    const auto reference = std::ranges::find(from.references, path, &Reference::name);
    const SchemaText* found = reference != from.references.end() ? imports_.find_reference(from, *reference) : nullptr;
    const SchemaText common{.type = "PROTOBUF", .text = common_file(path).value_or("")};
    if (found == nullptr && !common.text.empty()) found = &common;
    if (found == nullptr) found = imports_.find_file(from, path);
    if (found == nullptr) return false;
    try {
      (void)build(*found, path);
    } catch (Failure& failure) {
      if (!failure.detail.starts_with("in its import"))
        failure.detail = "in its import " + clipped(path) + ", " + failure.detail;
      throw;
    }
    return true;
  }

  Imports& imports_;
  pb::DescriptorPool& pool_;
  std::set<std::string> tried_;
  pb::FileDescriptorSet set_;
};

}  // namespace

ProtoFile build_descriptors(const SchemaText& schema, const std::string& message, Imports& imports,
                            pb::DescriptorPool& pool) {
  PoolBuilder builder(imports, pool);
  ProtoFile file = schema.descriptor_set ? builder.build_set(schema, message) : builder.build(schema, "(schema)");
  // A schema that only passes on another stands for that one.
  while (file.descriptor->message_type_count() == 0 && file.descriptor->public_dependency_count() == 1)
    file.descriptor = file.descriptor->public_dependency(0);
  check_well_known_types(pool);
  // An Any may hold a well-known type that the schema does not import.
  if (pool.FindMessageTypeByName("google.protobuf.Any") != nullptr)
    for (const pb::FileDescriptor* known : well_known_files()) builder.add_well_known(*known);
  return file;
}

}  // namespace kparse::serde
