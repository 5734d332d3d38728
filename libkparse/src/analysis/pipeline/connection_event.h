// SPDX-License-Identifier: MIT
// What a TcpConnection yields, and how to copy it so that it outlives the packet.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "analysis/pipeline/delayed_info.h"
#include "kparse/connection.h"
#include "kparse/transport_events.h"

namespace kparse::analysis {

// These have the arguments of ConnectionHandler's functions.
struct OtherProtocol {
  Side from;
  std::string_view what;
  Stamp at;
};
struct Unanswered {
  std::uint64_t serial;
};
struct Resync {
  Side from;
  std::uint64_t skipped;
  Stamp at;
};
/// The last event of a connection.
struct Closed {
  Stamp at;
  bool capture_end;
};

using ConnectionEvent = std::variant<Request, Response, SaslToken, Gap, OtherProtocol, NotAFrame, Unanswered, Resync,
                                     SegmentSeen, TlsRecordSeen, CommentSeen, Closed, DelayedInfo::Change>;

/// Appends the bytes that an event's views refer to, and points the views at the copy.
class EventCopier {
 public:
  /// `bytes` must have room for room_for() more, so that it does not move.
  /// `frame_stays`: the bytes of the event's frame remain valid, and are not copied.
  EventCopier(std::vector<std::uint8_t>& bytes, bool frame_stays) : bytes_(bytes), frame_stays_(frame_stays) {}

  /// At least 1, so that no view gets a null pointer, which some readers take for "no value".
  template <class E>
  [[nodiscard]] static std::size_t room_for(const E& event, bool frame_stays) noexcept {
    std::size_t size = 1;
    if constexpr (requires { event.frame; }) size += frame_stays ? 0 : event.frame.data.size();
    if constexpr (std::is_same_v<E, Request>) size += event.client_id.size();
    if constexpr (std::is_same_v<E, SaslToken>) size += event.mechanism.size();
    if constexpr (std::is_same_v<E, NotAFrame>) size += event.bytes.size();
    if constexpr (std::is_same_v<E, OtherProtocol>) size += event.what.size();
    if constexpr (std::is_same_v<E, CommentSeen>) size += event.text.size();
    return size;
  }

  void operator()(Request& request) {
    copy_frame(request.frame);
    request.client_id = copy_text(request.client_id);
    request.body = in_copy(request.body);
  }
  void operator()(Response& response) {
    copy_frame(response.frame);
    response.body = in_copy(response.body);
  }
  void operator()(SaslToken& token) {
    copy_frame(token.frame);
    token.mechanism = copy_text(token.mechanism);
  }
  void operator()(NotAFrame& event) { event.bytes = append(event.bytes); }
  void operator()(OtherProtocol& event) { event.what = copy_text(event.what); }
  void operator()(CommentSeen& event) { event.text = copy_text(event.text); }
  void operator()(const auto& /*event*/) {}

 private:
  Bytes append(Bytes data) {
    bytes_.insert(bytes_.end(), data.begin(), data.end());
    return Bytes(bytes_).last(data.size());
  }
  void copy_frame(Frame& frame) {
    original_ = frame.data;
    frame.data = copy_ = frame_stays_ ? original_ : append(original_);
  }
  std::string_view copy_text(std::string_view value) {
    const Bytes data(reinterpret_cast<const std::uint8_t*>(value.data()), value.size());
    const Bytes in_frame = in_copy(data);
    return kparse::text(in_frame.size() == data.size() ? in_frame : append(data));
  }
  /// The same part of the frame's copy; empty if it is no part of the original.
  [[nodiscard]] Bytes in_copy(Bytes part) const {
    const std::less<> before;
    if (part.data() == nullptr || before(part.data(), original_.data()) ||
        before(original_.data() + original_.size(), part.data() + part.size()))
      return {};
    return copy_.subspan(static_cast<std::size_t>(part.data() - original_.data()), part.size());
  }

  std::vector<std::uint8_t>& bytes_;
  const bool frame_stays_;
  Bytes original_, copy_;
};

}  // namespace kparse::analysis
