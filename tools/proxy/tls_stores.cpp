// SPDX-License-Identifier: MIT
#include "proxy/tls_stores.h"

#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <utility>

#include <utf8/unchecked.h>

#include <openssl/err.h>
#include <openssl/ssl.h>

#include "base/support/format.h"
#include "process/key_files.h"
#include "process/words.h"
#include "proxy/java_store.h"
#include "proxy/key_stores.h"

namespace kparse::proxy {
namespace {

std::shared_ptr<BIO> reader_of(const std::string& bytes) {
  return {BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())), BIO_free};
}

/// In a properties file, continued lines lose their line breaks, and OpenSSL needs them.
std::string with_pem_lines(std::string_view text) {
  constexpr std::string_view dashes = "-----";
  constexpr std::size_t line_size = 64;
  std::string pem;
  std::size_t column = 0;
  while (!text.empty()) {
    if (text.starts_with(dashes)) {
      const std::size_t size = std::min(text.find(dashes, dashes.size()), text.size() - dashes.size()) + dashes.size();
      pem += format_text("{}{}\n", std::exchange(column, 0) > 0 ? "\n" : "", text.substr(0, size));
      text.remove_prefix(size);
      continue;
    }
    if (text[0] > ' ') pem += text[0];
    if (text[0] > ' ' && (column = (column + 1) % line_size) == 0) pem += '\n';
    text.remove_prefix(1);
  }
  return pem;
}

/// Java reads a properties file as ISO 8859-1, whatever the editor has saved.
std::string as_latin_1(std::string_view bytes) {
  std::string text;
  for (const char byte : bytes) utf8::unchecked::append(static_cast<unsigned char>(byte), std::back_inserter(text));
  return text;
}

std::string read_binary_store(std::string_view bytes, const StorePasswords& passwords, Store& store) {
  const auto read = cli::is_java_store(bytes) ? read_java_store : read_pkcs12;
  std::string wrong = read(bytes, passwords, store);
  const StorePasswords other{as_latin_1(passwords.store), as_latin_1(passwords.key), passwords.wants_key};
  if (wrong.empty() || (other.store == passwords.store && other.key == passwords.key)) return wrong;
  store = {};
  const std::string still_wrong = read(bytes, other, store);
  return still_wrong.empty() || still_wrong == needs_key_password ? still_wrong : wrong;
}

std::string read_pem(const std::string& bytes, const std::string* key_password, Store& store) {
  ERR_clear_error();
  const std::shared_ptr<BIO> reader = reader_of(bytes);
  while (X509* const next = PEM_read_bio_X509_AUX(reader.get(), nullptr, nullptr, nullptr))
    store.certificates.emplace_back(next, X509_free);
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
    return "cannot be used as a PEM file, and may be truncated: " + take_openssl_error();
  ERR_clear_error();
  if (key_password == nullptr || !contains(bytes, "PRIVATE KEY-----")) return "";
  // Without a password, OpenSSL asks for one on the terminal.
  std::string password = *key_password;
  store.key.reset(
      PEM_read_bio_PrivateKey(reader_of(bytes).get(), nullptr, nullptr, password.empty() ? nullptr : password.data()),
      EVP_PKEY_free);
  if (store.key) return "";
  return contains(bytes, "ENCRYPTED") ? std::string(needs_key_password)
                                      : "cannot be used as a PEM key: " + take_openssl_error();
}

