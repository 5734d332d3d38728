// SPDX-License-Identifier: MIT
// Compares the headers of the records that CopyMatcher pairs, and keeps the routes on which the pairs prove copying.
// It does the same for the attempts that ResendMatcher pairs.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/common/topic_labels.h"
#include "analysis/report/headers/copy_matcher.h"
#include "analysis/report/headers/resend_matcher.h"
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
  void on_produce_answered(const ProduceAnswered& response) override;
  void end_response(const ConversationInfo& connection, const Response& response, const Error& error) override;
  void on_unanswered(const ConversationInfo& connection, std::uint64_t serial) override;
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
    [[nodiscard]] HeaderCopies::Route route(const ClientName& client, const std::string& host, const TopicLabel& from,
                                            const TopicLabel& to) const;
  };

  /// Of the current request. With acks=0, a producer cannot know that a write has failed.
  [[nodiscard]] bool expects_response() const noexcept {
    return traffic_.exchange != nullptr && traffic_.exchange->answer_expected;
  }
  CopyParty* party_of(const TopicRef& topic);
  const std::string* kept_name(std::string_view name);
  Tally* tally_of(const CopyParty& writer, TopicNumber from);
  void digest_headers(const Record& record);
  void add_read(const RecordVisit& visit, const Record& record);
  void add_written(const RecordVisit& visit, const Batch& batch, const Record& record);
  void add_attempt(const RecordVisit& visit, const Batch& batch, const Record& record, const WrittenContent& content);
  void add_resend(const LossyResend& resend);
  /// The headers of an original that its copy lacks.
  std::vector<LossKey> losses_in(const Record& copy, const std::vector<HeaderDigest>& original);
  void add_loss(Tally& tally, const LossKey& key, const Stamp& read, const Stamp& written);
  [[nodiscard]] std::vector<HeaderCopies::Route> resend_routes(const TopicLabels& labels) const;
  [[nodiscard]] std::vector<TableLimit> limits() const;

  const model::Connections& traffic_;
  model::Topics& topics_;
  RecordOptions options_;
  Selects selects_;
  bool split_, redacted_ = false, any_resends_ = false;
  Scratch scratch_;
  CopyMatcher matcher_;
  ResendMatcher resend_matcher_;
  TableLimit party_limit_, name_limit_, route_limit_, loss_limit_, header_limit_, length_limit_;
  std::map<PartyKey, CopyParty> parties_;
  std::set<std::string, std::less<>> names_;
  std::map<std::pair<const CopyParty*, TopicNumber>, Tally> tallies_;  ///< By the writer and the source topic.
  std::map<const CopyParty*, Tally> resends_;
  std::size_t losses_ = 0;
  std::vector<HeaderDigest> headers_, previous_headers_;  ///< Of the current record, and the one before.
};

}  // namespace kparse::analysis::report
