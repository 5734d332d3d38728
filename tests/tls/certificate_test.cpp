// SPDX-License-Identifier: MIT
// The names of certificates that OpenSSL has written.
#include <gtest/gtest.h>
#include <openssl/x509v3.h>

#include <memory>
#include <string>
#include <vector>

#include "tls/handshake.h"

namespace kparse::tls {
namespace {

/// Without alternative names it has version 1, which lacks the optional members.
std::string signed_certificate(const char* alternative_names) {
  const std::shared_ptr<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free);
  const std::shared_ptr<X509> cert(X509_new(), X509_free);
  const auto name_with = [](const char* common_name) {
    std::shared_ptr<X509_NAME> name(X509_NAME_new(), X509_NAME_free);
    X509_NAME_add_entry_by_txt(name.get(), "CN", MBSTRING_UTF8, reinterpret_cast<const unsigned char*>(common_name), -1,
                               -1, 0);
    return name;
  };
  X509_set_issuer_name(cert.get(), name_with("authority").get());
  X509_set_subject_name(cert.get(), name_with("broker").get());
  X509_gmtime_adj(X509_getm_notBefore(cert.get()), 0);
  X509_gmtime_adj(X509_getm_notAfter(cert.get()), 60);
  X509_set_pubkey(cert.get(), key.get());
  if (alternative_names != nullptr) {
    const std::shared_ptr<X509_EXTENSION> extension(
        X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, alternative_names), X509_EXTENSION_free);
    X509_set_version(cert.get(), X509_VERSION_3);
    X509_add_ext(cert.get(), extension.get(), -1);
  }
  EXPECT_GT(X509_sign(cert.get(), key.get(), EVP_sha256()), 0);
  std::string der(static_cast<std::size_t>(i2d_X509(cert.get(), nullptr)), '\0');
  auto* to = reinterpret_cast<unsigned char*>(der.data());
  i2d_X509(cert.get(), &to);
  return der;
}

/// In a Certificate message of TLS 1.2.
std::vector<std::string> names_in_certificate(const std::string& der) {
  const auto counted = [](const std::string& bytes) {
    return std::string{'\0', static_cast<char>(bytes.size() >> 8), static_cast<char>(bytes.size())} + bytes;
  };
  const std::string body = counted(counted(der));
  return read_certificate({reinterpret_cast<const std::uint8_t*>(body.data()), body.size()}, false);
}

TEST(CertificateNames, AreThoseOfTheSubject) {
  EXPECT_EQ(names_in_certificate(signed_certificate(nullptr)), std::vector<std::string>{"broker"});
  EXPECT_EQ(names_in_certificate(signed_certificate("DNS:broker,DNS:kafka.example,email:a@example.org,IP:192.0.2.1")),
            (std::vector<std::string>{"broker", "kafka.example", "192.0.2.1"}));
}

TEST(CertificateNames, ACutCertificateHasNone) {
  const std::string der = signed_certificate("DNS:kafka.example");
  for (std::size_t size = 0; size < der.size(); ++size)
    EXPECT_TRUE(names_in_certificate(der.substr(0, size)).empty()) << size;
}

}  // namespace
}  // namespace kparse::tls