/// A key is read only if there is a `key_password`, which may be empty.
std::string read_content(const TlsSource& source, const std::string* key_password, Store& store) {
  constexpr std::streamsize largest = 16 << 20;
  if (source.file.empty()) return read_pem(with_pem_lines(source.text), key_password, store);
  std::ifstream file(source.file, std::ios::binary);
  std::string bytes(largest, '\0');
  bytes.resize(static_cast<std::size_t>(file.read(bytes.data(), largest).gcount()));
  if (!file.eof()) return format_text("cannot be read: {}", file ? "it is too large" : std::strerror(errno));
  if (bytes.empty()) return "the file is empty";
  if (cli::is_java_store(bytes) || cli::is_pkcs12(bytes)) {
    const bool wants_key = key_password != nullptr;
    const std::string wrong =
        read_binary_store(bytes, {source.password, wants_key ? *key_password : "", wants_key}, store);
    return wrong.empty() && store.certificates.empty() && !store.key ? "this store has no certificate" : wrong;
  }
  if (bytes.starts_with("\x30\x82"))
    return "this is DER, or a damaged PKCS#12 store. Convert a certificate with openssl x509 -inform DER";
  std::string wrong = read_pem(bytes, key_password, store);
  if (wrong.empty() && (store.key || !store.certificates.empty())) return "";
  if (wrong == needs_key_password) return wrong;
  // Kafka also reads PEM that is indented, or all on one line.
  Store reflowed;
  if (!read_pem(with_pem_lines(bytes), key_password, reflowed).empty()) return wrong;
  if (!reflowed.key && reflowed.certificates.empty()) return wrong;
  store = std::move(reflowed);
  return "";
}

std::string name_of(const TlsSource& source) {
  return source.file.empty() ? source.setting : source.setting + ' ' + source.file;
}

std::string read_store(const TlsSource& source, const std::string* key_password, bool needs_certificate, Store& store) {
  std::string wrong = read_content(source, key_password, store);
  if (wrong.empty() && needs_certificate && store.certificates.empty())
    wrong = "cannot be used as a PEM file or a PKCS#12, JKS or JCEKS store: it has no certificate";
  ERR_clear_error();
  return wrong.empty() ? "" : name_of(source) + ": " + wrong;
}

std::string load_authorities(const TlsSource& source, SSL_CTX* context) {
  if (source.empty())
    return SSL_CTX_set_default_verify_paths(context) == 1
               ? ""
               : "the system's certificates cannot be read: " + take_openssl_error();
  if (std::error_code ignored; std::filesystem::is_directory(source.file, ignored))
    return SSL_CTX_load_verify_dir(context, source.file.c_str()) == 1 ? ""
                                                                      : name_of(source) + ": " + take_openssl_error();
  Store store;
  std::string wrong = read_store(source, nullptr, true, store);
  for (const Certificate& certificate : store.certificates)
    if (X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate.get()) != 1) throw std::bad_alloc();
  return wrong;
}

}  // namespace

std::string take_openssl_error() {
  const unsigned long error = ERR_get_error();
  ERR_clear_error();
  if (ERR_SYSTEM_ERROR(error)) return std::strerror(ERR_GET_REASON(error));
  const char* const reason = ERR_reason_error_string(error);
  return reason != nullptr ? reason : "unknown TLS error";
}

std::string load_tls_stores(const TlsOptions& options, SSL_CTX* context) {
  std::string wrong = load_authorities(options.authorities, context);
  if (!wrong.empty() || (options.certificate.empty() && options.key.empty())) return wrong;
  if (options.certificate.empty()) return name_of(options.key) + ": the certificate of this key is missing";
  const bool has_key = !options.key.empty();
  Store own, separate;
  wrong = read_store(options.certificate, has_key ? nullptr : &options.key.password, true, own);
  if (wrong.empty() && has_key) wrong = read_store(options.key, &options.key.password, false, separate);
  if (!wrong.empty()) return wrong;
  EVP_PKEY* const key = (has_key ? separate : own).key.get();
  if (key == nullptr) return name_of(has_key ? options.key : options.certificate) + ": it has no private key";
  bool used = SSL_CTX_use_certificate(context, own.certificates.front().get()) == 1;
  for (std::size_t i = 1; used && i < own.certificates.size(); ++i)
    used = SSL_CTX_add1_chain_cert(context, own.certificates[i].get()) == 1;
  if (!used) return name_of(options.certificate) + ": cannot be used: " + take_openssl_error();
  if (SSL_CTX_use_PrivateKey(context, key) == 1 && SSL_CTX_check_private_key(context) == 1) return "";
  return format_text("{}: cannot be used as the key of {}: {}", name_of(has_key ? options.key : options.certificate),
                     name_of(options.certificate), take_openssl_error());
}

}  // namespace kparse::proxy
