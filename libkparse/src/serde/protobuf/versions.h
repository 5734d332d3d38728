// SPDX-License-Identifier: MIT
// What differs between libprotobuf 3.19 to 3.21 and the releases from 22 on, which are built on Abseil.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/stubs/common.h>

#include <string>
#include <string_view>

#if GOOGLE_PROTOBUF_VERSION >= 4'022'000
#define KPARSE_PROTOBUF_ON_ABSEIL
#include <absl/log/globals.h>

#include <mutex>
#endif

namespace kparse::serde {

/// Receives the errors of the parser and of the descriptor pool.
class ProtobufErrors : public google::protobuf::io::ErrorCollector,
                       public google::protobuf::DescriptorPool::ErrorCollector {
 protected:
  /// `place` is a line or the name of an element.
  virtual void on_error(std::string_view place, std::string_view message) = 0;

 private:
  void on_line(int line, std::string_view message) { on_error("line " + std::to_string(line + 1), message); }
#ifdef KPARSE_PROTOBUF_ON_ABSEIL
  void RecordError(int line, int /*column*/, absl::string_view message) override {
    on_line(line, {message.data(), message.size()});
  }
  void RecordError(absl::string_view /*file*/, absl::string_view element, const google::protobuf::Message* /*where*/,
                   ErrorLocation /*location*/, absl::string_view message) override {
    on_error({element.data(), element.size()}, {message.data(), message.size()});
  }
#else
  void AddError(int line, int /*column*/, const std::string& message) override { on_line(line, message); }
  void AddError(const std::string& /*file*/, const std::string& element, const google::protobuf::Message* /*where*/,
                ErrorLocation /*location*/, const std::string& message) override {
    on_error(element, message);
  }
#endif
};

#ifdef KPARSE_PROTOBUF_ON_ABSEIL
/// libprotobuf logs bad input to stderr. Nothing is logged in the process while one of these exists.
class LogSilencer {
 public:
  LogSilencer() {
    const std::scoped_lock lock(mutex_);
    if (count_++ > 0) return;
    level_ = absl::MinLogLevel();
    absl::SetMinLogLevel(absl::LogSeverityAtLeast::kFatal);
  }
  LogSilencer(const LogSilencer&) = delete;
  LogSilencer& operator=(const LogSilencer&) = delete;
  ~LogSilencer() {
    const std::scoped_lock lock(mutex_);
    if (--count_ == 0) absl::SetMinLogLevel(level_);
  }

 private:
  static inline std::mutex mutex_;
  static inline int count_ = 0;
  static inline absl::LogSeverityAtLeast level_{};
};
#else
using google::protobuf::LogSilencer;
#endif

/// Whether a value is invalid if this string field is not UTF-8.
inline bool requires_utf8(const google::protobuf::FieldDescriptor& field) {
#if GOOGLE_PROTOBUF_VERSION >= 4'023'000
  return field.requires_utf8_validation();
#else
  return field.file()->syntax() == google::protobuf::FileDescriptor::SYNTAX_PROTO3;
#endif
}

/// Whether a number that the field's enum lacks is an unknown field.
inline bool has_closed_enum(const google::protobuf::FieldDescriptor& field) {
#if GOOGLE_PROTOBUF_VERSION >= 4'023'000
  return field.legacy_enum_field_treated_as_closed();
#else
  return field.file()->syntax() != google::protobuf::FileDescriptor::SYNTAX_PROTO3;
#endif
}

}  // namespace kparse::serde
