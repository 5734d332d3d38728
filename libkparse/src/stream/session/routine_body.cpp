// SPDX-License-Identifier: MIT
#include "stream/session/routine_body.h"

#include <algorithm>
#include <new>
#include <type_traits>
#include <utility>

#include "protocol/decode/fixed_size.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/varint.h"
#include "protocol/schema/rows.h"
#include "stream/session/roles.h"

namespace kparse {
namespace {

using tables::field_rows;
using tables::message_rows;

namespace fetch_request = node::fetch_request;
namespace fetch_response = node::fetch_response;

/// The row after this one's subtree.
constexpr int row_after(int node) noexcept { return node + 1 + field_rows[node].below; }

constexpr bool has_member(int node, Role role) noexcept {
  for (int n = node + 1; n < row_after(node); n = row_after(n))
    if (role_by_mark(field_rows[n]) == role) return true;
  return false;
}

constexpr bool is_inline(const Field& f, int version) noexcept {
  return f.versions.has(version) && !f.tagged.has(version);
}

/// Bytes of the values of fixed size from this member on, up to the first that is none or the struct's end.
constexpr std::size_t fixed_from(int member, int end, int version) noexcept {
  std::size_t bytes = 0;
  for (; member < end; member = row_after(member)) {
    const Field& f = field_rows[member];
    if (!is_inline(f, version)) continue;
    if (f.array || fixed_size(f.type) == 0) break;
    bytes += fixed_size(f.type);
  }
  return bytes;
}

/// Reads one body; lives in registers. Everywhere false means: not routine. So it does for a type or Role that a later
/// version of the schema may bring.
class RoutineReader {
 public:
  RoutineReader(Bytes body, RoutineBody& out) noexcept : at_(body.data()), end_(at_ + body.size()), out_(out) {}

  template <int message, int version>
  [[gnu::flatten]] static bool read(Bytes body, RoutineBody& out) noexcept {
    out.transactional_id = {};
    out.count = out.broker_count = 0;
    if constexpr (message_rows[message].root == fetch_request::self) out.fetch = {};
    if constexpr (message_rows[message].root == fetch_response::self) {
      out.session_id = 0;
      out.has_aborted = false;
    }
    RoutineReader r(body, out);
    return r.structure<message, version, message_rows[message].root>() && r.at_ == r.end_;
  }

 private:
  /// Values of fixed size in a row are checked against the end together. `checked`: with the member before.
  template <int message, int version, int node, int member = node + 1, bool checked = false>
  bool structure() noexcept {
    if constexpr (member < row_after(node)) {
      constexpr std::size_t fixed = fixed_from(member, row_after(node), version);
      if (fixed > 0 && !checked && !has(fixed)) return false;
      if constexpr (is_inline(field_rows[member], version)) {
        if (!value<message, version, member>()) [[unlikely]]
          return false;
      }
      return structure<message, version, node, row_after(member), (fixed > 0)>();
    } else if constexpr (message_rows[message].flexible.has(version)) {
      if (at_ == end_) return false;
      const unsigned count = *at_++;
      if constexpr (message_rows[message].root == fetch_request::self) {  // followers identify themselves in tags
        if (count > 0) return tags<message, version, node>(count);
      }
      return count == 0;
    } else {
      return true;
    }
  }

  /// `count` tagged fields, whose tags and sizes take one byte each.
  template <int message, int version, int node, int member = node + 1, int tag_before = -1>
  bool tags(unsigned count) noexcept {
    if constexpr (member == row_after(node)) {
      return count == 0;
    } else if constexpr (constexpr Field f = field_rows[member];
                         f.versions.has(version) && f.tagged.has(version) && f.tag > tag_before) {
      if (count > 0 && has(2) && at_[0] == f.tag) {
        const std::size_t size = take(2)[1];
        if (size >= 0x80 || size > left() || size < fixed_size(f.type)) return false;
        const std::uint8_t* const value_end = at_ + size;
        if (!value<message, version, member>() || at_ != value_end) return false;
        --count;
      }
      return tags<message, version, node, row_after(member), f.tag>(count);
    } else {
      return tags<message, version, node, row_after(member), tag_before>(count);
    }
  }

