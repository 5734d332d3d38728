// SPDX-License-Identifier: MIT
// Schemas from captured HTTP/1 exchanges with a registry.
#include <algorithm>
#include <deque>
#include <map>

#include "kparse/compress.h"
#include "serde/decoder_impl.h"
#include "serde/http_reader.h"
#include "serde/inflate.h"
#include "stream/frame/detect.h"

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

/// Other services have paths like a registry's too, but hardly one with a schema id or a subject.
bool names_schema(const std::optional<Route>& route) noexcept {
  return route && (route->known.id.form != SchemaId::Form::none || !route->known.subject.empty());
}

struct Exchange {
  std::optional<Route> route;  ///< None if it is not about a schema.
  bool head = false;
  std::string request_body, response_body;
};

class RegistryTraffic;

/// One HTTP connection, from the first request that starts a packet.
class HttpConnection final : HttpListener {
 public:
  HttpConnection(RegistryTraffic& owner, int client_direction, std::string_view server)
      : owner_(owner), client_direction_(client_direction), server_(server) {}
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;
  ~HttpConnection();

  /// False if it is not HTTP/1 any more.
  bool feed(int direction, Bytes bytes);
  /// A response without a length ends with its connection.
  void close() { (void)responses_.feed({}); }

 private:
  void on_url(std::string_view piece) override { url_.append(piece.substr(0, longest_url - url_.size())); }
  void on_body(bool request, std::string_view piece) override;
  bool on_request(Method method) override;
  [[nodiscard]] bool response_has_body() const override { return pending_.empty() || !pending_.front().head; }
  void on_response_end(int status) override;
  void pop();

  RegistryTraffic& owner_;
  int client_direction_;
  std::string server_;
  HttpReader requests_{HttpReader::Direction::requests, *this}, responses_{HttpReader::Direction::responses, *this};
  std::string url_;
  std::deque<Exchange> pending_;
  bool to_registry_ = false;  ///< A request has named a schema or a subject.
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
      const RegisteredSchema& known = exchange.route.value().known;
      for (RegisteredSchema& registered : schemas_in(exchange)) {
        if (known.id.form != SchemaId::Form::none)
          (known.id.form == SchemaId::Form::guid ? registered.guid : registered.id) = known.id;
        if (registered.subject.empty()) registered.subject = known.subject;
        if (registered.version < 0) registered.version = known.version;
        const std::string_view context = context_in(registered.subject);
        registered.schema.origin = {Source::traffic, server,
                                    context.empty() ? exchange.route.value().context : std::string(context)};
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
    if (exchange.route.value().bare) return {{.schema = {.type = guess_schema_type(body), .text = body}}};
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

bool HttpConnection::feed(int direction, Bytes bytes) {
  if ((direction == client_direction_ ? requests_ : responses_).feed(text(bytes))) return true;
  if (has_http_parser() && (to_registry_ || names_schema(route_of(url_, false))))
    owner_.warn("the rest of a captured connection to the registry " + server_ +
                " is not used: it cannot be read as HTTP/1");
  return false;
}

void HttpConnection::pop() {
  owner_.buffered -= pending_.front().request_body.size() + pending_.front().response_body.size();
  pending_.pop_front();
}

bool HttpConnection::on_request(Method method) {
  if (pending_.size() == most_pending) return false;
  Exchange& exchange = pending_.emplace_back();
  exchange.head = method == Method::head;
  if (method == Method::get || method == Method::post) exchange.route = route_of(url_, method == Method::post);
  to_registry_ = to_registry_ || names_schema(exchange.route);
  url_.clear();
  return true;
}

void HttpConnection::on_body(bool request, std::string_view piece) {
  if (pending_.empty()) return;
  Exchange& exchange = request ? pending_.back() : pending_.front();
  if (!exchange.route) return;
  std::string& body = request ? exchange.request_body : exchange.response_body;
  if (body.size() + piece.size() > most_response_bytes || owner_.buffered + piece.size() > most_buffered) {
    owner_.warn("a captured exchange with the registry " + server_ + " is not used: it is too large");
    exchange.route.reset();
    return;
  }
  body.append(piece);
  owner_.buffered += piece.size();
}

void HttpConnection::on_response_end(int status) {
  constexpr int ok = 200;  // Lower statuses precede the real response.
  if (pending_.empty() || status < ok) return;
  if (status == ok && pending_.front().route) owner_.learn(pending_.front(), server_);
  pop();
}

}  // namespace

std::unique_ptr<StreamListener> watch_registry_traffic(SchemaDecoder& decoder) {
  SchemaDecoder::Impl& impl = *decoder.impl_;
  impl.sources.traffic = has_http_parser() ? SchemaSources::Traffic::read : SchemaSources::Traffic::unreadable;
  return std::make_unique<RegistryTraffic>(impl.sources.store,
                                           [&impl](const std::string& message) { impl.warn(message, message); });
}

}  // namespace kparse::serde
