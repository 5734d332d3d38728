// SPDX-License-Identifier: MIT
#include "checks/lint/records/compaction.h"

#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"

namespace kparse::lint {
namespace {

namespace create = node::create_topics_request::topics;
namespace config = node::describe_configs_response::results;

constexpr std::int64_t resource_topic = 2;

template <class Add>
struct PolicySink : Sink {
  explicit PolicySink(Add a) : add(a) {}
  Add add;
  std::string_view topic, name;
  std::int64_t type = resource_topic;

  void integer(NodeId n, std::int64_t v, Bytes) noexcept {
    if (n == config::resource_type) type = v;
  }
  void string(NodeId n, std::string_view v, Bytes) {
    if (n == create::name || n == config::resource_name) {
      topic = kept_name(v);
    } else if (n == create::configs::name || n == config::configs::name) {
      name = v;
    } else if (name == "cleanup.policy" && type == resource_topic && v.find("compact") != v.npos) {
      add(topic);
    }
  }
};

Interest created() {
  return interest_in({create::name, create::configs::name, create::configs::value});
}

Interest described() {
  return interest_in({config::resource_type, config::resource_name, config::configs::name, config::configs::value});
}

}  // namespace

Compaction::Compaction(Desk& d) : room_(d, "compacted topics"), created_(created()), described_(described()) {}

void Compaction::request(const Request& r) {
  if (r.api_key != api_key::create_topics || !r.known) return;
  PolicySink sink([this](std::string_view t) { add(t); });
  (void)walk(created_.require(*r.api->request, r.version), r.body, sink);
}

void Compaction::response(const Response& r) {
  if (r.api_key != api_key::describe_configs || !r.known || !r.matched) return;
  PolicySink sink([this](std::string_view t) { add(t); });
  (void)walk(described_.require(*r.api->response, r.version), r.body, sink);
}

}  // namespace kparse::lint
