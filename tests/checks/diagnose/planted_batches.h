// SPDX-License-Identifier: MIT
// Writes Kafka's own record batches again, each time with one mistake.
#pragma once

#include <functional>
#include <optional>
#include <random>

#include "kparse/crc.h"
#include "kparse/record_walk.h"
#include "planting.h"

namespace kparse::planting {

using OptionalText = std::optional<std::string>;

struct GoldenRecord {
  std::int64_t time_delta, offset_delta;
  OptionalText key, value;
  std::vector<std::pair<OptionalText, OptionalText>> headers;
};

struct GoldenBatch {
  std::string header;  ///< Its 61 bytes.
  Codec codec;
  std::vector<GoldenRecord> records;
};

struct BatchCollector : RecordSink {
  std::vector<GoldenBatch>& all;
  std::string_view bytes;
  std::vector<GoldenRecord> records = {};

  static OptionalText copy(Bytes b) { return b.data() != nullptr ? OptionalText(text(b)) : std::nullopt; }
  void record(const Batch& b, const Record& r) {
    GoldenRecord& added = records.emplace_back(
        GoldenRecord{r.timestamp - b.base_timestamp, r.offset - b.base_offset, copy(r.key), copy(r.value), {}});
    RecordHeader header;
    for (HeaderReader headers(r); headers.next(header);) added.headers.emplace_back(header.name, copy(header.value));
  }
  void end_batch(const Batch& b, const Error& /*error*/) {
    if (b.magic == 2 && !records.empty() && b.uncompressed < 20'000)
      all.push_back({std::string(bytes.substr(b.position, 61)), b.codec, records});
    records.clear();
  }
};

/// Writes every field correctly, apart from the one that is named. "*" names all varints.
class NaiveEncoder {
 public:
  NaiveEncoder(std::string kind, std::string field, Padding padding = {})
      : kind_(std::move(kind)), field_(std::move(field)), padding_(padding) {}

  [[nodiscard]] std::string batch(const GoldenBatch& b) const {
    std::string records;
    for (const GoldenRecord& r : b.records) records += record(r);
    std::string checked = b.header.substr(21, 2);
    std::size_t at = 23;
    for (const auto& [name, width] : {std::pair{"lastOffsetDelta", 4U},
                                      {"baseTimestamp", 8U},
                                      {"maxTimestamp", 8U},
                                      {"producerId", 8U},
                                      {"producerEpoch", 2U},
                                      {"baseSequence", 4U},
                                      {"count", 4U}})
      checked += fixed(name, b.header.substr(std::exchange(at, at + width), width));
    if (is("wrong-count", "count"))
      checked.replace(36, 4, big_endian(std::ssize(b.records) + (records.size() % 2 == 0 ? 3 : -1), 4));
    if (is("swapped-fields", "baseSequence")) std::rotate(checked.begin() + 32, checked.begin() + 36, checked.end());
    checked += payload(b.codec, records);
    const std::string rest =
        fixed("partitionLeaderEpoch", b.header.substr(12, 4)) + '\2' + big_endian(crc32c(view(checked)), 4) + checked;
    const std::int64_t length = std::ssize(rest) + (is("counts-itself", "batchLength") ? 12 : 0);
    return b.header.substr(0, 8) + fixed("batchLength", big_endian(length, 4)) + rest;
  }

 private:
  [[nodiscard]] bool is(std::string_view kind, std::string_view field) const {
    return kind == kind_ && (field == field_ || field_ == "*");
  }

  [[nodiscard]] std::string fixed(std::string_view name, const std::string& bytes) const {
    if (name != field_) return bytes;
    return kind_ == "missing-field" ? ""
           : kind_ == "byte-order"  ? reversed(bytes)
           : kind_ == "width"       ? bytes.substr(bytes.size() / 2)
                                    : bytes;
  }

  [[nodiscard]] std::string number(std::string_view name, std::int64_t value) const {
    if (is("missing-field", name)) return "";
    if (is("width", name)) return big_endian(value, 4);
    const bool is_length = !name.ends_with("Delta") && name != "records.headers";
    return padded(is("not-zigzag", name) ? varint(static_cast<std::uint32_t>(value)) : signed_varint(value),
                  is_length ? padding_.of_lengths : padding_.of_others);
  }

  [[nodiscard]] std::string data(std::string_view name, const OptionalText& bytes) const {
    if (!bytes) return is("null-marker", name) ? "\xff" : number(name, -1);
    return number(name, is("characters", name) ? code_points(*bytes) : std::ssize(*bytes)) + *bytes;
  }

  [[nodiscard]] std::string headers(const GoldenRecord& r) const {
    if (is("missing-field", "records.headers")) return "";
    std::string bytes =
        number("records.headers", std::ssize(r.headers) + (is("wrong-count", "records.headers") ? 1 : 0));
    for (const auto& [key, content] : r.headers)
      bytes += data("records.headers.key", key) + data("records.headers.value", content);
    return bytes;
  }

