// SPDX-License-Identifier: MIT
// Grammars of headers that carry a trace.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kparse/records.h"

namespace kparse {

/// trace id, span id, and what may follow them; "" where it isn't there.
struct TraceParts {
  std::string_view trace, span, parent, flags;
};
/// {trace}-{span}[-{sampled}[-{parent}]] or a sampling decision alone. Source: openzipkin/b3-propagation.
[[nodiscard]] bool read_b3(std::string_view, TraceParts& out) noexcept;
/// 16 or 32 hex digits.
[[nodiscard]] bool is_b3_trace_id(std::string_view) noexcept;
/// {trace}:{span}:{parent}:{flags}, colons perhaps as %3A. Source: Jaeger's propagation format.
[[nodiscard]] bool read_uber(std::string_view, TraceParts& out) noexcept;
/// Sample, then trace, segment (base64), span number, service, instance, endpoint, address (base64). Source:
/// SkyWalking's cross process propagation headers, version 3.
[[nodiscard]] bool read_sw8(std::string_view, std::array<std::string_view, 8>& out) noexcept;
/// 29 bytes: version 0, then fields 0 (trace id), 1 (span id), 2 (flags). Source: Elastic APM's binary format.
[[nodiscard]] bool is_elastic(Bytes) noexcept;
[[nodiscard]] bool is_decimal(std::string_view) noexcept;

/// A 64-bit id has no high half.
struct TraceId {
  std::uint64_t high = 0, low = 0;

  /// 1 to 32 hex digits in either case.
  [[nodiscard]] static std::optional<TraceId> from_hex(std::string_view digits) noexcept;
  /// 64 bits, as Datadog writes them.
  [[nodiscard]] static std::optional<TraceId> from_decimal(std::string_view digits) noexcept;
  /// As in a traceparent.
  [[nodiscard]] std::array<char, 32> hex() const noexcept;
};
/// The low half is in x-datadog-trace-id, and the high half, if any, in the tag _dd.p.tid of x-datadog-tags.
[[nodiscard]] std::optional<TraceId> datadog_trace_id(const Record&) noexcept;

/// The position in header_conventions() of the widest pattern of a tracing system that fits the name, or -1.
[[nodiscard]] int trace_header(std::string_view name) noexcept;

struct TraceContext {
  bool any = false;  ///< A header should hold a trace id.
  bool valid = false;
  /// 32 hex digits in lower case, or SkyWalking's id as sent. W3C's header is preferred, and of one name the last.
  std::string id;
};
[[nodiscard]] TraceContext trace_context_of(const Record&);

/// Whether TraceContext::id is the trace that the user typed: in hex, in Datadog's decimal, or as X-Ray or traceparent
/// writes it. If either id has only 64 bits, the low halves are compared.
[[nodiscard]] bool is_trace(std::string_view typed, std::string_view id);

}  // namespace kparse
