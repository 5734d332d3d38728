// SPDX-License-Identifier: MIT
// Names in X.509 certificates, which OpenSSL reads.
#include <openssl/asn1t.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <climits>
#include <memory>

#include "platform/addresses.h"
#include "tls/cursor.h"
#include "tls/handshake.h"

namespace kparse::tls {
namespace {

constexpr std::size_t max_names = 8, max_name_text = 255;

// RFC 5280, 4.1. Only the members with names are decoded: d2i_X509() would also load the public key, which takes OpenSSL
// 3.0 longer than all other work on a short connection.
struct SignedPart {
  ASN1_INTEGER *version, *serial_number;
  ASN1_STRING *algorithm, *issuer, *validity;
  X509_NAME* subject;
  ASN1_STRING *public_key, *issuer_id, *subject_id;
  STACK_OF(X509_EXTENSION) * extensions;
};
struct Certificate {
  SignedPart* signed_part;
  ASN1_STRING *algorithm, *signature;
};

// clang-format off
ASN1_SEQUENCE(SignedPart) = {
    ASN1_EXP_OPT(SignedPart, version, ASN1_INTEGER, 0),
    ASN1_SIMPLE(SignedPart, serial_number, ASN1_INTEGER),
    ASN1_SIMPLE(SignedPart, algorithm, ASN1_SEQUENCE),
    ASN1_SIMPLE(SignedPart, issuer, ASN1_SEQUENCE),
    ASN1_SIMPLE(SignedPart, validity, ASN1_SEQUENCE),
    ASN1_SIMPLE(SignedPart, subject, X509_NAME),
    ASN1_SIMPLE(SignedPart, public_key, ASN1_SEQUENCE),
    ASN1_IMP_OPT(SignedPart, issuer_id, ASN1_BIT_STRING, 1),
    ASN1_IMP_OPT(SignedPart, subject_id, ASN1_BIT_STRING, 2),
    ASN1_EXP_SEQUENCE_OF_OPT(SignedPart, extensions, X509_EXTENSION, 3),
} ASN1_SEQUENCE_END(SignedPart)

ASN1_SEQUENCE(Certificate) = {
    ASN1_SIMPLE(Certificate, signed_part, SignedPart),
    ASN1_SIMPLE(Certificate, algorithm, ASN1_SEQUENCE),
    ASN1_SIMPLE(Certificate, signature, ASN1_BIT_STRING),
} ASN1_SEQUENCE_END(Certificate)

struct CertificateFreed {
  // clang-format on
  void operator()(ASN1_VALUE* p) const noexcept { ASN1_item_free(p, ASN1_ITEM_rptr(Certificate)); }
  void operator()(GENERAL_NAMES* p) const noexcept { GENERAL_NAMES_free(p); }
};

void add(std::vector<std::string>& names, const unsigned char* at, int n) {
  if (at == nullptr || n <= 0 || names.size() >= max_names) return;
  std::string name(reinterpret_cast<const char*>(at),
                   std::min<std::size_t>(static_cast<std::size_t>(n), max_name_text));
  if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(std::move(name));
}

std::string address(const unsigned char* at, int n) {
  if (n != 4 && n != 16) return {};
  return platform::ip_text(n == 16, at);
}

}  // namespace

std::vector<std::string> read_certificate(Bytes body, bool with_context) {
  Cursor c(body);
  if (with_context) c.counted(1);  // certificate_request_context
  Cursor list(c.counted(3));
  const Bytes first = list.counted(3);
  std::vector<std::string> names;
  if (first.empty() || first.size() > LONG_MAX) return names;
  const unsigned char* at = first.data();
  const std::unique_ptr<ASN1_VALUE, CertificateFreed> decoded(
      ASN1_item_d2i(nullptr, &at, static_cast<long>(first.size()), ASN1_ITEM_rptr(Certificate)));
  if (!decoded) return names;
  const SignedPart& cert = *reinterpret_cast<const Certificate*>(decoded.get())->signed_part;

  const X509_NAME* subject = cert.subject;
  if (const int i = subject != nullptr ? X509_NAME_get_index_by_NID(subject, NID_commonName, -1) : -1; i >= 0) {
    unsigned char* utf8 = nullptr;
    const int n = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, i)));
    if (n > 0) add(names, utf8, n);
    OPENSSL_free(utf8);
  }
  const std::unique_ptr<GENERAL_NAMES, CertificateFreed> others(
      static_cast<GENERAL_NAMES*>(X509V3_get_d2i(cert.extensions, NID_subject_alt_name, nullptr, nullptr)));
  for (int i = 0; others && i < sk_GENERAL_NAME_num(others.get()) && names.size() < max_names; ++i) {
    const GENERAL_NAME* g = sk_GENERAL_NAME_value(others.get(), i);
    if (g->type == GEN_DNS) {
      add(names, ASN1_STRING_get0_data(g->d.dNSName), ASN1_STRING_length(g->d.dNSName));
    } else if (g->type == GEN_IPADD) {
      const std::string ip = address(ASN1_STRING_get0_data(g->d.iPAddress), ASN1_STRING_length(g->d.iPAddress));
      add(names, reinterpret_cast<const unsigned char*>(ip.data()), static_cast<int>(ip.size()));
    }
  }
  return names;
}

}  // namespace kparse::tls
