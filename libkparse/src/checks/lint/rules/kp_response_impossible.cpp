// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/support/saturate.h"
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/responses/cluster_responses.h"
#include "checks/lint/responses/first_batch.h"
#include "checks/lint/responses/group_responses.h"
#include "checks/lint/responses/guarantee_rule.h"
#include "checks/lint/responses/requested_partitions.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "model/cluster/metadata_log.h"
#include "protocol/decode/misread.h"

namespace kparse::lint::kp_response_impossible {
namespace {

/// In OffsetFetch, a null list of topics asks for all offsets of that group.
struct WholeGroupFinder : Sink {
  bool found = false;
  void null(NodeId node, Bytes /*span*/) noexcept { found = found || field(node).array; }
};

class ResponseImpossible final : public GuaranteeRule<RequestedPartitionsRule> {
 public:
  ResponseImpossible(Desk& desk, const RuleInfo& info, const double* options) : GuaranteeRule(desk, info, options) {
    model().listen<&ResponseImpossible::on_served>(this);
  }

  Hooks skips(Routine routine) const noexcept override {
    return routine == Routine::produce ? these(Hook::begin_request, Hook::begin_batch) : these(Hook::begin_request);
  }

  void begin_request(const Conn& connection, const Request& request) override {
    // A capture without responses would otherwise keep every request.
    constexpr std::size_t max_in_flight = 16, max_body = 1U << 20;
    if (!ClusterResponses::uses_request(request.api_key) && request.api_key != api_key::offset_fetch) return;
    if (!request.known || !request.header_whole || !request.frame.whole() || exchange() == nullptr) return;
    if (request.body.size() <= max_body && connection.outstanding.size() <= max_in_flight)
      requests_[*exchange()].assign(request.body.begin(), request.body.end());
  }

  void on_produce_answered(const ProduceAnswered& result) override {
    if (result.base_offset >= 0) [[likely]]
      return;
    // Older versions allow a write without records, which has no offset.
    if (result.error == 0 && frames().response->version >= 3)
      report_at(guarantee::base_offset, result.topic, result.partition, "the base offset ", result.base_offset,
                " without an error");
  }

  void on_fetch_answered(const FetchAnswered& fetch) override {
    const bool continues = fetch.asked == FetchAsked::Kind::incremental;
    if (fetch.session_id == 0 || (continues && fetch.session_id == fetch.asked_session_id)) [[likely]]
      return;
    if (!fetch.asked_known || fetch.error != 0 || fetch.asked == FetchAsked::Kind::full) return;
    report(guarantee::session_id, {},
           continues ? clause("has session id ", fetch.session_id, ", but the request has ", fetch.asked_session_id)
                     : clause("has session id ", fetch.session_id, ", but the request asks for no session"));
  }

  void begin_batch(const RecordsSeen& field, const Batch& batch) override {
    const bool in_order = batch.position == 0 || batch.base_offset > last_offset_;
    if (!in_order && last_offset_ >= 0 && field.via == Via::fetch && batch.magic == 2 && sound(batch)) [[unlikely]]
      report_at(guarantee::batch_order, field.topic, field.partition, "a batch at offset ", batch.base_offset,
                " after one that ends at offset ", last_offset_);
    last_offset_ = batch.magic == 2 && sound(batch) ? saturated_sum(batch.base_offset, batch.last_offset_delta) : -1;
  }

  void on_partial(const RecordsSeen& field, std::uint64_t bytes, std::uint64_t need) override {
    if (!first_batch_.must_be_whole(desk_, field, bytes)) return;
    if (reader_limited_below(desk_, readers_, field, need) != nullptr) return;
    report_at(guarantee::partial_first_batch, field.topic, field.partition, "only ", bytes, " bytes of its first batch",
              need > 0 ? clause(", which declares ", need) : "", ", so the consumer cannot advance");
  }

  void on_group_answer(const GroupCall& request, const GroupAnswer& response) override {
    check_group_response(request, response, frames().response->version, report_);
  }

 private:
  /// A response has shown that a partition's high watermark is at least `offset`, and yet has stated a lower one.
  struct Bound {
    std::int64_t offset = -1;
    std::uint64_t connection = 0;
    const char* proof = "";
    Stamp at{};
  };

  void on_served(const model::ReaderServed& served) {
    const PartitionFetched& result = served.result;
    if (served.reader.follower) return;
    if (std::max({served.next, result.last_stable_offset, result.log_start_offset}) > result.high_watermark ||
        bounds_.find(served.reader) != nullptr) [[unlikely]]
      check_watermark(served);
  }

  [[gnu::noinline]] void check_watermark(const model::ReaderServed& served) {
    const PartitionFetched& result = served.result;
    const std::int64_t watermark = result.high_watermark;
    // A follower may name itself in the last bytes of its request.
    if (model::is_metadata_log(result.topic) || !frames().response->request_whole) return;
    if (watermark < 0)
      return report_at(guarantee::no_watermark, result.topic, result.partition, "the high watermark ", watermark,
                       " without an error");
    const Bound* const earlier = bounds_.find(served.reader);
    if (earlier != nullptr && earlier->connection == conn().number && watermark < earlier->offset) {
      const std::string name = topic(result.topic);
      report(guarantee::low_watermark, {name, result.partition, {}},
             clause("gives ", Partition{name, result.partition}, " the high watermark ", watermark, ", although ",
                    earlier->proof, " in the previous response required at least ", earlier->offset),
             &earlier->at);
    }
    const std::array<Bound, 3> bounds{{{served.next > served.position ? served.next : -1, conn().number, "the records"},
                                       {result.last_stable_offset, conn().number, "the last stable offset"},
                                       {result.log_start_offset, conn().number, "the log start offset"}}};
    const Bound& highest = *std::ranges::max_element(bounds, {}, &Bound::offset);
    if (highest.offset > watermark && desk_.trust().is_read_correctly()) {
      (bounds_[served.reader] = highest).at = desk_.traffic().first;
    } else {
      bounds_.erase(served.reader);
    }
  }

