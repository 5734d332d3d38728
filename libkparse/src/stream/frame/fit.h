// SPDX-License-Identifier: MIT
// Strict checks: are these bytes the body of that message?
#pragma once

#include <cstddef>
#include <cstdint>

#include "stream/frame/head.h"
#include "kparse/bytes.h"
#include "kparse/schema.h"

namespace kparse::frame {

enum class Fit : std::uint8_t {
  bad,
  so_far,   ///< what is there is well-formed, the rest isn't there
  surplus,  ///< well-formed, but with a few bytes more, or odd values: known clients and brokers do that
  exact,
};

/// `body`: of `total` bytes, perhaps only the first ones. Cost: one walk. The version must be one of the message's.
/// Of a part, nothing odd fits but a response's error code. `sound`: with so_far, the bytes that were found to be
/// well-formed, 0 where a count of elements hides that or the error code is odd.
[[nodiscard]] Fit fit(const Message&, int version, Bytes body, std::size_t total, std::size_t* sound = nullptr);

/// A response's bytes after the correlation id, as answer to that request. An ApiVersions answer may have layout 0:
/// `layout` says which fitted.
[[nodiscard]] Fit fit_response(const Api&, int request_version, Bytes after_id, std::size_t total, int& layout,
                               std::size_t* sound = nullptr);

/// The version in which a response to that request is read: 0 for an ApiVersions refusal that does not fit the request's.
[[nodiscard]] std::int16_t response_layout(const Api& api, int request_version, Bytes after_id, std::size_t total);

/// Could these be an answer of any API in any version? Some 500 walks, most of which end at once.
[[nodiscard]] bool fits_some_response(Bytes after_id);

/// The whole request: header and body. An ApiVersions request newer than the tables fits by its header, and by its
/// first two fields, which are the same since version 3. If the client id has control characters, all else must fit exactly.
[[nodiscard]] Fit fit_request(const RequestHead&, Bytes data, std::uint32_t size);

/// Whether the client id leaves it to the body to prove the request: at least half of it is printable, or the body is
/// that of a Produce request, which has enough structure of its own. An id that is cut must not be long.
[[nodiscard]] bool has_credible_client_id(const RequestHead&) noexcept;

inline constexpr std::uint32_t largest_request = 104'857'600;  ///< socket.request.max.bytes
inline constexpr std::size_t sound_enough = 4096;  ///< well-formed bytes by which a frame that isn't whole is believed

}  // namespace kparse::frame
