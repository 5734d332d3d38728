// SPDX-License-Identifier: MIT
// Sources: JavaKeyStore and JceKeyStore of OpenJDK.
#include "proxy/java_store.h"

#include <cstdint>

#include "process/key_files.h"

namespace kparse::proxy {
namespace {

class JavaStoreReader {
 public:
  explicit JavaStoreReader(std::string_view bytes) : rest_(bytes) {}

  std::string_view take(std::size_t size) {
    cut_ = cut_ || size > rest_.size();
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::uint32_t number(std::size_t width) {
    std::uint32_t value = 0;
    for (const char byte : take(width)) value = value << 8 | static_cast<std::uint8_t>(byte);
    return value;
  }
  std::string_view with_length(std::size_t width) { return take(number(width)); }

  [[nodiscard]] bool cut() const noexcept { return cut_; }
  [[nodiscard]] std::size_t left() const noexcept { return rest_.size(); }

 private:
  std::string_view rest_;
  bool cut_ = false;
};

JavaStore::Entry take_java_entry(JavaStoreReader& reader, bool has_key, std::uint32_t version) {
  constexpr std::size_t date_size = 8;
  JavaStore::Entry entry;
  reader.with_length(2);  // The alias.
  reader.take(date_size);
  if (has_key) entry.key = reader.with_length(4);
  for (std::uint32_t left = has_key ? reader.number(4) : 1; left > 0 && !reader.cut(); --left) {
    if (version == 2) reader.with_length(2);  // The type, which is X.509.
    entry.certificates.push_back(reader.with_length(4));
  }
  return entry;
}

}  // namespace

JavaStore parse_java_store(std::string_view bytes) {
  constexpr std::uint32_t private_key = 1, trusted_certificate = 2, secret_key = 3;
  constexpr std::size_t digest_size = 20;
  JavaStoreReader reader(bytes);
  const bool jceks = reader.take(4) == cli::jceks_magic;
  const std::uint32_t version = reader.number(4);
  JavaStore store;
  store.damaged = version != 1 && version != 2;
  for (std::uint32_t left = reader.number(4); left > 0 && !reader.cut() && !store.damaged; --left) {
    const std::uint32_t tag = reader.number(4);
    if (jceks && tag == secret_key) {
      store.has_secret_key = true;
      return store;
    }
    store.damaged = tag != private_key && tag != trusted_certificate;
    store.entries.push_back(take_java_entry(reader, tag == private_key, version));
  }
  store.content = bytes.substr(0, bytes.size() - reader.left());
  store.digest = reader.take(digest_size);
  store.damaged = store.damaged || reader.cut();
  return store;
}

}  // namespace kparse::proxy
