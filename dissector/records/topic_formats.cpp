// SPDX-License-Identifier: GPL-2.0-or-later
#include "topic_formats.h"

#include <epan/uat.h>

#include "platform/wildcards.h"

namespace kparse::dissector {
namespace {

TopicFormat* topic_rows = nullptr;
unsigned topic_row_count = 0;

constexpr value_string format_names[] = {{static_cast<unsigned>(ValueFormat::bytes), "Bytes"},
                                         {static_cast<unsigned>(ValueFormat::json), "JSON"},
                                         {static_cast<unsigned>(ValueFormat::xml), "XML"},
                                         {static_cast<unsigned>(ValueFormat::protobuf), "Protobuf"},
                                         {0, nullptr}};

// NOLINTBEGIN: Wireshark's macros.
UAT_CSTRING_CB_DEF(row, topic, TopicFormat)
UAT_CSTRING_CB_DEF(row, message_type, TopicFormat)
// NOLINTEND

/// Unlike Wireshark's own check, this accepts "json" for "JSON".
const value_string* find_format(const char* text, unsigned size) noexcept {
  for (const value_string* format = format_names; format->strptr; ++format)
    if (std::string_view(format->strptr).size() == size && g_ascii_strncasecmp(format->strptr, text, size) == 0)
      return format;
  return nullptr;
}

TableFlag check_format(void*, const char* text, unsigned size, const void*, const void*, char** error) noexcept {
  *error = find_format(text, size) ? nullptr
                                   : g_strdup_printf("unknown format '%.*s' (expected JSON, XML, Protobuf or Bytes)",
                                                     static_cast<int>(size), text);
  return *error == nullptr;
}

void set_format(void* row, const char* text, unsigned size, const void*, const void*) noexcept {
  const value_string* const format = find_format(text, size);
  static_cast<TopicFormat*>(row)->format = format ? format->value : 0;
}

void format_to_text(void* row, char** text, unsigned* size, const void*, const void*) noexcept {
  *text = g_strdup(val_to_str_const(static_cast<TopicFormat*>(row)->format, format_names, "Bytes"));
  *size = static_cast<unsigned>(std::string_view(*text).size());
}

void* copy_row(void* to, const void* from, std::size_t) noexcept {
  const auto& row = *static_cast<const TopicFormat*>(from);
  *static_cast<TopicFormat*>(to) = {g_strdup(row.topic), row.format, g_strdup(row.message_type)};
  return to;
}

TableFlag check_row(void* row, char** error) noexcept {
  char* const topic = static_cast<TopicFormat*>(row)->topic;
  if (topic && *g_strstrip(topic)) return TRUE;
  *error = g_strdup("the topic is empty (use * for all topics)");
  return FALSE;
}

void free_row(void* row) noexcept {
  g_free(static_cast<TopicFormat*>(row)->topic);
  g_free(static_cast<TopicFormat*>(row)->message_type);
}

}  // namespace

void register_topic_formats(module_t* module) {
  static uat_field_t columns[] = {
      UAT_FLD_CSTRING(row, topic, "Topic", "A topic's name, in which * and ? are wildcards"),
      {"format",
       "Format",
       PT_TXTMOD_ENUM,
       {check_format, set_format, format_to_text},
       {nullptr, nullptr, nullptr},
       format_names,
       "Format of the topic's values",
       FLDFILL},
      UAT_FLD_CSTRING(row, message_type, "Protobuf Message Type", "With its package, as in shop.Order. May be empty"),
      UAT_END_FIELDS};
  uat_t* const table = uat_new("Kafka Topic Formats", sizeof(TopicFormat), "kparse_topic_formats", TRUE,
                               static_cast<void*>(&topic_rows), &topic_row_count, UAT_AFFECTS_DISSECTION, nullptr,
                               copy_row, check_row, free_row, nullptr, nullptr, columns);
  prefs_register_uat_preference(module, "topic_formats", "Value formats by topic",
                                "The first row that matches a topic overrides the content-type header.", table);
}

const TopicFormat* find_topic_format(const char* topic) {
  for (unsigned i = 0; i < topic_row_count; ++i)
    if (topic_rows[i].topic && platform::matches_wildcards(topic_rows[i].topic, topic)) return &topic_rows[i];
  return nullptr;
}

}  // namespace kparse::dissector
