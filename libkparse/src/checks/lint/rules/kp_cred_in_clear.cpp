// SPDX-License-Identifier: MIT
#include <string>
#include <vector>

#include "base/support/computed_once.h"
#include "protocol/decode/misread.h"
#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "checks/lint/text/telling.h"
#include "model/network/proxy_notes.h"
#include "protocol/schema/credentials.h"

namespace kparse::lint::kp_cred_in_clear {
namespace {

bool has(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

bool hidden(std::string_view value) {
  if (value.starts_with("${") && value.ends_with('}') && has(value, ":"))
    return true;  // a config provider has it: KIP-297
  return value.empty() || value == "[hidden]" || value == "hidden" || value.find_first_not_of('*') == value.npos;
}

/// SASL tokens have a rule of their own; a salt alone opens nothing.
bool secret_field(NodeId n) { return field(n).secret && field(n).mark != Mark::auth_bytes && field(n).name != "salt"; }

Interest interest() {
  Interest i = Interest::nothing();
  for (const Message& m : messages()) {
    if (m.kind != Kind::request && m.kind != Kind::response) continue;
    for (int n = m.root + 1; n <= m.root + field(m.root).below; ++n)
      if (secret_field(static_cast<NodeId>(n))) i.add(static_cast<NodeId>(n));
  }
  i.add(Mark::config_name);
  i.add(Mark::config_value);
  i.add(Mark::config_sensitive);
  return i;
}

/// By root row: messages with such a field.
std::vector<bool> carriers() {
  const Interest& wanted = computed_once<interest>();
  std::vector<bool> out(fields().size());
  for (const Message& m : messages())
    for (int n = m.root + 1; n <= m.root + field(m.root).below; ++n)
      if (wanted.wants(static_cast<NodeId>(n))) out[m.root] = true;
  return out;
}

/// The first secret of a body.
struct SecretSink : Sink {
  NodeId found = no_node;
  std::string_view config;   ///< the name of a config that is one

  void bytes(NodeId n, Bytes v, Bytes) noexcept {
    if (!v.empty()) keep(n, {});
  }
  void string(NodeId n, std::string_view v, Bytes) {
    if (field(n).mark == Mark::config_name) {
      flush();
      name = v;
    } else if (!hidden(v) && is_secret_config(name, v) && !only_describes_secret(name, v)) {
      value = n;
    }
  }
  // A broker that says it is none knows better.
  void boolean(NodeId, bool sensitive, Bytes) {
    if (!sensitive) value = no_node;
    flush();
  }
  void end_struct(NodeId, const std::uint8_t*) { flush(); }

  void flush() {
    if (value != no_node) keep(value, name);
    value = no_node;
  }
  void keep(NodeId n, std::string_view of) noexcept {
    if (found != no_node) return;
    found = n;
    config = of;
  }

 private:
  std::string_view name;
  NodeId value = no_node;
};

class CredInClear final : public Rule {
 public:
  CredInClear(Desk& d, const RuleInfo& i, const double* o)
      : Rule(d, i, o), carriers_(computed_once<carriers>()), programs_(computed_once<interest>()),
        envelopes_(interest_in({node::envelope_request::request_data, node::envelope_response::response_data})) {}

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (!r.known || !r.header_whole || !notes_.was_unencrypted(c)) return;
    if (r.api_key != api_key::envelope) return look(*r.api->request, r.version, r.body, *r.api, "");
    const Bytes data = inside(*r.api->request, r.version, r.body);
    const RequestHeader inner = decode_request_header(data);
    if (inner.error || !inner.known) return;
    look(*inner.api->request, inner.version, data.subspan(inner.size), *inner.api, forwarded);
    if (carriers_[inner.api->response->root]) pending_[*exchange()] = {inner.api, inner.version};
  }
  void begin_response(const Conn& c, const Response& r) override {
    if (!r.matched || !r.known || !r.header_whole || !notes_.was_unencrypted(c)) return;
    if (r.api_key != api_key::envelope) return look(*r.api->response, r.version, r.body, *r.api, "");
    const Inner* const found = exchange() ? pending_.find(*exchange()) : nullptr;
    if (!found) return;
    const Inner inner = *found;
    const Bytes data = inside(*r.api->response, r.version, r.body);
    const ResponseHeader header = decode_response_header(data, response_header_version(*inner.api, inner.version));
    if (!header.error) look(*inner.api->response, inner.version, data.subspan(header.size), *inner.api, forwarded);
  }

 private:
  struct Inner {
    const Api* api = nullptr;
    std::int16_t version = 0;
  };
  static constexpr std::string_view forwarded = " inside an Envelope";
  const model::ProxyNotes& notes_ = model().part<model::ProxyNotes>();

  Bytes inside(const Message& envelope, int version, Bytes body) {
    return read_field(envelopes_.require(envelope, version), body).bytes;
  }

  void look(const Message& m, int version, Bytes body, const Api& api, std::string_view where) {
    if (!carriers_[m.root]) return;
    SecretSink sink;
    (void)walk(programs_.require(m, version), body, sink);
    if (sink.found == no_node) return;
    const std::string what = sink.config.empty() || may_misplace_secret(programs_, m, version, body)
                                 ? path(sink.found) : std::string(sink.config);
    const std::string cause = std::string(api.name) + ' ' + what;
    hit({.cause = cause},
        [&](Text& t) { t << api.name << where << " carries a secret in cleartext (" << Quoted{what} << ")."; });
  }

  const std::vector<bool>& carriers_;
  ProgramSet programs_, envelopes_;
  PerRequest<Inner> pending_{model()};  ///< Forwarded requests whose response may hold a secret.
};

}  // namespace

KPARSE_RULE(CredInClear, WithContent{Needs::traffic},
            .id = "KP-CRED-IN-CLEAR", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition =
                "A connection without TLS carries a salted password in AlterUserScramCredentials, a delegation "
                "token's HMAC, or the value of a config that kparse redacts. Config values that are null, hidden or a "
                "${provider:reference} are not reported, nor are names that end like an ordinary setting (.url, "
                ".class, .ms, .file and similar). Requests and responses that a broker forwards inside an Envelope "
                "are checked too. Values are never printed.",
            .why = "Anyone who can capture the traffic can use the secret.",
            .fix = "Use a TLS listener for administration, and for the controllers, to which brokers forward it.",
            .example = "IncrementalAlterConfigs carries a secret in cleartext "
                       "(listener.name.sasl.ssl.keystore.password).",
            .sources = "KIP-554; KIP-48; KIP-590; Kafka's message schemas", .healthy = true);

}  // namespace kparse::lint::kp_cred_in_clear
