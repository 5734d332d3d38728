// SPDX-License-Identifier: MIT
// Compares the headers of the records that CopyMatcher pairs, and keeps the routes on which the pairs prove copying.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/common/topic_labels.h"
#include "analysis/report/headers/copy_matcher.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/header_copies.h"

namespace kparse::analysis::report {

class CopyAnalyzer final : public Analyzer {
 public:
  /// Whether the filters select the current message's records of a topic.
  /// A copy is selected if either its fetch or its write is.
  using Selects = std::function<bool(const TopicRef&)>;

  /// With `split`, it sees only some of the connections, and compares nothing.
  CopyAnalyzer(Model& model, const RecordOptions& records, Selects selects, bool split);

  /// The model recognises followers by their Fetch requests.
  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches; }
  void on_records(const RecordsSeen& seen) override;
  void snapshot(Summary& summary) const override;

 private:
  struct Sink;
  using LossKey = std::pair<std::string_view, std::string_view>;  ///< The name, and the new one. Both are in `names_`.
  using PartyKey = std::tuple<std::string, ClientName, TopicNumber>;
  struct Tally {
    // The evidence, which the filters do not change.
    std::uint64_t matches = 0, weighty = 0, weight = 0;
    std::uint64_t ahead = 0;  ///< Records that were written before they were read.
    // Of the selected records.
    std::uint64_t records = 0, old_format = 0;
    std::uint64_t lacking = 0, lacking_unproven = 0;  ///< The second are among the first, and have no weight.
    std::map<LossKey, HeaderCopies::Loss> losses;

    void merge(const Tally& other);
    [[nodiscard]] bool proves_copying() const noexcept;
  };

  CopyParty* party_of(const TopicRef& topic);
  const std::string* kept_name(std::string_view name);
  Tally* tally_of(const CopyParty& writer, TopicNumber from);
  void add_read(const RecordVisit& visit, const Record& record);
  void add_written(const RecordVisit& visit, const Batch& batch, const Record& record);
  void add_loss(Tally& tally, const LossKey& key, const Stamp& read);
  [[nodiscard]] std::vector<TableLimit> limits() const;

  const model::Connections& traffic_;
  model::Topics& topics_;
  RecordOptions options_;
  Selects selects_;
  bool split_, redacted_ = false;
  Scratch scratch_;
  CopyMatcher matcher_;
  TableLimit party_limit_, name_limit_, route_limit_, loss_limit_, header_limit_, length_limit_;
  std::map<PartyKey, CopyParty> parties_;
  std::set<std::string, std::less<>> names_;
  std::map<std::pair<const CopyParty*, TopicNumber>, Tally> tallies_;  ///< By the writer and the source topic.
  std::size_t losses_ = 0;
  std::vector<HeaderDigest> headers_;  ///< Of the current record.
};

}  // namespace kparse::analysis::report
