// SPDX-License-Identifier: MIT
// Finds the messages in bytes whose layout the user did not fully state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/annotate/hex_view.h"
#include "base/support/ascii.h"
#include "checks/diagnose/diagnoser.h"
#include "kparse/bytes.h"
#include "kparse/schema.h"

namespace kparse::cli {

/// What the options say. A name is either a message or an API.
struct MessageHints {
  const Message* message = nullptr;
  const Api* api = nullptr;
  int version = -1;
  bool header = false;
  bool size_prefix = false;
  bool drafts = false;       ///< A KIP-82 draft profile is selected.
  bool abbreviated = false;  ///< The text ends in "...".
};

struct FoundMessage {
  const Message* message = nullptr;  ///< Null if it could not be identified.
  int version = -1;
  bool header = false;
  std::optional<std::uint32_t> size = {};  ///< The size prefix, which may differ from the size of `bytes`.
  Bytes bytes = {};                        ///< After the size prefix.
  std::string doubt = {};                  ///< Another reading that fits as well, or why it is unidentified.
  bool followed = false;                   ///< More bytes come after it.
  bool abbreviated = false;  ///< The text ends in "..." within this message, which is no mistake of its sender.

  [[nodiscard]] bool is_cut() const noexcept { return abbreviated || missing() > 0; }
  [[nodiscard]] std::size_t missing() const noexcept { return size && *size > bytes.size() ? *size - bytes.size() : 0; }
  /// The bytes with their size prefix, and what is known of them.
  [[nodiscard]] diagnose::MessageBytes for_diagnosis() const noexcept;
  [[nodiscard]] analysis::ViewedMessage for_view() const;
};

enum class Fit : std::uint8_t {
  none,
  stated,  ///< Only the options speak for it, or the fields before a cut.
  likely,  ///< Its size prefix or header fit, but it does not decode to its end.
  exact,
};

struct Interpretation {
  std::vector<FoundMessage> messages;
  Fit fit = Fit::none;
  std::string doubt = {};        ///< Another layout that fits as well, or the request that contradicts the hints.
  std::string why_unknown = {};  ///< Without a fit: what is wrong with the first frame, if that can be said.
  int evidence = 0;              ///< Ranks the readings that are Fit::stated.
};

/// The views in the result point into `chunks`, or into `joined`, which this fills. Each chunk is first tried as whole
/// messages, and then all of them as one stream.
[[nodiscard]] Interpretation find_messages(const std::vector<std::string>& chunks, const MessageHints& hints,
                                           std::string& joined);

/// For bytes in which no message was found: one request without a `message`, if a mistake in its size or header
/// explains them.
[[nodiscard]] std::optional<FoundMessage> with_broken_header(Bytes bytes, const MessageHints& hints);

/// Replaces each chunk that is a whole TCP packet by its payload, and drops empty and retransmitted ones. Returns the
/// number of connections that the packets belong to.
std::size_t strip_packet_headers(std::vector<std::string>& chunks);

}  // namespace kparse::cli
