// SPDX-License-Identifier: MIT
// Hides the credentials that appear only when a binary key or value has been decoded by its schema.
#pragma once

#include <string>

#include "kparse/value_decoder.h"
#include "protocol/schema/credentials.h"

namespace kparse {

class MaskedDecoder final : public ValueDecoder {
 public:
  /// Returns the decoder for a printer: this one, which then calls `decoder`, or `decoder` itself. It may be null.
  [[nodiscard]] ValueDecoder* around(ValueDecoder* decoder, bool show_secrets) noexcept {
    decoder_ = decoder;
    return decoder == nullptr || show_secrets ? decoder : this;
  }

  [[nodiscard]] DecodedValue decode(std::string_view topic, const Record& record, RecordPart part) override {
    DecodedValue value = decoder_->decode(topic, record, part);
    Copies& copies = part == RecordPart::key ? key_ : value_;
    value.json = masked(value.json, copies.json);
    value.readable = masked(value.readable, copies.readable);
    return value;
  }

 private:
  struct Copies {
    std::string json, readable;
  };

  /// The result is still JSON, because these forms neither leave a string nor split an escape.
  static std::string_view masked(std::string_view json, std::string& copy) {
    if (!holds_credential(json, Forms::certain)) return json;
    copy.assign(json);
    find_credentials(json, Forms::certain,
                     [&copy](std::size_t at, std::size_t size) { copy.replace(at, size, size, '*'); });
    return copy;
  }

  ValueDecoder* decoder_ = nullptr;
  Copies key_, value_;
};

}  // namespace kparse