  template <int message, int version, int node>
  bool value() noexcept {
    constexpr Field f = field_rows[node];
    constexpr Role role = role_of(message_rows[message], f);
    if constexpr (f.array || f.type == Type::string || f.type == Type::records) {
      constexpr bool compact = message_rows[message].flexible.has(version) && !f.fixed;
      constexpr bool nullable =
          f.nullable.has(version) && (role == Role::none || role == Role::records || role == Role::transactional_id);
      using Length = std::conditional_t<f.type == Type::string && !f.array, std::int16_t, std::int32_t>;
      if (!compact && !has(sizeof(Length))) return false;
      const std::int64_t n = compact ? compact_length() : load_be<Length>(take(sizeof(Length)).data());
      if (static_cast<std::uint64_t>(n) > left()) return nullable && n == -1;
      if constexpr (node == fetch_request::rack_id) out_.fetch.rack = text({at_, static_cast<std::size_t>(n)});
      if constexpr (!f.array) return counted<role>(take(n));
      if constexpr (f.array && f.type == Type::structure) return structs<message, version, node>(n);
      if constexpr (f.array && f.type == Type::int32 && role == Role::none) return skip(4 * n);
    }
    if constexpr (!f.array) {
      if constexpr (f.type == Type::int8 || f.type == Type::boolean) return integer<node, role, std::int8_t>();
      if constexpr (f.type == Type::int16) return integer<node, role, std::int16_t>();
      if constexpr (f.type == Type::int32) return integer<node, role, std::int32_t>();
      if constexpr (f.type == Type::int64) return integer<node, role, std::int64_t>();
      if constexpr (role == Role::topic_id) return topic_id();
      if constexpr (f.type == Type::uuid && role == Role::none) return skip(fixed_size(f.type));
      if constexpr (f.type == Type::structure) return structure<message, version, node>();
    }
    return false;
  }

  template <int message, int version, int node>
  bool structs(std::size_t n) noexcept {
    constexpr bool parts = has_member(node, Role::partition), brokers = has_member(node, Role::port);
    if (brokers && n > RoutineBody::max_brokers - out_.broker_count) return false;
    if (parts && (n == 0 || n > RoutineBody::max_parts - out_.count)) return false;
    if constexpr (node == fetch_response::responses::partitions::aborted_transactions::self) out_.has_aborted |= n > 0;
    for (; n > 0; --n) {
      if constexpr (node == fetch_request::topics::partitions::self) asked_ = &(out_.asked[out_.count] = {});
      if constexpr (node == fetch_response::responses::partitions::self) fetched_ = &(out_.fetched[out_.count] = {});
      if constexpr (parts) part_ = new (&out_.room[out_.count++]) PartitionData{.topic = topic_, .records = {}};
      if constexpr (brokers) broker_ = &out_.broker_room[out_.broker_count++];
      if (!structure<message, version, node>()) [[unlikely]]
        return false;
    }
    return true;
  }

  template <int node, class T>
  void keep_fetch_field(T v) noexcept {
    namespace asked = fetch_request::topics::partitions;
    namespace fetched = fetch_response::responses::partitions;
    if constexpr (node == fetch_request::replica_id) out_.fetch.replica_id = v;
    if constexpr (node == fetch_request::replica_state::replica_id) out_.fetch.replica_id = v;
    if constexpr (node == fetch_request::max_wait_ms) out_.fetch.max_wait_ms = v;
    if constexpr (node == fetch_request::min_bytes) out_.fetch.min_bytes = v;
    if constexpr (node == fetch_request::max_bytes) out_.fetch.max_bytes = v;
    if constexpr (node == fetch_request::isolation_level) out_.fetch.isolation = v;
    if constexpr (node == fetch_request::session_id) out_.fetch.session_id = v;
    if constexpr (node == fetch_request::session_epoch) out_.fetch.session_epoch = v;
    if constexpr (node == asked::fetch_offset) asked_->offset = v;
    if constexpr (node == asked::current_leader_epoch) asked_->leader_epoch = v;
    if constexpr (node == asked::partition_max_bytes) asked_->max_bytes = v;
    if constexpr (node == fetch_response::session_id) out_.session_id = v;
    if constexpr (node == fetched::high_watermark) fetched_->high_watermark = v;
    if constexpr (node == fetched::last_stable_offset) fetched_->last_stable_offset = v;
    if constexpr (node == fetched::log_start_offset) fetched_->log_start_offset = v;
    if constexpr (node == fetched::preferred_read_replica) fetched_->preferred_read_replica = v;
  }

  template <int node, Role role, class T>
  bool integer() noexcept {
    const T v = load_be<T>(take(sizeof(T)).data());
    keep_fetch_field<node>(v);
    if constexpr (role == Role::partition) {
      part_->partition = v;
    } else if constexpr (role == Role::produced_at) {
      part_->base_offset = v;
    } else if constexpr (role == Role::append_time) {
      part_->log_append_time = v;
    } else if constexpr (role == Role::broker_id) {
      return (broker_->id = v) >= 0;
    } else if constexpr (role == Role::port) {
      return (broker_->port = v) > 0;
    } else if constexpr (role == Role::acks) {
      out_.acks = v;
    } else {
      return role == Role::none || node == fetch_request::max_wait_ms || (v == 0 && (role == Role::error || role == Role::throttle));
    }
    return true;
  }

