// SPDX-License-Identifier: MIT
#include "tls/gcm_solver.h"

#include <utility>

#include "kparse/error.h"

namespace kparse::tls {
namespace {

using Block = std::array<std::uint8_t, tag_size>;
constexpr std::array<std::uint8_t, 12> zero_nonce{};

bool restart(EVP_CIPHER_CTX* gcm, const std::uint8_t* key = nullptr) noexcept {
  return EVP_EncryptInit_ex2(gcm, nullptr, key, zero_nonce.data(), nullptr) > 0;
}

bool add(EVP_CIPHER_CTX* gcm, Bytes in, std::uint8_t* out) noexcept {
  int done = 0;
  return EVP_EncryptUpdate(gcm, out, &done, in.data(), static_cast<int>(in.size())) > 0;
}

bool take_tag(EVP_CIPHER_CTX* gcm, Block& tag) noexcept {
  int done = 0;
  return EVP_EncryptFinal_ex(gcm, tag.data(), &done) > 0 &&
         EVP_CIPHER_CTX_ctrl(gcm, EVP_CTRL_AEAD_GET_TAG, tag_size, tag.data()) > 0;
}

}  // namespace

GcmSolver::Contexts* GcmSolver::contexts_for(const Suite& suite) {
  const bool small = suite.key == 16;
  Contexts& kept = contexts_[small ? 0 : 1];
  if (kept.gcm) return &kept;
  const EVP_CIPHER* const gcm = small ? algorithms().gcm128 : algorithms().gcm256;
  const EVP_CIPHER* const block = small ? algorithms().ecb128 : algorithms().ecb256;
  if (gcm == nullptr || block == nullptr) return nullptr;
  Contexts made{CipherContext(EVP_CIPHER_CTX_new()), CipherContext(EVP_CIPHER_CTX_new())};
  if (!made.gcm || !made.block) throw_no_memory();
  if (EVP_EncryptInit_ex2(made.gcm.get(), gcm, nullptr, nullptr, nullptr) <= 0 ||
      EVP_DecryptInit_ex2(made.block.get(), block, nullptr, nullptr, nullptr) <= 0)
    return nullptr;
  kept = std::move(made);
  return &kept;
}

std::optional<std::uint64_t> GcmSolver::number_of(const Suite& suite, const TrafficKeys& keys, Bytes record,
                                                  std::uint8_t* scratch) {
  const Contexts* const contexts = contexts_for(suite);
  if (contexts == nullptr || record.size() <= header_size + tag_size) return std::nullopt;
  EVP_CIPHER_CTX* const gcm = contexts->gcm.get();
  const Bytes ciphertext = record.subspan(header_size, record.size() - header_size - tag_size);
  // OpenSSL offers no GHASH. Encrypting twice with one nonce gives the ciphertext back, and so its tag for that nonce.
  // The tag of an empty message is the part that depends on the nonce.
  Block block{};
  Block mask{};
  if (!restart(gcm, keys.key.data()) || !add(gcm, ciphertext, scratch) || !restart(gcm) ||
      !add(gcm, record.first(header_size), nullptr) || !add(gcm, {scratch, ciphertext.size()}, scratch) ||
      !take_tag(gcm, block) || !restart(gcm) || !take_tag(gcm, mask))
    return std::nullopt;
  const Bytes tag = record.last(tag_size);
  for (std::size_t i = 0; i < tag_size; ++i) block[i] = static_cast<std::uint8_t>(block[i] ^ mask[i] ^ tag[i]);
  EVP_CIPHER_CTX* const aes = contexts->block.get();
  if (EVP_DecryptInit_ex2(aes, nullptr, keys.key.data(), nullptr, nullptr) <= 0 ||
      EVP_Cipher(aes, block.data(), block.data(), tag_size) <= 0)
    return std::nullopt;
  if (load_be<std::uint32_t>(block.data() + 12) != 1 ||
      load_be<std::uint32_t>(block.data()) != load_be<std::uint32_t>(keys.iv.data()))
    return std::nullopt;
  return load_be<std::uint64_t>(block.data() + 4) ^ load_be<std::uint64_t>(keys.iv.data() + 4);
}

}  // namespace kparse::tls
