// SPDX-License-Identifier: MIT
// Sources: Properties.load() of Java; Kafka's SslConfigs; librdkafka's CONFIGURATION.md.
#include "proxy/properties.h"

#include <charconv>
#include <filesystem>

#include "base/support/format.h"
#include "base/wire/utf16.h"
#include "process/words.h"

namespace kparse::proxy {
namespace {

bool is_property_blank(char c) noexcept { return c == ' ' || c == '\t' || c == '\f'; }

/// Joins a line with those that a backslash continues it on. A comment is empty.
std::string take_logical_line(std::string_view& text) {
  std::string line;
  for (bool first = true;; first = false) {
    cli::take_while(text, is_property_blank);
    const std::string_view part = cli::take_while(text, [](char c) { return c != '\n' && c != '\r'; });
    if (!cli::take_prefix(text, "\r\n") && !text.empty()) text.remove_prefix(1);
    if (first && (part.starts_with('#') || part.starts_with('!'))) return "";
    line += part;
    if ((part.size() - (part.find_last_not_of('\\') + 1)) % 2 == 0) return line;
    line.pop_back();
  }
}

std::string take_unescaped(std::string_view& line, bool is_key) {
  constexpr std::string_view letters = "tnrf", controls = "\t\n\r\f";
  std::string text;
  std::u16string units;  // A character can take two escapes.
  while (!line.empty() && !(is_key && (line[0] == '=' || line[0] == ':' || is_property_blank(line[0])))) {
    const bool escaped = line.size() > 1 && cli::take_prefix(line, "\\");
    const char c = line[0];
    line.remove_prefix(1);
    unsigned code = 0;
    if (escaped && c == 'u' && line.size() >= 4 &&
        std::from_chars(line.data(), line.data() + 4, code, 16).ptr == line.data() + 4) {
      units += static_cast<char16_t>(code);
      line.remove_prefix(4);
    } else {
      text += utf16_to_utf8(std::exchange(units, {}));
      text += escaped && letters.find(c) != std::string_view::npos ? controls[letters.find(c)] : c;
    }
  }
  return text + utf16_to_utf8(units);
}

class TlsProperties {
 public:
  TlsProperties(const Properties& properties, const std::string& folder) : properties_(properties), folder_(folder) {}

  std::string value(std::string_view key) {
    const auto found = properties_.find(key);
    if (found == properties_.end()) return "";
    if (found->second.starts_with("${") && found->second.ends_with('}'))
      wrong = format_text("{} uses a config provider, which kparse cannot run; write the value itself", key);
    return found->second;
  }

  /// From the first of these keys that is set.
  void fill(TlsSource& source, std::initializer_list<std::string_view> keys, std::string_view password_key = "") {
    for (const std::string_view key : keys) {
      std::string text = source.empty() ? value(key) : "";
      if (text.empty() || text == "probe") continue;  // librdkafka's word for the system's certificates.
      std::error_code ignored;
      const bool is_file = key.ends_with(".location");
      if (is_file && !std::filesystem::exists(text, ignored) && std::filesystem::exists(folder_ / text, ignored))
        text = folder_ / text;
      if (is_file && has_taken_in_a_secret(text) && !std::filesystem::exists(text, ignored))
        wrong = format_text("{} {}", key, stray_backslash);
      source = {.setting = std::string(key), .password = value(password_key)};
      (is_file ? source.file : source.text) = std::move(text);
    }
  }

  std::string wrong;

 private:
  const Properties& properties_;
  std::filesystem::path folder_;
};

}  // namespace

Properties parse_properties(std::string_view text) {
  Properties properties;
  while (!text.empty()) {
    const std::string line = take_logical_line(text);
    std::string_view rest = line;
    const std::string key = take_unescaped(rest, true);
    cli::take_while(rest, is_property_blank);
    if (!cli::take_prefix(rest, "=")) cli::take_prefix(rest, ":");
    if (!key.empty()) properties[key] = trimmed(take_unescaped(rest, false));
  }
  return properties;
}

bool has_taken_in_a_secret(std::string_view value) noexcept {
  return contains(value, "=") || contains(value, ".password") || contains(value, ".secret") ||
         contains(value, ".jaas.");
}

std::string read_tls_properties(const Properties& properties, const std::string& folder, TlsOptions& tls) {
  TlsProperties settings(properties, folder);
  const std::string protocol = settings.value("security.protocol");
  const auto is = [&protocol](std::string_view name) { return equal_ignoring_case(protocol, name); };
  tls.enabled = tls.enabled || is("SSL") || is("SASL_SSL");
  if (!tls.enabled) {
    if (is("PLAINTEXT") || is("SASL_PLAINTEXT")) return "";
    if (!protocol.empty()) return "security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL";
    const auto first = properties.lower_bound("ssl.");
    const bool has_tls = first != properties.end() && first->first.starts_with("ssl.");
    return has_tls ? "it has ssl settings but no security.protocol; add that, or give --tls" : "";
  }
  settings.fill(tls.authorities,
                {"ssl.truststore.certificates", "ssl.truststore.location", "ssl.ca.pem", "ssl.ca.location"},
                "ssl.truststore.password");
  settings.fill(
      tls.certificate,
      {"ssl.keystore.certificate.chain", "ssl.keystore.location", "ssl.certificate.pem", "ssl.certificate.location"},
      "ssl.keystore.password");
  settings.fill(tls.key, {"ssl.keystore.key", "ssl.key.pem", "ssl.key.location"});
  tls.key.password = settings.value("ssl.key.password");
  if (const auto check = properties.find("ssl.endpoint.identification.algorithm"); check != properties.end())
    tls.checks_name = !check->second.empty() && check->second != "none";
  return settings.wrong;
}

}  // namespace kparse::proxy
