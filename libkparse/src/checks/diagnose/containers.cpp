// SPDX-License-Identifier: MIT
// Sources: RFC 1950 (zlib), RFC 1952 (gzip), the LZ4 frame format, Snappy's framing_format.txt and snappy-java.
#include "checks/diagnose/containers.h"

#include <algorithm>
#include <vector>

#include "base/wire/batch_header.h"
#include "checks/diagnose/layout.h"
#include "checks/diagnose/verify.h"
#include "kparse/framing.h"

namespace kparse::diagnose {
namespace {

using namespace std::string_view_literals;
using Buffer = std::vector<std::uint8_t>;

constexpr std::size_t xerial_header = 16;

Buffer concatenated(std::string_view before, Bytes bytes, std::string_view after = {}) {
  Buffer all(before.begin(), before.end());
  all.insert(all.end(), bytes.begin(), bytes.end());
  all.insert(all.end(), after.begin(), after.end());
  return all;
}

std::uint32_t little_endian(Bytes bytes) noexcept {
  std::uint32_t value = 0;
  for (std::size_t i = bytes.size(); i-- > 0;) value = value << 8 | bytes[i];
  return value;
}

class Containers {
 public:
  Containers(const Batch& batch, Bytes bytes, Scratch& scratch, std::uint64_t& steps) noexcept
      : batch_(batch),
        bytes_(bytes),
        payload_(batch.payload),
        payload_at_(static_cast<std::size_t>(batch.payload.data() - bytes.data())),
        scratch_(scratch),
        steps_(steps) {}

  std::optional<ContainerMistake> find() {
    std::optional<ContainerMistake> found = search();
    if (found) found->corrected = std::move(corrected_);
    return found;
  }

 private:
  using Content = std::optional<Bytes>;

  std::optional<ContainerMistake> search() {
    for (const Codec codec : {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd})
      if (codec != batch_.codec && are_records(open(codec, payload_)) && decodes_with(codec, payload_))
        return other_codec(codec);
    if (payload_.size() > 2 && (payload_[0] & 15) == 8 && can_repack(inflated(payload_.subspan(2))))
      return container("a zlib stream", "Kafka has only gzip, which has another header and trailer");
    if (batch_.codec == Codec::gzip && can_repack(inflated(payload_)))
      return container("a raw deflate stream", "gzip has its own header and trailer");
    // Some libraries put the uncompressed size before a block.
    for (const std::size_t prefix : {0U, 4U})
      if (batch_.codec == Codec::lz4 && payload_.size() > prefix && can_repack(lz4_block(payload_.subspan(prefix))))
        return container("a bare LZ4 block", "Kafka needs the LZ4 frame format");
    if (can_repack(snappy_chunks()))
      return container("in Snappy's own framing format (sNaPpY)", "Kafka needs xerial framing or one raw block");
    return framing_of(Codec::snappy, payload_) == Framing::xerial ? block_length() : std::nullopt;
  }

  bool decodes_with(Codec codec, Bytes payload) {
    corrected_ = text(bytes_.first(payload_at_));
    // In the older formats the payload is the value of a message, which has a length of its own.
    if (batch_.magic < 2) corrected_.replace(payload_at_ - 4, 4, encoded(std::ssize(payload), {}));
    set_codec(corrected_, codec);
    return corrects_batch(bytes_, corrected_ += text(payload));
  }

  /// Whether the batch decodes with this content in a container of Kafka's. Snappy is quick, and all formats have it.
  bool can_repack(Content content) {
    if (!content || !are_records(content)) return false;
    Scratch scratch;  // The content may be in the other one.
    Writer packed;
    const Error error = compress(Codec::snappy, *content, scratch, packed);
    throw_if_no_memory(error);
    return !error && decodes_with(Codec::snappy, packed.view());
  }

  Decompressed run(Codec codec, Bytes bytes) {
    if (steps_ == 0) return {.data = {}, .error = {.code = Code::tooLarge}};
    const Decompressed result = decompress(codec, bytes, scratch_, decompress_limits, Lz4Header::lenient);
    throw_if_no_memory(result.error);
    steps_ -= std::min<std::uint64_t>(steps_, 16 + (codec == Codec::none ? 0 : bytes.size() + result.data.size()) / 16);
    return result;
  }
  Content open(Codec codec, Bytes bytes) {
    const Decompressed result = run(codec, bytes);
    return result.error ? std::nullopt : Content(result.data);
  }

