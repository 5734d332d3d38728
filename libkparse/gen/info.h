// SPDX-License-Identifier: MIT
// The `info` and `rows` statements, which follow a message's fields and say what it is about. They serve the Info
// column and the collapsed rows of both dissectors, and `kparse frames`.
//
//   info {committed commit/abort} transaction {transactionalId} | producer {producerId}
//   rows topics.partitions.leaderId
//
// " | " or another `info` line begins the next item. Braces hold a term. A term without a value is left out, together
// with the text before it. A term begins with paths, which lead through structs and arrays and are joined by commas:
//
//   {memberId,members.memberId}  the first values. Null, empty strings and negative numbers without a name are no
//   values {replicaId number}           the same, without the names of enums.k {committed commit/abort}     words for
//   true and false, of which one may be empty {members count member}       "2 members" {topics null all topics} words
//   for a null array {topics}                     structs that have a topic, as in "orders [0-2,5]" {topics
//   @fetchOffset}        the same with a field of each partition, as in "orders [0@70,1@12]" {brokers: {host}:{port}}
//   other structs, each described by the terms after the colon {topics or nothing}          words for an empty array or
//   assignment, unless the message has an error {assignment}                 a consumer's subscription or assignment,
//   by the `info` of that structure {authBytes}                  the SASL mechanism and the user
//
// No other secret or data of an application can be named. The group, the errors and the broker's reason for an error
// are always shown, so `info none` means only these. A message without `info` also shows its topics.
//
// The collapsed row of a struct in an array shows those of its own fields that `info` or `rows` names.
#pragma once

#include <string>
#include <vector>

#include "model.h"

namespace kschema {

/// As kparse::InfoTerm, which src/protocol/info/tables.h describes.
struct InfoTerm {
  std::string form;
  std::string before;
  std::string after;
  std::vector<std::string> paths;
  std::string argument;
  std::vector<InfoTerm> parts;
};

struct Info {
  std::vector<InfoTerm> items;
  std::vector<const Field*> in_rows;
};

/// Reports the mistakes in the message's statements. The result points into `message`.
Info info_of(const Message& message, Diagnostics& diagnostics);

}  // namespace kschema
