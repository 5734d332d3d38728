// SPDX-License-Identifier: MIT
// Pushed client metrics (KIP-714): OpenTelemetry's MetricsData, compressed by a bare codec stream.
// Source: opentelemetry-proto metrics/v1/metrics.proto, field numbers as there.
#include <bit>

#include "protocol/dump/plain_reader.h"
#include "base/wire/proto_wire.h"

namespace kparse {
namespace {

constexpr int max_value_depth = 8;  ///< of lists in attribute values

/// Calls `each` for the fields of a message; false if they are no protobuf.
template <class F>
bool fields_of(Bytes b, F each) noexcept {
  for (WireField f; !b.empty(); each(f))
    if (take_wire_field(b, f) || f.type == WireField::group_start || f.type == WireField::group_end) return false;
  return true;
}

class MetricsWriter {
 public:
  explicit MetricsWriter(JsonWriter& out) noexcept : out_(out) {}

  [[nodiscard]] bool broken() const noexcept { return broken_; }

  void metrics_data(Bytes b) noexcept {
    list("resourceMetrics", b, 1, [this](Bytes r) { resource_metrics(r); });
  }

 private:
  /// An array of the sub-messages number `id`, each an object.
  template <class F>
  void list(std::string_view name, Bytes b, std::uint32_t id, F write) noexcept {
    out_.key(name);
    out_.begin_array();
    each(b, [&](const WireField& f) {
      if (f.number != id || f.type != 2) return;
      out_.begin_object();
      write(f.content);
      out_.end_object();
    });
    out_.end_array();
  }

  template <class F>
  void each(Bytes b, F f) noexcept {
    if (!fields_of(b, f)) broken_ = true;
  }

  void resource_metrics(Bytes b) noexcept {
    each(b, [this](const WireField& f) {
      if (f.number == 1 && f.type == 2) attributes("resource", f.content, 1);
    });
    list("scopeMetrics", b, 2, [this](Bytes s) { scope_metrics(s); });
  }

  void scope_metrics(Bytes b) noexcept {
    each(b, [this](const WireField& f) {
      if (f.number != 1 || f.type != 2) return;
      each(f.content, [this](const WireField& g) {
        if (g.number == 1) member(out_, "scope", text(g.content));
        if (g.number == 2) member(out_, "scopeVersion", text(g.content));
      });
    });
    list("metrics", b, 2, [this](Bytes m) { metric(m); });
  }

  void metric(Bytes b) noexcept {
    each(b, [this](const WireField& f) {
      switch (f.number) {
        case 1:
          return member(out_, "name", text(f.content));
        case 2:
          return member(out_, "description", text(f.content));
        case 3:
          return member(out_, "unit", text(f.content));
        case 5:
          return data("gauge", f.content, 7);
        case 7:
          return data("sum", f.content, 7);
        case 9:
          return data("histogram", f.content, 9);
        case 10:
          return data("exponentialHistogram", f.content, 1);
        case 11:
          return data("summary", f.content, 7);
        default:
          break;
      }
    });
  }

  /// `attributes_id`: number of the attributes in this kind's points.
  void data(std::string_view kind, Bytes b, std::uint32_t attributes_id) noexcept {
    member(out_, "type", kind);
    const bool numbers = attributes_id == 7 && kind != "summary";
    each(b, [&](const WireField& f) {
      if (f.number == 2 && f.type == 0)
        member(out_, "temporality",
               f.value == 1   ? std::string_view("delta")
               : f.value == 2 ? "cumulative"
                               : "unspecified");
      if (f.number == 3 && f.type == 0) {
        out_.key("monotonic");
        out_.boolean(f.value != 0);
      }
    });
    list("points", b, 1, [&](Bytes p) { numbers ? number_point(p) : distribution_point(p, attributes_id); });
  }

