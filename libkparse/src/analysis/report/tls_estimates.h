// SPDX-License-Identifier: MIT
// The estimates for encrypted connections: their analyzer, and their section of the report.
#pragma once

#include "analysis/common/describe.h"
#include "analysis/common/model.h"
#include "analysis/render/page.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"
#include "model/network/estimates.h"

namespace kparse::analysis::report {

/// Fills Summary::tls_estimates.
class EstimateAnalyzer final : public Analyzer {
 public:
  explicit EstimateAnalyzer(Model& model);
  void snapshot(Summary& summary) const override;

 private:
  void on_estimated(const model::Estimated& record);
  void add_connection(TlsEstimates& to, const model::Estimated& last) const;

  const model::Estimates& source_;
  TlsEstimates estimates_;
  model::PerConnection<TlsEstimate> so_far_;  ///< A connection's role may change until it closes.
};

void describe(Fields& f, const TlsEstimates& estimates);
/// At most `most` rows.
void compose(Page& page, const TlsEstimates& estimates, std::size_t most);

}  // namespace kparse::analysis::report
