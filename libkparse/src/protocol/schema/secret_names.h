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

/// The values of a broker's loggers. Source: Kafka's LogLevelConfig, and Log4j's levels ALL and OFF.
inline constexpr std::string_view log_levels[] = {"ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"};

}  // namespace kparse
