// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/errors/error_rule.h"
#include "model/cluster/partitions.h"
#include "model/error_code.h"

namespace kparse::lint::kp_err_refused {
namespace {

/// UNKNOWN_SERVER_ERROR and INVALID_RECORD have several causes, so the advice names those that fit the refused batch.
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
    sent.null_keys = sent.null_keys || f.null_keys > 0;
    sent.compressed = sent.compressed || f.batch.codec != Codec::none;
  }

 private:
  struct Sent {
    bool readable = true, headers = false, null_keys = false, compressed = false;
  };

  std::string_view advice(const ErrorSeen& e, std::string_view usual) override {
    const bool has_causes = e.code == error_code::unknown_server_error || e.code == error_code::invalid_record;
    const Sent* const sent = has_causes && frames().response->api_key == api_key::produce ? refused(e) : nullptr;
    if (!sent || !sent->readable) return usual;
    if (e.code == error_code::invalid_record)
      return usual == error_advice(e.code)->without_guess_in("Produce") ? usual : why_invalid(*sent);
    if (!sent->headers) return "The broker hit an unexpected exception; see its log.";
    // Audience drops the second sentence for a newer broker.
    return "The broker hit an unexpected exception; see its log. Before Kafka 4.0, record headers like those of this "
           "batch cause it if the topic's message.format.version is older than 0.11.";
  }

  std::string_view why_invalid(const Sent& sent) {
    causes_ = "The broker rejected the batch as invalid, although its records decode. Possible causes are ";
    if (sent.null_keys) causes_ += "its null keys if the topic is compacted, ";
    if (sent.compressed) causes_ += "a record above the topic's max.decompressed.message.bytes, ";
    if (!sent.null_keys && !sent.compressed)
      return "The broker rejected the batch as invalid, although its records decode and have keys. See its log.";
    return causes_ += "and a server that validates records.";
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
  std::string causes_;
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
