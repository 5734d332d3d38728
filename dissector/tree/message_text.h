// SPDX-License-Identifier: GPL-2.0-or-later
// One-line descriptions of a message, for the Info column, the tree and the flow graph. All are in packet scope.
#pragma once

#include "body.h"

namespace kparse::dissector {

/// "Fetch", or "API 1234".
[[nodiscard]] const char* api_name(const Pdu&, packet_info*);
/// "Produce v9 Request".
[[nodiscard]] const char* title_of(const Pdu&, packet_info*);
/// "Produce v9 Response (id 5, 1.20 ms)".
[[nodiscard]] const char* title_with_id(const Pdu&, packet_info*);
/// " · orders [0-2] · 12 records", " · NOT_LEADER_OR_FOLLOWER (orders-1)", or "" if there is nothing to say.
[[nodiscard]] const char* summary_of(const Body&, packet_info*);
[[nodiscard]] const char* summary_of(std::span<const RecordSet> sets, packet_info* pinfo);
/// The same for a SASL token that is not inside a request.
[[nodiscard]] const char* summary_of_token(const Pdu&, Bytes token, packet_info*);

}  // namespace kparse::dissector
