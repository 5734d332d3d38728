// SPDX-License-Identifier: MIT
// Schemas from captured HTTP/1 exchanges with a registry.
#include <http_parser.h>

#include <algorithm>
#include <deque>
#include <map>

#include "kparse/compress.h"
#include "kparse/detect.h"
#include "serde/decoder_impl.h"
#include "serde/inflate.h"

namespace kparse::serde {
namespace {

constexpr std::size_t most_connections = 10'000, most_pending = 64, most_buffered = 64 << 20, longest_url = 2048;

/// What a request's URL says of the schema in the exchange.
struct Route {
  RegisteredSchema known;
  std::string context;  ///< Of Confluent's registry, in which each has its own ids.
  bool bare = false;    ///< The response is the schema itself.
};

/// From "/contexts/.NAME/", or from a subject ":.NAME:SUBJECT" in the path or the query.
std::string context_of(const std::string& url) {
  for (const std::string_view start : {"/contexts/.", "/contexts/:.", ":."}) {
    const std::size_t at = url.find(start);
    if (at == std::string::npos) continue;
    const std::size_t name = at + start.size();
    return url.substr(name, url.find_first_of(":/", name) - name);
  }
  return "";
}

/// Whatever precedes the known part of the path, such as /apis/ccompat/v7, is ignored.
std::optional<Route> route_of(std::string_view url, bool post) {
  Route route;
  route.context = context_of(percent_decoded(url));
  for (const std::string_view name : {"?subject=", "&subject="}) {
    if (const std::size_t at = url.find(name); at != std::string_view::npos) {
      const std::string_view rest = url.substr(at + name.size());
      route.known.subject = percent_decoded(rest.substr(0, rest.find('&')));
    }
  }
  url = url.substr(0, url.find('?'));
  std::vector<std::string> parts;
  for (std::size_t at = 0, end = 0; at < url.size(); at = end + 1) {
    end = std::min(url.find('/', at), url.size());
    if (end > at) parts.push_back(percent_decoded(url.substr(at, end - at)));
  }
  const auto from_end = [&parts](std::size_t n) { return n < parts.size() ? parts[parts.size() - 1 - n] : ""; };
  if (post) {
    route.known.subject = from_end(from_end(1) == "subjects" ? 0 : 1);
    if (from_end(1) == "subjects" || (from_end(2) == "subjects" && from_end(0) == "versions")) return route;
    return std::nullopt;
  }
  route.bare = from_end(0) == "schema" && from_end(1) != "subjects";
  if (route.bare) parts.pop_back();
  if (from_end(2) == "schemas" && (from_end(1) == "ids" || from_end(1) == "guids")) {
    route.known.id = from_end(1) == "ids" ? parse_number(from_end(0)) : parse_guid(from_end(0));
  } else if (from_end(3) == "subjects" && from_end(1) == "versions") {
    route.known.subject = from_end(2);
    if (const SchemaId version = parse_number(from_end(0)); version.form != SchemaId::Form::none)
      route.known.version = version.number;
  } else if (from_end(0) != "schemas" && (from_end(2) != "subjects" || from_end(0) != "metadata")) {
    return std::nullopt;
  }
  return route;
}

struct Exchange {
  std::optional<Route> route;  ///< None if it is not about a schema.
  bool head = false;
  std::string request_body, response_body;
};

class RegistryTraffic;

/// One HTTP connection, from the first request that starts a packet.
class HttpConnection {
 public:
  HttpConnection(RegistryTraffic& owner, int client_direction, std::string_view server)
      : owner_(owner), client_direction_(client_direction), server_(server) {
    http_parser_init(&requests_, HTTP_REQUEST);
    http_parser_init(&responses_, HTTP_RESPONSE);
    requests_.data = responses_.data = this;
  }
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;
  ~HttpConnection();

  /// False if it is not HTTP/1 any more.
  bool feed(int direction, Bytes bytes) {
    return run(direction == client_direction_ ? requests_ : responses_, text(bytes));
  }
  /// A response without a length ends with its connection.
  void close() { (void)run(responses_, {}); }

