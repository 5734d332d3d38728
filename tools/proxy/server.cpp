// SPDX-License-Identifier: MIT
#include "proxy/server.h"

#include <sys/resource.h>
#include <unistd.h>

#include <list>
#include <map>
#include <utility>

#include "base/support/format.h"
#include "capture/net/segment_writer.h"
#include "proxy/connection.h"
#include "proxy/dialer.h"
#include "proxy/socket_owner.h"

namespace kparse::proxy {
namespace {

constexpr std::chrono::milliseconds poll_interval{50}, probe_interval{100};

struct Listener {
  Tcp::acceptor acceptor;
  asio::steady_timer pause;
  std::vector<Address> brokers;
  Tcp::endpoint address;
  std::size_t first_choice = 0;  ///< The broker that accepted the last connection.
  bool refuses = false;          ///< The acceptor keeps its port, but does not listen.
};

/// An accepted connection while its broker is being dialled.
struct WaitingClient {
  Peer peer;
  std::shared_ptr<void> slot;
  std::size_t first_choice = 0, failures = 0, refusals = 0;
};

void raise_descriptor_limit() noexcept {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  (void)::setrlimit(RLIMIT_NOFILE, &limit);
}

class AsioServer final : public Server {
 public:
  explicit AsioServer(ServerOptions options) : options_(std::move(options)) {}

  std::vector<std::string> open(const std::atomic<bool>& stop) override {
    if (std::string wrong = tls_.load(options_.tls); !wrong.empty()) return {std::move(wrong)};
    if (const asio::error_code error = listen(options_.listen, options_.brokers))
      return {format_text("cannot listen on {}: {}; choose another port with --listen, or 0 for any free one",
                          options_.listen.text(), error.message())};
    for (const Address& broker : options_.brokers)
      dial(*io_, tls_, own_addresses_, broker, options_.map, [this, broker](DialResult result) {
        if (result.peer) {
          reached_.insert(broker);
          (void)result.peer->channel.shut_down();
        } else if (context_) {
          context_->note_once(result.error);
        } else {
          start_errors_.push_back(std::move(result.error));
        }
      });
    while (reached_.empty() && start_errors_.size() < options_.brokers.size()) {
      if (stop) return {"interrupted before a broker was reached"};
      io_->run_one_for(poll_interval);
    }
    return !reached_.empty() ? std::vector<std::string>() : start_errors_;
  }

  [[nodiscard]] Address address() const override { return options_.listen; }
  void serve(Child& child) override { child_ = &child; }
  [[nodiscard]] bool applied_all_faults() const override { return context_ && context_->plan.unused_rules().empty(); }
  [[nodiscard]] bool has_ended() const noexcept override { return ended_; }
  [[nodiscard]] std::uint16_t link_type() const override { return capture::raw_ip; }

  std::string run(cli::PacketSink& sink, const std::function<bool()>& should_end) override {
    raise_descriptor_limit();
    context_.emplace(sink, options_.faults, options_.seed, options_.show_secrets,
                     [this](const Address& broker) { return route(broker); });
    context_->reads_drafts = options_.reads_drafts;
    context_->uses_tls = options_.tls.enabled;
    for (const std::string& error : start_errors_) context_->note_once(error);
    io_->restart();
    accept(listeners_.front());
    while (child_ != nullptr ? child_->supervise(should_end(), sink) : !should_end()) io_->run_for(poll_interval);
    if (child_ != nullptr) {
      // Its last requests may still be on their way, or not even accepted.
      const Clock::time_point deadline = Clock::now() + std::chrono::seconds(2);
      do io_->run_for(std::chrono::milliseconds(10));
      while (connections() > 0 && Clock::now() < deadline);
    }
    // Open connections stay open in the recording: a FIN would blame the client or the broker for the end.
    listeners_.clear();
    io_.reset();
    for (const std::string& sentence : context_.value().plan.unused_rules()) sink.note(sentence);
    ended_ = true;
    return "";
  }

 private:
  [[nodiscard]] std::size_t connections() const noexcept { return static_cast<std::size_t>(slot_.use_count()) - 1; }

