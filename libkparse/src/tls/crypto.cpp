// SPDX-License-Identifier: MIT
#include "tls/crypto.h"

#include <openssl/core_names.h>
#include <openssl/kdf.h>
#include <openssl/params.h>

#include <cstring>

#include "kparse/convert.h"
#include "kparse/error.h"

namespace kparse::tls {
namespace {

struct KdfFreed {
  void operator()(EVP_KDF_CTX* p) const noexcept { EVP_KDF_CTX_free(p); }
};
using KdfContext = std::unique_ptr<EVP_KDF_CTX, KdfFreed>;

bool derive(EVP_KDF* kdf, const OSSL_PARAM* params, std::uint8_t* out, std::size_t n) {
  if (kdf == nullptr) return false;
  const KdfContext c(EVP_KDF_CTX_new(kdf));
  if (!c) throw_no_memory();
  return EVP_KDF_derive(c.get(), out, n, params) > 0;
}

OSSL_PARAM octets(const char* name, Bytes b) noexcept {
  return OSSL_PARAM_construct_octet_string(name, const_cast<std::uint8_t*>(b.data()), b.size());
}

}  // namespace

const Algorithms& algorithms() noexcept {
  static const Algorithms all{
      .gcm128 = EVP_CIPHER_fetch(nullptr, "AES-128-GCM", nullptr),
      .gcm256 = EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr),
      .chacha = EVP_CIPHER_fetch(nullptr, "ChaCha20-Poly1305", nullptr),
      .cbc128 = EVP_CIPHER_fetch(nullptr, "AES-128-CBC", nullptr),
      .cbc256 = EVP_CIPHER_fetch(nullptr, "AES-256-CBC", nullptr),
      .ecb128 = EVP_CIPHER_fetch(nullptr, "AES-128-ECB", nullptr),
      .ecb256 = EVP_CIPHER_fetch(nullptr, "AES-256-ECB", nullptr),
      .sha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr),
      .sha384 = EVP_MD_fetch(nullptr, "SHA384", nullptr),
      .md5 = EVP_MD_fetch(nullptr, "MD5", nullptr),
      .hmac = EVP_MAC_fetch(nullptr, "HMAC", nullptr),
      .prf = EVP_KDF_fetch(nullptr, "TLS1-PRF", nullptr),
  };
  return all;
}

const char* name_of(Hash h) noexcept { return h == Hash::sha1 ? "SHA1" : h == Hash::sha256 ? "SHA256" : "SHA384"; }

Expander::Expander(Hash hash) {
  if (algorithms().hmac == nullptr) return;
  mac_.reset(EVP_MAC_CTX_new(algorithms().hmac));
  if (!mac_) throw_no_memory();
  const OSSL_PARAM params[] = {
      OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, const_cast<char*>(name_of(hash)), 0),
      OSSL_PARAM_construct_end(),
  };
  if (EVP_MAC_CTX_set_params(mac_.get(), params) <= 0) mac_.reset();
}

bool Expander::set(Bytes secret) noexcept {
  return mac_ && EVP_MAC_init(mac_.get(), secret.data(), secret.size(), nullptr) > 0;
}

bool Expander::expand(std::string_view label, std::uint8_t* out, std::size_t n) noexcept {
  std::uint8_t info[64], sum[EVP_MAX_MD_SIZE];
  const std::size_t label_size = 6 + label.size();
  if (label_size + 5 > sizeof info) return false;
  info[0] = static_cast<std::uint8_t>(n >> 8);
  info[1] = static_cast<std::uint8_t>(n);
  info[2] = static_cast<std::uint8_t>(label_size);
  std::memcpy(info + 3, "tls13 ", 6);
  std::memcpy(info + 9, label.data(), label.size());
  info[3 + label_size] = 0;
  info[4 + label_size] = 1;  // HKDF's block counter
  std::size_t size = 0;
  EVP_MAC_CTX* const m = mac_.get();
  if (EVP_MAC_update(m, info, label_size + 5) <= 0 || EVP_MAC_final(m, sum, &size, sizeof sum) <= 0 || size < n)
    return false;
  std::memcpy(out, sum, n);
  return EVP_MAC_init(m, nullptr, 0, nullptr) > 0;
}

bool expand_label(Hash hash, Bytes secret, std::string_view label, std::uint8_t* out, std::size_t n) {
  Expander expander(hash);
  return expander.set(secret) && expander.expand(label, out, n);
}

bool prf(Hash hash, Bytes secret, std::string_view label, Bytes seed, std::uint8_t* out, std::size_t n) {
  const OSSL_PARAM params[] = {
      OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, const_cast<char*>(name_of(hash)), 0),
      octets(OSSL_KDF_PARAM_SECRET, secret),
      octets(OSSL_KDF_PARAM_SEED, {reinterpret_cast<const std::uint8_t*>(label.data()), label.size()}),
      octets(OSSL_KDF_PARAM_SEED, seed),
      OSSL_PARAM_construct_end(),
  };
  return derive(algorithms().prf, params, out, n);
}

std::size_t digest(Hash hash, Bytes b, std::uint8_t* out) noexcept {
  const EVP_MD* md = hash == Hash::sha384 ? algorithms().sha384 : algorithms().sha256;
  unsigned n = 0;
  return md != nullptr && EVP_Digest(b.data(), b.size(), out, &n, md, nullptr) > 0 ? n : 0;
}

std::string md5_hex(std::string_view s) {
  std::uint8_t out[EVP_MAX_MD_SIZE];
  unsigned n = 0;
  const EVP_MD* md = algorithms().md5;
  if (md == nullptr || EVP_Digest(s.data(), s.size(), out, &n, md, nullptr) <= 0) return {};
  return to_hex({out, n});
}

}  // namespace kparse::tls
