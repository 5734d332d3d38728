// SPDX-License-Identifier: MIT
#include "proxy/conform/admin.h"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

#include "base/support/format.h"
#include "kparse/api_key.h"
#include "kparse/builder.h"
#include "kparse/record_walk.h"
#include "proxy/bounds.h"
#include "proxy/buffer.h"
#include "proxy/fields.h"

namespace kparse::conform {
namespace {

using proxy::Address;
using proxy::Body;
using proxy::Clock;
using proxy::MutableBytes;

constexpr std::chrono::seconds broker_patience{20};
constexpr std::int32_t broker_timeout_ms = 10'000;

/// A blocking connection to one of the proxy's listeners.
class Socket {
 public:
  explicit Socket(const Address& address) {
    addrinfo wanted{}, *found = nullptr;
    wanted.ai_socktype = SOCK_STREAM;
    wanted.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
    if (::getaddrinfo(address.host.c_str(), std::to_string(address.port).c_str(), &wanted, &found) != 0) return;
    descriptor_ = ::socket(found->ai_family, SOCK_STREAM, 0);
    connected = ::connect(descriptor_, found->ai_addr, found->ai_addrlen) == 0;
    ::freeaddrinfo(found);
  }
  ~Socket() { ::close(descriptor_); }
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;

  /// Requests are far smaller than a socket's buffer.
  [[nodiscard]] bool send(Bytes bytes) const {
    return ::send(descriptor_, bytes.data(), bytes.size(), MSG_NOSIGNAL) == std::ssize(bytes);
  }

  [[nodiscard]] bool receive(MutableBytes bytes, Clock::time_point deadline) const {
    while (!bytes.empty() && Clock::now() < deadline) {
      pollfd state{descriptor_, POLLIN, 0};
      if (::poll(&state, 1, 100) <= 0) continue;
      const ssize_t count = ::recv(descriptor_, bytes.data(), bytes.size(), 0);
      if (count <= 0) return false;
      bytes = bytes.subspan(static_cast<std::size_t>(count));
    }
    return bytes.empty();
  }

  bool connected = false;

 private:
  int descriptor_ = -1;
};

struct ValueSink : RecordSink {
  std::vector<std::string>& values;
  std::int64_t next = 0;

  void record(const Batch& batch, const Record& record) {
    constexpr std::size_t longest_kept = 64;
    if (record.offset >= next && !batch.control) values.emplace_back(text(record.value).substr(0, longest_kept));
    next = std::max(next, record.offset + 1);
  }
};

}  // namespace

class Admin::Impl final : private cli::PacketSink {
 public:
  Impl(const proxy::ServerOptions& options, const std::atomic<bool>& stop) : server_(make_server(options)) {
    if (const std::vector<std::string> errors = server_->open(stop); !errors.empty()) throw Obstacle(errors.front());
    thread_ = std::thread([this] {
      try {
        (void)server_->run(*this, [this] { return ending_.load(); });
      } catch (const std::exception& error) {
        note(error.what());
      }
    });
  }

  ~Impl() override {
    ending_ = true;
    thread_.join();
  }

  void create(const std::string& topic) {
    const Address to = find_broker("");
    // From the next request on, any failure may leave a topic behind.
    MessageBuilder greeting = begin(api_key::api_versions, 0);
    exchange(greeting, to);
    MessageBuilder request = begin(api_key::create_topics, 4);
    constexpr int knows_default_replicas = 4;
    request.add("topics")
        .set("name", topic)
        .set("numPartitions", 1)
        .set("replicationFactor", version_ >= knows_default_replicas ? -1 : 1);
    request.set("timeoutMs", broker_timeout_ms);
    created_ = topic;
    exchange(request, to);
    if (const std::string_view name = error_name(error()); error() != 0 && name != "REQUEST_TIMED_OUT") {
      created_.clear();
      throw Obstacle(format_text("cannot create the topic {}: {}", topic, error_text()));
    }
    (void)read(topic);
  }

