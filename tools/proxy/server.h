// SPDX-License-Identifier: MIT
// The proxy: its listeners and their connections, as a source of packets.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "live/feed.h"
#include "proxy/address.h"
#include "proxy/channel.h"
#include "proxy/child.h"
#include "proxy/fault_rule.h"

namespace kparse::proxy {

struct ServerOptions {
  std::vector<Address> brokers;
  AddressMap map;
  Address listen{"127.0.0.1", 19092};
  TlsOptions tls;
  bool allows_other_users = false;  ///< Also if they would be using its client certificate.
  std::vector<FaultRule> faults;
  std::uint64_t seed = 0;
  bool show_secrets = false;
  bool reads_drafts = false;  ///< A KIP-82 draft profile is selected.
};

class Server : public cli::PacketProducer {
 public:
  /// Opens the first listener, and waits until one of the brokers has accepted a connection or `stop` is true.
  /// Returns the errors if it cannot run.
  [[nodiscard]] virtual std::vector<std::string> open(const std::atomic<bool>& stop) = 0;
  /// Where clients connect, after open().
  [[nodiscard]] virtual Address address() const = 0;
  /// Makes run() last as long as the child does, which must outlive it.
  virtual void serve(Child& child) = 0;
  /// Whether every fault rule has had an effect. Call it on the thread of run(), or after that has returned.
  [[nodiscard]] virtual bool applied_all_faults() const = 0;
  /// Whether run() has returned. It may be called from any thread.
  [[nodiscard]] virtual bool has_ended() const noexcept = 0;
};

[[nodiscard]] std::unique_ptr<Server> make_server(ServerOptions options);

}  // namespace kparse::proxy