  template <Role role>
  bool counted(Bytes b) noexcept {
    if constexpr (role == Role::records) {
      part_->records = b;
      return true;
    }
    if (b.size() > max_name) [[unlikely]]
      return false;
    if constexpr (role == Role::topic) {
      topic_.name = text(b);
      return !b.empty();
    } else if constexpr (role == Role::transactional_id) {
      out_.transactional_id = text(b);
    } else if constexpr (role == Role::host) {
      broker_->host = text(b);
    } else if constexpr (role != Role::none) {
      return false;
    }
    return std::ranges::all_of(b, [](std::uint8_t c) { return c < 0x80; });
  }

  bool topic_id() noexcept {
    topic_.id = take(16).data();
    return (load_be<std::uint64_t>(topic_.id) | load_be<std::uint64_t>(topic_.id + 8)) != 0;
  }

  std::int64_t compact_length() noexcept {
    constexpr std::int64_t no_length = -2;
    std::uint32_t n = 0;
    const std::uint8_t* const next = read_uvarint(at_, end_, n);
    if (!next || (next - at_ > 1 && (next[-1] == 0 || next - at_ == max_varint_bytes))) return no_length;
    at_ = next;
    return std::int64_t{n} - 1;
  }

  [[nodiscard]] std::size_t left() const noexcept { return static_cast<std::size_t>(end_ - at_); }
  /// For a few bytes: the sum is where the next field begins, so it costs nothing.
  [[nodiscard]] bool has(std::size_t n) const noexcept {
    return __builtin_expect(reinterpret_cast<std::uintptr_t>(at_) + n <= reinterpret_cast<std::uintptr_t>(end_), 1);
  }
  bool skip(std::size_t n) noexcept {
    if (n > left()) return false;
    at_ += n;
    return true;
  }
  Bytes take(std::size_t n) noexcept { return {std::exchange(at_, at_ + n), n}; }

  const std::uint8_t* at_;
  const std::uint8_t* const end_;
  RoutineBody& out_;
  PartitionData* part_ = nullptr;
  RoutineBody::Asked* asked_ = nullptr;
  RoutineBody::Fetched* fetched_ = nullptr;
  BrokerSeen* broker_ = nullptr;
  TopicRef topic_;
};

template <int api_key, Kind kind>
[[gnu::always_inline]] inline bool read_routine(int version, Bytes body, RoutineBody& out) noexcept {
  constexpr auto is_it = [](const Message& m) { return m.api_key == api_key && m.kind == kind; };
  static constexpr int message = static_cast<int>(std::ranges::find_if(message_rows, is_it) - message_rows);
  static constexpr auto by_version = []<int... v>(std::integer_sequence<int, v...>) {
    return std::array{&RoutineReader::read<message, v>...};
  }
  (std::make_integer_sequence<int, message_rows[message].versions.hi + 1>{});
  return static_cast<std::size_t>(version) < by_version.size() && by_version[version](body, out);
}

}  // namespace

template <bool response>
bool RoutineBody::read_produce(int version, Bytes body) noexcept {
  constexpr Kind kind = response ? Kind::response : Kind::request;
  return read_routine<api_key::produce, kind>(version, body, *this);
}
template bool RoutineBody::read_produce<false>(int, Bytes) noexcept;
template bool RoutineBody::read_produce<true>(int, Bytes) noexcept;

bool RoutineBody::read(const Message& m, int version, Bytes body) noexcept {
  if (m.api_key == api_key::produce && m.kind == Kind::request)
    return read_routine<api_key::produce, Kind::request>(version, body, *this);
  if (m.api_key == api_key::produce && m.kind == Kind::response)
    return read_routine<api_key::produce, Kind::response>(version, body, *this);
  if (m.api_key == api_key::fetch && m.kind == Kind::request)
    return read_routine<api_key::fetch, Kind::request>(version, body, *this);
  if (m.api_key == api_key::fetch && m.kind == Kind::response)
    return read_routine<api_key::fetch, Kind::response>(version, body, *this);
  if (m.api_key == api_key::metadata && m.kind == Kind::response)
    return read_routine<api_key::metadata, Kind::response>(version, body, *this);
  return false;
}

}  // namespace kparse