  /// Without a trailer the decompressor reports an error, but only after all the data.
  Content inflated(Bytes deflate) {
    return run(Codec::gzip, concatenated("\x1f\x8b\x08\0\0\0\0\0\0\0"sv, deflate)).data;
  }

  Content lz4_block(Bytes block) {
    std::string size = encoded(static_cast<std::int64_t>(block.size()), {});
    std::ranges::reverse(size);
    // Independent blocks of up to 4 MiB, without checksums.
    return open(Codec::lz4, concatenated(std::string("\x04\x22\x4d\x18\x60\x70\x73") + size, block, "\0\0\0\0"sv));
  }

  bool append(Content content) {
    if (content) joined_.insert(joined_.end(), content->begin(), content->end());
    return content && joined_.size() <= decompress_limits.max_out;
  }

  Content snappy_chunks() {
    if (!text(payload_).starts_with(snappy_stream_magic)) return std::nullopt;
    joined_.clear();
    for (Bytes rest = payload_; !rest.empty();) {
      const std::size_t size = rest.size() < 4 ? 0 : little_endian(rest.subspan(1, 3));
      if (size < 4 || size > rest.size() - 4) return std::nullopt;
      const Bytes data = rest.subspan(8, size - 4);  // After a checksum.
      if (rest[0] <= 1 && !append(open(rest[0] == 0 ? Codec::snappy : Codec::none, data))) return std::nullopt;
      rest = rest.subspan(4 + size);
    }
    return joined_;
  }

  /// `length_of(rest)` gives the size of the block after the length field that `rest` starts with. The payload
  /// with the right lengths is left in `reframed_`.
  template <class F>
  Content xerial_blocks(std::size_t width, const F& length_of) {
    joined_.clear();
    reframed_ = text(payload_).substr(0, xerial_header);
    for (Bytes rest = payload_.subspan(std::min(xerial_header, payload_.size())); !rest.empty();) {
      const std::size_t size = rest.size() < 4 ? SIZE_MAX : length_of(rest);
      if (size > rest.size() - width || size == 0 || !append(open(Codec::snappy, rest.subspan(width, size))))
        return std::nullopt;
      reframed_.append(encoded(static_cast<std::int64_t>(size), {})).append(text(rest.subspan(width, size)));
      rest = rest.subspan(width + size);
    }
    return joined_;
  }

  std::optional<ContainerMistake> block_length() {
    if (payload_.size() < xerial_header + 4) return std::nullopt;
    std::optional<ContainerMistake> found;
    const auto attempt = [&](std::string_view what, std::size_t width, const auto& length_of) {
      if (found || !are_records(xerial_blocks(width, length_of))) return;
      if (!decodes_with(batch_.codec, bytes_of(reframed_))) return;
      const auto right = static_cast<std::int64_t>(length_of(payload_.subspan(xerial_header)));
      found = {"block-length",
               "records",
               "the length of a xerial block " + std::string(what),
               payload_at_ + xerial_header,
               width,
               encoded(right, {})};
    };
    attempt("is little-endian instead of big-endian", 4, [](Bytes b) { return little_endian(b.first(4)); });
    attempt("counts its own bytes", 4, [](Bytes b) { return load_be<std::uint32_t>(b.data()) - 4U; });
    attempt("is not the size of the compressed block", 4, [](Bytes b) { return b.size() - 4; });
    attempt("is an int16 instead of an int32", 2, [](Bytes b) { return load_be<std::uint16_t>(b.data()); });
    attempt("is missing", 0, [](Bytes b) { return b.size(); });
    return found;
  }

  bool are_records(Content content) {
    if (!content || content->empty()) return false;
    Probe probe(*content, {}, steps_, {});
    if (batch_.magic == 2) {
      read_record_list(probe, batch_.count);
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

  [[nodiscard]] ContainerMistake container(std::string_view is, std::string_view needed) const {
    return {"container", "records", "the records are " + std::string(is) + ", but " + std::string(needed), payload_at_,
            std::min<std::size_t>(payload_.size(), 4)};
  }

  const Batch& batch_;
  Bytes bytes_, payload_;
  std::size_t payload_at_;
  Scratch& scratch_;
  std::uint64_t& steps_;
  Buffer joined_;
  std::string reframed_, corrected_;
};

}  // namespace

std::optional<ContainerMistake> find_container_mistake(const Batch& batch, Bytes bytes, Scratch& scratch,
                                                       std::uint64_t& steps) {
  if (batch.payload.empty() || (batch.magic < 2 && batch.codec == Codec::none)) return std::nullopt;
  return Containers(batch, bytes, scratch, steps).find();
}

}  // namespace kparse::diagnose
