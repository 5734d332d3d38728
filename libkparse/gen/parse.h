// SPDX-License-Identifier: MIT
// Reads the .k files of libkparse/schema. This comment describes their language, and parse_lists.h their lists.
//
//   api 1 Fetch  0-18  flexible 12+  removed 0-3  listeners broker,controller
//
//   request
//     replicaId       int32    0-14  default -1  entity brokerId
//     topics          []
//       topic         string   0-12  entity topicName  ignorable  class name  @topic
//
// Each line is one statement, two spaces are one level, and # begins a comment. Versions are 7, 0-12 or 13+.
//
// These statements begin a message:
//
//   api KEY NAME VERSIONS            an API, followed by `request` and `response`
//   header NAME VERSIONS             a message header
//   data NAME VERSIONS               a structure inside other fields or records
//   key TYPE NAME VERSIONS           the key of an internal topic's record
//   value TYPE NAME VERSIONS         the value of such a record
//   metadata TYPE NAME VERSIONS      a record of __cluster_metadata or __remote_log_metadata
//   early-data [TYPE] NAME VERSIONS  a record that only preview releases wrote
//
// The versions may be followed by `flexible 12+`, `removed 0-3` (no longer in the newest Kafka), `unstable 6` (not
// advertised), `was OLDNAME` and `listeners broker,controller`. Header versions follow from the flexible versions.
//
// `alternative VERSION plain|flexible in FIRST .. LAST` begins one version of the message above it, as older releases
// wrote it. `area NAME` gives the Kafka module of what follows, and the default is `clients`.
// `info` and `rows` say what the message above them is about; see info.h.
//
// A field is `name type [versions] [attributes]`, in wire order, with the camelCase name of Kafka's JSON. By default it
// has its parent's versions. The types are bool, int8, int16, int32, int64, uint16, uint32, float64, uuid, string,
// bytes, records, struct, [] (an array of structs) and arrays such as []int32. These are the attributes:
//
//   null, null 2+             nullable, in all versions or in these
//   tag 0, tag 0 3+           a tagged field, in all versions or in these
//   default -1                the value when absent, in decimal; otherwise it is zero, false or empty
//   entity topicName          Kafka's entityType: topicName, groupId, transactionalId, producerId or brokerId
//   key, ignorable, zerocopy  Kafka's mapKey, ignorable and zeroCopy, which have no effect on the wire
//   noflex                    keeps the plain encoding in flexible versions, as the client id does
//   class name                what it holds: name, word, text or data (src/protocol/schema/field_class.h)
//   secret                    the class of a credential
//   @topic, @error, @group    marks, by which code finds the field (Mark in kparse/schema.h has them all)
//
// Every string and bytes field needs a class, or the build fails. A records field has the class `data`.
#pragma once

#include <filesystem>
#include <string_view>

#include "model.h"

namespace kschema {

/// Adds what `text` says to `schema`; goes on after an error, so that one run shows them all.
void parse(const std::string& file, std::string_view text, Schema& schema, Diagnostics& diagnostics);
/// All *.k files of a folder, in the order of their names.
Schema parse_folder(const std::filesystem::path& folder, Diagnostics& diagnostics);

}  // namespace kschema
