// SPDX-License-Identifier: MIT
#include "protocol/dump/unknown_tags.h"

#include "protocol/decode/misread.h"

namespace kparse {

bool hides_unknown_tags(JsonDump::Impl& shared, const Message& message, int version, Bytes body) {
  return !shared.options.show_secrets &&
         (may_hold_secrets(message, body) || is_malformed(shared.programs, message, version, body));
}

// JSON (decode and encode): `.$tags` lists unknown tagged fields. Each entry has a `tag` and base64 `data`, which is
// `"(redacted)"` if it [may hold a secret](../security.md#secrets).
bool write_unknown_tag(const JsonDump::Impl& shared, JsonWriter& out, std::uint32_t tag, Bytes value, bool hidden) {
  const bool redacted = !shared.options.show_secrets && !value.empty() &&
                        (hidden || without_secrets(text(value), shared.request_secrets) != text(value));
  out.begin_object();
  out.key("tag");
  out.integer(tag);
  out.key("data");
  if (redacted)
    (void)out.string(redacted_text);
  else
    out.base64(value);
  out.end_object();
  return redacted;
}

}  // namespace kparse