  void times(const WireField& f) noexcept {
    if (f.type != 1) return;
    if (f.number == 2) member(out_, "startTimeNs", static_cast<std::int64_t>(f.value));
    if (f.number == 3) member(out_, "timeNs", static_cast<std::int64_t>(f.value));
  }

  void number_point(Bytes b) noexcept {
    attributes("attributes", b, 7);
    each(b, [this](const WireField& f) {
      times(f);
      if (f.number == 4 && f.type == 1) real("value", f);
      if (f.number == 6 && f.type == 1) member(out_, "value", static_cast<std::int64_t>(f.value));
    });
  }

  void distribution_point(Bytes b, std::uint32_t attributes_id) noexcept {
    attributes("attributes", b, attributes_id);
    each(b, [&](const WireField& f) {
      times(f);
      if (f.type != 1) return;
      if (f.number == 4) member(out_, "count", static_cast<std::int64_t>(f.value));
      if (f.number == 5) real("sum", f);
      if (attributes_id == 9 && f.number == 11) real("min", f);
      if (attributes_id == 9 && f.number == 12) real("max", f);
    });
  }

  void real(std::string_view name, const WireField& f) noexcept {
    out_.key(name);
    out_.float64(std::bit_cast<double>(f.value));
  }

  void attributes(std::string_view name, Bytes b, std::uint32_t id) noexcept {
    out_.key(name);
    out_.begin_object();
    each(b, [&](const WireField& f) {
      if (f.number == id && f.type == 2) key_value(f.content, 0);
    });
    out_.end_object();
  }

  void key_value(Bytes b, int depth) noexcept {
    std::string_view key;
    Bytes value;
    each(b, [&](const WireField& f) {
      if (f.number == 1) key = text(f.content);
      if (f.number == 2) value = f.content;
    });
    out_.escaped_key(key);
    any_value(value, depth);
  }

  void any_value(Bytes b, int depth) noexcept {
    WireField last;
    each(b, [&](const WireField& f) { last = f; });
    switch (depth < max_value_depth ? last.number : 0) {
      case 1:
        (void)out_.string(text(last.content));
        return;
      case 2:
        return out_.boolean(last.value != 0);
      case 3:
        return out_.integer(static_cast<std::int64_t>(last.value));
      case 4:
        return out_.float64(std::bit_cast<double>(last.value));
      case 5:
        out_.begin_array();
        each(last.content, [&](const WireField& f) {
          if (f.number == 1) any_value(f.content, depth + 1);
        });
        return out_.end_array();
      case 6:
        out_.begin_object();
        each(last.content, [&](const WireField& f) {
          if (f.number == 1) key_value(f.content, depth + 1);
        });
        return out_.end_object();
      case 7:
        return out_.base64(last.content);
      default:
        return out_.null();
    }
  }

  JsonWriter& out_;
  bool broken_ = false;
};

}  // namespace

PayloadResult telemetry_payload(const PayloadOut& to, int compression_type, Bytes b) {
  if (compression_type < 0 || compression_type > static_cast<int>(Codec::zstd))
    return {.error = {.code = Code::unknownCodec,
                      .limit = Limit::payload,
                      .have = static_cast<std::uint64_t>(compression_type)}};
  const auto codec = static_cast<Codec>(compression_type);
  const RecordOptions& limits = to.shared.options.record_limits;
  const Decompressed open =
      decompress(codec, b, to.shared.payload_scratch, {.max_out = limits.max_batch, .max_ratio = limits.max_ratio});
  throw_if_no_memory(open.error);
  JsonWriter& out = to.json;
  out.begin_object();
  member(out, "codec", name_of(codec));
  MetricsWriter writer(out);
  writer.metrics_data(open.data);
  PayloadResult result{.any = true, .error = open.error};
  if (!result.error && writer.broken()) result.error = {.code = Code::corrupt, .limit = Limit::payload};
  if (result.error) {
    out.key("error");
    write_error(out, result.error);
  }
  out.end_object();
  return result;
}

}  // namespace kparse
