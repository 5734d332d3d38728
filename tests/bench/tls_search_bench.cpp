// SPDX-License-Identifier: MIT
// How long it takes to find the keys of connections without a handshake, against OpenSSL alone on the same trials.
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <string>
#include <vector>

#include "support.h"

namespace kparse {
namespace {

constexpr int sessions = 10'000, connections = 40;
constexpr int content_size = 100;

double cpu_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

/// Includes deriving the keys. Negative if a connection was not decrypted.
double kparse_seconds(KeyLog& log, const std::vector<std::string>& records) {
  TlsScratch scratch;
  TlsHandler ignored;
  const double start = cpu_seconds();
  for (const std::string& record : records) {
    TlsDecryptor decryptor(log, scratch, ignored);
    decryptor.expect_client(0);
    decryptor.data(0, 0, test::bytes(record), {}, {});
    if (!decryptor.info().opened()) return -1;
  }
  return cpu_seconds() - start;
}

/// The calls that one trial needs, with keys that are already there.
double openssl_seconds(int trials) {
  EVP_CIPHER_CTX* const gcm = EVP_CIPHER_CTX_new();
  EVP_CIPHER_CTX* const aes = EVP_CIPHER_CTX_new();
  EVP_EncryptInit_ex2(gcm, EVP_aes_256_gcm(), nullptr, nullptr, nullptr);
  EVP_DecryptInit_ex2(aes, EVP_aes_256_ecb(), nullptr, nullptr, nullptr);
  std::array<unsigned char, content_size + 1> data{};
  std::array<unsigned char, 32> key{};
  const std::array<unsigned char, 12> nonce{};
  int done = 0;
  const auto take_tag = [&] {
    EVP_EncryptFinal_ex(gcm, key.data(), &done);
    EVP_CIPHER_CTX_ctrl(gcm, EVP_CTRL_AEAD_GET_TAG, 16, key.data());
  };
  const double start = cpu_seconds();
  for (int n = 0; n < trials; ++n) {
    EVP_EncryptInit_ex2(gcm, nullptr, key.data(), nonce.data(), nullptr);
    EVP_EncryptUpdate(gcm, data.data(), &done, data.data(), data.size());
    EVP_EncryptInit_ex2(gcm, nullptr, nullptr, nonce.data(), nullptr);
    EVP_EncryptUpdate(gcm, nullptr, &done, nonce.data(), 5);
    EVP_EncryptUpdate(gcm, data.data(), &done, data.data(), data.size());
    take_tag();
    EVP_EncryptInit_ex2(gcm, nullptr, nullptr, nonce.data(), nullptr);
    take_tag();
    EVP_DecryptInit_ex2(aes, nullptr, key.data(), nullptr, nullptr);
    EVP_Cipher(aes, key.data(), key.data(), 16);
  }
  const double seconds = cpu_seconds() - start;
  EVP_CIPHER_CTX_free(gcm);
  EVP_CIPHER_CTX_free(aes);
  return seconds;
}

int compare() {
  KeyLog log;
  std::vector<std::string> records;
  int trials = 0;  // Secrets are tried in the order of the log.
  for (int n = 1; n <= sessions; ++n) {
    test::Peer peer({.suite = 0x1302, .seed = std::to_string(n)});
    log.add_text(peer.key_log());
    if (n % (sessions / connections) != 0) continue;
    peer.traffic_keys(0);
    records.push_back(peer.data(0, std::string(content_size, 'k')));
    trials += n;
  }
  double own = 1e9, alone = 1e9;
  for (int run = 0; run < 5; ++run) {
    own = std::min(own, kparse_seconds(log, records));
    alone = std::min(alone, openssl_seconds(trials));
  }
  std::printf("%d connections, %d sessions, %d trials: kparse %.3f s, OpenSSL alone %.3f s, ratio %.2f\n", connections,
              sessions, trials, own, alone, own / alone);
  return own > 0 && own <= 2 * alone ? 0 : 1;
}

}  // namespace
}  // namespace kparse

int main() { return kparse::compare(); }
