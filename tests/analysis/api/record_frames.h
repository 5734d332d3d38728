// SPDX-License-Identifier: MIT
// Frames with records, for the tests and the benchmark of kparse/for_each_record.h.
#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "kparse/builder.h"
#include "kparse/record_writer.h"

namespace api_test {

inline kparse::Bytes as_bytes(std::string_view text) { return kparse::Value::of(text).data; }

/// Each character of `keys` is the key of a record. In format 2, each has two headers.
inline std::string batch_with(std::string_view keys, kparse::Codec codec = kparse::Codec::none, std::int8_t magic = 2) {
  const kparse::RecordHeader headers[] = {{"tenant", as_bytes("acme")}, {"nothing", {}}};
  const std::string value(100, 'v');
  kparse::RecordWriter writer;
  writer.begin({.magic = magic, .codec = codec, .base_offset = 10});
  for (const char& key : keys)
    writer.add({.timestamp = 5,
                .key = as_bytes({&key, 1}),
                .value = as_bytes(value),
                .headers = {headers, magic == 2 ? 2U : 0U}});
  kparse::Scratch scratch;
  kparse::Writer out;
  if (const kparse::Error error = writer.finish(scratch, out)) throw std::runtime_error(to_string(error));
  return std::string(kparse::text(out.view()));
}

/// `message` is "ProduceRequest" or "FetchResponse", before version 13. Partition n of the topic has `sets[n]`.
inline std::string frame_with(std::string_view message, int version, const std::vector<std::string>& sets,
                              std::string_view topic_name = "orders") {
  const bool is_request = message == "ProduceRequest";
  kparse::MessageBuilder builder(message, version);
  kparse::StructBuilder topic =
      builder.add(is_request ? "topicData" : "responses").set(is_request ? "name" : "topic", topic_name);
  int partition = 0;
  for (const std::string& set : sets)
    topic.add(is_request ? "partitionData" : "partitions")
        .set(is_request ? "index" : "partitionIndex", partition++)
        .set("records", as_bytes(set));
  kparse::Writer frame;
  if (const kparse::BuildError error = builder.write_frame(frame, 1))
    throw std::runtime_error(std::string(error.message));
  return std::string(kparse::text(frame.view()));
}

}  // namespace api_test
