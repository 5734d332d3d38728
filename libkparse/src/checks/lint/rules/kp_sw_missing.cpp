// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/engine/tallies.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_sw_missing {
namespace {

/// Java's correlation ids for what goes before authentication: a version 0 there says nothing of the client.
constexpr std::int32_t reserved_ids = 0x7ffffff8;

class SoftwareMissing final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key != api_key::api_versions || !r.header_whole || c.inter_broker) return;
    if (r.version == 0 && r.correlation_id >= reserved_ids) return;
    Client* const k = clients_.of_client();
    if (!k || k->told) return;
    k->told = r.version >= 3;
    if (k->told || k->requests++ > 0) return;
    k->version = r.version;
    const Witness& known = usages_.of_client()->first;
    if (known.conversation == c.number && known.at == r.frame.first) return;
    k->first = std::make_unique<Witness>(witness_of(c, r.frame.first));
  }

  void on_finish(const Stamp&) override {
    clients_.each([&](const Usage& usage, const Client& k) {
      if (k.told) return;
      const Witness& first = k.first ? *k.first : usage.first;
      hit({.api = "ApiVersions", .witness = &first, .count = k.requests}, [&](Text& t) {
        t << who(first) << " does not send its software name and version (ApiVersions v" << k.version << ").";
      });
    });
  }

 private:
  struct Client {
    bool told = false;
    int version = -1;
    std::uint64_t requests = 0;
    std::unique_ptr<Witness> first;  ///< Null if it is that of the client's Usage.
  };
  Tallies<Client> clients_{*this};
  Usages& usages_ = model().part<Usages>();
};

}  // namespace

KPARSE_RULE(SoftwareMissing, Needs::traffic, .id = "KP-SW-MISSING", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition = "All ApiVersions requests with one client address and client id are below version 3. The "
                         "version 0 request that Java clients send before SASL is ignored. A fallback after "
                         "UNSUPPORTED_VERSION (35) is not reported, because the first request had the name.",
            .why = "Broker metrics and upgrade audits cannot identify the client's software.",
            .fix = "Update the client to one that sends ApiVersions v3 (KIP-511).",
            .example = "10.0.0.1:50000 (\"legacy-agent\") does not send its software name and version (ApiVersions "
                       "v2).",
            .sources = "KIP-511; platformatic#343", .healthy = true);

}  // namespace kparse::lint::kp_sw_missing