  /// Sets the port of `address` if it is 0.
  asio::error_code listen(Address& address, std::vector<Address> brokers) {
    asio::error_code error;
    Tcp::endpoint endpoint(asio::ip::make_address(address.host, error), address.port);
    Tcp::acceptor acceptor(*io_);
    if (!error) acceptor.open(endpoint.protocol(), error);
    if (!error && address.port != 0) acceptor.set_option(Tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor.bind(endpoint, error);
    if (!error) acceptor.listen(Tcp::acceptor::max_listen_connections, error);
    // Only now for a free port, which another socket with this option might otherwise get too. refuse() needs it.
    if (!error) acceptor.set_option(Tcp::acceptor::reuse_address(true), error);
    if (!error) endpoint = acceptor.local_endpoint(error);
    if (error) return error;
    address.port = endpoint.port();
    own_addresses_.insert(endpoint);
    listeners_.push_back({std::move(acceptor), asio::steady_timer(*io_), std::move(brokers), endpoint});
    return {};
  }

  std::optional<Address> route(const Address& broker) {
    if (const auto known = routes_.find(broker); known != routes_.end()) return known->second;
    Address address{options_.listen.host, 0};
    std::string problem = format_text("the limit of {} broker addresses is reached", max_advertised_brokers);
    if (routes_.size() < max_advertised_brokers) {
      const asio::error_code error = listen(address, {broker});
      if (!error) {
        accept(listeners_.back());
        return routes_[broker] = address;
      }
      problem = error.message();
    }
    note_once(format_text("cannot open a listener for the broker {}, so connections that learn of it are closed: {}",
                          broker.text(), problem));
    return std::nullopt;
  }

  void note_once(const std::string& message) {
    if (context_) context_->note_once(message);
  }

  /// A broker takes every client for the owner of the proxy's certificate. With SASL, each client logs in itself.
  bool admits(const Peer& client, const Listener& listener) {
    if (options_.allows_other_users || !options_.tls.enabled || options_.tls.certificate.empty()) return true;
    const auto user = owner_of_socket(recorded_address(client.address), recorded_address(listener.address));
    if (user == ::geteuid()) return true;
    note_once(
        format_text("refused a connection {}: the proxy holds a TLS client certificate, and so serves only its own "
                    "user. To serve everyone on this machine, add --allow-other-users",
                    user ? format_text("from the user with id {}", *user) : "whose user is unknown"));
    return false;
  }

  void accept(Listener& listener) {
    auto client = std::make_shared<WaitingClient>(WaitingClient{{Tcp::socket(*io_), Channel(), {}}, nullptr});
    Peer& peer = client->peer;
    listener.acceptor.async_accept(peer.socket, peer.address, [this, &listener, client](const asio::error_code& error) {
      if (error == asio::error::operation_aborted) return;
      if (error) {
        // The usual cause is a lack of descriptors, which an immediate retry would only repeat.
        note_once("cannot accept a connection: " + error.message());
        listener.pause.expires_after(poll_interval);
        return listener.pause.async_wait([this, &listener](const asio::error_code& cancelled) {
          if (!cancelled && !listener.refuses) accept(listener);
        });
      }
      if (!listener.refuses) accept(listener);
      if (connections() >= max_connections)
        return note_once(
            format_text("new connections are closed while {} are open, which is the limit", max_connections));
      if (!admits(client->peer, listener)) return;
      client->slot = slot_;
      client->first_choice = listener.first_choice;
      configure(client->peer);
      connect(listener, client);
    });
  }

  void connect(Listener& listener, const std::shared_ptr<WaitingClient>& client) {
    const std::size_t choice = (client->first_choice + client->failures) % listener.brokers.size();
    dial(*io_, tls_, own_addresses_, listener.brokers[choice], options_.map,
         [this, &listener, client, choice](DialResult result) {
           if (!context_) return;
           if (result.peer) {
             listener.first_choice = choice;
             reached_.insert(listener.brokers[choice]);
             return start_connection(std::move(client->peer), std::move(*result.peer), listener.brokers[choice].text(),
                                     *context_, read_buffer_, std::move(client->slot));
           }
           client->refusals += result.refused ? 1 : 0;
           if (++client->failures < listener.brokers.size()) {
             context_->note_once(result.error);
             return connect(listener, client);
           }
           report_failure(listener, *client, result);
           if (client->refusals == client->failures) refuse(listener);
         });
  }

  /// The only broker of a cluster must be the one that was reached at the bootstrap address.
  [[nodiscard]] std::string suggested_address() const {
    const Listener& bootstrap = listeners_.front();
    return routes_.size() == 1 ? bootstrap.brokers[bootstrap.first_choice].text() : "HOST:PORT";
  }

  void report_failure(const Listener& listener, const WaitingClient& client, const DialResult& result) {
    // An address that has worked before has an outage, and needs no mapping.
    const Address& broker = listener.brokers.front();
    const bool wrongly_advertised =
        result.unreachable && &listener != &listeners_.front() && !reached_.contains(broker);
    context_.value().note_once(
        result.error +
        (wrongly_advertised
             ? format_text(". The cluster advertises that address; if another one reaches the broker, add --map {}={}",
                           broker.text(), suggested_address())
             : ""));
    if (!wrongly_advertised && !result.refused) return;
    RecordedConnection(context_.value().recording, recorded_address(client.peer.address),
                       recorded_address(result.unreachable.value_or(Tcp::endpoint())))
        .fail(result.refused, wrongly_advertised
                                  ? format_text("kparse proxy: unreachable broker {}: {}", broker.text(), result.reason)
                                  : "");
  }

  /// While a broker refuses connections, the proxy refuses them too. Only the first attempt is accepted and recorded.
  /// Clients back off after a refused connection, but not after one that was accepted and then closed.
  void refuse(Listener& listener) {
    if (std::exchange(listener.refuses, true)) return;
    asio::error_code ignored;
    listener.acceptor.close(ignored);
    (void)reserve_port(listener);
    probe(listener);
  }

  static asio::error_code reserve_port(Listener& listener) {
    asio::error_code error, ignored;
    if (listener.acceptor.is_open()) return error;
    listener.acceptor.open(listener.address.protocol(), error);
    if (!error) listener.acceptor.set_option(Tcp::acceptor::reuse_address(true), error);
    if (!error) listener.acceptor.bind(listener.address, error);
    if (error) listener.acceptor.close(ignored);
    return error;
  }

  /// Tries the brokers in turn, and listens again once one of them no longer refuses.
  void probe(Listener& listener) {
    listener.pause.expires_after(probe_interval);
    listener.pause.async_wait([this, &listener](const asio::error_code& cancelled) {
      if (cancelled) return;
      listener.first_choice = (listener.first_choice + 1) % listener.brokers.size();
      dial(*io_, tls_, own_addresses_, listener.brokers[listener.first_choice], options_.map,
           [this, &listener](DialResult result) {
             if (result.refused) return probe(listener);
             if (result.peer) (void)result.peer->channel.shut_down();
             asio::error_code error = reserve_port(listener);
             if (!error) listener.acceptor.listen(Tcp::acceptor::max_listen_connections, error);
             if (error) {
               note_once(format_text("cannot listen on port {} again: {}", listener.address.port(), error.message()));
               return probe(listener);
             }
             listener.refuses = false;
             accept(listener);
           });
    });
  }

  ServerOptions options_;
  TlsContext tls_;
  Child* child_ = nullptr;
  std::atomic<bool> ended_ = false;
  std::set<Address> reached_;  ///< Brokers that have accepted a connection.
  std::vector<std::string> start_errors_;
  std::set<Tcp::endpoint> own_addresses_;
  std::map<Address, Address> routes_;                            ///< From a broker to its listener.
  const std::shared_ptr<void> slot_ = std::make_shared<char>();  ///< Each connection holds a copy.
  std::vector<std::uint8_t> read_buffer_ = std::vector<std::uint8_t>(std::size_t{256} << 10);
  std::optional<RelayContext> context_;
  /// Its handlers own the connections, which use the members above.
  std::unique_ptr<asio::io_context> io_ = std::make_unique<asio::io_context>(1);
  std::list<Listener> listeners_;
};

}  // namespace

std::unique_ptr<Server> make_server(ServerOptions options) { return std::make_unique<AsioServer>(std::move(options)); }

}  // namespace kparse::proxy
