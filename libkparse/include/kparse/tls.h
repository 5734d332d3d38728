// SPDX-License-Identifier: MIT
// The inside of a TLS connection: from the bytes of both directions, and a key log, to what the applications said.
// TLS 1.2 and 1.3 (RFC 5246, 8446). Needs OpenSSL's libcrypto, so it is a library of its own: link kparse::tls.
#pragma once

#include <cstdint>
#include <memory>

#include "kparse/bytes.h"
#include "kparse/error.h"
#include "kparse/extent.h"
#include "kparse/key_log.h"
#include "kparse/stamp.h"
#include "kparse/tls_info.h"
#include "kparse/transport_events.h"

namespace kparse {

/// Could a direction's first bytes be a ClientHello or ServerHello?
enum class TlsStart : std::uint8_t {
  no,
  maybe,  ///< too few bytes to tell: at most 11
  yes,
};
[[nodiscard]] TlsStart tls_start(Bytes first_bytes) noexcept;

/// Inner bytes that are missing.
struct TlsGap {
  int direction = 0;
  std::uint64_t offset = 0;         ///< in the inner stream
  std::uint64_t bytes = 0;          ///< of the inner stream; 0: only handshake was lost
  Extent extent = Extent::unknown;  ///< of `bytes`
  std::uint64_t wire = 0;           ///< bytes that the capture lacks, or that could not be authenticated
  bool cut = false;                 ///< by the snapshot length
  Stamp shown;                      ///< the first packet that tells of them
};

/// Told in stream order for each direction; data and gaps tile the inner stream from offset 0. Views live until the
/// call returns.
/// To decode Kafka, pass on_tls_data() to Connection::data(), and on_tls_gap() to Connection::missing().
class TlsHandler {
 public:
  virtual ~TlsHandler() = default;
  /// Which direction comes from the client: with the first hello or the secret that fits, or else as expect_client()
  /// said. It comes before all else but on_tls_secret_missing() and on_tls_record().
  virtual void on_tls_client(int /*direction*/) {}
  /// The key log lacks a secret that this connection needs now. Return true if the log has grown since.
  /// The random is all zeros if the ClientHello was not seen.
  virtual bool on_tls_secret_missing(const TlsRandom&) { return false; }
  /// Application data, authenticated. `carried`: the packet with the ciphertext of these bytes; `now`: the one that
  /// made the record whole.
  virtual void on_tls_data(int /*direction*/, std::uint64_t /*offset*/, Bytes, Stamp /*carried*/, Stamp /*now*/) {}
  virtual void on_tls_gap(const TlsGap&, Stamp /*now*/) {}
  /// Each record, as long as no application data has been decrypted.
  virtual void on_tls_record(const TlsRecordSeen&) {}
  /// Nothing was opened, and nothing will be: info() says why.
  virtual void on_tls_sealed(Stamp) {}
  /// Memory ran out (Code::noMemory), in the decryptor, its key log or one of the callbacks above. This is the last event.
  virtual void on_tls_failure(const Error&) noexcept {}
};

/// Where records are opened; one for all decryptors of a thread. 20 KiB. Once a connection lacks its handshake, it also
/// keeps the keys that were derived from the key log (250 bytes a secret), and the limit on that work.
class TlsScratch {
 public:
  TlsScratch();
  ~TlsScratch();
  TlsScratch(const TlsScratch&) = delete;
  TlsScratch& operator=(const TlsScratch&) = delete;
  [[nodiscard]] std::uint8_t* data() noexcept { return data_.get(); }

 private:
  friend class TlsDecryptor;
  std::unique_ptr<std::uint8_t[]> data_;
  std::unique_ptr<tls::SecretSearch> search_;
};

/// Not thread-safe; one per TCP connection. Memory: about 6 KiB, plus for each direction 18 KiB once a record has
/// spanned packets, and a handshake message (64 KiB) while there is one. A record whose authentication fails is never
/// handed on. After lost bytes the number of the next record is computed (TLS 1.3 with AES-GCM), or found by trying: at
/// most 64 times the work of opening what was seen.
///
/// A TLS 1.3 connection needs no handshake: the streams may begin anywhere, and the secrets of the key log are tried on
/// one of the first records, while up to 82 KiB of them wait. The inner streams then begin with the first whole record.
class TlsDecryptor {
 public:
  /// All three must outlive it. The key log also learns from it: sessions that later connections resume.
  TlsDecryptor(KeyLog&, TlsScratch&, TlsHandler&);
  ~TlsDecryptor();
  TlsDecryptor(const TlsDecryptor&) = delete;
  TlsDecryptor& operator=(const TlsDecryptor&) = delete;

  /// The direction that probably comes from the client, which speeds up the search without a handshake. Before data.
  void expect_client(int direction) noexcept;
  /// In-order bytes of direction 0 or 1, counted from the first one seen, and what is missing of them; as for Connection.
  void data(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now) noexcept;
  void gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown, Stamp now) noexcept;
  void end(int direction, Stamp now) noexcept;
  void finish(Stamp now) noexcept;
  /// The packet of the oldest record that waits for the search for its secret, or null. Valid until the next call that
  /// is not const.
  [[nodiscard]] const Stamp* held_since() const noexcept;
  /// Ends that wait: the records are decrypted now, or never. Later ones may still be.
  void stop_waiting(Stamp now) noexcept;

  /// Code::noMemory once an allocation has failed. All further input is ignored.
  [[nodiscard]] Error error() const noexcept;
  /// What is known so far.
  [[nodiscard]] const TlsInfo& info() const noexcept;
  /// nullptr: no ClientHello was seen, and no secret was found without it.
  [[nodiscard]] const TlsRandom* client_random() const noexcept;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kparse
