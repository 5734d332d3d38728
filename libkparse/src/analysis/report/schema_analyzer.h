// SPDX-License-Identifier: MIT
// Which schemas the keys and values of each topic and producer have.
#pragma once

#include "analysis/common/bounded_table.h"
#include "analysis/report/key.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/traffic.h"
#include "kparse/value_decoder.h"
#include "model/network/connections.h"

namespace kparse::analysis::report {

/// Fills Traffic::schemas, so it must come after the ReportObserver.
class SchemaAnalyzer final : public Analyzer {
 public:
  /// `options.values` must not be null. For `clusters`, see ReportObserver::use_clusters().
  SchemaAnalyzer(const RecordOptions& options, const model::Budget& budget, const model::Connections* clusters)
      : options_(options), clusters_(clusters), rows_(budget) {}

  void begin_request(const ConversationInfo& connection, const Request& request) override;
  void begin_response(const ConversationInfo& connection, const Response& response) override;
  void on_records(const RecordsSeen& seen) override;
  void snapshot(Summary& summary) const override;

 private:
  struct Sink;
  void count(const RecordsSeen& seen, RecordPart part, const DecodedValue& value);

  RecordOptions options_;
  const model::Connections* clusters_;
  bool repeated_ = false;  ///< The message is on a proxy's leg.
  Scratch scratch_;
  KeyBuilder key_;
  BoundedTable<SchemaRow> rows_;
  ClientName client_;  ///< Of the last Produce request.
  std::string host_;
};

}  // namespace kparse::analysis::report
