// SPDX-License-Identifier: MIT
// Headers of records that somebody failed to process, and sent to a topic of dead letters or of retries.
// Source: Spring for Apache Kafka, Spring Cloud Stream, SmallRye Reactive Messaging, Kafka Streams (KIP-1034),
// share groups (KIP-1191), Kafka Connect (KIP-298).
#pragma once

#include <string_view>

namespace kparse::lint {

[[nodiscard]] inline bool is_dead_letter_header(std::string_view name) noexcept {
  for (const std::string_view family :
       {"kafka_dlt-", "kafka_original-", "dead-letter-", "retry_topic-", "__streams.errors.", "__dlq.errors.",
        "x-original-topic", "x-original-partition", "x-original-offset", "x-original-timestamp"})
    if (name.starts_with(family)) return true;
  return false;
}

[[nodiscard]] inline bool is_stack_trace(std::string_view name) noexcept {
  return (is_dead_letter_header(name) || name.starts_with("x-exception-") || name.starts_with("kafka_exception-") ||
          name.starts_with("kafka_key-exception-") || name.starts_with("__connect.errors.")) &&
         (name.ends_with("stacktrace") || name.ends_with("stack-trace"));
}

}  // namespace kparse::lint
