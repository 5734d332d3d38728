// SPDX-License-Identifier: MIT
#include "proxy/dialer.h"

#include <deque>
#include <memory>
#include <utility>

#include "base/support/format.h"
#include "proxy/bounds.h"

namespace kparse::proxy {
namespace {

/// Its pending operations keep it alive.
class Dialer : public std::enable_shared_from_this<Dialer> {
 public:
  Dialer(asio::io_context& io, const TlsContext& tls, const std::set<Tcp::endpoint>& own_listeners, Address broker,
         const AddressMap& map, std::function<void(DialResult)> done)
      : tls_(tls),
        own_listeners_(own_listeners),
        broker_(std::move(broker)),
        target_(map.reachable(broker_)),
        done_(std::move(done)),
        resolver_(io),
        timer_(io),
        peer_{Tcp::socket(io), Channel(), {}} {}

  void start() {
    // The resolver would ignore the rest of the name, and so hide the broker's mistake.
    if (target_.host.find('\0') != std::string::npos) return fail("its name contains a NUL byte");
    timer_.expires_after(connect_timeout);
    timer_.async_wait([self = shared_from_this()](const asio::error_code& cancelled) {
      if (!cancelled)
        self->fail(format_text("no {} within {} s", self->connected_ ? "TLS handshake" : "connection",
                               connect_timeout.count()));
    });
    asio::error_code not_numeric;
    const asio::ip::address numeric = asio::ip::make_address(target_.host, not_numeric);
    if (!not_numeric) {
      addresses_.emplace_back(numeric, target_.port);
      return connect_to_next();
    }
    resolver_.async_resolve(
        target_.host, std::to_string(target_.port), Tcp::resolver::numeric_service,
        [self = shared_from_this()](const asio::error_code& error, const Tcp::resolver::results_type& results) {
          if (error) return self->fail("its name cannot be resolved: " + error.message());
          for (const auto& result : results) self->addresses_.push_back(result.endpoint());
          self->connect_to_next();
        });
  }

 private:
  void connect_to_next() {
    if (!done_) return;
    if (addresses_.empty()) return fail(last_error_);
    peer_.address = addresses_.front();
    addresses_.pop_front();
    if (own_listeners_.contains(peer_.address)) {
      last_error_ = "that is the proxy's own address; choose another with --listen";
      return connect_to_next();
    }
    asio::error_code ignored;
    peer_.socket.close(ignored);
    peer_.socket.async_connect(peer_.address,
                               [self = shared_from_this()](const asio::error_code& error) { self->on_connect(error); });
  }

  void on_connect(const asio::error_code& error) {
    if (!done_) return;
    if (error) {
      last_error_ = error.message();
      if (error == asio::error::connection_refused) refused_by_ = peer_.address;
      return connect_to_next();
    }
    connected_ = true;
    refused_by_.reset();
    configure(peer_);
    if (tls_.get() != nullptr) peer_.channel.use_tls(tls_, broker_.host);
    shake_hands();
  }

  void shake_hands() {
    if (!done_) return;
    const Channel::State state = peer_.channel.handshake();
    if (state == Channel::State::done) return finish({std::move(peer_)});
    if (state == Channel::State::ended || state == Channel::State::failed) {
      const std::string& error = peer_.channel.tls_error();
      return fail(error.empty() ? "it closed the connection during the TLS handshake; does this port use TLS?" : error);
    }
    peer_.socket.async_wait(state == Channel::State::needs_read ? Tcp::socket::wait_read : Tcp::socket::wait_write,
                            [self = shared_from_this()](const asio::error_code&) { self->shake_hands(); });
  }

  void fail(const std::string& reason) {
    const std::string mapped = target_ != broker_ ? " at " + target_.text() : "";
    DialResult result{std::nullopt, reason,
                      format_text("cannot connect to the broker {}{}: {}", broker_.text(), mapped, reason)};
    if (!connected_) result.unreachable = refused_by_.value_or(Tcp::endpoint(peer_.address.address(), target_.port));
    result.refused = refused_by_.has_value();
    finish(std::move(result));
  }

  void finish(DialResult result) {
    if (!done_) return;
    asio::error_code ignored;
    peer_.socket.close(ignored);
    resolver_.cancel();
    timer_.cancel();
    std::exchange(done_, nullptr)(std::move(result));
  }

  const TlsContext& tls_;
  const std::set<Tcp::endpoint>& own_listeners_;
  const Address broker_, target_;         ///< The certificate must be that of the first.
  std::function<void(DialResult)> done_;  ///< Empty once it has been called.
  Tcp::resolver resolver_;
  asio::steady_timer timer_;
  Peer peer_;
  std::deque<Tcp::endpoint> addresses_;
  std::string last_error_ = "its name has no address";
  std::optional<Tcp::endpoint> refused_by_;
  bool connected_ = false;
};

}  // namespace

void dial(asio::io_context& io, const TlsContext& tls, const std::set<Tcp::endpoint>& own_listeners,
          const Address& broker, const AddressMap& map, std::function<void(DialResult)> done) {
  std::make_shared<Dialer>(io, tls, own_listeners, broker, map, std::move(done))->start();
}

}  // namespace kparse::proxy
