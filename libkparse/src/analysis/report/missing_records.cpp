// SPDX-License-Identifier: MIT
#include "analysis/report/missing_records.h"

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/render/human.h"
#include "analysis/render/shell.h"
#include "analysis/render/text.h"
#include "analysis/report/report.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

bool is_produced_lack(const RequiredHeader::Lack& lack) { return lack.client->row.copy == Copy::produced; }

/// The user's filters, narrowed only as far as is needed to list the wanted records and no others.
class LackFilters {
 public:
  using Lack = RequiredHeader::Lack;

  LackFilters(const Report& report, std::vector<std::string> typed, const std::vector<Lack>& wanted,
              std::vector<Lack> others)
      : words_(std::move(typed)), others_(std::move(others)), has_snapshots_(report.data.seen.records_snapshot > 0) {
    if (std::ranges::all_of(wanted, is_produced_lack) && keep_others(is_produced_lack)) {
      replace("--api", {"Produce"});
      has_snapshots_ = false;
    }
    narrow_topics(wanted);
    narrow_clients(wanted);
  }

  /// The records that the filters cannot tell from the wanted ones.
  [[nodiscard]] std::uint64_t surplus() const {
    std::uint64_t records = 0;
    for (const Lack& lack : others_) records += lack.records;
    return records;
  }

  [[nodiscard]] std::vector<std::string> command(const std::string& header, const std::vector<std::string>& captures) {
    replace("--without-header", {header});
    std::vector<std::string> all = {"kparse", "records"};
    all.insert(all.end(), words_.begin(), words_.end());
    for (const std::string& name : captures) all.push_back(name.size() > 1 && name[0] == '-' ? "./" + name : name);
    for (std::string& word : all) word = printable(shell_word(word));
    return all;
  }

 private:
  /// Returns whether that removed any.
  bool keep_others(const auto& test) {
    return std::erase_if(others_, [&test](const Lack& lack) { return !test(lack); }) > 0;
  }

  /// A repeated option would widen the selection, so its earlier values go.
  void replace(const std::string& option, const std::set<std::string>& values) {
    const std::string attached = option + "=";
    bool is_value = false;
    for (std::string& word : std::exchange(words_, {}))
      if (!std::exchange(is_value, word == option) && word != option && !word.starts_with(attached))
        words_.push_back(std::move(word));
    for (const std::string& value : values) {
      if (!value.starts_with('-')) words_.push_back(option);
      words_.push_back(value.starts_with('-') ? attached + value : value);
    }
  }

  void narrow_topics(const std::vector<Lack>& wanted) {
    std::set<std::string> topics;
    for (const Lack& lack : wanted) topics.insert(lack.topic->label.name_or_id());
    if (keep_others([&](const Lack& lack) { return topics.contains(lack.topic->label.name_or_id()); }) ||
        has_snapshots_)
      replace("--topic", topics);
  }

  void narrow_clients(const std::vector<Lack>& wanted) {
    std::set<std::string> ids;
    for (const Lack& lack : wanted) {
      const std::string& id = lack.client->row.client.id;
      if (id.empty() || id.find_first_of("*?,") != std::string::npos || printable(id) != id) return;
      ids.insert(id);
    }
    if (keep_others([&](const Lack& lack) { return ids.contains(lack.client->row.client.id); }))
      replace("--client", ids);
  }

  std::vector<std::string> words_;
  std::vector<Lack> others_;
  bool has_snapshots_;  ///< KRaft snapshots have records, but no client's row counts them.
};

std::vector<LackFilters> filters_of_lacks(const Report& report, const RequiredHeader& required,
                                          const std::vector<std::string>& typed) {
  const LackFilters together(report, typed, required.lacks, required.unreported);
  if (together.surplus() == 0) return {together};
  std::vector<LackFilters> apart;
  for (const Copy copy : {Copy::produced, Copy::fetched, Copy::replicated}) {
    std::vector<RequiredHeader::Lack> wanted, others = required.unreported;
    for (const RequiredHeader::Lack& lack : required.lacks)
      (lack.client->row.copy == copy ? wanted : others).push_back(lack);
    if (!wanted.empty()) apart.emplace_back(report, typed, wanted, std::move(others));
  }
  return apart;
}

}  // namespace

MissingRecords missing_records(const Report& report, const RequiredHeader& required, const RenderOptions& options) {
  std::vector<std::string> captures = options.capture_words;
  if (captures.empty())
    for (const auto& input : report.summary.inputs) captures.push_back(input.name);
  MissingRecords missing;
  std::uint64_t surplus = 0;
  for (LackFilters& filters : filters_of_lacks(report, required, options.selection)) {
    surplus += filters.surplus();
    missing.commands.push_back(filters.command(required.name, captures));
  }
  missing.introduction =
      surplus == 0 ? "To list them:" : format_text("To list them, along with {}:", plural(surplus, "other record"));
  return missing;
}

}  // namespace kparse::analysis::report
