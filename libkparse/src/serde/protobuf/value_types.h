// SPDX-License-Identifier: MIT
// The types that libprotobuf's JSON writer gets for one value.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include <google/protobuf/descriptor.h>
#include <google/protobuf/type.pb.h>
#include <google/protobuf/util/type_resolver.h>

#include "serde/protobuf/versions.h"

namespace kparse::serde {

/// The JSON writer copies each type that it meets, for each value. So it is given only the fields and enum symbols
/// that the value has. Any host in a type URL is accepted, and an unknown type is taken for a BytesValue.
class ValueTypes final : public google::protobuf::util::TypeResolver {
 public:
  /// The pool must outlive this object.
  explicit ValueTypes(const google::protobuf::DescriptorPool& pool);

  /// Begins a value. With `decimals_as_text`, a field of Confluent's Decimal is declared a StringValue.
  void reset(bool decimals_as_text) noexcept;
  void use(const google::protobuf::FieldDescriptor& field);
  void use(const google::protobuf::EnumDescriptor& type, int number);

  [[nodiscard]] static bool is_decimal(const google::protobuf::FieldDescriptor& field) noexcept;
  [[nodiscard]] static std::string url_of(std::string_view name) { return "type.googleapis.com/" + std::string(name); }
  [[nodiscard]] static std::string name_in(const std::string& url) { return url.substr(url.rfind('/') + 1); }

  ProtobufStatus ResolveMessageType(const std::string& url, google::protobuf::Type* type) override;
  ProtobufStatus ResolveEnumType(const std::string& url, google::protobuf::Enum* type) override;

 private:
  const google::protobuf::DescriptorPool& pool_;
  std::unique_ptr<google::protobuf::util::TypeResolver> whole_, built_in_;
  std::map<const google::protobuf::Descriptor*, google::protobuf::Type> types_;
  std::map<const google::protobuf::Descriptor*, std::set<int>> fields_;  ///< By their index.
  std::map<const google::protobuf::EnumDescriptor*, std::set<int>> numbers_;
  bool decimals_as_text_ = false;
};

}  // namespace kparse::serde
