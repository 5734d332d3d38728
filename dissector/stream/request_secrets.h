// SPDX-License-Identifier: GPL-2.0-or-later
// The secrets of a request, which an error message of its response may repeat.
#pragma once

#include <string_view>

#include "pdu.h"
#include "protocol/decode/message_secrets.h"

namespace kparse::dissector {

/// For the first pass. The result lasts as long as the capture is open, and is null if the request has no secrets.
[[nodiscard]] const std::optional<SecretWords>* keep_secret_words(const Request& request);

/// Whether the message is a response to a request that had secrets or may have had some, and they are not shown.
[[nodiscard]] bool may_repeat_secrets(const Pdu& message) noexcept;
/// What to pass to without_secrets() for the message's text.
[[nodiscard]] const std::optional<SecretWords>& secret_words_for(const Pdu& message) noexcept;
/// The value of a string field as it may be shown. Valid until the next call.
[[nodiscard]] std::string_view shown_text(const Pdu& message, const Field& f, std::string_view value);

/// Whether the message has records, free text or a group member's data, in which a credential has no fixed place.
[[nodiscard]] bool has_free_content(const Message& message) noexcept;

}  // namespace kparse::dissector