  void on_other_response(const Response& response) override { cluster_.check(response, request_body()); }

  void on_surplus(const PartitionKey& key, bool repeated) override {
    const Response& response = *frames().response;
    const bool checked = response.api_key <= api_key::list_offsets || response.api_key == api_key::offset_commit ||
                         (response.api_key == api_key::offset_fetch && names_all_partitions(response));
    if (!checked) return;
    TopicRef named;
    const Program& program =
        topic_fields_.require(layout_for(*response.api->response, response.version, response.body));
    (void)read_fields(program, response.body, [&](const FieldValue& value) {
      const TopicRef candidate = field(value.node).type == Type::uuid ? TopicRef{.name = {}, .id = value.bytes.data()}
                                                                      : TopicRef{.name = kept_name(text(value.bytes))};
      if (topic_key(candidate) == key.topic) named = candidate;
    });
    report_at(guarantee::unrequested_partition, named, key.partition,
              repeated ? "more results than the request has entries" : "a result that was not requested");
  }

  bool names_all_partitions(const Response& response) {
    const Bytes request = request_body();
    WholeGroupFinder finder;
    return !request.empty() && !walk(all_fields_.require(*response.api->request, response.version), request, finder) &&
           !finder.found;
  }

  /// Empty if it was not kept.
  Bytes request_body() {
    const std::vector<std::uint8_t>* const body = exchange() != nullptr ? requests_.find(*exchange()) : nullptr;
    return body != nullptr ? Bytes(*body) : Bytes();
  }

  bool has_its_request() {
    const Response& r = *frames().response;
    const Bytes request = request_body();
    return desk_.trust().has_its_request() &&
           (request.empty() || !is_malformed(all_fields_, *r.api->request, r.version, request));
  }

  template <class... Parts>
  [[gnu::cold, gnu::noinline]] void report_at(const Guarantee& broken, const TopicRef& of, std::int32_t partition,
                                              const Parts&... what) {
    const std::string name = topic(of);
    report(broken, {name, partition, {}}, clause("gives ", Partition{name, partition}, " ", what...));
  }

  void report(const Guarantee& broken, const About& about, const std::string& what, const Stamp* evidence = nullptr) {
    if (!desk_.trust().is_read_correctly() || (broken.needs_request && !has_its_request())) return;
    const std::string cause = joined({conn().server(), frames().response->api->name, broken.cause});
    const Subject response = subject(frames());
    const bool by_design = departs_by_design(desk_, broken);
    hit({.topic = about.topic,
         .partition = about.partition,
         .group = about.group,
         .cause = cause,
         .any_client = true,
         .stable_cause = broken.cause,
         .harmless = by_design,
         .evidence = evidence},
        [&](Text& t) {
          t << "The " << response.text() << " response from " << conn().server() << " " << what << ".";
          if (by_design) t << " Redpanda does this " << broken.redpanda << ".";
        });
  }

  const ReportBreach report_ = [this](const Guarantee& broken, const About& about, const std::string& what) {
    report(broken, about, what);
  };
  ClusterResponses cluster_{*this, report_};
  FirstBatch first_batch_;
  ProgramSet all_fields_{Interest::everything()}, topic_fields_{interest_in({}, {Mark::topic, Mark::topic_id})};
  model::Readers& readers_ = model().part<model::Readers>();
  PerRequest<std::vector<std::uint8_t>> requests_{model()};
  model::Slot<model::Reader, Bound> bounds_{model()};
  std::int64_t last_offset_ = -1;  ///< Of the previous batch, if that is certain.
};

constexpr std::string_view instead[] = {"KP-RESPONSE-VERSION", "KP-TAGBUF", "KP-CORR"};

}  // namespace

KPARSE_RULE(
    ResponseImpossible, Needs::message, .id = "KP-RESPONSE-IMPOSSIBLE", .severity = Severity::error,
    .scope = RuleScope::frame,
    .condition =
        "A well-formed response breaks a guarantee of Apache Kafka, by itself or because it contradicts an earlier "
        "message. "
        "Malformed messages, and responses that kparse proxy has changed, do not count. It is only a notice while "
        "the capture leaves a legal explanation open, and an info if a Redpanda cluster does it on purpose.",
    .why =
        "Clients rely on these guarantees. They may wait forever, skip or repeat records, or fail, often without "
        "naming the cause.",
    .fix =
        "Fix the broker, proxy or mock that sent the response: correct the field, or set an error code for it. If two "
        "packets contradict each other, either one may be wrong.",
    .example =
        "The Metadata v12 response from 10.0.0.2:9092 names broker 0 as the leader of orders-0 without an "
        "error, but does not list that broker.",
    .sources = "KafkaApis; KRaftMetadataCache; ReplicaManager; FetchSession; GroupCoordinator; KIP-74",
    .options = std::span(&complete_history, 1), .instead = instead);

}  // namespace kparse::lint::kp_response_impossible
