// SPDX-License-Identifier: MIT
// PKCS12_parse() refuses stores that Java reads: one without a MAC, or whose key has a password of its own.
// Sources: RFC 7292; PKCS12KeyStore of OpenJDK.
#include <algorithm>

#include <openssl/err.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>

#include "proxy/key_stores.h"
#include "proxy/tls_stores.h"

namespace kparse::proxy {
namespace {

constexpr std::string_view needs_store_password =
    "this PKCS#12 store needs its password, from the file of --properties";

/// Calls `attempt` until it returns something. Programs encode an empty password in two ways.
template <class Attempt>
auto with_password(const std::string& password, const Attempt& attempt) {
  const auto result = attempt(password.c_str(), static_cast<int>(password.size()));
  return result || !password.empty() ? result : attempt(nullptr, 0);
}

class Pkcs12Reader {
 public:
  Pkcs12Reader(const StorePasswords& passwords, Store& store) : passwords_(passwords), store_(store) {}

  std::string read(PKCS12* file) {
    const bool has_mac = PKCS12_mac_present(file) == 1;
    verified_ = has_mac && with_password(passwords_.store, [file](const char* password, int size) {
                  return PKCS12_verify_mac(file, password, size) == 1;
                });
    if (has_mac && !verified_ && !passwords_.store.empty())
      return ERR_peek_error() != 0 ? "the MAC of this PKCS#12 store cannot be checked: " + take_openssl_error()
                                   : "the password of this PKCS#12 store is wrong, or the store is damaged";
    ERR_clear_error();
    const std::shared_ptr<STACK_OF(PKCS7)> safes(PKCS12_unpack_authsafes(file),
                                                 [](STACK_OF(PKCS7) * all) { sk_PKCS7_pop_free(all, PKCS7_free); });
    if (!safes) return "this PKCS#12 store is damaged: " + take_openssl_error();
    for (int i = 0; i < sk_PKCS7_num(safes.get()) && wrong_.empty(); ++i) read_safe(sk_PKCS7_value(safes.get(), i));
    if (!wrong_.empty()) return wrong_;
    if (skipped_ && (store_.certificates.empty() || passwords_.wants_key)) return std::string(needs_store_password);
    if (!store_.key) return key_problem_;
    std::stable_partition(store_.certificates.begin(), store_.certificates.end(),
                          [this](const Certificate& certificate) {
                            return X509_check_private_key(certificate.get(), store_.key.get()) == 1;
                          });
    return "";
  }

 private:
  /// Java 8 encrypts certificates with RC2, which OpenSSL has only in its legacy provider.
  template <class Attempt>
  auto decrypt(const std::string& password, const Attempt& attempt) {
    ERR_clear_error();
    auto* result = with_password(password, attempt);
    if (result == nullptr && lacks_cipher() && OSSL_PROVIDER_try_load(nullptr, "legacy", 1) != nullptr)
      result = with_password(password, attempt);
    unsupported_ = result == nullptr && lacks_cipher();
    return result;
  }

  /// Empties OpenSSL's queue of errors.
  static bool lacks_cipher() {
    bool lacks = false;
    while (const unsigned long error = ERR_get_error()) {
      const int reason = ERR_GET_REASON(error);
      lacks =
          lacks || reason == ERR_R_UNSUPPORTED ||
          (ERR_GET_LIB(error) == ERR_LIB_EVP && (reason == EVP_R_UNKNOWN_PBE_ALGORITHM ||
                                                 reason == EVP_R_UNKNOWN_CIPHER || reason == EVP_R_UNSUPPORTED_CIPHER));
    }
    return lacks;
  }

