// SPDX-License-Identifier: MIT
// Sources: RFC 1950 (zlib), RFC 1952 (gzip), the LZ4 frame format, Snappy's framing_format.txt and snappy-java.
#include "checks/diagnose/containers.h"

#include <algorithm>
#include <vector>

#include "base/wire/batch_header.h"
#include "checks/diagnose/decompressor.h"
#include "checks/diagnose/layout.h"
#include "checks/diagnose/snappy_elements.h"
#include "checks/diagnose/snappy_payload.h"
#include "checks/diagnose/verify.h"
#include "checks/diagnose/wording.h"
#include "kparse/framing.h"

namespace kparse::diagnose {
namespace {

using namespace std::string_view_literals;
using Buffer = std::vector<std::uint8_t>;

constexpr Codec compressing_codecs[] = {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd};

Buffer concatenated(std::string_view before, Bytes bytes, std::string_view after = {}) {
  Buffer all(before.begin(), before.end());
  all.insert(all.end(), bytes.begin(), bytes.end());
  all.insert(all.end(), after.begin(), after.end());
  return all;
}

class Containers {
 public:
  Containers(const Batch& batch, Bytes bytes, Scratch& scratch, std::uint64_t& steps) noexcept
      : batch_(batch),
        bytes_(bytes),
        payload_(batch.payload),
        payload_at_(static_cast<std::size_t>(batch.payload.data() - bytes.data())),
        decompressor_(scratch, steps) {}

  std::optional<ContainerMistake> find() {
    std::optional<ContainerMistake> found = search();
    if (found) found->corrected = std::move(corrected_);
    return found;
  }

 private:
  /// A container that Kafka does not use.
  struct Foreign {
    std::string_view is, needed;
  };

  std::optional<ContainerMistake> search() {
    for (const Codec codec : {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd})
      if (codec != batch_.codec && are_records(content_of(codec, payload_)) && decodes_with(codec, payload_))
        return other_codec(codec);
    if (const auto foreign = foreign_container(payload_))
      return container("the records are " + std::string(foreign->is) + ", but " + std::string(foreign->needed));
    if (batch_.codec == Codec::none) return std::nullopt;
    if (const Content content = content_of(batch_.codec, payload_)) {
      std::string copy(text(*content));
      if (auto found = repeated_header(bytes_of(copy))) return found;
      return further_layers(std::move(copy));
    }
    if (auto found = compressed_header()) return found;
    return batch_.codec == Codec::snappy ? snappy_framing() : bytes_before_stream();
  }

  std::optional<Foreign> foreign_container(Bytes bytes) {
    if (bytes.size() > 2 && (bytes[0] & 15) == 8 && can_repack(inflated(bytes.subspan(2))))
      return Foreign{"a zlib stream", "Kafka has only gzip, which has another header and trailer"};
    if (batch_.codec == Codec::gzip && can_repack(inflated(bytes)))
      return Foreign{"a raw deflate stream", "gzip has its own header and trailer"};
    // Some libraries put the uncompressed size before a block.
    for (const std::size_t prefix : {0U, 4U})
      if (batch_.codec == Codec::lz4 && bytes.size() > prefix && can_repack(lz4_block(bytes.subspan(prefix))))
        return Foreign{"a bare LZ4 block", "Kafka needs the LZ4 frame format"};
    if (can_repack(snappy_chunks(bytes)))
      return Foreign{"in Snappy's own framing format (sNaPpY)", "Kafka needs xerial framing or one raw block"};
    return std::nullopt;
  }

