// SPDX-License-Identifier: MIT
// Secrets of TLS connections, as clients and servers write them.
// Source: the NSS key log format (SSLKEYLOGFILE; draft-ietf-tls-keylogfile), and what Java agents write.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/error.h"

namespace kparse {

namespace tls {
class SecretSearch;
}

/// At most 48 bytes: a TLS 1.2 master secret, a TLS 1.3 traffic secret. Empty: unknown.
struct TlsSecret {
  std::uint8_t size = 0;
  std::array<std::uint8_t, 48> data{};
  [[nodiscard]] bool known() const noexcept { return size > 0; }
  [[nodiscard]] Bytes view() const noexcept { return {data.data(), size}; }
  friend bool operator==(const TlsSecret&, const TlsSecret&) = default;
};

/// Of one connection; traffic secrets by who sends.
struct TlsSecrets {
  TlsSecret master;
  TlsSecret client_handshake, server_handshake, client_traffic, server_traffic;
};

using TlsRandom = std::array<std::uint8_t, 32>;

/// Lines of NSS key logs, from any number of files and blocks. Not thread-safe. Nothing of it is ever printed.
/// Memory: about 450 bytes a connection, for at most `max_connections`; what is past that is counted and left out.
class KeyLog {
 public:
  enum class Line : std::uint8_t {
    secret,
    known,   ///< the same secret again
    unused,  ///< blank, comment, or a secret that isn't needed
    other,   ///< this connection has another secret under that label: the first one stays
    broken,
    full,  ///< left out: the table is full, or memory ran out (see error())
  };
  struct Counts {
    std::uint64_t secrets = 0, known = 0, unused = 0, other = 0, broken = 0, left_out = 0;
    std::uint64_t no_memory = 0;  ///< secrets that could not be stored; they are not counted in `left_out`
  };

  explicit KeyLog(std::size_t max_connections = 1u << 20);

  /// One line, with or without its end (LF or CRLF). Hex digits and labels of either case. A secret replaces one that
  /// is a prefix of it, so a line may be added while it is half written and again when it is complete.
  Line add_line(std::string_view) noexcept;
  /// All lines of a text. `broken` (may be empty) is told the number of each broken line, from 1, and what is wrong.
  void add_text(std::string_view, const std::function<void(std::uint64_t, std::string_view)>& broken = {});
  /// Of the last line that was broken.
  [[nodiscard]] std::string_view what_is_wrong() const noexcept { return wrong_; }
  [[nodiscard]] const Counts& counts() const noexcept { return counts_; }
  /// Code::noMemory if any secret could not be stored.
  [[nodiscard]] Error error() const noexcept { return {.code = counts_.no_memory > 0 ? Code::noMemory : Code::none}; }
  [[nodiscard]] bool empty() const noexcept { return connections_.empty() && premasters_.empty() && sessions_.empty(); }

  /// nullptr: unknown. The pointer stays as long as the log.
  [[nodiscard]] const TlsSecrets* find(const TlsRandom& client_random) const noexcept;
  /// The premaster secret of a TLS 1.2 connection, by client random or by the first 8 bytes of the encrypted one.
  [[nodiscard]] Bytes premaster(const TlsRandom& client_random) const noexcept;
  [[nodiscard]] Bytes premaster_encrypted(Bytes first_8) const noexcept;
  /// A master secret that was found otherwise and has proved right.
  void remember_master(const TlsRandom& client_random, const TlsSecret&) noexcept;
  /// TLS 1.2 sessions by session id (at most 32 bytes), or whatever else names them: a resumed one has the master
  /// secret of the first. The newest 65,536 are kept.
  void remember_session(Bytes id, const TlsSecret& master) noexcept;
  [[nodiscard]] const TlsSecret* session(Bytes id) const noexcept;

 private:
  friend class tls::SecretSearch;
  struct TrafficSecret {
    TlsRandom random;
    bool from_client;
  };
  struct Hash {
    std::uint64_t seed;
    std::size_t operator()(const TlsRandom&) const noexcept;
  };
  /// Lets a lookup do without a copy of its key.
  struct TextHash : std::hash<std::string_view> {
    using is_transparent = void;
  };
  template <class T>
  using ByText = std::unordered_map<std::string, T, TextHash, std::equal_to<>>;

  Line no_memory() noexcept;
  Line broken(std::string_view why) noexcept;
  Line put(const TlsRandom&, TlsSecret TlsSecrets::*, const TlsSecret&) noexcept;
  Line put_premaster(std::string key, std::string secret) noexcept;
  Line read(std::string_view) noexcept;
  Line session_line(std::string_view) noexcept;

  std::size_t limit_;
  std::unordered_map<TlsRandom, TlsSecrets, Hash> connections_;
  std::vector<TrafficSecret> traffic_secrets_;  ///< of TLS 1.3, in the order in which they were added
  ByText<std::string> premasters_;  ///< by 32 bytes of random or 8 of the encrypted one
  ByText<TlsSecret> sessions_;
  std::deque<std::string> session_order_;
  Counts counts_;
  std::string_view wrong_;
};

/// Splits the text of one key log into lines and adds them to a KeyLog. The text may arrive in pieces of any size.
/// Lines end in LF, CRLF or CR; the encoding is UTF-8, UTF-16 or UTF-32, with or without a byte order mark.
class KeyLogParser {
 public:
  /// Receives the number of a broken line, from 1, and what is wrong with it.
  using OnBrokenLine = std::function<void(std::uint64_t, std::string_view)>;

  /// `log` must outlive the parser. `on_broken_line` may be empty.
  KeyLogParser(KeyLog& log, OnBrokenLine on_broken_line);

  /// Adds the lines that `piece` completes.
  void add(std::string_view piece);
  /// Adds the unterminated last line if it is valid so far. It is not reported as broken, and add() may continue it.
  void try_last_line() noexcept;
  /// Ends the text: adds or reports the unterminated last line. Whatever is added next begins at line 1.
  void finish();

 private:
  void end_line();

  KeyLog& log_;
  OnBrokenLine on_broken_line_;
  std::string line_;
  std::uint64_t line_number_ = 1;
  bool after_cr_ = false;
};

}  // namespace kparse
