// SPDX-License-Identifier: GPL-2.0-or-later
// A message body: decoded by the library in one go, and what it holds as a tree of items.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "compat.h"
#include "kparse/bytes.h"
#include "kparse/json.h"
#include "kparse/tree.h"
#include "pdu.h"
#include "protocol/info/info.h"
#include "record_set.h"

namespace kparse::dissector {

/// The errors and records of a body, for the Info column.
struct BodySummary {
  struct ErrorCount {
    std::int16_t code = 0;
    std::uint32_t count = 0;
    std::array<const char*, 2> places{};  ///< the first ones, in packet scope
    std::uint32_t place_count = 0;        ///< may exceed the array
    std::uint32_t last_struct = TreeNode::none;  ///< the row around the latest code
  };

  bool has_records = false;  ///< the message has a records field
  RecordCount records{};
  std::array<ErrorCount, 2> errors{};  ///< the first codes that aren't 0
  std::uint32_t other_errors = 0;
  bool has_placed_error = false;  ///< an error belongs to a topic or a partition
};

/// A decoded body: valid until the next decode_body() with the same `depth`. Nothing in it needs a destructor to run.
struct Body {
  const Message* message = nullptr;
  int version = -1;
  Bytes bytes;
  const Tree* tree = nullptr;
  Error error;  ///< where reading stopped
  const Pdu* pdu = nullptr;
  int depth = 0;
  BodyContext context{};
  bool may_hide = false;  ///< It may hold a secret, and secrets are not shown.
  bool withheld = false;  ///< It is malformed too, so that any field may have the secret.
};

/// Messages inside messages (Envelope, group protocols) are depth 1, 2, ...
inline constexpr int max_depth = 4;

/// Whether bytes of this message that were not decoded must be redacted. `start` are its first bytes.
[[nodiscard]] bool hides_undecoded(const Pdu&, Bytes start) noexcept;

/// Calls nothing of Wireshark's.
[[nodiscard]] Body decode_body(const Message&, int version, Bytes, const Pdu&, int depth);

[[nodiscard]] BodySummary summarise(const Body&, packet_info*);

/// It has no rows if the body is withheld.
[[nodiscard]] InfoSource info_source(const Body&) noexcept;

/// Calls `f(with, code, node)` for each error code field that isn't 0, `g(with, topic)` for each topic (packet scope).
using ErrorVisitor = void (*)(void* with, std::int16_t code);
using TopicVisitor = void (*)(void* with, const char* topic);
void visit(const Body&, packet_info*, void* with, ErrorVisitor, TopicVisitor);

/// `tvb` holds the body from `at` on. Adds expert items for what is wrong.
void add_body(const Body&, tvbuff_t*, int at, packet_info*, proto_tree*, proto_item* top);

struct HeaderBytes {
  bool request;
  int version;
  Bytes bytes;
};
/// The tagged fields of a request or response header that starts at `at`. Its other fields are added hidden, under
/// their names in the schema.
void add_header_tags(const HeaderBytes&, const Pdu&, int depth, tvbuff_t*, int at, packet_info*, proto_tree*);

/// A body is wanted: a tree is being built that shows it or that a filter looks into, or somebody wants expert items
/// (then without a tree, too).
[[nodiscard]] bool wants_body(proto_tree*);
/// This message's body is.
[[nodiscard]] bool wants_body(proto_tree*, const Message&);

}  // namespace kparse::dissector
