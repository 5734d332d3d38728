// SPDX-License-Identifier: MIT
// The constants that define a secret. kschema copies them into the Lua dissector.
#pragma once

#include <string_view>

namespace kparse {

/// A config whose name contains one of these has a secret value. A dot stands for any separator, or for none.
inline constexpr std::string_view secret_config_words[] = {
    "password",   "passwd",      "passphrase", "secret",           "jaas",
    "credential", "token",       "private",    "keystore.key",     "truststore.certificates",
    "user.info",  "account.key", "api.key",    "connection.string"};
/// Kafka's own configs that have such a word but no secret, also after the prefix of a listener.
inline constexpr std::string_view harmless_configs[] = {"delegation.token.expiry.check.interval.ms",
                                                        "delegation.token.expiry.time.ms",
                                                        "delegation.token.max.lifetime.ms",
                                                        "password.encoder.cipher.algorithm",
                                                        "password.encoder.iterations",
                                                        "password.encoder.key.length",
                                                        "password.encoder.keyfactory.algorithm",
                                                        "sasl.oauthbearer.assertion.private.key.file",
                                                        "sasl.oauthbearer.client.credentials.client.id",
                                                        "sasl.oauthbearer.token.endpoint.url"};

/// A header, a URL's parameter or an assignment holds a credential if its name ends in one of these, in any case. A dot
/// stands for any separator, or for none.
inline constexpr std::string_view credential_endings[] = {
    "authorization", "cookie",      "password",         "passwd",      "passphrase",        "pwd",        "secret",
    "token",         "jwt",         "credential",       "credentials", "api.key",           "access.key", "secret.key",
    "private.key",   "account.key", "subscription.key", "x.auth",      "connection.string", "jaas.config"};
/// These tokens give no access, but mark a position or an attempt.
inline constexpr std::string_view harmless_endings[] = {
    "page.token",  "next.token",        "continuation.token", "resume.token", "sync.token",        "change.token",
    "delta.token", "idempotency.token", "fencing.token",      "lock.token",   "correlation.token", "tracking.token"};
/// In free text, only these count before a bare colon, because prose has "password: " too.
inline constexpr std::string_view http_endings[] = {"authorization", "cookie", "api.key", "auth.token"};
/// In a URL, these parameters grant access too.
inline constexpr std::string_view signature_endings[] = {"sig", "signature"};

/// A config with such a last word says where a secret is or how it is used.
inline constexpr std::string_view describing_words[] = {
    "url",  "uri",  "endpoint", "class", "provider", "source", "type",    "algorithm",
    "file", "path", "location", "ms",    "seconds",  "enable", "enabled", "certificates"};

/// The values of a broker's loggers. Source: Kafka's LogLevelConfig, and Log4j's levels ALL and OFF.
inline constexpr std::string_view log_levels[] = {"ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"};

}  // namespace kparse