  std::vector<std::string> read(const std::string& topic) {
    constexpr std::size_t most_records = 1'000'000;
    std::vector<std::string> values;
    ValueSink sink{{}, values};
    for (const Clock::time_point deadline = Clock::now() + broker_patience; values.size() < most_records;) {
      const std::int64_t from = sink.next;
      if (const Address leader = find_broker(topic); error() == 0 && leader.port != 0) {
        MessageBuilder request = begin(api_key::fetch, 11);
        request.add("topics")
            .set("topic", topic)
            .add("partitions")
            .set("fetchOffset", from)
            .set("partitionMaxBytes", 1 << 20);
        exchange(request, leader);
        const std::string_view records = text_of("records");
        read_records({reinterpret_cast<const std::uint8_t*>(records.data()), records.size()}, {}, scratch_, sink);
        if (error() == 0 && sink.next >= number_of("highWatermark").value_or(INT64_MAX)) return values;
      }
      if (sink.next > from) continue;
      const auto known = std::ranges::find(errors(), error(), &ErrorName::code);
      if (Clock::now() >= deadline || (error() != 0 && (known == errors().end() || !known->retriable)))
        throw Obstacle(format_text("cannot read the topic {}: {}", topic,
                                   error() != 0 ? error_text() : "its leader does not deliver it"));
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    throw Obstacle(format_text("the topic {} has more than {} records", topic, most_records));
  }

  void delete_created() {
    const std::string topic = std::exchange(created_, "");
    if (topic.empty()) return;
    try {
      const Address to = find_broker("");
      MessageBuilder request = begin(api_key::delete_topics, 3);
      request.append("topicNames", topic).set("timeoutMs", broker_timeout_ms);
      exchange(request, to);
      if (error() != 0 && error_name(error()) != "UNKNOWN_TOPIC_OR_PARTITION") throw Obstacle(error_text());
    } catch (const Obstacle& obstacle) {
      throw Obstacle(
          format_text("cannot delete the topic {}, which is left on the broker: {}", topic, obstacle.what()));
    }
  }

 private:
  void add(const capture::Packet& /*packet*/, std::string_view /*comment*/) override {}
  void note(std::string_view message) override {
    const std::lock_guard lock(mutex_);
    last_note_ = message;
  }

  /// The first field of that name in the last response, or in one struct of it.
  [[nodiscard]] std::optional<Body::Row> find(std::string_view name, Body::Row within = 0) const {
    for (Body::Row row = within + 1; row < body_[within].end; ++row)
      if (body_[row].what != TreeNode::What::framing && body_[row].node != no_node &&
          field(body_[row].node).name == name)
        return row;
    return std::nullopt;
  }
  [[nodiscard]] std::optional<std::int64_t> number_of(std::string_view name, Body::Row within = 0) const {
    const auto row = find(name, within);
    return row ? std::optional(body_[*row].integer) : std::nullopt;
  }
  [[nodiscard]] std::string_view text_of(std::string_view name, Body::Row within = 0) const {
    const auto row = find(name, within);
    return row && body_[*row].what != TreeNode::What::null ? body_.text(*row) : "";
  }
  [[nodiscard]] std::vector<Body::Row> elements_of(std::string_view name) const {
    const auto row = find(name);
    return row ? body_.children(*row) : std::vector<Body::Row>();
  }
  [[nodiscard]] std::int16_t error() const {
    for (Body::Row row = 0; row < body_.rows(); ++row)
      if (body_.is(row, Mark::error) && body_[row].integer != 0) return static_cast<std::int16_t>(body_[row].integer);
    return 0;
  }
  [[nodiscard]] std::string error_text() const {
    const std::string_view name = error_name(error()), message = text_of("errorMessage");
    return (name.empty() ? format_text("error {}", error()) : std::string(name)) +
           (message.empty() ? "" : format_text(" ({})", message));
  }

  /// In the broker's highest version up to `newest`. Later ones name topics by their ids, or add nothing of use here.
  MessageBuilder begin(std::int16_t key, int newest) {
    if (offered_.empty()) {
      api_ = find_api(api_key::api_versions);
      MessageBuilder request(api_->request->name, version_ = 0);
      exchange(request, server_->address());
      for (const Body::Row row : elements_of("apiKeys"))
        offered_[number_of("apiKey", row).value_or(-1)] = {number_of("minVersion", row).value_or(1),
                                                           number_of("maxVersion", row).value_or(0)};
    }
    api_ = find_api(key);
    const auto found = offered_.find(key);
    if (found == offered_.end() || found->second.first > newest)
      throw Obstacle(format_text("the broker does not offer {} in a version up to {}", api_->name, newest));
    version_ = static_cast<int>(std::clamp<std::int64_t>(found->second.second, 0, newest));
    return {api_->request->name, version_};
  }

  /// Leaves the response in `body_`. Each request has a connection of its own, so that none can be stale.
  void exchange(MessageBuilder& request, const Address& to) {
    Writer frame;
    if (const BuildError wrong = request.write_frame(frame, 1, "kparse-conform"))
      throw Obstacle(std::string(wrong.message));
    const Socket socket(to);
    const Clock::time_point deadline = Clock::now() + broker_patience;
    response_.resize(4);
    bool received = socket.send(frame.view()) && socket.receive(response_, deadline);
    const std::size_t size = received ? load_be<std::uint32_t>(response_.data()) : 0;
    response_.resize(size <= proxy::max_message_bytes ? size : 0);
    received = response_.size() >= 4 && socket.receive(response_, deadline);
    // None of the versions in use has tagged fields in its header.
    if (received && body_.decode(*api_->response, version_, Bytes(response_).subspan(4))) return;
    const std::lock_guard lock(mutex_);
    if (!last_note_.empty()) throw Obstacle(std::exchange(last_note_, ""));
    if (!socket.connected) throw Obstacle("the broker refuses connections");
    if (received) throw Obstacle(format_text("the broker's {} response cannot be decoded", api_->name));
    if (Clock::now() >= deadline)
      throw Obstacle(format_text("the broker did not respond to {} within {} s", api_->name, broker_patience.count()));
    throw Obstacle(
        format_text("the broker closed the connection in place of a {} response. Does this listener need {}?",
                    api_->name, offered_.empty() ? "TLS" : "SASL, which conform lacks"));
  }

  /// The leader of the topic, whose port is 0 if it has none. Without a topic, the controller or else any broker.
  Address find_broker(const std::string& topic) {
    MessageBuilder request = begin(api_key::metadata, 8);
    topic.empty() ? request.clear("topics") : request.add("topics").set("name", topic);
    if (constexpr int can_forbid = 4; version_ >= can_forbid) request.set("allowAutoTopicCreation", false);
    exchange(request, server_->address());
    const std::optional<std::int64_t> id = number_of(topic.empty() ? "controllerId" : "leaderId");
    for (const Body::Row row : elements_of("brokers"))
      if (number_of("nodeId", row) == id)
        return {std::string(text_of("host", row)), static_cast<std::uint16_t>(number_of("port", row).value_or(0))};
    return topic.empty() ? server_->address() : Address();
  }

  std::unique_ptr<proxy::Server> server_;
  std::map<std::int64_t, std::pair<std::int64_t, std::int64_t>>
      offered_;  ///< The lowest and highest version by API key.
  const Api* api_ = nullptr;
  int version_ = 0;
  std::vector<std::uint8_t> response_;
  Body body_;
  Scratch scratch_;
  std::string created_;
  std::mutex mutex_;
  std::string last_note_;  ///< Of the proxy, which knows why a connection failed.
  std::atomic<bool> ending_ = false;
  std::thread thread_;
};

Admin::Admin(const proxy::ServerOptions& options, const std::atomic<bool>& stop)
    : impl_(std::make_unique<Impl>(options, stop)) {}
Admin::~Admin() = default;
void Admin::create(const std::string& topic) { impl_->create(topic); }
std::vector<std::string> Admin::read(const std::string& topic) { return impl_->read(topic); }
void Admin::delete_created() { impl_->delete_created(); }

}  // namespace kparse::conform
