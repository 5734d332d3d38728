// SPDX-License-Identifier: MIT
#include "proxy/redact.h"

#include <algorithm>
#include <string>

#include "base/support/proxy_comments.h"
#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "process/words.h"
#include "protocol/dump/payload.h"
#include "protocol/schema/credentials.h"

namespace kparse::proxy {
namespace {

/// Calls `use(key, value)` for each "key=value", and `use("", part)` for other parts.
template <class Use>
void for_each_attribute(MutableBytes token, char separator, Use use) {
  while (!token.empty()) {
    const std::string_view part = text(token).substr(0, text(token).find(separator));
    const std::size_t equals = part.find('=');
    const bool has_key = equals != std::string_view::npos;
    use(part.substr(0, has_key ? equals : 0), token.first(part.size()).subspan(has_key ? equals + 1 : 0));
    token = token.subspan(std::min(part.size() + 1, token.size()));
  }
}

/// RFC 4616: authorization identity, NUL, user, NUL, password.
void redact_plain(MutableBytes token, const std::string& user) {
  const std::size_t kept = user.empty() ? 0 : text(token).find('\0') + 1 + user.size() + 1;
  for (std::uint8_t& byte : token.subspan(kept))
    if (byte != 0 || kept > 0) redact_all({&byte, 1});
}

/// RFC 5802. Nonces, salts, proofs and unknown extensions are overwritten.
void redact_scram(MutableBytes token) {
  for_each_attribute(token, ',', [&](std::string_view key, MutableBytes value) {
    const bool is_gs2_flag = key.empty() && (text(value) == "n" || text(value) == "y");
    if (is_gs2_flag || key == "n" || key == "a" || key == "c" || key == "i" || key == "e" || key == "tokenauth") return;
    // A longer key may be a part of a secret that was sent with the wrong mechanism.
    redact_all(key.size() > 1 ? MutableBytes(value.data() - key.size() - 1, value.data() + value.size()) : value);
  });
}

/// An unsigned JWT is a credential without its signature, so only its subject is written back.
void redact_bearer(MutableBytes value, const std::string& user) {
  redact_all(value);
  const bool needs_escapes =
      std::ranges::any_of(user, [](unsigned char c) { return c < ' ' || c == '"' || c == '\\'; });
  const std::string claims = R"({"sub":")" + user + R"("})";
  std::string kept = "Bearer ";
  if (!user.empty() && !needs_escapes)
    kept +=
        "x." + base64_text({reinterpret_cast<const std::uint8_t*>(claims.data()), claims.size()}, Base64::url) + ".";
  if (kept.size() <= value.size()) std::ranges::copy(kept, value.begin());
}

/// RFC 7628: a GS2 header, then attributes that each end with the byte 1.
void redact_oauth(MutableBytes token, const std::string& user) {
  const std::size_t header = text(token).find(",\x01");
  if (header == std::string_view::npos) return redact_all(text(token) == "\x01" ? MutableBytes() : token);
  redact_scram(token.first(header));
  for_each_attribute(token.subspan(header + 2), '\x01', [&user](std::string_view key, MutableBytes value) {
    if (key == "auth") return redact_bearer(value, user);
    const bool is_key = std::ranges::all_of(key, cli::is_letter);
    redact_all(is_key ? value : MutableBytes(value.data() - key.size() - 1, value.data() + value.size()));
  });
}

void redact_error_message(MutableBytes message, const std::optional<SecretWords>& of_request) {
  if (!of_request) return redact_all(message);
  const std::vector<bool> secret = secret_bytes_of(text(message), *of_request);
  for (std::size_t i = 0; i < secret.size(); ++i)
    if (secret[i]) redact_all(message.subspan(i, 1));
}

/// A synonym has no flag of its own, and is as sensitive as the config around it.
bool is_sensitive_config(const Body& body, Body::Row value) {
  for (Body::Row row = body[value].parent; row != 0; row = body[row].parent) {
    if (body[row].what != TreeNode::What::structure) continue;
    const auto name = body.find(row, Mark::config_name), flag = body.find(row, Mark::config_sensitive);
    if ((name && is_secret_config(body.text(*name), body.text(value))) || (flag && body[*flag].integer != 0))
      return true;
  }
  return false;
}

}  // namespace

std::size_t size_of_malformed_request(Bytes bytes) {
  const diagnose::Diagnosis found = diagnose::Diagnoser().message({.bytes = bytes, .extent = diagnose::Extent::start});
  return found.is_explained() && !may_hold_secrets(*found.message) ? found.size : 0;
}

void mark_overwritten(std::string& comment) {
  if (!comment.empty()) comment += '\n';
  comment += model::proxy_comment::overwritten;
}

void redact_all(MutableBytes bytes) noexcept { std::ranges::fill(bytes, 'x'); }

void redact_token(std::string_view mechanism, MutableBytes token, bool from_client) {
  if (mechanism == "PLAIN") return redact_plain(token, from_client ? sasl_user(mechanism, token) : "");
  if (mechanism.starts_with("SCRAM")) return redact_scram(token);
  if (mechanism == "OAUTHBEARER") {
    if (from_client) redact_oauth(token, sasl_user(mechanism, token));
    return;  // The server sends only the reason for a failure.
  }
  // The first byte tells the steps of Kerberos apart.
  redact_all(token.subspan(mechanism == "GSSAPI" && !token.empty() ? 1 : 0));
}

bool redact_body(const Message& message, int version, std::string_view mechanism,
                 const std::optional<SecretWords>& of_request, MutableBytes bytes, Body& scratch) {
  if (!scratch.decode_strictly(message, version, bytes)) {
    redact_all(bytes);
    return true;
  }
  for (Body::Row row = 0; row < scratch.rows(); ++row) {
    const TreeNode& node = scratch[row];
    if (node.what == TreeNode::What::records && node.value_length > 0) {  // Those of the metadata log.
      redact_all(bytes);
      return true;
    }
    if (node.what != TreeNode::What::string && node.what != TreeNode::What::bytes) continue;
    const Field& f = field(node.node);
    const MutableBytes value = bytes.subspan(node.value_offset, node.value_length);
    const bool is_inner_message = message.api_key == api_key::envelope && f.name.ends_with("Data");
    if (f.mark == Mark::auth_bytes) {
      redact_token(mechanism, value, message.kind == Kind::request);
    } else if (f.secret || is_inner_message || (f.mark == Mark::config_value && is_sensitive_config(scratch, row))) {
      redact_all(value);
    } else if (is_free_text(f)) {
      redact_error_message(value, of_request);
    }
  }
  return false;
}

}  // namespace kparse::proxy
