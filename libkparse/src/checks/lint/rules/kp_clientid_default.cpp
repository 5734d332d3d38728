// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "model/core/client_ids.h"

namespace kparse::lint::kp_clientid_default {
namespace {

class ClientIdDefault final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.client_id.empty()) return;
    if (r.client_id != last_) {   // requests come in runs
      last_ = r.client_id;
      last_is_default_ = model::default_id(last_).has_value();
    }
    if (!last_is_default_ || c.inter_broker) return;
    attend(c, Next::request);
    hit({}, [&](Text& t) { t << c.client() << " uses the default client id \"" << Quoted{r.client_id} << "\"."; });
  }

 private:
  std::string last_;
  bool last_is_default_ = false;
};

}  // namespace

KPARSE_RULE(ClientIdDefault, Needs::message, .id = "KP-CLIENTID-DEFAULT", .severity = Severity::info,
            .scope = RuleScope::client,
            .condition = "The client id is a library's default: rdkafka, sarama, kafkajs, kgo, kafka-python-*, "
                         "aiokafka-*, producer-N, consumer-*-N, adminclient-N, pykafka or similar.",
            .why = "Applications cannot be distinguished in quotas, in logs or in kparse's output.",
            .fix = "Set client.id to the application's name.",
            .example = "10.0.0.1:50000 uses the default client id \"consumer-billing-1\".",
            .sources = "Defaults of the client libraries", .healthy = true);

}  // namespace kparse::lint::kp_clientid_default
