// SPDX-License-Identifier: MIT
#include "analysis/report/schema_analyzer.h"

#include "analysis/common/topic_index.h"
#include "kparse/analysis/summary.h"
#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "kparse/record_walk.h"

namespace kparse::analysis::report {

struct SchemaAnalyzer::Sink : RecordSink {
  SchemaAnalyzer& analyzer;
  const RecordsSeen& seen;

  void record(const Batch& batch, const Record& record) const {
    for (const RecordPart part : {RecordPart::key, RecordPart::value}) {
      const DecodedValue value = decode_part(analyzer.options_.values, seen.topic.name, batch, record, part);
      if (value.decoded() || value.failed()) analyzer.count(seen, part, value);
    }
  }
  static void end_batch(const Batch& /*batch*/, const Error& error) { throw_if_no_memory(error); }
};

void SchemaAnalyzer::begin_request(const ConversationInfo& connection, const Request& request) {
  repeated_ = connection.proxy_leg;
  if (request.api_key != api_key::produce) return;
  client_.null = request.client_id_null;
  client_.id = request.client_id;
  host_ = host_of(connection.client);
}

void SchemaAnalyzer::begin_response(const ConversationInfo& connection, const Response& /*response*/) {
  repeated_ = connection.proxy_leg;
}

void SchemaAnalyzer::on_records(const RecordsSeen& seen) {
  if (seen.via == Via::snapshot || repeated_) return;
  Sink sink{{}, *this, seen};
  read_records(seen.records, options_, scratch_, sink);
}

void SchemaAnalyzer::count(const RecordsSeen& seen, RecordPart part, const DecodedValue& value) {
  const bool produced = seen.via == Via::produce;
  const std::uint32_t cluster = clusters_ != nullptr ? clusters_->cluster() : 0;
  add_topic(key_.in_cluster(cluster), seen.topic);
  key_.number(static_cast<int>(part)).number(value.id.number).text(value.type).text(value.name);
  if (value.id.form == SchemaId::Form::guid) key_.text(text(Bytes(value.id.guid)));
  if (produced) key_.optional(client_.null, client_.id).text(host_);
  BoundedTable<SchemaRow>::Slot* const slot = rows_.find_or_add(key_.view());
  if (slot == nullptr) return;
  SchemaRow& row = slot->row;
  if (row.records == 0) {
    row = {.topic = {keep_topic(seen.topic), cluster},
           .produced = produced,
           .client = produced ? client_ : ClientName(),
           .host = produced ? host_ : "",
           .of_key = part == RecordPart::key,
           .id = value.id.form == SchemaId::Form::number ? value.id.number : -1,
           .guid = value.id.form == SchemaId::Form::guid ? value.id.text() : "",
           .type = std::string(value.type),
           .name = std::string(value.name)};
  }
  ++row.records;
  row.undecoded += value.failed() ? 1 : 0;
}

void SchemaAnalyzer::snapshot(Summary& summary) const {
  if (summary.traffic) summary.traffic->schemas = rows_.copy();
}

}  // namespace kparse::analysis::report
