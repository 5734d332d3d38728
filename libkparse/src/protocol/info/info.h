// SPDX-License-Identifier: MIT
// Says what a message is about in one short line, by the schema's `info` statements (libkparse/gen/info.h).
// dissector/lua/info.lua does the same, and tests/dissector/info_test.py compares the two.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/tree.h"
#include "protocol/decode/message_secrets.h"

namespace kparse {

/// A decoded body, and what is known from other messages. All members are views.
struct InfoSource {
  std::span<const TreeNode> rows;
  Bytes bytes;
  std::string_view (*topic_name)(const void* with, const std::uint8_t* id) noexcept = nullptr;
  const void* with = nullptr;
  std::string_view group{};  ///< Of a response's request.
  std::string_view protocol_type{};
  std::string_view mechanism{};
  /// Free text is shown without these, and without other credentials. With null, it is shown as it is.
  const std::optional<SecretWords>* secret_words = nullptr;
  bool has_error = false;
  bool omits_topics = false;
};

/// Appends each item after " · ". The text is valid UTF-8 without control characters. Throws std::bad_alloc.
void append_info(std::string& line, const Message& message, const InfoSource& source);

/// Appends one value as append_info() shows it, or nothing if it is null or stands for "none".
void append_info_value(std::string& line, const TreeNode& row, const InfoSource& source);

/// Appends up to `most` bytes of text from a capture, on one line. A control character becomes \t, \n, \r or its
/// picture, such as U+241B for ESC. Those of C1 and invalid UTF-8 become U+FFFD.
void append_info_text(std::string& line, std::string_view text, std::size_t most);

/// Appends "PLAIN, user alice", or as much of it as is known.
void append_login(std::string& line, std::string_view mechanism, Bytes token);

}  // namespace kparse
