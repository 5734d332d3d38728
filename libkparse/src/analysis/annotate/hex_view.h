// SPDX-License-Identifier: MIT
// Each field of a message beside its bytes: --annotate of decode, dump and proxy.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "analysis/annotate/hex_rows.h"
#include "analysis/annotate/record_view.h"
#include "kparse/json.h"
#include "protocol/decode/message_secrets.h"

namespace kparse::analysis {

struct ViewedMessage {
  enum class Header : std::uint8_t { none, request, response };

  std::optional<std::uint32_t> size = {};  ///< The size field, which may differ from the size of `bytes`.
  Bytes bytes = {};                        ///< After the size field.
  Header header = Header::none;
  int header_version = 0;
  const Message* message = nullptr;  ///< Null if the body's layout is unknown.
  int version = -1;
  std::string_view unknown_body = "not decoded";  ///< The label of such a body.
  bool cut = false;                               ///< Its end is missing.
  /// Says why, in place of the error that the missing end causes. Empty if that is the sender's mistake.
  std::string_view why_cut = {};
  bool damaged = false;  ///< It has a mistake, even if the body itself decodes.
  BodyContext context = {};
  /// The secrets of its request, which an error message may repeat. Without a value, they are unknown.
  std::optional<SecretWords> request_secrets = SecretWords();
};

/// Offsets count from the first byte that a call is given. Unless the options show secrets, a byte that may belong to
/// one is printed as "**". The functions throw only std::bad_alloc.
class HexView {
 public:
  /// `width` is the terminal's, or 0. `out` must outlive this object.
  HexView(Output& out, Painter paint, std::size_t width, const JsonOptions& options);
  HexView(const HexView&) = delete;
  HexView& operator=(const HexView&) = delete;

  void message(const ViewedMessage& message);
  /// `topic` is "" if it is unknown.
  void record_batches(Bytes bytes, std::string_view topic);
  void header_set(Bytes bytes);

 private:
  /// Writes the fields of a header, a body or a payload.
  class Fields;
  struct Place {
    std::size_t depth = 0;
    int nesting = 0;  ///< How many messages are around it, as with an Envelope.
  };

  void header_and_body(const ViewedMessage& message, Place place);
  [[nodiscard]] bool is_withheld(const ViewedMessage& message, Bytes body);

  HexRows rows_;
  JsonDump json_;
  RecordView records_;
  ProgramSet programs_{Interest::everything()};
};

}  // namespace kparse::analysis
