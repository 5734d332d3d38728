// SPDX-License-Identifier: MIT
// Takes TLS off the streams of one TCP connection, where there is TLS.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "capture/tcp/conn.h"
#include "kparse/analysis/options.h"
#include "kparse/connection.h"
#include "kparse/tls.h"

namespace kparse::analysis {

/// What all gates of a run share.
struct TlsShared {
  virtual ~TlsShared() = default;
  virtual KeyLog& log() noexcept = 0;
  /// See TlsHandler::on_tls_secret_missing.
  virtual bool look_for_more() = 0;
  TlsScratch scratch;
};

/// The streams behind the gate: as for Connection. Plain ones pass unchanged.
class InnerStreams {
 public:
  virtual ~InnerStreams() = default;
  virtual void inner_data(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now) = 0;
  virtual void inner_missing(int direction, const Missing&, Stamp now) = 0;
  virtual void inner_end(int direction, Stamp) = 0;
  /// It is TLS: which direction comes from the client, and the first packet of it. Before all else but
  /// inner_record(). `mid_stream`: it began without a hello, so the inner streams may begin inside a message.
  virtual void inner_client(int /*direction*/, Stamp, bool /*mid_stream*/) {}
  /// See TlsHandler::on_tls_record.
  virtual void inner_record(const TlsRecordSeen&) {}
  /// The client that a PROXY header in front of TLS names.
  virtual void inner_proxied(std::string_view, Stamp) {}
  /// One side began with TLS, and the other with the first word of another protocol.
  virtual void inner_foreign(int /*direction*/, Bytes, Stamp /*carried*/) {}
  /// It is TLS, nothing was opened, and nothing will be.
  virtual void inner_sealed(Stamp) {}
};

/// The direction that probably comes from the client: that of the SYN, else the one to a Kafka port or to the lower one.
[[nodiscard]] int likely_client(const capture::Conn&, const PortSet& given_ports = {});

/// Looks at the first bytes of a connection. Memory until they are clear: these bytes, at most 70 KiB with a PROXY
/// header, a greeting or what may be the middle of a TLS record, else 11; afterwards that of a TlsDecryptor, or none.
class TlsGate final : TlsHandler {
 public:
  /// `likely_client`: a direction, for a connection without a hello.
  TlsGate(TlsShared& shared, InnerStreams& inner, int likely_client)
      : shared_(shared), inner_(inner), likely_client_(likely_client) {}

  /// The streams are known from their first byte, so TLS would begin with a hello.
  void expect_hello() noexcept { expects_hello_ = true; }
  /// As for TlsDecryptor.
  [[nodiscard]] const Stamp* held_since() const noexcept { return tls_ ? tls_->held_since() : nullptr; }
  void stop_waiting(Stamp now) {
    if (tls_) tls_->stop_waiting(now);
    check_memory();
  }

  void data(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now);
  void missing(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown, Stamp now);
  void end(int direction, Stamp);
  /// The connection is over; the inner streams are not told.
  void finish(Stamp);

  /// No TLS here: whoever feeds the gate may feed the inner streams instead.
  [[nodiscard]] bool plain() const noexcept { return plain_; }
  /// nullptr: not TLS, or not known yet.
  [[nodiscard]] const TlsInfo* info() const noexcept { return tls_ && !unsure_ ? &tls_->info() : nullptr; }
  [[nodiscard]] const TlsRandom* client_random() const noexcept { return tls_ ? tls_->client_random() : nullptr; }

 private:
  struct Piece {
    enum class Kind : std::uint8_t { data, missing, end } kind;
    int direction;
    std::uint64_t offset, bytes;
    bool cut;
    std::vector<std::uint8_t> data;
    Stamp carried, now;  ///< missing: shown, now
  };

  void decide(int direction);
  [[nodiscard]] bool decide_behind_greeting();
  [[nodiscard]] bool may_be_mid_stream(Bytes first) const noexcept;
  void open();
  void probe(Piece);
  void become_plain();
  void replay();
  void pass(const Piece&);
  /// The decryptor cannot throw.
  void check_memory() const {
    if (tls_) throw_if_no_memory(tls_->error());
  }
  void on_tls_client(int direction) override;
  bool on_tls_secret_missing(const TlsRandom&) override;
  void on_tls_data(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now) override;
  void on_tls_gap(const TlsGap&, Stamp now) override;
  void on_tls_record(const TlsRecordSeen&) override;
  void on_tls_sealed(Stamp) override;

  TlsShared& shared_;
  InnerStreams& inner_;
  int likely_client_;
  bool plain_ = false, expects_hello_ = false, mid_stream_ = false;
  bool unsure_ = false;  ///< the decryptor is looking for a first record, and the pieces are held in case there is none
  std::size_t probed_ = 0;  ///< bytes
  std::vector<Piece> held_;
  std::vector<std::uint8_t> first_[2];  ///< bytes of each direction so far
  std::uint64_t proxy_[2] = {0, 0};     ///< length of a PROXY header or a greeting in front of TLS
  Stamp begun_;
  std::unique_ptr<TlsDecryptor> tls_;
};

}  // namespace kparse::analysis
