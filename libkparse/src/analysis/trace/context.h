// SPDX-License-Identifier: MIT
// Trace ids that records carry in headers.
#pragma once

#include <string>

#include "kparse/records.h"

namespace kparse::analysis::trace {

struct Context {
  bool any = false;  ///< there is a header that should hold one
  bool valid = false;
  /// 32 hex digits in lower case, or SkyWalking's id as sent. W3C's header comes first, and of one name the last.
  std::string id;
};

/// W3C traceparent (and Elastic's), B3 in one header or several, Jaeger, Datadog, X-Ray, SkyWalking 8.
[[nodiscard]] Context context_of(const Record&);

/// Whether Context::id is the trace that the user typed: in hex, in Datadog's decimal, or as X-Ray or traceparent
/// writes it. If either id has only 64 bits, the low halves are compared.
[[nodiscard]] bool is_trace(std::string_view typed, std::string_view id);

}  // namespace kparse::analysis::trace
