// SPDX-License-Identifier: MIT
// Avro's binary encoding to JSON, by the writer's schema.
#include <algorithm>
#include <array>
#include <bit>
#include <utility>

#include "kparse/varint.h"
#include "serde/avro_logical.h"
#include "serde/schema_ids.h"

namespace kparse::serde {
namespace {

class AvroReader {
  using Kind = AvroType::Kind;

 public:
  // Nulls and empty records take no bytes, so a short value could otherwise claim any number of them.
  AvroReader(const Payload& payload, JsonWriter& out)
      : bytes_(payload.bytes),
        out_(out),
        most_elements_(std::min(limits::elements, 10'000 + 100 * bytes_.size())),
        readable_(payload.readable) {}

  void read(const AvroType& root, std::optional<std::uint64_t> records, Outcome& outcome) {
    outcome.name = root.name;
    if (records) {
      out_.begin_array();
      for (std::uint64_t n = 0; n < *records; ++n) value(root);
      out_.end_array();
    } else if (root.kind == Kind::choice) {
      const AvroType& type = branch(root);
      outcome.name = type.name;
      branch_value(root, type);
    } else {
      value(root);
    }
    outcome.has_readable = has_readable_;
    if (const std::size_t left = bytes_.size() - at_; left > 0) {
      outcome.problem = ValueProblem::mismatch;
      outcome.detail =
          "it has " + std::to_string(bytes_.size()) + " bytes, but the schema reads only " + std::to_string(at_);
    } else if (bad_text_) {
      outcome.problem = ValueProblem::incomplete;
      outcome.detail = "a string is not UTF-8";
    }
  }

 private:
  [[noreturn, gnu::cold]] void stop(const std::string& what, ValueProblem problem = ValueProblem::mismatch) const {
    std::string path;
    for (int i = 0; i < depth_ && path.size() < 200; ++i) {
      if (path_[i] == nullptr) {
        path += "[]";
      } else {
        path += (path.empty() ? "" : ".") + clipped(std::string_view(*path_[i]).substr(1, path_[i]->size() - 2));
      }
    }
    fail(problem, what + (path.empty() ? "" : " in " + clipped(path)) + " at byte " + std::to_string(at_));
  }

  std::int64_t number() {
    std::int64_t result = 0;
    const std::uint8_t* const end = read_varlong(bytes_.data() + at_, bytes_.data() + bytes_.size(), result);
    if (end == nullptr) [[unlikely]]
      stop(bytes_.size() - at_ < 10 ? "the data ends" : "a number has more than 10 bytes");
    at_ = static_cast<std::size_t>(end - bytes_.data());
    return result;
  }

  Bytes take(std::uint64_t size) {
    if (size > bytes_.size() - at_) [[unlikely]]
      stop("the data ends");
    at_ += size;
    return bytes_.subspan(at_ - size, size);
  }

  Bytes sized() {
    const std::int64_t size = number();
    if (size < 0) [[unlikely]]
      stop("a length is negative");
    return take(static_cast<std::uint64_t>(size));
  }

  template <class Bits>
  Bits little_endian() {
    const Bytes raw = take(sizeof(Bits));
    Bits bits = 0;
    for (std::size_t i = 0; i < sizeof(Bits); ++i) bits |= Bits{raw[i]} << (8 * i);
    return bits;
  }

  std::size_t index(std::size_t count, const char* what) {
    const std::int64_t found = number();
    if (static_cast<std::uint64_t>(found) >= count) [[unlikely]]
      stop(std::string("there is no ") + what + " " + std::to_string(found));
    return static_cast<std::size_t>(found);
  }

  const AvroType& branch(const AvroType& type) { return *type.children[index(type.children.size(), "union branch")]; }

  void enter() {
    if (depth_ == limits::depth) [[unlikely]]
      stop("it is nested more than " + std::to_string(limits::depth) + " levels deep", ValueProblem::limit);
    path_[depth_++] = nullptr;
  }

  /// Whether to write the type's readable form now.
  bool reads_as(const AvroType& type) noexcept {
    if (type.readable == AvroType::Logical::none) [[likely]]
      return false;
    has_readable_ = true;
    return readable_;
  }

  void branch_value(const AvroType& choice, const AvroType& type) {
    if (type.kind == Kind::null || !reads_as(choice)) return value(type);
    out_.begin_object();
    out_.escaped_key(avro_branch_name(type));
    value(type);
    out_.end_object();
  }

  void real(float number) {
    has_readable_ = true;
    readable_ ? write_short_float(out_, number) : out_.float64(number);
  }

  /// False if the bytes are not what their logical type says.
  bool readable_binary(const AvroType& type, Bytes raw) {
    const std::uint8_t* const end = raw.data() + raw.size();
    if (type.readable == AvroType::Logical::duration) {
      AvroReader parts({raw}, out_);
      out_.begin_object();
      for (const char* const unit : {"months", "days", "milliseconds"}) {
        out_.key(unit);
        out_.integer(parts.little_endian<std::uint32_t>());
      }
      out_.end_object();
      return true;
    }
    // A big-decimal holds Avro's encoding of bytes and of an int.
    std::int64_t size = 0, scale = 0;
    const std::uint8_t* const digits = read_varlong(raw.data(), end, size);
    return digits != nullptr && size >= 0 && size < end - digits && read_varlong(digits + size, end, scale) == end &&
           write_scaled_decimal(out_, {digits, static_cast<std::size_t>(size)}, scale);
  }

  void integer(const AvroType& type) {
    const std::int64_t found = number();
    if (type.kind == Kind::int32 && found != static_cast<std::int32_t>(found)) [[unlikely]]
      stop("an int has more than 32 bits");
    if (reads_as(type)) return write_avro_time(out_, type.readable, found);
    type.logical == AvroType::Logical::none ? out_.integer(found) : write_avro_time(out_, type.logical, found);
  }

  void binary(const AvroType& type, Bytes raw) {
    if (type.logical == AvroType::Logical::decimal) return write_avro_decimal(out_, raw, type.scale);
    if (type.logical == AvroType::Logical::uuid) return (void)out_.string(guid_at(raw.data()).text());
    if (!reads_as(type) || !readable_binary(type, raw)) out_.base64(raw);
  }

  void string() { bad_text_ = !out_.string(text(sized())) || bad_text_; }

  void record(const AvroType& type) {
    if (reads_as(type)) {
      const std::size_t start = at_;
      const std::int64_t scale = number();
      if (write_scaled_decimal(out_, sized(), scale)) return;
      at_ = start;
    }
    enter();
    out_.begin_object();
    for (std::size_t i = 0; i < type.children.size(); ++i) {
      path_[depth_ - 1] = &type.labels[i];
      out_.raw(type.labels[i]);
      out_.append(":");
      value(*type.children[i]);
    }
    out_.end_object();
    --depth_;
  }

  void blocks(const AvroType& type) {
    const bool map = type.kind == Kind::map;
    enter();
    map ? out_.begin_object() : out_.begin_array();
    while (const std::int64_t signed_count = number()) {
      auto count = static_cast<std::uint64_t>(signed_count);
      if (signed_count < 0) {
        count = 0 - count;
        (void)number();  // The block's size, for readers that skip it.
      }
      for (; count > 0; --count) {
        if (map) {
          string();
          out_.append(":");
        }
        value(*type.children.front());
      }
    }
    map ? out_.end_object() : out_.end_array();
    --depth_;
  }

  void value(const AvroType& type) {
    if (++elements_ > most_elements_) [[unlikely]]
      stop("it has more than " + std::to_string(most_elements_) + " elements", ValueProblem::limit);
    if (out_.size() > most_json_bytes(bytes_.size())) [[unlikely]]
      stop("its JSON is too large", ValueProblem::limit);
    switch (type.kind) {
      case Kind::null:
        return out_.null();
      case Kind::boolean: {
        const std::uint8_t byte = take(1)[0];
        if (byte > 1) stop("a boolean is neither 0 nor 1");
        return out_.boolean(byte == 1);
      }
      case Kind::int32:
      case Kind::int64:
        return integer(type);
      case Kind::float32:
        return real(std::bit_cast<float>(little_endian<std::uint32_t>()));
      case Kind::float64:
        return out_.float64(std::bit_cast<double>(little_endian<std::uint64_t>()));
      case Kind::bytes:
        return binary(type, sized());
      case Kind::fixed:
        return binary(type, take(type.size));
      case Kind::string:
        return string();
      case Kind::record:
        return record(type);
      case Kind::enumeration:
        return out_.raw(type.labels[index(type.labels.size(), "enum symbol")]);
      case Kind::array:
      case Kind::map:
        return blocks(type);
      case Kind::choice:
        --elements_;
        return branch_value(type, branch(type));
    }
  }

  Bytes bytes_;
  JsonWriter& out_;
  std::size_t most_elements_;
  bool readable_, has_readable_ = false;
  std::size_t at_ = 0, elements_ = 0;
  int depth_ = 0;
  bool bad_text_ = false;
  std::array<const std::string*, limits::depth> path_{};  ///< Field names; null for an item.
};

class AvroSchema final : public CompiledSchema {
 public:
  AvroSchema(const SchemaText& schema, Imports& imports) : root_(parse_avro_schema(schema, imports, types_)) {}

  [[nodiscard]] std::string_view type() const noexcept override { return "AVRO"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    // A registry's serializers write a value of the schema "bytes" without its length.
    if (payload.has_id && payload.writer != Payload::Writer::glue && root_.kind == AvroType::Kind::bytes)
      return root_.logical == AvroType::Logical::decimal ? write_avro_decimal(out, payload.bytes, root_.scale)
                                                         : out.base64(payload.bytes);
    AvroReader(payload, out).read(root_, payload.records, outcome);
    // Deserializers ignore bytes at the end. But without an id, they are the only sign of a wrong schema.
    if (!payload.has_id && outcome.problem == ValueProblem::mismatch) fail(outcome.problem, outcome.detail);
  }

  [[nodiscard]] std::optional<std::uint64_t> fingerprint() override {
    if (!std::exchange(has_fingerprint_, true)) fingerprint_ = avro_fingerprint(root_);
    return fingerprint_;
  }

 private:
  std::deque<AvroType> types_;
  const AvroType& root_;
  std::optional<std::uint64_t> fingerprint_;
  bool has_fingerprint_ = false;
};

}  // namespace

std::unique_ptr<CompiledSchema> compile_avro(const SchemaText& schema, Imports& imports) {
  return std::make_unique<AvroSchema>(schema, imports);
}

}  // namespace kparse::serde
