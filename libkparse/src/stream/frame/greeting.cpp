// SPDX-License-Identifier: MIT
#include "stream/frame/greeting.h"

#include <utility>

namespace kparse {
namespace {

/// Steps through a greeting. After the first step that fails, the others do nothing.
class GreetingReader {
 public:
  using State = Greeting::State;

  explicit GreetingReader(Bytes bytes) : bytes_(bytes) {}

  [[nodiscard]] bool ok() const noexcept { return greeting_.state == State::whole; }
  [[nodiscard]] std::string_view rest() const noexcept { return text(bytes_.subspan(greeting_.length)); }
  void require(bool holds, State otherwise = State::none) noexcept {
    if (ok() && !holds) greeting_.state = otherwise;
  }
  void name(std::string_view protocol) noexcept {
    if (ok()) greeting_.protocol = protocol;
  }
  void skip(std::size_t size) noexcept {
    require(size <= rest().size(), State::cut);
    if (ok()) greeting_.length += size;
  }
  void skip_private(std::size_t size) {
    skip(size);
    if (ok()) greeting_.private_parts.push_back({greeting_.length - size, size});
  }
  /// Returns 0 after a failure.
  std::uint8_t byte() noexcept {
    skip(1);
    return ok() ? bytes_[greeting_.length - 1] : 0;
  }
  void expect(std::string_view word) noexcept {
    require(word.starts_with(rest().substr(0, word.size())));
    skip(word.size());
  }
  [[nodiscard]] Greeting finish() && {
    if (greeting_.state == State::none) return {};
    if (greeting_.state == State::cut) greeting_.length = bytes_.size();
    return std::move(greeting_);
  }

 private:
  Bytes bytes_;
  Greeting greeting_{State::whole, {}, 0, {}};
};

namespace socks {
constexpr std::string_view version = "\5", password_version = "\1", connect = "\1";
constexpr std::uint8_t no_authentication = 0, password = 2, no_acceptable_method = 0xff, success = 0;
constexpr std::uint8_t ipv4 = 1, domain_name = 3, ipv6 = 4;
constexpr std::size_t most_methods = 16;  // IANA has assigned fewer.

/// A reserved byte, an address and a port.
void read_endpoint(GreetingReader& in) {
  in.require(in.byte() == 0);
  const std::uint8_t type = in.byte();
  in.require(type == ipv4 || type == domain_name || type == ipv6);
  in.skip_private(type == ipv4 ? 4 : type == ipv6 ? 16 : in.byte());
  in.skip(2);
}

void read_request(GreetingReader& in) {
  in.expect(version);
  const std::size_t methods = in.byte();
  in.require(methods > 0 && methods <= most_methods);
  in.skip(methods);
  in.name("SOCKS5");
  if (in.ok() && in.rest().starts_with(password_version)) {
    in.expect(password_version);
    in.skip_private(in.byte());  // user name
    in.skip_private(in.byte());  // password
  }
  in.expect(version);
  in.expect(connect);
  read_endpoint(in);
}

void read_reply(GreetingReader& in) {
  in.expect(version);
  const std::uint8_t method = in.byte();
  in.name("SOCKS5");
  in.require(method != no_acceptable_method, Greeting::State::refused);
  in.require(method == no_authentication || method == password);
  if (method == password) {
    in.expect(password_version);
    in.require(in.byte() == success, Greeting::State::refused);
  }
  in.expect(version);
  in.require(in.byte() == success, Greeting::State::refused);
  read_endpoint(in);
}
}  // namespace socks

namespace http {
constexpr std::size_t longest_head = 16384;

/// Reads up to and including `end`.
void skip_private_until(GreetingReader& in, std::string_view end) {
  const std::size_t size = in.rest().substr(0, longest_head).find(end);
  in.require(size != std::string_view::npos,
             in.rest().size() < longest_head ? Greeting::State::cut : Greeting::State::none);
  in.skip_private(size);
  in.expect(end);
}

void read_version(GreetingReader& in) {
  in.expect("HTTP/1.");
  const std::uint8_t minor = in.byte();
  in.require(minor == '0' || minor == '1');
}

void read_request(GreetingReader& in) {
  in.expect("CONNECT ");
  in.require(!in.rest().starts_with('{'));  // NATS
  in.name("HTTP");
  skip_private_until(in, " ");
  read_version(in);
  skip_private_until(in, "\r\n\r\n");
}

void read_reply(GreetingReader& in) {
  read_version(in);
  in.name("HTTP");
  in.expect(" ");
  in.require(in.byte() == '2', Greeting::State::refused);
  for (int digit = 0; digit < 2; ++digit) {
    const std::uint8_t c = in.byte();
    in.require(c >= '0' && c <= '9');
  }
  skip_private_until(in, "\r\n\r\n");
}
}  // namespace http

}  // namespace

Greeting read_greeting(Bytes bytes) {
  GreetingReader in(bytes);
  in.rest().starts_with(socks::version) ? socks::read_request(in) : http::read_request(in);
  return std::move(in).finish();
}

Greeting read_greeting_reply(Bytes bytes) {
  GreetingReader in(bytes);
  in.rest().starts_with(socks::version) ? socks::read_reply(in) : http::read_reply(in);
  return std::move(in).finish();
}

}  // namespace kparse