  /// `content` is the payload after one decompression.
  std::optional<ContainerMistake> further_layers(std::string content) {
    std::string layers(name_of(batch_.codec));
    for (const std::string_view times : {"twice", "three times"}) {
      const auto found = [&](std::string_view innermost) {
        ContainerMistake mistake = container("the records are compressed " + std::string(times) + ": " +
                                             std::string(innermost) + " inside " + layers);
        mistake.kind = "compressed-twice";
        return mistake;
      };
      if (const auto foreign = foreign_container(bytes_of(content))) return found(foreign->is);
      Content inner;
      const auto* const codec = std::ranges::find_if(
          compressing_codecs, [&](Codec tried) { return (inner = content_of(tried, bytes_of(content))).has_value(); });
      if (!inner) break;
      if (can_repack(inner)) return found(name_of(*codec));
      content = text(*inner);
      layers.insert(0, std::string(name_of(*codec)) + " inside ");
    }
    return std::nullopt;
  }

  /// The header is whole, and the compressed data has its last fields again.
  std::optional<ContainerMistake> repeated_header(Bytes content) {
    if (batch_.magic < 2) return std::nullopt;
    for (const FixedField& first : batch_format::fields) {
      const std::size_t size = batch_format::header_size - first.at;
      const bool has_count = content.size() > size && load_be<std::int32_t>(&content[size - 4]) == batch_.count;
      if (has_count && can_repack(content.subspan(size)))
        return container("the compressed data repeats " + fields_from(first) + " before the records");
    }
    return std::nullopt;
  }

  /// Compression begins before the header has ended.
  std::optional<ContainerMistake> compressed_header() {
    if (batch_.magic < 2) return std::nullopt;
    for (const FixedField& first : batch_format::fields) {
      if (first.at < batch_format::attributes.end) continue;
      const std::size_t size = batch_format::header_size - first.at;
      const Content content = content_of(batch_.codec, bytes_.subspan(first.at, size + payload_.size()));
      if (!content || content->size() <= size) continue;
      const Bytes records = content->subspan(size);
      if (!are_records(records, load_be<std::int32_t>(&(*content)[size - 4]))) continue;
      corrected_.assign(text(bytes_.first(first.at))).append(text(content->first(size))).append(snappy_of(records));
      set_codec(corrected_, Codec::snappy);
      if (corrects_batch(bytes_, corrected_))
        return ContainerMistake{
            "container", "records",
            "the compressed data includes " + fields_from(first) + ", but only the records may be compressed", first.at,
            4};
    }
    return std::nullopt;
  }

  static std::string fields_from(const FixedField& first) {
    if (first.at == batch_format::records_count.at) return "the record count";
    return first.at == 0 ? "the batch header" : "the batch header from " + std::string(first.name) + " on";
  }

  std::optional<ContainerMistake> snappy_framing() {
    auto found = find_snappy_mistake(payload_, decompressor_, [this](Bytes content) { return are_records(content); });
    if (!found || !decodes_with(Codec::snappy, bytes_of(found->corrected))) return std::nullopt;
    found->offset += payload_at_;
    return found;
  }

  /// The other codecs have a magic number, which shows where their stream begins.
  std::optional<ContainerMistake> bytes_before_stream() {
    constexpr std::size_t longest_prefix = 32;
    for (std::size_t size = 1; size <= longest_prefix && size < payload_.size(); ++size) {
      const Bytes stream = payload_.subspan(size);
      if (framing_of(batch_.codec, stream) == Framing::unknown || !are_records(content_of(batch_.codec, stream)) ||
          !decodes_with(batch_.codec, stream))
        continue;
      ContainerMistake found =
          container("the " + std::string(name_of(batch_.codec)) + " stream is preceded by " + bytes_text(size));
      found.length = size;
      return found;
    }
    return std::nullopt;
  }

  bool decodes_with(Codec codec, Bytes payload) {
    corrected_ = text(bytes_.first(payload_at_));
    // In the older formats the payload is the value of a message, which has a length of its own.
    if (batch_.magic < 2) corrected_.replace(payload_at_ - 4, 4, encoded(std::ssize(payload), {}));
    set_codec(corrected_, codec);
    return corrects_batch(bytes_, corrected_ += text(payload));
  }

  /// Whether the batch decodes with this content in a container of Kafka's.
  bool can_repack(Content content) {
    return content && are_records(content) && decodes_with(Codec::snappy, bytes_of(snappy_of(*content)));
  }