 private:
  /// Exceptions must not pass through the C parser.
  template <auto callback, class... Arguments>
  static int guarded(http_parser* parser, Arguments... arguments) noexcept {
    auto& self = *static_cast<HttpConnection*>(parser->data);
    try {
      return (self.*callback)(parser == &self.requests_, arguments...);
    } catch (const std::bad_alloc&) {
      self.out_of_memory_ = true;
      return -1;
    }
  }

  bool run(http_parser& parser, std::string_view bytes) {
    http_parser_settings settings;
    http_parser_settings_init(&settings);
    settings.on_url = guarded<&HttpConnection::on_url>;
    settings.on_headers_complete = guarded<&HttpConnection::on_headers>;
    settings.on_body = guarded<&HttpConnection::on_body>;
    settings.on_message_complete = guarded<&HttpConnection::on_message>;
    const std::size_t parsed = http_parser_execute(&parser, &settings, bytes.data(), bytes.size());
    if (out_of_memory_) throw_no_memory();
    return parsed == bytes.size() && parser.http_errno == HPE_OK && parser.upgrade == 0;
  }

  int on_url(bool /*request*/, const char* at, std::size_t size) {
    url_.append(at, std::min(size, longest_url - url_.size()));
    return 0;
  }
  int on_headers(bool request);
  int on_body(bool request, const char* at, std::size_t size);
  int on_message(bool request);
  void pop();

  RegistryTraffic& owner_;
  int client_direction_;
  std::string server_;
  http_parser requests_{}, responses_{};
  std::string url_;
  std::deque<Exchange> pending_;
  bool out_of_memory_ = false;
};

class RegistryTraffic final : public StreamListener {
 public:
  RegistryTraffic(SchemaStore& store, std::function<void(const std::string&)> handler)
      : warn(std::move(handler)), store_(store) {}

  bool on_data(std::uint64_t connection, int direction, std::string_view receiver, Bytes bytes) override {
    auto found = connections_.find(connection);
    if (found == connections_.end()) {
      if (const ProxyHeader proxy = read_proxy_header(bytes); proxy.state == ProxyHeader::State::whole) {
        bytes = bytes.subspan(proxy.length);
        if (bytes.empty()) return true;
      }
      if (!starts_request(text(bytes))) return false;
      if (connections_.size() >= most_connections) connections_.erase(connections_.begin());
      found = connections_.try_emplace(connection, *this, direction, receiver).first;
    }
    if (!bytes.empty() && !found->second.feed(direction, bytes)) connections_.erase(found);
    return true;
  }
  void on_gap(std::uint64_t connection) override { connections_.erase(connection); }
  void on_close(std::uint64_t connection) override {
    if (const auto found = connections_.find(connection); found != connections_.end()) found->second.close();
    connections_.erase(connection);
  }

  /// After a response with status 200.
  void learn(const Exchange& exchange, const std::string& server) {
    try {
      const RegisteredSchema& known = exchange.route->known;
      for (RegisteredSchema& registered : schemas_in(exchange)) {
        if (known.id.form != SchemaId::Form::none)
          (known.id.form == SchemaId::Form::guid ? registered.guid : registered.id) = known.id;
        if (registered.subject.empty()) registered.subject = known.subject;
        if (registered.version < 0) registered.version = known.version;
        const std::string_view context = context_in(registered.subject);
        registered.schema.origin = {Source::traffic, server,
                                    context.empty() ? exchange.route->context : std::string(context)};
        (void)store_.add(std::move(registered), known.id.form != SchemaId::Form::none ? SchemaStore::Rank::by_id
                                                                                      : SchemaStore::Rank::by_subject);
      }
    } catch (const Failure& failure) {
      // Other services have such paths too, but hardly one with a schema id.
      if (exchange.route->known.id.form != SchemaId::Form::none || !exchange.request_body.empty())
        warn("a captured response of the registry " + server + " is not used: " + failure.detail);
    }
  }

  std::size_t buffered = 0;  ///< Bytes of the bodies of all connections.
  std::function<void(const std::string&)> warn;

