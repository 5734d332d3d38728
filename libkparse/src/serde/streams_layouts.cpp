// SPDX-License-Identifier: MIT
// Sources: WindowKeySchema, SessionKeySchema, ChangedSerializer, BufferValue, TimestampedKeyAndJoinSideSerializer,
// CombinedKeySchema, SubscriptionWrapperSerde and SubscriptionResponseWrapperSerde of Kafka 4.3.
#include "serde/streams_layouts.h"

#include <algorithm>
#include <optional>

#include "base/support/ascii.h"
#include "kparse/varint.h"

namespace kparse::serde {
namespace {

using Layouts = std::vector<StreamsLayout>;

/// Past the end, it gives nothing and is no longer `ok`.
struct LayoutReader {
  Bytes rest;
  bool ok = true;

  Bytes take(std::int64_t size) noexcept {
    ok = ok && size >= 0 && size <= std::ssize(rest);
    if (!ok) return {};
    const Bytes taken = rest.first(static_cast<std::size_t>(size));
    rest = rest.subspan(taken.size());
    return taken;
  }
  std::int32_t int32() noexcept {
    const Bytes bytes = take(4);
    return ok ? load_be<std::int32_t>(bytes.data()) : 0;
  }
  /// Sizes of -1 and -2 stand for no bytes.
  Bytes sized() noexcept {
    const std::int32_t size = int32();
    return size == -1 || size == -2 ? Bytes() : take(size);
  }
};

/// Milliseconds of the years 2001 to 2100. A window may be far older than its record.
bool is_window_time(const std::uint8_t* bytes) {
  const auto ms = load_be<std::int64_t>(bytes);
  return ms >= 1'000'000'000'000 && ms < 4'102'444'800'000;
}
std::string time_at(const std::uint8_t* bytes) { return std::to_string(load_be<std::int64_t>(bytes)); }

/// A window's start, then perhaps a sequence number; or a session's end and start.
void add_windows(Bytes key, Layouts& all) {
  for (const std::size_t size : {16U, 12U, 8U}) {
    if (key.size() < size || !is_window_time(key.last(size).data())) continue;
    const std::uint8_t* const times = key.last(size).data();
    const std::string window = size == 16 && is_window_time(times + 8)
                                   ? "session of Kafka Streams from " + time_at(times + 8) + " to " + time_at(times)
                                   : "window of Kafka Streams at " + time_at(times);
    all.push_back({key.first(key.size() - size), "ends in the " + window + " ms, which is left out", false});
  }
}

/// The last byte says whether it has the old value, the new one or both. 3 is added unless it is the latest.
void add_changes(Bytes value, Layouts& all) {
  if (value.empty() || value.back() > 5) return;
  const int kind = value.back() % 3;
  const Bytes data = value.first(value.size() - 1);
  const auto add = [&all](Bytes inner, const char* what) {
    all.push_back({inner, std::string("is a change of a Kafka Streams table: ") + what, false});
  };
  if (kind < 2) return add(data, kind == 0 ? "the old value" : "the new value");
  const char* const both = "the new value, without the old one that follows it";
  std::int32_t size = 0;
  if (const std::uint8_t* const at = read_varint(data.data(), data.data() + data.size(), size)) {
    LayoutReader in{{at, data.data() + data.size()}};
    if (const Bytes inner = in.take(size); in.ok) add(inner, both);
  }
}

/// The record's time, offset, topic, partition and headers; the prior, old and new values; and the buffer's time.
std::optional<StreamsLayout> suppressed(Bytes value) {
  LayoutReader in{value};
  in.take(16);
  const bool has_topic = !in.sized().empty();
  in.take(4);
  for (std::int32_t headers = in.int32(); in.ok && headers > 0; --headers) {
    in.sized();
    in.sized();
  }
  in.sized();
  in.sized();
  const Bytes inner = in.sized();
  if (!in.ok || !has_topic || in.rest.size() != 8) return std::nullopt;
  return StreamsLayout{inner, "is buffered by suppress() of Kafka Streams, whose part is left out", true};
}

std::optional<StreamsLayout> join_key(StreamsTopic topic, Bytes key) {
  if (topic == StreamsTopic::outer_join_store && key.size() > 8 && key[8] <= 1)
    return StreamsLayout{key.subspan(9),
                         "begins with the time " + time_at(key.data()) +
                             " ms and the side of a join of Kafka Streams, which are left out",
                         true};
  LayoutReader in{key};
  const Bytes foreign_key = in.sized();
  if (topic != StreamsTopic::subscription_store || !in.ok) return std::nullopt;
  return StreamsLayout{foreign_key, "is the foreign key of a join of Kafka Streams; the primary key is left out", true};
}

std::optional<StreamsLayout> join_value(StreamsTopic topic, Bytes value) {
  constexpr std::int64_t hash_size = 16;
  if (value.empty()) return std::nullopt;
  LayoutReader in{value.subspan(1)};
  if (topic == StreamsTopic::outer_join_store) {
    // A list, of which each entry has its size and the side of the join.
    const bool single = in.int32() == 1;
    const Bytes entry = in.sized();
    return StreamsLayout{single && in.rest.empty() && !entry.empty() ? entry.subspan(1) : Bytes(),
                         "waits in a join of Kafka Streams; its side is left out", true};
  }
  // A version, whose highest bit says that no hash follows.
  const int version = value[0] & 0x7f;
  if (topic != StreamsTopic::subscription_responses) in.take(1);
  in.take(value[0] >= 0x80 ? 0 : hash_size);
  if (topic == StreamsTopic::subscription_responses)
    return StreamsLayout{in.ok && !in.rest.empty() ? in.rest : Bytes(),
                         "is the response of a foreign-key join of Kafka Streams; its hash is left out", true};
  return StreamsLayout{in.take(std::ssize(in.rest) - (version > 0 ? 4 : 0)),
                       "is a subscription of a foreign-key join of Kafka Streams; only its primary key is shown", true};
}

}  // namespace

StreamsTopic streams_topic(std::string_view name) {
  if (name.empty()) return StreamsTopic::unnamed;
  if (name.ends_with("-repartition")) return StreamsTopic::repartition;
  const bool changelog = name.ends_with("-changelog");
  if (!changelog && !name.ends_with("-topic")) return StreamsTopic::no;
  std::string lower(name);
  std::ranges::transform(lower, lower.begin(), to_lower);
  const auto has = [&lower](const char* part) { return lower.find(part) != std::string::npos; };
  if (!changelog) {
    if (has("-subscription-registration-")) return StreamsTopic::subscriptions;
    return has("-subscription-response-") ? StreamsTopic::subscription_responses : StreamsTopic::no;
  }
  if (has("-kstream-outershared-") || has("-shared-join-store-")) return StreamsTopic::outer_join_store;
  if (has("-fk-join-subscription-state-store-") || lower.ends_with("-subscription-store-changelog"))
    return StreamsTopic::subscription_store;
  return StreamsTopic::changelog;
}

std::vector<StreamsLayout> streams_layouts(StreamsTopic topic, RecordPart part, Bytes bytes) {
  std::optional<StreamsLayout> certain;
  if (topic >= StreamsTopic::outer_join_store) {
    certain = part == RecordPart::key ? join_key(topic, bytes) : join_value(topic, bytes);
  } else if (part == RecordPart::value && (topic == StreamsTopic::changelog || topic == StreamsTopic::unnamed)) {
    certain = suppressed(bytes);
  }
  if (certain) return {std::move(*certain)};
  Layouts all;
  // Applications also write windowed keys to their own topics.
  if (part == RecordPart::key) add_windows(bytes, all);
  if (part == RecordPart::value && (topic == StreamsTopic::repartition || topic == StreamsTopic::unnamed))
    add_changes(bytes, all);
  return all;
}

}  // namespace kparse::serde
