// SPDX-License-Identifier: MIT
#include "proxy/connection.h"

#include <utility>

#include "base/support/format.h"

namespace kparse::proxy {
namespace {

class ProxiedConnection : public std::enable_shared_from_this<ProxiedConnection> {
 public:
  ProxiedConnection(Peer client, Peer broker, std::string broker_name, RelayContext& context, MutableBytes read_buffer,
                    std::shared_ptr<void> slot)
      : context_(context),
        broker_name_(std::move(broker_name)),
        read_buffer_(read_buffer),
        slot_(std::move(slot)),
        client_{Side::client, std::move(client)},
        broker_{Side::broker, std::move(broker)},
        relay_(context, recorded_address(client_.peer.address), recorded_address(broker_.peer.address)),
        timer_(client_.peer.socket.get_executor()) {
    relay_.on_output = [this](Side to) {
      if (!relay_.output(to).empty()) (void)write(to == Side::client ? client_ : broker_);
    };
  }

  /// Does all that can be done without waiting, but lets other connections have their turn.
  void pump() {
    constexpr int rounds_per_turn = 8;
    for (int round = 0; !closed_; ++round) {
      if (round == rounds_per_turn) return yield();
      bool moved = read(client_);
      moved = write(broker_) || moved;
      moved = read(broker_) || moved;
      moved = write(client_) || moved;
      if (is_finished()) return close();
      if (!moved) return set_timer();
    }
  }

 private:
  struct End {
    Side side;
    Peer peer;
    bool reader_waits = false, writer_waits = false;
    bool read_ended = false, write_ended = false;
    bool was_reset = false;
  };

  /// Sets `waits` until the socket is ready.
  void wait(End& end, Channel::State state, bool& waits) {
    waits = true;
    end.peer.socket.async_wait(state == Channel::State::needs_read ? Tcp::socket::wait_read : Tcp::socket::wait_write,
                               [self = shared_from_this(), &waits](const asio::error_code&) {
                                 waits = false;
                                 self->pump();
                               });
  }

  void yield() {
    if (std::exchange(yielded_, true)) return;
    asio::post(timer_.get_executor(), [self = shared_from_this()] {
      self->yielded_ = false;
      self->pump();
    });
  }

  static bool must_wait(Channel::State state) noexcept {
    return state == Channel::State::needs_read || state == Channel::State::needs_write;
  }

  bool read(End& end) {
    if (end.read_ended || end.reader_waits || !relay_.wants_bytes(end.side)) return false;
    const auto [state, count] = end.peer.channel.read(read_buffer_);
    if (must_wait(state)) {
      wait(end, state, end.reader_waits);
      return false;
    }
    const Clock::time_point now = Clock::now();
    if (state == Channel::State::done) {
      relay_.receive(end.side, read_buffer_.first(count), now);
      return true;
    }
    // With TLS 1.3, a broker rejects the proxy's certificate only after the handshake.
    if (const std::string& error = end.peer.channel.tls_error(); !error.empty()) {
      context_.note_once(format_text("lost a connection to the broker {}: {}", broker_name_, error));
      relay_.mark_tls_failure(error);
    }
    last_activity_ = now;
    end.read_ended = true;
    end.was_reset = end.was_reset || state == Channel::State::failed;
    end.write_ended = end.write_ended || end.was_reset;
    relay_.end(end.side, end.was_reset, now);
    return true;
  }

  bool write(End& end) {
    Buffer& output = relay_.output(end.side);
    if (end.write_ended) {
      const bool discarded = !output.empty();
      output.clear();
      return discarded;
    }
    if (end.writer_waits) return false;
    if (output.empty()) {
      if (!relay_.output_ended(end.side)) return false;
      if (end.side == Side::client && broker_.was_reset && !relay_.is_cut()) {
        // Closing the socket will then reset the client's connection too.
        asio::error_code ignored;
        end.peer.socket.set_option(Tcp::socket::linger(true, 0), ignored);
        end.read_ended = broker_.write_ended = true;
      } else if (const Channel::State state = end.peer.channel.shut_down(); must_wait(state)) {
        wait(end, state, end.writer_waits);
        return false;
      }
      return end.write_ended = true;
    }
    const auto [state, count] = end.peer.channel.write(output.view());
    if (must_wait(state)) {
      wait(end, state, end.writer_waits);
      return false;
    }
    if (state == Channel::State::done) {
      output.consume(count);
      last_activity_ = Clock::now();
    } else {
      end.write_ended = end.was_reset = true;  // What it has sent before can still be read.
    }
    return true;
  }

  /// The sockets stay open until the broker has closed, because closing one with unread bytes would reset it and
  /// lose the last requests. After a cut the client gets the same chance to read its last responses.
  [[nodiscard]] bool is_finished() const noexcept {
    return client_.write_ended && broker_.write_ended && client_.read_ended && broker_.read_ended;
  }

  [[nodiscard]] bool is_half_closed() const noexcept {
    return client_.read_ended || client_.write_ended || (broker_.read_ended && !relay_.is_black_hole());
  }

  void set_timer() {
    std::optional<Clock::time_point> wake = relay_.wake_time();
    if (!wake && is_half_closed()) wake = last_activity_ + half_closed_timeout;
    if (!wake || (timer_is_set_ && timer_.expiry() <= *wake)) return;
    timer_is_set_ = true;
    timer_.expires_at(*wake);
    timer_.async_wait([self = shared_from_this()](const asio::error_code& cancelled) {
      if (!cancelled && !self->closed_) self->on_timer();
    });
  }

  void on_timer() {
    timer_is_set_ = false;
    const Clock::time_point now = Clock::now();
    if (relay_.wake_time()) {
      last_activity_ = now;
      relay_.advance(now);
    } else if (is_half_closed() && now >= last_activity_ + half_closed_timeout) {
      for (const End* end : {&client_, &broker_})
        if (!end->read_ended) relay_.end(end->side, false, now);
      return close();
    }
    pump();
  }

  void close() {
    closed_ = true;
    asio::error_code ignored;
    client_.peer.socket.close(ignored);
    broker_.peer.socket.close(ignored);
    timer_.cancel();
  }

  RelayContext& context_;
  const std::string broker_name_;
  const MutableBytes read_buffer_;
  const std::shared_ptr<void> slot_;
  End client_, broker_;
  Relay relay_;
  asio::steady_timer timer_;
  Clock::time_point last_activity_ = Clock::now();
  bool timer_is_set_ = false, yielded_ = false, closed_ = false;
};

}  // namespace

void start_connection(Peer client, Peer broker, std::string broker_name, RelayContext& context,
                      MutableBytes read_buffer, std::shared_ptr<void> slot) {
  std::make_shared<ProxiedConnection>(std::move(client), std::move(broker), std::move(broker_name), context,
                                      read_buffer, std::move(slot))
      ->pump();
}

}  // namespace kparse::proxy
