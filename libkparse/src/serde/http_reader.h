// SPDX-License-Identifier: MIT
// One direction of an HTTP/1 connection, read by llhttp or by its predecessor http-parser.
#pragma once

#include <memory>
#include <string_view>

namespace kparse::serde {

/// False if this build has neither library. Every HttpReader then refuses its input.
[[nodiscard]] bool has_http_parser() noexcept;

/// The callbacks may throw std::bad_alloc, which HttpReader::feed() passes on.
class HttpListener {
 public:
  enum class Method { get, post, head, other };

  /// The URL of a request, and a body, may arrive in several pieces.
  virtual void on_url(std::string_view piece) = 0;
  virtual void on_body(bool request, std::string_view piece) = 0;
  /// After a request's headers. Returning false ends the reading.
  virtual bool on_request(Method method) = 0;
  /// After a response's headers. A response to HEAD declares a body that it does not have.
  [[nodiscard]] virtual bool response_has_body() const = 0;
  virtual void on_response_end(int status) = 0;

 protected:
  ~HttpListener() = default;
};

class HttpReader {
 public:
  enum class Direction { requests, responses };

  /// The listener must outlive the reader.
  HttpReader(Direction direction, HttpListener& listener);
  HttpReader(const HttpReader&) = delete;
  HttpReader& operator=(const HttpReader&) = delete;
  ~HttpReader();

  /// Empty bytes mean the end of the connection. Returns false if the stream is not HTTP/1 any more.
  [[nodiscard]] bool feed(std::string_view bytes);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kparse::serde
