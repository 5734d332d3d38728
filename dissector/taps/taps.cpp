// SPDX-License-Identifier: GPL-2.0-or-later
#include "taps.h"

#include <algorithm>
#include <new>

#include "listeners.h"
#include "transcript.h"

namespace kparse::dissector {

int frame_tap = -1;
int object_tap = -1;
int follow_tap = -1;

namespace {

Body body_of(const Pdu& p, tvbuff_t* frame) {
  Body body;
  body.pdu = &p;
  body.version = p.version;
  body.message = frame ? p.message() : nullptr;
  if (!body.message) return body;
  const auto there = std::min<std::uint32_t>(p.bytes, tvb_captured_length(frame));
  if (there > p.body_at) {
    const auto length = static_cast<int>(there - p.body_at);
    body.bytes = {tvb_get_ptr(frame, static_cast<int>(p.body_at), length), static_cast<std::size_t>(length)};
  }
  return body;
}

}  // namespace

void tap_frame(const Pdu& pdu, Side sender, tvbuff_t* frame, packet_info* pinfo, const char* client_id) {
  if (!anybody_listens()) return;
  auto* tap = new (wmem_alloc(pinfo->pool, sizeof(FrameTap))) FrameTap{&pdu, body_of(pdu, frame), client_id, sender, frame};
  if (tap->body.message) note_wait(pdu, tap->body.bytes);
  for (const int id : {frame_tap, object_tap, follow_tap})
    if (have_tap_listener(id)) tap_queue_packet(id, pinfo, tap);
}

bool anybody_listens() noexcept {
  return have_tap_listener(frame_tap) || have_tap_listener(object_tap) || have_tap_listener(follow_tap);
}

void register_taps(int proto) {
  frame_tap = register_tap("kparse");
  follow_tap = register_tap("kparse_follow");
  register_statistics_tree();
  register_header_statistics();
  register_flow_graph(proto);
  register_response_time(proto);
  register_summary();
  register_transcript();
  register_export(proto);
  register_follow(proto);
  register_conversation_filters();
}

}  // namespace kparse::dissector