  Content content_of(Codec codec, Bytes bytes) { return decompressor_.content_of(codec, bytes); }

  /// Without a trailer the decompressor reports an error, but only after all the data.
  Content inflated(Bytes deflate) {
    return decompressor_.run(Codec::gzip, concatenated("\x1f\x8b\x08\0\0\0\0\0\0\0"sv, deflate)).data;
  }

  Content lz4_block(Bytes block) {
    std::string size = encoded(static_cast<std::int64_t>(block.size()), {});
    std::ranges::reverse(size);
    // Independent blocks of up to 4 MiB, without checksums.
    return content_of(Codec::lz4,
                      concatenated(std::string("\x04\x22\x4d\x18\x60\x70\x73") + size, block, "\0\0\0\0"sv));
  }

  Content snappy_chunks(Bytes bytes) {
    if (!text(bytes).starts_with(snappy_stream_magic)) return std::nullopt;
    joined_.clear();
    for (Bytes rest = bytes; !rest.empty();) {
      const std::size_t size = rest.size() < 4 ? 0 : little_endian(rest.subspan(1, 3));
      if (size < 4 || size > rest.size() - 4) return std::nullopt;
      const Bytes data = rest.subspan(8, size - 4);  // After a checksum.
      if (rest[0] <= 1 && !decompressor_.append(joined_, rest[0] == 0 ? Codec::snappy : Codec::none, data))
        return std::nullopt;
      rest = rest.subspan(4 + size);
    }
    return bytes_of(joined_);
  }

  bool are_records(Content content) { return are_records(content, batch_.count); }
  bool are_records(Content content, std::int32_t count) {
    if (!content || content->empty()) return false;
    Probe probe(*content, {}, decompressor_.steps(), {});
    if (batch_.magic == 2) {
      read_record_list(probe, {.count = count});
    } else {
      // Messages of the older formats: an offset, a size, a checksum and the magic byte.
      while (!probe.rest().empty() && probe.spend(1) &&
             probe.require(probe.rest().size() >= message_format::magic.end &&
                           message_format::magic.read(probe.rest()) < 2))
        probe.take(log_overhead + static_cast<std::uint32_t>(message_format::message_size.read(probe.rest())));
    }
    return probe.ok() && probe.rest().empty();
  }

  [[nodiscard]] ContainerMistake other_codec(Codec actual) const {
    const bool current = batch_.magic == 2;
    const Encoding encoding{.width = static_cast<std::uint8_t>(current ? 2 : 1)};
    const std::string said = batch_.codec == Codec::none ? "no codec" : std::string(name_of(batch_.codec));
    const std::string is = actual == Codec::none ? "uncompressed" : "compressed with " + std::string(name_of(actual));
    return {"codec",
            "attributes",
            "the attributes say " + said + ", but the records are " + is,
            current ? batch_format::attributes.at : message_format::attributes.at,
            encoding.width,
            encoded((batch_.attributes & ~batch_format::compression_bits) | static_cast<int>(actual), encoding)};
  }

  [[nodiscard]] ContainerMistake container(std::string message) const {
    return {"container", "records", std::move(message), payload_at_, std::min<std::size_t>(payload_.size(), 4)};
  }

  const Batch& batch_;
  Bytes bytes_, payload_;
  std::size_t payload_at_;
  Decompressor decompressor_;
  std::string joined_, corrected_;
};

}  // namespace

std::string snappy_of(Bytes content) {
  Scratch scratch;  // The content may be in the caller's.
  Writer packed;
  throw_if_no_memory(compress(Codec::snappy, content, scratch, packed));
  return std::string(text(packed.view()));
}

std::optional<ContainerMistake> find_container_mistake(const Batch& batch, Bytes bytes, Scratch& scratch,
                                                       std::uint64_t& steps) {
  if (batch.payload.empty() || (batch.magic < 2 && batch.codec == Codec::none)) return std::nullopt;
  return Containers(batch, bytes, scratch, steps).find();
}

}  // namespace kparse::diagnose
