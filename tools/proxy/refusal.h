// SPDX-License-Identifier: MIT
// The response to a request that the proxy refuses in the broker's place.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/decode.h"
#include "proxy/fields.h"

namespace kparse::proxy {

/// A whole frame with its size. It repeats the topics, partitions, groups or other items that the request names, each
/// with the error. `header.known` must be true, and `request` is the decoded body.
[[nodiscard]] std::vector<std::uint8_t> build_refusal(const RequestHeader& header, const Body& request,
                                                      std::int16_t error_code);

/// Clients ignore a Metadata response without brokers. So the broker gets this request, which names no topic, in
/// place of a refused one.
[[nodiscard]] std::vector<std::uint8_t> build_broker_list_request(const RequestHeader& refused);
/// Copies the brokers, the cluster id and the controller from the response to that request into the refusal. Both are
/// whole frames. Nothing changes if `response` cannot be decoded.
void add_broker_list(std::vector<std::uint8_t>& refusal, int version, Bytes response, Body& scratch);

}  // namespace kparse::proxy
