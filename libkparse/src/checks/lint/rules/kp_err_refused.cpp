// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/errors/error_rule.h"
#include "model/cluster/server_release.h"
#include "model/cluster/partitions.h"
#include "model/error_code.h"

namespace kparse::lint::kp_err_refused {
namespace {

/// A broker that cannot convert record headers to a topic's old message format returns only UNKNOWN_SERVER_ERROR, so
/// the advice for that code depends on what the refused batch held.
class ErrRefused final : public ErrorRule<Severity::error> {
 public:
  using ErrorRule::ErrorRule;

  Hooks skips(Routine r) const noexcept override {
    return ErrorRule::skips(r) | (r == Routine::fetch ? these(Hook::end_batch) : no_hooks);
  }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const model::Write* const write = r.via == Via::produce ? partitions_.write(r.topic, r.partition) : nullptr;
    if (!write) return;
    Sent& sent = sent_[*write];
    sent.readable = sent.readable && f.complete && sound(f.batch);
    sent.headers = sent.headers || f.largest_headers > 0;
  }

 private:
  struct Sent {
    bool readable = true, headers = false;
  };

  std::string_view advice(const ErrorSeen& e, std::string_view usual) override {
    const Response& response = *frames().response;
    if (e.code != error_code::unknown_server_error || response.api_key != api_key::produce) return usual;
    const Sent* const sent = refused(e);
    if (!sent || !sent->readable) return usual;
    // Kafka 4.0 writes only message format 2.
    if (!sent->headers || model::identify_server({.produce_version = response.request_version}).is_at_least("4.0"))
      return "The broker hit an unexpected exception; see its log.";
    return "The batch is readable and has record headers, which a broker refuses in this way if the topic's "
           "message.format.version is older than 0.11. Check that setting, and see the broker's log for other causes.";
  }

  const Sent* refused(const ErrorSeen& e) {
    if (!exchange() || e.partition < 0) return nullptr;
    const model::Partition* const partition = partitions_.of(e.topic, e.partition);
    for (const model::Write* write : partitions_.writes_of(*exchange()))
      if (write->partition == partition) return sent_.find(*write);
    return nullptr;
  }

  model::Partitions& partitions_ = model().part<model::Partitions>();
  model::PerWrite<Sent> sent_{model()};
};

}  // namespace

KPARSE_RULE(ErrRefused, Needs::exchange, .id = "KP-ERR-REFUSED", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A response has an error code that is serious for that API (configuration, authorization, invalid "
                "data, a client bug or fencing), and no more specific rule applies. Findings are grouped by client, "
                "API, error code, and topic or group.",
            .why = "The same request will keep failing until the cause is fixed.",
            .fix = "Follow the advice at the end of the finding, which depends on the error code.",
            .example =
                "Produce to 10.0.0.2:9092 returned TOPIC_AUTHORIZATION_FAILED (29) for orders-0: Grant the principal "
                "WRITE on this topic.",
            .sources = "Kafka's Errors", .instead = error_rules_instead);

}  // namespace kparse::lint::kp_err_refused
