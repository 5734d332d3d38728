// SPDX-License-Identifier: MIT
// What may stay of the protocols around Kafka's messages: a PROXY header, the outline of a SOCKS5 or HTTP CONNECT
// greeting, and the headers of TLS records.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "kparse/bytes.h"
#include "rewrite/extract/names.h"

namespace kparse::cli {

/// In place of ciphertext. Text would be taken for the plaintext of a connection that began before the capture.
inline constexpr std::uint8_t encrypted_filling = filling | 0x80;

/// What the hellos of a TLS connection showed. Without it, a reader would take their filler for a failed handshake.
struct TlsHellos {
  std::uint16_t version = 0, suite = 0;  ///< As in TlsInfo.
  bool has_server_name = false, resumed = false;
};

/// Reads one direction of a connection.
class EnvelopeReader {
 public:
  /// Gets bytes for the copy, and their offset in the stream.
  using Keep = std::function<void(std::uint64_t, Bytes)>;

  /// `tls` is empty for plaintext, and `names` is null if addresses stay.
  EnvelopeReader(std::optional<TlsHellos> tls, Pseudonyms* names, Keep keep)
      : tls_(tls), names_(names), keep_(std::move(keep)) {}

  /// In stream order, without overlap. Bytes may be missing in between.
  void data(std::uint64_t offset, Bytes bytes);

 private:
  void read_start(Bytes bytes);
  void read_records(std::uint64_t offset, Bytes bytes);
  void keep_record(std::uint64_t offset, Bytes rest);

  std::optional<TlsHellos> tls_;
  Pseudonyms* names_;
  Keep keep_;
  bool at_start_ = true;
  std::vector<std::uint8_t> start_;  ///< What may be a PROXY header or a greeting.
  std::uint64_t end_ = 0;            ///< Of the bytes so far.
  std::uint64_t next_record_ = 0;
  std::array<std::uint8_t, 5> header_{};  ///< The last bytes outside a record.
  bool first_record_ = true;
};

}  // namespace kparse::cli
