// SPDX-License-Identifier: MIT
// What the report keeps of a conversation while it lasts.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/support/hash_table.h"
#include "kparse/events.h"
#include "kparse/prefetch.h"
#include "stream/frame/request_map.h"
#include "analysis/report/tables.h"
#include "analysis/report/version_ranges.h"

namespace kparse::analysis::report {

/// Memory: the client ids it uses, nearly always one; at most `max_clients` at a time.
class ConversationState {
 public:
  static constexpr std::size_t max_clients = 1024;
  /// Where the client id changed from one request to the next, so that an answer finds the client of its request.
  static constexpr std::uint32_t max_changes = 2048;

  explicit ConversationState(const ConversationInfo& info)
      : connection(&info), server(info.server), host(host_of(info.client)), role_guessed(info.role_guessed) {}

  struct Client {
    std::size_t hash = 0;  ///< Of the id, since ids on one connection often differ only at their end.
    ClientName name;
    std::string software, software_version;
    Calls calls;  ///< all of them, once first_calls was too small: few clients make more kinds on a connection
    /// By api_version(), in no order; free where there are none.
    std::array<std::pair<std::uint32_t, std::uint32_t>, 6> first_calls{};
    std::uint32_t last_api = 0xffffffff;      ///< short cut: calls of the same kind come one after the other
    std::uint64_t last_times = 0;
    std::uint64_t number = 0;     ///< See RecordsClient. It is given with the first records.
    std::uint64_t met_early = 0;  ///< bits: the first rows of a table, both ways
    std::uint64_t met_last = 0;   ///< of the others
    std::array<std::uint64_t, 4> met_first{};  ///< Of those too. Most clients need no hash table for more.
    /// False: first_meeting() tells.
    [[nodiscard]] bool has_met(std::uint64_t uid, bool way) const noexcept {
      const std::uint64_t n = uid << 1 | way;
      return n < 64 ? (met_early >> n & 1) != 0 : n == met_last;
    }
    void called(std::uint32_t api) {
      if (api != last_api) [[unlikely]]
        settle(api);
      ++last_times;
    }
    [[gnu::noinline]] void settle(std::uint32_t next);
  };

  /// The client of this request. `table`: where clients go when there are too many of them.
  Client& request(const Request& r, ClientTable& table, KeyBuilder& key) {
    return current_ && r.same_client ? *current_ : find_client(r, table, key);
  }
  /// The client of the request with this serial, nullptr when nothing is known of it.
  [[nodiscard]] Client* client_of(std::uint64_t serial) const noexcept {
    return serial >= current_from_ ? current_ : earlier_client(serial);
  }
  /// The client says what it is. Was it something else before, then that goes to the table first.
  void software(Client&, const ClientSoftwareSeen&, ClientTable&, KeyBuilder&);
  /// All clients go to the table.
  void close(std::string_view proxied, ClientTable&, KeyBuilder&);
  /// True the first time that this client meets this row (by its uid) of a table.
  [[nodiscard]] bool first_meeting(std::uint64_t uid, bool way, Client&);
  void prefetch(int step) const noexcept {
    if (step == 0) return prefetch_bytes<64>(this);
    if (current_) prefetch_bytes<32>(&current_->last_api);
  }

 private:
  // What each frame needs stands together: with many conversations a frame costs the memory that it touches.
  Client* current_ = nullptr;
  std::uint64_t current_from_ = 0;  ///< serial of its first request

 public:
  std::uint64_t requests = 0, responses = 0;
  std::uint64_t from_client = 0, from_server = 0;  ///< frames and tokens
  std::uint64_t request_bytes = 0, response_bytes = 0;
  std::uint64_t tokens = 0, lost_bytes = 0, cut_bytes = 0, gaps = 0, resyncs = 0, resyncs_at_start = 0;
  const ConversationInfo* connection;  ///< valid while the connection is open
  std::string server;
  std::string host;  ///< of the client
  bool role_guessed;
  std::optional<bool> follower;  ///< Known from the first whole Fetch request on.
  bool authenticated = false, refused = false;
  std::string mechanism, principal;
  std::shared_ptr<const VersionRanges> versions;  ///< Of its last successful ApiVersions response, or null.

 private:
  Client& find_client(const Request&, ClientTable&, KeyBuilder&);
  [[nodiscard]] Client* earlier_client(std::uint64_t serial) const noexcept;
  void give(Client&, std::string_view proxied, ClientTable&, KeyBuilder&);
  void forget();

  static constexpr std::size_t max_met = 65'536;

  std::list<Client> clients_;                               ///< addresses stay
  RequestMap<Client*, max_changes> changes_;                ///< first serial, from there on this client
  capture::HashSet<std::pair<std::uint64_t, const Client*>> met_;
};

}  // namespace kparse::analysis::report