  void read_safe(PKCS7* safe) {
    const bool encrypted = PKCS7_type_is_encrypted(safe);
    if (!encrypted && !PKCS7_type_is_data(safe)) return;
    const auto unpack = [safe](const char* password, int size) {
      return PKCS12_unpack_p7encdata(safe, password, size);
    };
    const std::shared_ptr<STACK_OF(PKCS12_SAFEBAG)> bags(
        encrypted ? decrypt(passwords_.store, unpack) : PKCS12_unpack_p7data(safe),
        [](STACK_OF(PKCS12_SAFEBAG) * all) { sk_PKCS12_SAFEBAG_pop_free(all, PKCS12_SAFEBAG_free); });
    if (bags) {
      read_bags(bags.get());
    } else if (encrypted && unsupported_) {
      wrong_ = "this PKCS#12 store uses a cipher that this OpenSSL lacks. Convert it with keytool -importkeystore";
    } else if (!encrypted || verified_) {
      wrong_ = "this PKCS#12 store is damaged";
    } else if (passwords_.store.empty()) {
      skipped_ = true;
    } else {
      wrong_ = "the password of this PKCS#12 store is wrong, or the store is damaged";
    }
  }

  /// OpenSSL's parser limits how deeply they nest.
  void read_bags(const STACK_OF(PKCS12_SAFEBAG) * bags) {
    for (int i = 0; i < sk_PKCS12_SAFEBAG_num(bags); ++i) {
      const PKCS12_SAFEBAG* const bag = sk_PKCS12_SAFEBAG_value(bags, i);
      const int kind = PKCS12_SAFEBAG_get_nid(bag);
      if (kind == NID_safeContentsBag) {
        read_bags(PKCS12_SAFEBAG_get0_safes(bag));
      } else if (kind == NID_certBag && PKCS12_SAFEBAG_get_bag_nid(bag) == NID_x509Certificate) {
        if (!store_.certificates.emplace_back(PKCS12_SAFEBAG_get1_cert(bag), X509_free))
          wrong_ = "a certificate in this PKCS#12 store is damaged";
      } else if ((kind == NID_keyBag || kind == NID_pkcs8ShroudedKeyBag) && passwords_.wants_key && !store_.key) {
        read_key(bag);
      }
    }
  }

  void read_key(const PKCS12_SAFEBAG* bag) {
    std::shared_ptr<PKCS8_PRIV_KEY_INFO> decrypted;
    const PKCS8_PRIV_KEY_INFO* key = PKCS12_SAFEBAG_get0_p8inf(bag);
    const auto unpack = [bag](const char* password, int size) { return PKCS12_decrypt_skey(bag, password, size); };
    for (const std::string* const password : {&passwords_.key, &passwords_.store}) {
      if (key != nullptr) break;
      decrypted.reset(decrypt(*password, unpack), PKCS8_PRIV_KEY_INFO_free);
      key = decrypted.get();
    }
    if (key != nullptr) {
      store_.key.reset(EVP_PKCS82PKEY(key), EVP_PKEY_free);
      if (!store_.key) key_problem_ = "its key cannot be used: " + take_openssl_error();
    } else if (unsupported_) {
      key_problem_ = "its key is encrypted with a cipher that this OpenSSL lacks";
    } else {
      key_problem_ = passwords_.store.empty() && !verified_ ? needs_store_password : needs_key_password;
    }
  }

  const StorePasswords& passwords_;
  Store& store_;
  std::string wrong_, key_problem_;
  bool verified_ = false;     ///< The MAC shows that the password is right.
  bool skipped_ = false;      ///< There is no password for an encrypted part.
  bool unsupported_ = false;  ///< The last decryption failed for lack of its cipher.
};

}  // namespace

std::string read_pkcs12(std::string_view bytes, const StorePasswords& passwords, Store& store) {
  const unsigned char* next = der_of(bytes);
  const std::shared_ptr<PKCS12> file(d2i_PKCS12(nullptr, &next, static_cast<long>(bytes.size())), PKCS12_free);
  ERR_clear_error();
  return file ? Pkcs12Reader(passwords, store).read(file.get()) : "this PKCS#12 store is truncated or damaged";
}

}  // namespace kparse::proxy
