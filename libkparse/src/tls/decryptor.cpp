// SPDX-License-Identifier: MIT
#include <new>

#include "kparse/tls.h"
#include "tls/engine.h"

namespace kparse {

using namespace tls;

struct TlsDecryptor::Impl {
  Engine engine;
  const KeyLog& log;
  TlsHandler& handler;
  Error error{};

  template <class F>
  void run(F step) noexcept {
    if (error) return;
    const std::uint64_t before = log.counts().no_memory;
    try {
      step(engine);
      if (log.counts().no_memory == before) return;
    } catch (const std::bad_alloc&) {
    } catch (...) {  // of the handler
      return engine.abandon(TlsSealed::lost);
    }
    error = {.code = Code::noMemory};
    engine.abandon(TlsSealed::noMemory);
    handler.on_tls_failure(error);
  }
};

TlsScratch::TlsScratch()
    : data_(std::make_unique<std::uint8_t[]>(max_record + 64)), search_(new SecretSearch) {}
TlsScratch::~TlsScratch() = default;

TlsStart tls_start(Bytes b) noexcept {
  constexpr std::size_t enough = header_size + 6;
  // A record of type handshake, version 3.0 to 3.4; in it a hello of version 3.x.
  const auto fits = [b](std::size_t at, auto condition) { return b.size() <= at || condition(b[at]); };
  const bool hello = fits(0, [](std::uint8_t v) { return v == handshake; }) &&
                     fits(1, [](std::uint8_t v) { return v == 3; }) && fits(2, [](std::uint8_t v) { return v <= 4; }) &&
                     fits(3, [](std::uint8_t v) { return v <= 0x48; }) &&
                     fits(5, [](std::uint8_t v) { return v == client_hello || v == server_hello; }) &&
                     fits(6, [](std::uint8_t v) { return v == 0; }) && fits(9, [](std::uint8_t v) { return v == 3; }) &&
                     fits(10, [](std::uint8_t v) { return v <= 4; });
  if (!hello) return TlsStart::no;
  return b.size() < enough ? TlsStart::maybe : TlsStart::yes;
}

TlsDecryptor::TlsDecryptor(KeyLog& log, TlsScratch& scratch, TlsHandler& handler)
    : impl_(new Impl{Engine(log, scratch, *scratch.search_, handler), log, handler}) {}
TlsDecryptor::~TlsDecryptor() = default;

void TlsDecryptor::data(int direction, std::uint64_t offset, Bytes b, Stamp carried, Stamp now) noexcept {
  impl_->run([&](Engine& e) { e.data(direction, offset, b, carried, now); });
}
void TlsDecryptor::gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown,
                       Stamp now) noexcept {
  impl_->run([&](Engine& e) { e.gap(direction, offset, bytes, cut, shown, now); });
}
void TlsDecryptor::end(int direction, Stamp now) noexcept {
  impl_->run([&](Engine& e) { e.end(direction, now); });
}
void TlsDecryptor::finish(Stamp now) noexcept {
  impl_->run([&](Engine& e) { e.finish(now); });
}
void TlsDecryptor::expect_client(int direction) noexcept { impl_->engine.expect_client(direction); }
const Stamp* TlsDecryptor::held_since() const noexcept { return impl_->engine.held_since(); }
void TlsDecryptor::stop_waiting(Stamp now) noexcept {
  impl_->run([&](Engine& e) { e.stop_waiting(now); });
}
Error TlsDecryptor::error() const noexcept { return impl_->error; }
const TlsInfo& TlsDecryptor::info() const noexcept { return impl_->engine.info(); }
const TlsRandom* TlsDecryptor::client_random() const noexcept { return impl_->engine.client_random(); }

}  // namespace kparse
