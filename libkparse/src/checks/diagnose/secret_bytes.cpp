// SPDX-License-Identifier: MIT
#include "checks/diagnose/secret_bytes.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "base/support/ascii.h"
#include "kparse/compress.h"
#include "kparse/record_format.h"
#include "protocol/schema/credential_names.h"
#include "protocol/schema/credentials.h"

namespace kparse::diagnose {
namespace {

namespace batch_format = detail::batch_format;

/// A credential is recognised by its start, and a private key or a Kerberos ticket has a few kilobytes.
constexpr std::size_t credential_reach = 32U << 10;

/// The number of bytes before the first control character.
std::size_t text_size(std::string_view bytes) noexcept {
  return static_cast<std::size_t>(std::ranges::find_if(bytes, [](unsigned char c) { return c < ' '; }) - bytes.begin());
}

/// How many bytes may belong to the header value whose length begins `rest`. That length may be wrong in any way.
std::size_t header_value_extent(std::string_view rest) noexcept {
  constexpr std::size_t longest_length = 5;
  const Bytes bytes = bytes_of(rest);
  // The zeros of a fixed-width length come first.
  std::size_t start = std::min({rest.find_first_not_of('\0'), rest.size(), longest_length - 1});
  std::size_t number = 0;
  for (unsigned shift = 0; start < bytes.size() && shift < 21; shift += 7) {
    number |= std::size_t{bytes[start] & 0x7fU} << shift;
    if (bytes[start++] < 0x80) break;
  }
  // In a little-endian length, they come last.
  const std::size_t first = std::min({rest.find_first_not_of('\0', start), rest.size(), start + longest_length});
  const std::size_t size = text_size(rest.substr(first));
  // Only the length says where a binary value ends, and it may lack its zigzag encoding.
  return std::min(rest.size(), first + (size >= number / 2 ? size : number));
}

/// Reports what follows a secret header's name. Zeros are skipped, because the name may be in UTF-16.
void find_secret_headers(std::string_view bytes, std::size_t wanted, const CredentialFound& found) {
  constexpr std::size_t longest_name = 64;
  std::string name;
  for (std::size_t at = 0; at < std::min(bytes.size(), wanted); ++at) {
    if (bytes[at] == '\0') continue;
    if (name.size() == 2 * longest_name) name.erase(0, longest_name);
    name += bytes[at];
    if (!is_credential_name(name)) continue;
    const std::size_t extent = header_value_extent(bytes.substr(at + 1));
    found(at + 1, extent);
    // Text is skipped, to keep the time linear. Its end may be the next name.
    if (extent > 2 * longest_name && text_size(bytes.substr(at + 1 + longest_name)) + longest_name >= extent)
      at += extent - longest_name;
  }
}

/// Secrets that begin after the first `wanted` bytes may be left out.
void find_in_raw_bytes(std::string_view bytes, const CredentialFound& found, std::size_t wanted = SIZE_MAX) {
  // A record's key tells the forms in its value, but nothing here says where a key is.
  find_credentials(bytes, Forms::connect_config, found);
  if (contains(bytes, "session-key")) find_credentials(bytes, Forms::connect_session, found);
  find_secret_headers(bytes, wanted, found);
}

bool holds_any_secret(Bytes bytes) {
  bool holds = false;
  find_in_raw_bytes(text(bytes), [&holds](std::size_t /*offset*/, std::size_t /*size*/) { holds = true; });
  return holds;
}

/// Compression keeps pieces of a credential, without the name or the form by which it is known. So if the bytes are in
/// a compressed batch that has one, all of its data is secret.
void find_in_compressed_batch(Bytes all, std::size_t from, std::size_t to, const CredentialFound& found) {
  constexpr std::size_t codec_header = 8, longest_overrun = 16;
  const std::size_t end = std::min(to, all.size());
  for (std::size_t start = 0; start + batch_format::header_size < end; ++start) {
    const Bytes batch = all.subspan(start);
    if (batch_format::magic.read(batch) != 2 || !batch_format::has_known_attributes(batch)) continue;
    const auto codec = static_cast<Codec>(batch_format::attributes.read(batch) & batch_format::compression_bits);
    const std::int64_t length = batch_format::batch_length.read(batch);
    const auto size = static_cast<std::size_t>(std::max<std::int64_t>(length, 0)) + batch_format::batch_length.end;
    const bool is_batch = size > batch_format::header_size && size <= batch.size() + longest_overrun;
    if (codec == Codec::none || !is_batch || start + size <= from) continue;
    const Bytes payload = batch.first(std::min(size, batch.size())).subspan(batch_format::header_size);
    Scratch scratch;
    const Decompressed records = decompress(codec, payload, scratch, {.max_out = 16U << 20});
    const bool is_unread =
        records.error && records.error.code != Code::corrupt && records.error.code != Code::truncated;
    if (is_unread || holds_any_secret(records.data) || holds_any_secret(payload))
      found(start + batch_format::header_size + codec_header, payload.size() - std::min(payload.size(), codec_header));
    return;
  }
}

}  // namespace

std::vector<bool> secret_bytes(Bytes all, std::size_t from, std::size_t count) {
  std::vector<bool> secret(count);
  if (from >= all.size()) return secret;
  const auto hide = [&](std::size_t offset, std::size_t size) {
    for (std::size_t at = std::max(offset, from); at < std::min(offset + size, from + count); ++at)
      secret[at - from] = true;
  };
  const std::size_t start = from - std::min(from, credential_reach);
  find_in_raw_bytes(
      text(all).substr(start, from - start + count + credential_reach),
      [&](std::size_t offset, std::size_t size) { hide(start + offset, size); }, from - start + count);
  find_in_compressed_batch(all, from, from + count, hide);
  return secret;
}

}  // namespace kparse::diagnose