  [[nodiscard]] std::string record(const GoldenRecord& r) const {
    const OptionalText value = kind_ == "characters" ? "Z\xc3\xbcrich" : r.value;
    std::string fields = std::string(is("missing-field", "records.attributes") ? 0 : 1, '\0') +
                         number("records.timestampDelta", r.time_delta) +
                         number("records.offsetDelta", r.offset_delta) + data("records.key", r.key);
    const std::string content = data("records.value", value);
    fields += is("swapped-fields", "records.value") ? headers(r) + content : content + headers(r);
    std::int64_t length = std::ssize(fields);
    if (is("counts-itself", "records.length"))
      length += std::ssize(number("", length + std::ssize(number("", length))));
    return number("records.length", length) + fields;
  }

  [[nodiscard]] std::string payload(Codec codec, const std::string& records) const {
    if (kind_ == "codec") codec = static_cast<Codec>((static_cast<std::size_t>(codec) + 1 + records.size() % 4) % 5);
    Scratch scratch;
    Writer out;
    EXPECT_FALSE(compress(codec, view(records), scratch, out));
    std::string bytes(text(out.view()));
    if (kind_ == "container" && codec == Codec::gzip) return "\x78\x9c" + bytes.substr(10, bytes.size() - 14);
    // The highest bit of a block's size says that it is not compressed.
    if (kind_ == "container" && codec == Codec::lz4 && bytes[10] == 0) return bytes.substr(11, bytes.size() - 15);
    if (kind_ == "container" && codec == Codec::snappy)
      return std::string("\xff\x06\0\0sNaPpY\0", 11) + reversed(big_endian(std::ssize(bytes) - 16, 3)) + "CRC!" +
             bytes.substr(20);
    if (kind_ == "block-length" && codec == Codec::snappy) bytes.replace(16, 4, reversed(bytes.substr(16, 4)));
    return bytes;
  }

  std::string kind_, field_;
  Padding padding_;
};

/// For v3 to v8, without a transactional id, with one topic and one partition.
inline std::string produce_body(const std::string& records) {
  return big_endian(-1, 4) + big_endian(1000, 4) + big_endian(1, 4) + big_endian(1, 2) + 't' + big_endian(1, 4) +
         big_endian(0, 4) + big_endian(std::ssize(records), 4) + records;
}

inline std::vector<diagnose::Diagnosis> diagnoses_of(const std::string& records, diagnose::Diagnoser& diagnoser) {
  diagnoser.begin_message();
  const std::string body = produce_body(records);
  return diagnoser.batches_in(*find_message("ProduceRequest"), 3, view(body), view(body), {});
}

inline std::vector<diagnose::Diagnosis> diagnoses_of(const std::string& records) {
  diagnose::Diagnoser diagnoser;
  diagnoser.keep_corrected();
  return diagnoses_of(records, diagnoser);
}

struct PlantedBatch {
  std::string kind, field;  ///< As for NaiveEncoder.
  std::string bytes, original;
};

/// Calls `use` with each kind of mistake in each golden batch. Some of the results still decode.
inline void each_planted_batch(const std::function<void(const PlantedBatch&)>& use, Padding padding = {}) {
  std::vector<GoldenBatch> batches;
  each_vector("records.jsonl.gz", [&](const auto& line, const std::string& bytes) {
    if (line["group"] != "good" || line["outcome"] != "ok") return;
    EXPECT_TRUE(diagnoses_of(bytes).empty());
    Scratch scratch;
    BatchCollector collector{{}, batches, bytes};
    read_records(view(bytes), {}, scratch, collector);
  });
  ASSERT_GT(batches.size(), 100U);
  const std::map<std::string, std::vector<std::string>> fields_by_kind = {
      {"not-zigzag", {"*", "records.length", "records.key", "records.value", "records.headers", "records.headers.key"}},
      {"width", {"*", "records.length", "records.timestampDelta", "records.value", "count", "producerId"}},
      {"missing-field",
       {"records.attributes", "records.timestampDelta", "records.headers", "partitionLeaderEpoch", "baseSequence"}},
      {"byte-order", {"batchLength", "count"}},
      {"counts-itself", {"batchLength", "records.length"}},
      {"characters", {"records.value"}},
      {"wrong-count", {"count", "records.headers"}},
      {"swapped-fields", {"baseSequence", "records.value"}},
      {"null-marker", {"records.key", "records.value"}},
      {"codec", {"attributes"}},
      {"container", {"records"}},
      {"block-length", {"records"}}};
  std::mt19937 random(57);  // NOLINT(cert-*): the test must be repeatable.
  for (const GoldenBatch& batch : batches) {
    const std::string original = NaiveEncoder("", "", padding).batch(batch);
    for (const auto& [kind, fields] : fields_by_kind) {
      const std::string& field = fields[random() % fields.size()];
      use({kind, field, NaiveEncoder(kind, field, padding).batch(batch), original});
    }
  }
}

}  // namespace kparse::planting
