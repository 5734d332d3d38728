// SPDX-License-Identifier: GPL-2.0-or-later
#include "request_secrets.h"

#include <algorithm>
#include <bitset>
#include <string>
#include <utility>

#include "open_capture.h"
#include "preferences.h"
#include "protocol/schema/secrets.h"

namespace kparse::dissector {
namespace {

bool request_may_hold_secrets(const Api& api) noexcept {
  constexpr std::size_t keys = 256;
  static const std::bitset<keys> by_key = [] {
    std::bitset<keys> found;
    for (const Api& one : apis())
      if (one.request && may_hold_secrets(*one.request)) found[static_cast<std::size_t>(one.key) % keys] = true;
    return found;
  }();
  return api.request && by_key[static_cast<std::size_t>(api.key) % keys];
}

}  // namespace

const std::optional<SecretWords>* keep_secret_words(const Request& request) {
  if (!request.api || !request_may_hold_secrets(*request.api)) return nullptr;
  static ProgramSet& every_field = *new ProgramSet(Interest::everything());
  std::optional<SecretWords> words;
  if (request.known && request.header_whole && request.frame.whole())
    words = secret_words_of(every_field, *request.api->request, request.version, request.body);
  if (words && words->empty()) return nullptr;
  return &*capture()->secret_words.insert(std::move(words)).first;
}

bool may_repeat_secrets(const Pdu& message) noexcept {
  const bool has_request = message.kind == Pdu::Kind::response && message.exchange;
  return has_request && message.exchange->secret_words && !preferences.show_secrets;
}

const std::optional<SecretWords>& secret_words_for(const Pdu& message) noexcept {
  static const std::optional<SecretWords> none(std::in_place);
  return may_repeat_secrets(message) ? *message.exchange->secret_words : none;
}

std::string_view shown_text(const Pdu& message, const Field& f, std::string_view value) {
  if (value.empty() || preferences.show_secrets || !is_free_text(f)) return value;
  static std::string& shown = *new std::string;  // Wireshark's errors skip destructors.
  shown = without_secrets(value, secret_words_for(message));
  return shown;
}

bool has_free_content(const Message& message) noexcept {
  return std::ranges::any_of(
      kparse::fields().subspan(message.root, field(message.root).below + 1U), [](const Field& f) {
        return f.type == Type::records || is_free_text(f) || f.mark == Mark::metadata || f.mark == Mark::assignment;
      });
}

}  // namespace kparse::dissector
