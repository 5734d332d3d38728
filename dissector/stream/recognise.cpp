// SPDX-License-Identifier: GPL-2.0-or-later
#include "recognise.h"

#include <algorithm>
#include <new>

#include "protocol/decode/cut_records.h"
#include "protocol/decode/read_fields.h"
#include "stream/frame/fit.h"
#include "stream/frame/guess.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "stream/frame/detect.h"
#include "no_memory.h"
#include "base/wire/batch_header.h"

namespace kparse::dissector {

namespace {

/// Client ids may be anything; those of real programs are printable and short.
bool is_usual_client_id(std::string_view s) noexcept { return s.size() <= 255 && frame::printable(s); }

ProgramSet& record_programs() {
  static auto* programs = new ProgramSet(interest_in_records());
  return *programs;
}

bool begins_records(Bytes b) noexcept {
  const std::size_t size = possible_batch_size(b);
  return size > 0 && (b[batch_format::magic.at] == 2 ? has_batch_header(b) : key_and_value_fill_message(b, size));
}

/// `data` follows the size field, and may be only the start of `size` bytes.
Recognised judge_request(Bytes data, std::uint32_t size) {
  const frame::RequestHead h = frame::read_request_head(data, size);
  if (h.state != frame::RequestHead::State::whole || !h.known) return Recognised::nothing;
  const Bytes body = data.subspan(h.length);
  const Layout layout = layout_for(*h.api->request, draft_body_version(*h.api->request, h.version, body), body);
  bool has_records = false;
  const Error error = read_fields(record_programs().require(layout), body,
                                  [&](const FieldValue& value) { has_records |= begins_records(value.bytes); });
  throw_if_no_memory(error);
  // The records may be in the next segment.
  if (const CutRecords cut = cut_records(body, error, size - data.size()))
    has_records |= cut.bytes.empty() ? h.version >= 3 && cut.size >= batch_format::header_size : begins_records(cut.bytes);
  const frame::Fit fit = frame::fit_request(h, data, size);
  const bool is_whole = data.size() == size, is_usual = is_usual_client_id(h.client_id);
  // A Produce response can look like a Produce request, client id and all.
  const bool is_named = h.key != api_key::produce && h.client_id.size() > 1 && (is_usual || is_whole);
  if (fit != frame::Fit::bad && (has_records || is_named)) return Recognised::request;
  // A run of zeros, as in ZooKeeper's first message, is a Produce request without a client id and without records.
  const bool is_sound = fit != frame::Fit::bad && (h.key != api_key::produce || !h.client_id.empty());
  const bool is_likely = is_usual && (h.client_id.empty() ? is_whole && is_sound : is_whole ? !error : is_sound);
  return is_likely ? Recognised::likely_request : Recognised::nothing;
}

/// It must be a Produce request with records, or else end with the segment and have more than a client id.
bool is_request_without_size(Bytes b) {
  constexpr std::size_t id_at = 10, least = 4;
  const auto size = static_cast<std::uint32_t>(b.size());
  if (load_be<std::int16_t>(b.data()) == api_key::produce)
    return judge_request(b, size) == Recognised::request || judge_request(b, frame::largest_request) == Recognised::request;
  const std::size_t id_size = load_be<std::uint16_t>(&b[id_at - 2]);
  return id_size >= least && size >= id_at + id_size + least &&
         frame::fit_request(frame::read_request_head(b, size), b, size) == frame::Fit::exact;
}

}  // namespace

bool is_first_request(Bytes b) noexcept {
  const frame::RequestHead h = frame::read_request_head(b.subspan(std::min<std::size_t>(b.size(), 4)), UINT32_MAX);
  // The first responses pass for old Produce requests.
  if (!h.known || (h.key == api_key::produce && h.version < 3)) return false;
  return h.key == api_key::api_versions || h.correlation_id == 0 || h.correlation_id == 1;
}

Recognised recognise(Bytes b) noexcept try {
  if (const ProxyHeader proxy = read_proxy_header(b); proxy.state == ProxyHeader::State::whole)
    b = b.subspan(proxy.length);
  constexpr std::size_t smallest_request = 14;
  if (b.size() < smallest_request || b[0] > 0x10) return Recognised::nothing;
  if (frame::begins_fetch_response(b)) return Recognised::response;
  const auto size = load_be<std::uint32_t>(b.data());
  if (size <= frame::largest_request) {
    const Recognised found = judge_request(b.subspan(4, std::min<std::size_t>(size, b.size() - 4)), size);
    if (found != Recognised::nothing) return found;
  }
  return is_request_without_size(b) ? Recognised::request : Recognised::nothing;
} catch (const std::bad_alloc&) {
  note_no_memory();
  return Recognised::nothing;
}

void call_from_now_on(void* data, dissector_handle_t handle) {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  if (data) *static_cast<tlsinfo*>(data)->app_handle = handle;
#else
  if (data) *static_cast<dissector_handle_t*>(data) = handle;
#endif
}

}  // namespace kparse::dissector
