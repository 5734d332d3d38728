// SPDX-License-Identifier: MIT
#include "serde/http_reader.h"

#if defined(KPARSE_HAS_LLHTTP)
#include <llhttp.h>
#elif defined(KPARSE_HAS_HTTP_PARSER)
#include <http_parser.h>
#endif

#include <cstddef>
#include <new>

#include "serde/schema.h"

namespace kparse::serde {

#if defined(KPARSE_HAS_LLHTTP) || defined(KPARSE_HAS_HTTP_PARSER)

namespace {

#if defined(KPARSE_HAS_LLHTTP)
using Parser = llhttp_t;
using Settings = llhttp_settings_t;

void start(Parser& parser, bool requests, const Settings& settings) {
  llhttp_init(&parser, requests ? HTTP_REQUEST : HTTP_RESPONSE, &settings);
  // http-parser accepts these too. llhttp refuses them to protect proxies, and kparse forwards nothing.
  llhttp_set_lenient_headers(&parser, 1);
  llhttp_set_lenient_keep_alive(&parser, 1);
  llhttp_set_lenient_optional_cr_before_lf(&parser, 1);
  llhttp_set_lenient_optional_lf_after_cr(&parser, 1);  // Version 9.2 needs it for a request line with a bare LF.
  llhttp_set_lenient_spaces_after_chunk_size(&parser, 1);
}

bool execute(Parser& parser, const Settings& /*settings*/, std::string_view bytes) {
  return (bytes.empty() ? llhttp_finish(&parser) : llhttp_execute(&parser, bytes.data(), bytes.size())) == HPE_OK;
}
#else
using Parser = http_parser;
using Settings = http_parser_settings;

void start(Parser& parser, bool requests, const Settings& /*settings*/) {
  http_parser_init(&parser, requests ? HTTP_REQUEST : HTTP_RESPONSE);
}

bool execute(Parser& parser, const Settings& settings, std::string_view bytes) {
  const std::size_t parsed = http_parser_execute(&parser, &settings, bytes.data(), bytes.size());
  return parsed == bytes.size() && parser.http_errno == HPE_OK && parser.upgrade == 0;
}
#endif

HttpListener::Method method_of(const Parser& parser) {
  if (parser.method == HTTP_GET) return HttpListener::Method::get;
  if (parser.method == HTTP_POST) return HttpListener::Method::post;
  return parser.method == HTTP_HEAD ? HttpListener::Method::head : HttpListener::Method::other;
}

}  // namespace

struct HttpReader::State {
  /// What both libraries take from a callback.
  static constexpr int go_on = 0, skip_body = 1, stop = -1;

  State(Direction direction, HttpListener& target) : requests(direction == Direction::requests), listener(target) {
    start(parser, requests, settings());
    parser.data = this;
  }

  static const Settings& settings() {
    static const Settings callbacks = [] {
      Settings result{};
      result.on_url = guarded<&State::on_url>;
      result.on_headers_complete = guarded<&State::on_headers>;
      result.on_body = guarded<&State::on_body>;
      result.on_message_complete = guarded<&State::on_message>;
      return result;
    }();
    return callbacks;
  }

  /// Exceptions must not pass through the C parser.
  template <auto callback, class... Arguments>
  static int guarded(Parser* caller, Arguments... arguments) noexcept {
    auto& self = *static_cast<State*>(caller->data);
    try {
      return (self.*callback)(arguments...);
    } catch (const std::bad_alloc&) {
      self.out_of_memory = true;
      return stop;
    }
  }

  int on_url(const char* at, std::size_t size) {
    listener.on_url({at, size});
    return go_on;
  }
  int on_headers() {
    if (!requests) return listener.response_has_body() ? go_on : skip_body;
    parser.upgrade = 0;  // It is only an offer. A response with status 101 ends the reading.
    return listener.on_request(method_of(parser)) ? go_on : stop;
  }
  int on_body(const char* at, std::size_t size) {
    listener.on_body(requests, {at, size});
    return go_on;
  }
  int on_message() {
    if (!requests) listener.on_response_end(parser.status_code);
    return go_on;
  }

  Parser parser{};
  bool requests;
  HttpListener& listener;
  bool out_of_memory = false;
};

bool has_http_parser() noexcept { return true; }

HttpReader::HttpReader(Direction direction, HttpListener& listener)
    : state_(std::make_unique<State>(direction, listener)) {}

bool HttpReader::feed(std::string_view bytes) {
  const bool is_http = execute(state_->parser, State::settings(), bytes);
  if (state_->out_of_memory) throw_no_memory();
  return is_http;
}

#else

struct HttpReader::State {};
bool has_http_parser() noexcept { return false; }
HttpReader::HttpReader(Direction /*direction*/, HttpListener& /*listener*/) {}
bool HttpReader::feed(std::string_view /*bytes*/) { return false; }

#endif

HttpReader::~HttpReader() = default;

}  // namespace kparse::serde
