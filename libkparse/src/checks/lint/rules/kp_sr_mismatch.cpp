// SPDX-License-Identifier: MIT
#include <string>

#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/reread.h"
#include "kparse/value_decoder.h"

namespace kparse::lint::kp_sr_mismatch {
namespace {

class SrMismatch final : public ContentRule {
 public:
  using ContentRule::ContentRule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override {
    return all_if(desk_.options().records.values == nullptr);
  }

  void end_batch(const RecordsSeen& field, const BatchFacts& facts, const Error& /*error*/) override {
    const RecordOptions& options = desk_.options().records;
    if (options.values == nullptr || !sound(facts.batch) || field.via == Via::snapshot) return;
    Sink sink{{}, *this, field};
    reread_records(facts, options, scratch_, sink);
  }

 private:
  struct Sink : RecordSink {
    SrMismatch& rule;
    const RecordsSeen& field;

    void record(const Batch& batch, const Record& record) const {
      for (const RecordPart part : {RecordPart::key, RecordPart::value}) rule.check(field, batch, record, part);
    }
    static void end_batch(const Batch& /*batch*/, const Error& error) { throw_if_no_memory(error); }
  };

  void check(const RecordsSeen& field, const Batch& batch, const Record& record, RecordPart part) {
    const DecodedValue value = decode_part(desk_.options().records.values, field.topic.name, batch, record, part);
    if (value.problem != ValueProblem::mismatch) return;
    // An 8-byte integer starts like a prefix.
    if (value.id.form == SchemaId::Form::number && (part == RecordPart::key ? record.key : record.value).size() == 8)
      return;
    const std::string cause = std::string(name_of(part)) + " " + value.id.text();
    if (has_known_producer(field)) return;
    const std::string name = topic(field.topic);
    // The details follow the schema's name.
    const std::string_view message = value.message;
    const std::size_t details = std::min(message.find(": "), message.size());
    hit({.topic = name, .partition = field.partition, .cause = cause, .any_client = !produced(field)}, [&](Text& t) {
      t << Partition{name, field.partition} << ": a " << (produced(field) ? "produced " : "fetched ") << name_of(part)
        << " " << message.substr(0, details) << Content{.text = message.substr(details), .most = 1000} << ".";
    });
  }

  Scratch scratch_;
};

}  // namespace

KPARSE_RULE(SrMismatch, WithContent{Needs::message}, .id = "KP-SR-MISMATCH", .severity = Severity::error,
            .scope = RuleScope::record,
            .condition =
                "A key or value is not what its Avro, Protobuf or JSON schema describes. It needs schemas: "
                "--decode-values, --schemas, --registry or --value-schema. Keys and values of 8 bytes, which "
                "may be integers, are exempt, and so are those whose framing is uncertain. Fetched records count only "
                "if no producer of such was seen.",
            .why = "Consumers fail to deserialize the record or misread it, and many then stop at its offset.",
            .fix =
                "Check that the producer uses the same registry as its consumers and writes with the schema whose "
                "id it sends, and that nothing changes the bytes after the serializer.",
            .example =
                "orders-0: a produced value does not match Avro schema 17: the data ends in customer.name at "
                "byte 21.",
            .sources = "Avro specification, Binary Encoding; Confluent Schema Registry, Wire format");

}  // namespace kparse::lint::kp_sr_mismatch
