// SPDX-License-Identifier: MIT
#include "serde/avro_container.h"

#include <algorithm>

#include "kparse/crc.h"
#include "kparse/varint.h"
#include "serde/inflate.h"
#include "serde/schema.h"

namespace kparse::serde {
namespace {

[[noreturn]] void broken_container(const std::string& why) {
  fail(ValueProblem::unknown_framing, "is an Avro container, but " + why);
}

class ContainerReader {
 public:
  explicit ContainerReader(Bytes bytes) noexcept : rest_(bytes) {}

  [[nodiscard]] bool done() const noexcept { return rest_.empty(); }
  std::int64_t number() {
    std::int64_t result = 0;
    const std::uint8_t* const end = rest_.data() + rest_.size();
    const std::uint8_t* const after = read_varlong(rest_.data(), end, result);
    if (after == nullptr) broken_container("it ends early");
    rest_ = {after, end};
    return result;
  }
  Bytes take(std::int64_t size) {
    if (size < 0 || size > std::ssize(rest_)) broken_container("it ends early");
    const Bytes taken = rest_.first(static_cast<std::size_t>(size));
    rest_ = rest_.subspan(taken.size());
    return taken;
  }
  Bytes sized() { return take(number()); }

 private:
  Bytes rest_;
};

bool append_block(std::string_view codec, Bytes block, std::string& data, Scratch& scratch) {
  if (codec == "deflate") return inflate_raw(block, limits::value_bytes, data);
  const bool snappy = codec == "snappy";
  if (!snappy && codec != "zstandard" && codec != "null")
    broken_container("its codec " + clipped(codec) + " is not supported");
  if (snappy && block.size() < 4) return false;
  const Decompressed plain =
      decompress(snappy            ? Codec::snappy
                 : codec == "null" ? Codec::none
                                   : Codec::zstd,
                 block.first(block.size() - (snappy ? 4 : 0)), scratch, {.max_out = limits::value_bytes});
  throw_if_no_memory(plain.error);
  if (plain.error || data.size() + plain.data.size() > limits::value_bytes) return false;
  data += text(plain.data);
  return !snappy || crc32(plain.data) == load_be<std::uint32_t>(block.last(4).data());
}

}  // namespace

AvroContainer read_avro_container(Bytes file, std::string& data, Scratch& scratch) {
  constexpr std::int64_t magic_size = 4, sync_size = 16;
  ContainerReader in(file);
  in.take(magic_size);
  AvroContainer container;
  std::string_view codec = "null";
  while (std::int64_t entries = in.number()) {
    if (entries < 0) in.number();  // The size in bytes, for readers that skip them.
    for (; entries != 0; entries += entries < 0 ? 1 : -1) {
      const std::string_view name = text(in.sized());
      const std::string_view value = text(in.sized());
      if (name == "avro.schema") container.schema = value;
      if (name == "avro.codec") codec = value;
    }
  }
  if (container.schema.empty()) broken_container("it has no schema");
  const Bytes sync = in.take(sync_size);
  data.clear();
  while (!in.done()) {
    const auto records = static_cast<std::uint64_t>(in.number());
    if (records > limits::elements - container.records) broken_container("it has too many records");
    container.records += records;
    if (!append_block(codec, in.sized(), data, scratch)) broken_container("a block is broken or too large");
    if (!std::ranges::equal(in.take(sync_size), sync)) broken_container("a block lacks its sync marker");
  }
  return container;
}

}  // namespace kparse::serde
