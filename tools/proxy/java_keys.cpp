// SPDX-License-Identifier: MIT
// Checks and decrypts JKS and JCEKS stores, whose algorithms only Java has.
// Sources: JavaKeyStore, both KeyProtector classes and PBES1Core of OpenJDK.
#include <array>

#include <utf8/unchecked.h>

#include <openssl/asn1.h>
#include <openssl/evp.h>

#include "proxy/java_store.h"
#include "proxy/key_stores.h"

namespace kparse::proxy {
namespace {

/// Empty if OpenSSL lacks the algorithm.
std::string digest_of(const EVP_MD* algorithm, const std::string& bytes) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  if (EVP_Digest(bytes.data(), bytes.size(), digest.data(), &size, algorithm, nullptr) != 1) return "";
  return {digest.begin(), digest.begin() + size};
}

/// Java's characters: big-endian UTF-16.
std::string java_characters(std::string_view password) {
  std::string valid, bytes;
  std::u16string units;
  utf8::unchecked::replace_invalid(password.begin(), password.end(), std::back_inserter(valid));
  utf8::unchecked::utf8to16(valid.begin(), valid.end(), std::back_inserter(units));
  for (const char16_t unit : units) bytes += {static_cast<char>(unit >> 8), static_cast<char>(unit)};
  return bytes;
}

std::string_view view_of(const ASN1_STRING* text) {
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(text)),
          static_cast<std::size_t>(ASN1_STRING_length(text))};
}

/// JKS: a salt, the key XORed with a chain of SHA-1 digests, and a digest of the key.
std::string decrypt_jks_key(std::string_view encrypted, const std::string& password) {
  constexpr std::size_t digest_size = 20;
  if (encrypted.size() < 2 * digest_size) return "";
  const std::string characters = java_characters(password);
  std::string pad(encrypted.substr(0, digest_size));
  std::string key(encrypted.substr(digest_size, encrypted.size() - 2 * digest_size));
  for (std::size_t at = 0; at < key.size(); ++at) {
    if (at % digest_size == 0) pad = digest_of(EVP_sha1(), pad.insert(0, characters));
    if (pad.empty()) return "";
    key[at] = static_cast<char>(key[at] ^ pad[at % digest_size]);
  }
  return digest_of(EVP_sha1(), characters + key) == encrypted.substr(encrypted.size() - digest_size) ? key : "";
}

/// JCEKS: PBEWithMD5AndTripleDES. Each half of the salt gives 16 bytes of the DES key and the initialisation vector.
std::string decrypt_jceks_key(std::string_view encrypted, const ASN1_TYPE* parameters, const std::string& password) {
  constexpr long most_rounds = 5'000'000;  // Java's limit.
  constexpr std::size_t des_key_size = 24, block_size = 8;
  const std::shared_ptr<PBEPARAM> pbe(
      static_cast<PBEPARAM*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBEPARAM), parameters)), PBEPARAM_free);
  const long rounds = pbe ? ASN1_INTEGER_get(pbe->iter) : 0;
  if (rounds < 1 || rounds > most_rounds || view_of(pbe->salt).size() != block_size) return "";
  std::string secret;
  for (const std::size_t half : {0U, 4U}) {
    std::string digest(view_of(pbe->salt).substr(half, 4));
    for (long round = 0; round < rounds; ++round) digest = digest_of(EVP_md5(), digest.append(password));
    secret += digest;
  }
  const std::shared_ptr<EVP_CIPHER_CTX> cipher(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
  std::vector<unsigned char> key(encrypted.size() + block_size);
  int size = 0, last = 0;
  const bool decrypted =
      cipher && secret.size() == des_key_size + block_size &&
      EVP_DecryptInit(cipher.get(), EVP_des_ede3_cbc(), der_of(secret), der_of(secret) + des_key_size) == 1 &&
      EVP_DecryptUpdate(cipher.get(), key.data(), &size, der_of(encrypted), static_cast<int>(encrypted.size())) == 1 &&
      EVP_DecryptFinal(cipher.get(), key.data() + size, &last) == 1;
  return decrypted ? std::string(key.begin(), key.begin() + size + last) : "";
}

std::string read_java_key(std::string_view bytes, const StorePasswords& passwords, Store& store) {
  const unsigned char* next = der_of(bytes);
  const std::shared_ptr<X509_SIG> info(d2i_X509_SIG(nullptr, &next, static_cast<long>(bytes.size())), X509_SIG_free);
  if (!info) return "the key in this Java store is damaged";
  const X509_ALGOR* algorithm = nullptr;
  const ASN1_OCTET_STRING* encrypted = nullptr;
  X509_SIG_get0(info.get(), &algorithm, &encrypted);
  std::array<char, 64> name{};
  OBJ_obj2txt(name.data(), name.size(), algorithm->algorithm, 1);
  const bool jks = std::string_view(name.data()) == "1.3.6.1.4.1.42.2.17.1.1";
  if (!jks && std::string_view(name.data()) != "1.3.6.1.4.1.42.2.19.1")
    return "the key in this Java store is encrypted with an unknown algorithm";
  for (const std::string* const password : {&passwords.key, &passwords.store}) {
    const std::string key = jks ? decrypt_jks_key(view_of(encrypted), *password)
                                : decrypt_jceks_key(view_of(encrypted), algorithm->parameter, *password);
    next = der_of(key);
    store.key.reset(d2i_AutoPrivateKey(nullptr, &next, static_cast<long>(key.size())), EVP_PKEY_free);
    if (store.key) return "";
  }
  return passwords.store.empty() && passwords.key.empty()
             ? "this Java store needs its password, from the file of --properties"
             : std::string(needs_key_password);
}

bool add_certificate(std::string_view bytes, Store& store) {
  const unsigned char* next = der_of(bytes);
  return store.certificates.emplace_back(d2i_X509(nullptr, &next, static_cast<long>(bytes.size())), X509_free) !=
         nullptr;
}

}  // namespace

std::string read_java_store(std::string_view bytes, const StorePasswords& passwords, Store& store) {
  const JavaStore file = parse_java_store(bytes);
  if (file.damaged) return "this Java store (JKS or JCEKS) is truncated or damaged";
  if (file.has_secret_key)
    return "this JCEKS store also has a secret key, which only Java reads. Convert it, and name the result instead: "
           "keytool -importkeystore -srckeystore FILE -srcstoretype JCEKS -destkeystore store.p12 -deststoretype "
           "PKCS12";
  const std::string keyed = java_characters(passwords.store).append("Mighty Aphrodite").append(file.content);
  if (!passwords.store.empty() && digest_of(EVP_sha1(), keyed) != file.digest)
    return "the password of this Java store is wrong, or the store is damaged";
  std::string key_problem;
  for (const JavaStore::Entry& entry : file.entries) {
    if (passwords.wants_key && (entry.key.empty() || store.key)) continue;
    if (passwords.wants_key) key_problem = read_java_key(entry.key, passwords, store);
    if (!key_problem.empty()) continue;
    for (const std::string_view certificate : entry.certificates) {
      if (!add_certificate(certificate, store)) return "a certificate in this Java store is damaged";
      if (!passwords.wants_key) break;  // Of a key's chain, Java trusts only the first.
    }
  }
  return passwords.wants_key && !store.key && key_problem.empty() ? "it has no private key" : key_problem;
}

}  // namespace kparse::proxy
