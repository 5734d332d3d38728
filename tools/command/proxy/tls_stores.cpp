// SPDX-License-Identifier: MIT
#include "command/proxy/tls_stores.h"

#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <vector>

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/ssl.h>

#include "common/process/words.h"

namespace kparse::proxy {
namespace {

using Certificate = std::shared_ptr<X509>;

struct Store {
  std::vector<Certificate> certificates;  ///< That of the key comes first.
  std::shared_ptr<EVP_PKEY> key;
};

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
      pem += fmt::format("{}{}\n", std::exchange(column, 0) > 0 ? "\n" : "", text.substr(0, size));
      text.remove_prefix(size);
      continue;
    }
    if (text[0] > ' ') pem += text[0];
    if (text[0] > ' ' && (column = (column + 1) % line_size) == 0) pem += '\n';
    text.remove_prefix(1);
  }
  return pem;
}

std::string read_pkcs12(PKCS12* file, const TlsSource& source, Store& store) {
  EVP_PKEY* key = nullptr;
  X509* own = nullptr;
  STACK_OF(X509)* others = nullptr;
  const auto parse = [&] { return PKCS12_parse(file, source.password.c_str(), &key, &own, &others) == 1; };
  if (!parse()) {
    if (ERR_GET_REASON(ERR_peek_last_error()) == PKCS12_R_MAC_VERIFY_FAILURE)
      return source.password.empty() ? "this PKCS#12 store needs its password, from the file of --properties"
                                     : "the password of this PKCS#12 store is wrong";
    // Java 8 encrypts certificates with RC2.
    if (OSSL_PROVIDER_try_load(nullptr, "legacy", 1) == nullptr || !parse())
      return "cannot be used as a PKCS#12 store: " + take_openssl_error();
  }
  store.key.reset(key, EVP_PKEY_free);
  if (own != nullptr) store.certificates.emplace_back(own, X509_free);
  while (X509* const next = sk_X509_shift(others)) store.certificates.emplace_back(next, X509_free);
  sk_X509_free(others);
  return "";
}

/// A PEM key is read only if there is a `key_password`, which may be empty.
std::string read_content(const TlsSource& source, const std::string* key_password, Store& store) {
  constexpr std::streamsize largest = 16 << 20;
  std::string bytes = with_pem_lines(source.text);
  if (!source.file.empty()) {
    std::ifstream file(source.file, std::ios::binary);
    bytes.resize(largest);
    bytes.resize(static_cast<std::size_t>(file.read(bytes.data(), largest).gcount()));
    if (!file.eof()) return fmt::format("cannot be read: {}", file ? "it is too large" : std::strerror(errno));
  }
  if (bytes.starts_with("\xfe\xed\xfe\xed") || bytes.starts_with("\xce\xce\xce\xce"))
    return fmt::format(
        "this is a JKS store, which only Java reads. Convert it, and name the result instead: keytool -importkeystore "
        "-srckeystore '{}' -destkeystore '{}' -deststoretype PKCS12",
        source.file,
        std::filesystem::path(source.file).replace_extension(source.file.ends_with(".p12") ? "pfx" : "p12").string());
  const std::shared_ptr<PKCS12> pkcs12(d2i_PKCS12_bio(reader_of(bytes).get(), nullptr), PKCS12_free);
  ERR_clear_error();
  if (pkcs12) return read_pkcs12(pkcs12.get(), source, store);
  const std::shared_ptr<BIO> reader = reader_of(bytes);
  while (X509* const next = PEM_read_bio_X509_AUX(reader.get(), nullptr, nullptr, nullptr))
    store.certificates.emplace_back(next, X509_free);
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
    return "cannot be used as a PEM file: " + take_openssl_error();
  ERR_clear_error();
  if (key_password == nullptr || !cli::contains(bytes, "PRIVATE KEY-----")) return "";
  // Without a password, OpenSSL asks for one on the terminal.
  std::string password = *key_password;
  store.key.reset(
      PEM_read_bio_PrivateKey(reader_of(bytes).get(), nullptr, nullptr, password.empty() ? nullptr : password.data()),
      EVP_PKEY_free);
  if (store.key) return "";
  return cli::contains(bytes, "ENCRYPTED") ? "its key needs the right ssl.key.password, from the file of --properties"
                                           : "cannot be used as a PEM key: " + take_openssl_error();
}

std::string name_of(const TlsSource& source) {
  return source.file.empty() ? source.setting : source.setting + ' ' + source.file;
}

std::string read_store(const TlsSource& source, const std::string* key_password, bool needs_certificate, Store& store) {
  std::string wrong = read_content(source, key_password, store);
  if (wrong.empty() && needs_certificate && store.certificates.empty())
    wrong = "cannot be used as a PEM file or a PKCS#12 store: it has no certificate";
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
  return fmt::format("{}: cannot be used as the key of {}: {}", name_of(has_key ? options.key : options.certificate),
                     name_of(options.certificate), take_openssl_error());
}

}  // namespace kparse::proxy