 private:
  static bool starts_request(std::string_view bytes) noexcept {
    return std::ranges::any_of(std::initializer_list<std::string_view>{"GET ", "POST ", "PUT ", "DELETE ", "HEAD "},
                               [bytes](std::string_view method) { return bytes.starts_with(method); });
  }

  std::string decompressed(const std::string& body) {
    const bool gzip = body.starts_with("\x1f\x8b");
    const Bytes bytes(reinterpret_cast<const std::uint8_t*>(body.data()), body.size());
    if (!gzip && !body.starts_with("\x28\xb5\x2f\xfd")) {
      // The coding "deflate" is zlib's format, but some servers leave out its header.
      for (const auto inflate : {inflate_zlib, inflate_raw})
        if (std::string plain; inflate(bytes, most_response_bytes, plain)) return plain;
      return body;
    }
    const Decompressed result =
        decompress(gzip ? Codec::gzip : Codec::zstd, bytes, scratch_, {.max_out = most_response_bytes});
    throw_if_no_memory(result.error);
    if (result.error) fail(ValueProblem::bad_schema, "it cannot be decompressed, or is too large");
    return std::string(text(result.data));
  }

  std::vector<RegisteredSchema> schemas_in(const Exchange& exchange) {
    const std::string body = decompressed(exchange.response_body);
    if (exchange.route->bare) return {{.schema = {.type = guess_schema_type(body), .text = body}}};
    std::vector<RegisteredSchema> schemas = parse_responses(body);
    // The response to a registration may have only the id.
    if (schemas.front().schema.text.empty() && !exchange.request_body.empty())
      schemas.front().schema = std::move(parse_responses(decompressed(exchange.request_body)).front().schema);
    return schemas;
  }

  SchemaStore& store_;
  Scratch scratch_;
  std::map<std::uint64_t, HttpConnection> connections_;
};

HttpConnection::~HttpConnection() {
  while (!pending_.empty()) pop();
}

void HttpConnection::pop() {
  owner_.buffered -= pending_.front().request_body.size() + pending_.front().response_body.size();
  pending_.pop_front();
}

int HttpConnection::on_headers(bool request) {
  if (!request) {
    const bool has_no_body = !pending_.empty() && pending_.front().head;
    return has_no_body ? 1 : 0;
  }
  if (pending_.size() == most_pending) return -1;
  requests_.upgrade = 0;  // It is only an offer. A response with status 101 ends the parsing.
  Exchange& exchange = pending_.emplace_back();
  exchange.head = requests_.method == HTTP_HEAD;
  if (requests_.method == HTTP_GET || requests_.method == HTTP_POST)
    exchange.route = route_of(url_, requests_.method == HTTP_POST);
  url_.clear();
  return 0;
}

int HttpConnection::on_body(bool request, const char* at, std::size_t size) {
  if (pending_.empty()) return 0;
  Exchange& exchange = request ? pending_.back() : pending_.front();
  if (!exchange.route) return 0;
  std::string& body = request ? exchange.request_body : exchange.response_body;
  if (body.size() + size > most_response_bytes || owner_.buffered + size > most_buffered) {
    owner_.warn("a captured exchange with the registry " + server_ + " is not used: it is too large");
    exchange.route.reset();
    return 0;
  }
  body.append(at, size);
  owner_.buffered += size;
  return 0;
}

int HttpConnection::on_message(bool request) {
  if (request || pending_.empty() || responses_.status_code < HTTP_STATUS_OK) return 0;
  if (responses_.status_code == HTTP_STATUS_OK && pending_.front().route) owner_.learn(pending_.front(), server_);
  pop();
  return 0;
}

}  // namespace

std::unique_ptr<StreamListener> watch_registry_traffic(SchemaDecoder& decoder) {
  SchemaDecoder::Impl& impl = *decoder.impl_;
  impl.sources.has_traffic = true;
  return std::make_unique<RegistryTraffic>(impl.sources.store,
                                           [&impl](const std::string& message) { impl.warn(message, message); });
}

}  // namespace kparse::serde
