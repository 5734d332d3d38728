// SPDX-License-Identifier: MIT
#include "model/core/failure.h"

#include <charconv>

#include "model/error_code.h"

namespace kparse::model {

bool is_producer_error(std::int64_t code) noexcept {
  return code == error_code::invalid_producer_epoch || code == error_code::producer_fenced ||
         code == error_code::invalid_txn_state || code == error_code::invalid_producer_id_mapping ||
         code == error_code::unknown_producer_id || code == error_code::transaction_abortable;
}

std::string Failure::encode() const {
  std::string text;
  for (const std::int64_t value : values_) {
    if (value != absent) text += std::to_string(value);
    text += ',';
  }
  return text;
}

Failure Failure::decode(std::string_view text) noexcept {
  Failure failure;
  for (std::int64_t& value : failure.values_) {
    const std::size_t comma = text.find(',');
    if (comma == std::string_view::npos) break;
    (void)std::from_chars(text.data(), text.data() + comma, value);  // Without a number, it stays absent.
    text.remove_prefix(comma + 1);
  }
  return failure;
}

}  // namespace kparse::model
