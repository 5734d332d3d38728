// SPDX-License-Identifier: MIT
#include "checks/guarantees/contents.h"

#include <utility>

#include "base/support/saturate.h"
#include "kparse/crc.h"
#include "kparse/record_walk.h"

namespace kparse::model {
namespace {

std::uint32_t digest_of(Bytes bytes) noexcept {
  return bytes.data() != nullptr ? crc32c(bytes) | 1U : RecordDigest::null;
}

// A server may encode the lengths differently.
std::uint32_t header_digest(const Record& record) noexcept {
  constexpr std::uint32_t prime = 16'777'619;
  std::uint32_t digest = 0;
  HeaderReader reader(record);
  for (RecordHeader header; reader.next(header);)
    digest = ((digest + static_cast<std::uint32_t>(std::hash<std::string_view>()(header.name))) * prime +
              digest_of(header.value)) *
             prime;
  return digest << 1U | 1U;
}

struct DigestSink : RecordSink {
  static constexpr std::size_t max_records = 20'000;

  void record(const Batch& batch, const Record& record) {
    if (records.empty()) base = batch.magic < 2 ? record.offset : batch.base_offset;
    const std::int64_t delta = produced ? std::ssize(records) : saturated_difference(record.offset, base);
    failed = failed || records.size() == max_records || delta >= INT32_MAX ||
             delta <= (records.empty() ? -1 : records.back().delta);
    if (failed) return;
    records.push_back({batch.timestamp_type == TimestampType::CreateTime ? record.timestamp : -1,
                       static_cast<std::int32_t>(delta), digest_of(record.key), digest_of(record.value),
                       batch.magic < 2 ? RecordDigest::null : header_digest(record)});
  }
  void end_batch(const Batch& batch, const Error& error) {
    if (error.code == Code::noMemory) throw_no_memory();
    failed = failed || error || !batch.crc_valid;
  }

  std::vector<RecordDigest> records;
  std::int64_t base = 0;
  bool produced = false, failed = false;
};

}  // namespace

std::string_view difference_of(const RecordDigest& a, const RecordDigest& b) noexcept {
  if (a.value != b.value) return a.key != b.key ? "another key and value" : "another value";
  if (a.key != b.key) return "another key";
  if (a.headers != b.headers && a.headers != RecordDigest::null && b.headers != RecordDigest::null)
    return "other headers";
  return a.timestamp != b.timestamp && a.timestamp > 0 && b.timestamp >= 0 ? "another timestamp" : "";
}

Contents::Contents(Bytes batches, bool produced, std::size_t& total)
    : bytes_(batches.begin(), batches.end()), total_(total), produced_(produced) {
  total_ += memory();
}

std::span<const RecordDigest> Contents::records(Scratch& scratch) {
  if (bytes_.empty() || total_ > 2 * max_total) return records_;
  DigestSink sink;
  sink.produced = produced_;
  read_records(bytes_, {.max_batch = max_total}, scratch, sink);
  if (!sink.failed) records_ = sink.records;
  total_ -= std::exchange(bytes_, {}).size();
  total_ += memory();
  return records_;
}

}  // namespace kparse::model
