// SPDX-License-Identifier: MIT
// What kschema writes from the schema's `info` statements (libkparse/gen/info.h), and the dissectors' short names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "kparse/schema.h"

namespace kparse {

/// Each comment says what the term's `argument` is, if it has one.
enum class InfoForm : std::uint8_t {
  sequence,  ///< Only its parts.
  value,
  number,
  choice,      ///< "commit/abort"
  count,       ///< The noun.
  null,        ///< The words.
  each,        ///< The words for an empty array.
  topics,      ///< Likewise.
  topic,       ///< A name, or else an id.
  partitions,  ///< The name of a field to show with each partition.
  consumer,    ///< The words for an empty assignment.
  sasl,
  group,
  reason,
};

struct InfoTerm {
  InfoForm form;
  std::string_view before, after;
  std::string_view paths;  ///< "topics,groups.topics"
  std::string_view argument;
  const InfoTerm* parts;
  std::size_t part_count;
};

struct FieldUse {
  std::uint32_t short_names = 0;  ///< One bit for each of tables::short_names.
  bool in_row = false;            ///< The collapsed row of its struct shows it.
};

struct ShortName {
  const char* name;  ///< "kparse.offset"
  const char* label;
  Type type;
  const char* help;
};

namespace tables {
extern const std::span<const std::span<const InfoTerm>> info_of_messages;  ///< In the order of messages().
extern const std::span<const FieldUse> field_uses;                         ///< By node.
extern const std::span<const ShortName> short_names;
}  // namespace tables

}  // namespace kparse
