// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/common/most_important.h"
#include "analysis/common/phrases.h"
#include "analysis/render/human.h"
#include "analysis/transactions/txn_out.h"
#include "base/support/format.h"

namespace kparse::analysis::txns {
namespace {

constexpr std::size_t transactions_shown = 30, producers_shown = 30, held_shown = 20;

Style style(Outcome o) noexcept {
  switch (o) {
    case Outcome::committed:
      return Style::green;
    case Outcome::aborted:
      return Style::yellow;
    case Outcome::open:
    case Outcome::fenced:
    case Outcome::unknown:
      return Style::red;
  }
  return Style::plain;
}

std::string_view api_of(const Fault& f) {
  if (f.call == "init") return "InitProducerId";
  if (f.call == "addPartitions") return "AddPartitionsToTxn";
  if (f.call == "addOffsets") return "AddOffsetsToTxn";
  if (f.call == "commitOffsets") return "TxnOffsetCommit";
  if (f.call == "end") return "EndTxn";
  if (f.call == "writeMarkers") return "WriteTxnMarkers";
  if (f.call == "produce") return "Produce";
  return f.call;
}

std::string faults_text(const std::vector<Fault>& faults) {
  std::string text;
  for (const Fault& f : faults)
    text += format_text("{}{}: {}{}", text.empty() ? "" : "; ", api_of(f), error_text(f.error),
                        f.count > 1 ? format_text(" ({} times)", human_count(f.count)) : "");
  return text;
}

std::string name(const Producer& p) {
  return p.transactional_id.empty() ? format_text("producer {}", p.id)
                                    : format_text("{} (producer {})", printable(p.transactional_id), p.id);
}

struct Printer {
  Page& page;
  const TxnsSeen& seen;
  bool all;

  void more(std::size_t shown, std::size_t of) const {
    if (shown >= of) return;
    const char* const capped = beyond_budget(seen.limits).empty() ? "" : "at least ";
    page.line(4, Style::dim, format_text("… {}{} more (see --all)", capped, human_count(of - shown)));
  }

  void producer(const Producer& p) const {
    std::string head = styled(Style::bold, name(p));
    std::string epochs;
    if (!p.epochs.empty()) {
      epochs = format_text("epoch {}", *p.epochs.begin());
      if (p.epochs.size() > 1) epochs = format_text("epochs {} to {}", *p.epochs.begin(), *p.epochs.rbegin());
    }
    page.section("producer");
    page.heading(head + "  " + epochs);
    for (const auto& [key, who] : p.people)
      page.line(2, "client {} at {}{}", who.client_id_null ? "(no client id)" : printable(who.client_id),
                printable(who.address),
                who.software.empty() ? "" : ", " + printable(who.software + " " + who.software_version));
    if (!p.requests_seen)
      page.line(2, Style::dim, "Its requests are not in the capture, only its transaction markers in Fetch responses.");
    std::string line = format_text("{} in {}", plural(p.records, "record"), plural(p.batches, "batch", "batches"));
    if (p.committed + p.aborted + p.others > 0)
      line += format_text("; transactions: {} committed, {} aborted", human_count(p.committed), human_count(p.aborted));
    if (p.others > 0) line += format_text(", {} fenced or unknown", human_count(p.others));
    if (p.repeated > 0) line += format_text(", {} resent", plural(p.repeated, "batch", "batches"));
    if (p.gaps > 0) line += format_text(", {}", plural(p.gaps, "sequence gap"));
    if (p.old_epochs > 0) line += format_text(", {} with a stale epoch", plural(p.old_epochs, "batch", "batches"));
    if (p.own_adds) line += "; the client adds its partitions (AddPartitionsToTxn)";
    if (p.implied_adds && !p.own_adds) line += "; the broker adds its partitions (KIP-890)";
    if (p.timeout_ms >= 0) line += format_text(", timeout {}", human_duration(std::int64_t{p.timeout_ms} * 1'000'000));
    page.line(2, "{}", line);
    if (!p.faults.empty()) page.line(2, Style::red, "Errors outside transactions: " + faults_text(p.faults));
    if (!p.markers.empty()) page.line(2, "{} could not be matched to a transaction", plural(p.markers.size(), "commit or abort marker"));
    if (p.transactions.empty()) return;
    Table table({{"begin"},
                      {"packet", Align::right},
                      {"epoch", Align::right},
                      {"outcome"},
                      {"duration", Align::right},
                      {"records", Align::right},
                      text_column("partitions"),
                      text_column("group"),
                      text_column("errors")});
    const std::size_t most = all ? p.transactions.size() : std::min(transactions_shown, p.transactions.size());
    const auto importance = [](const Txn& t) {
      return std::pair(t.outcome != Outcome::committed, t.begin_known && t.end_known ? t.end.time_ns - t.begin.time_ns : 0);
    };
    for (const std::size_t i : most_important(p.transactions, most, importance)) {
      const Txn& t = p.transactions[i];
      std::uint64_t records = 0;
      std::vector<PartitionKey> keys;
      for (const auto& [key, part] : t.partitions) {
        records += part.records;
        keys.push_back(key);
      }
      std::string groups;
      for (const std::string& g : t.groups) groups += (groups.empty() ? "" : ", ") + printable(g);
      std::string after = t.begin_known && t.end_known && t.whole
                              ? human_interval(std::max<std::int64_t>(0, t.end.time_ns - t.begin.time_ns))
                              : "–";
      if (t.outcome == Outcome::open && t.begin_known)
        after =
            format_text("{} so far", human_interval(std::max<std::int64_t>(0, seen.last.time_ns - t.begin.time_ns)));
      table.row(
          {t.begin_known ? human_time(t.begin.time_ns).substr(11) : "–",
           t.begin_known ? format_text("{}", t.begin_first.packet) : "", t.epoch < 0 ? "" : format_text("{}", t.epoch),
           styled(style(t.outcome), name_of(t.outcome)) + (t.by_marker ? " (marker)" : ""), after, human_count(records),
           keys.empty() ? "–" : partitions_text(keys, seen.topics, 4), groups, faults_text(t.faults)});
    }
    page.table(table, 4);
    more(most, p.transactions.size());
  }

  void held() const {
    if (seen.held.empty()) return;
    page.title("Records hidden from read_committed consumers until a transaction ended");
    Table table({{"topic"},
                      key_column("partition", Align::right),
                      key_column("offset", Align::right),
                      {"since"},
                      {"duration", Align::right},
                      {"records", Align::right},
                      text_column("blocked by")});
    const std::size_t most = all ? seen.held.size() : std::min(held_shown, seen.held.size());
    const auto length = [](const Held& h) { return h.until.time_ns - h.since.time_ns; };
    for (const std::size_t i : most_important(seen.held, most, length)) {
      const Held& h = seen.held[i];
      const Holder by = holder_of(h, seen);
      table.row(
          {printable(seen.topics.label(h.partition.topic).shown()), format_text("{}", h.partition.partition),
           format_text("{}", h.offset), human_time(h.since.time_ns).substr(11),
           human_interval(std::max<std::int64_t>(0, h.until.time_ns - h.since.time_ns)) + (h.at_end ? " so far" : ""),
           human_count(static_cast<std::uint64_t>(h.most)),
           by.producer < 0 ? "unknown" : name(seen.producers[static_cast<std::size_t>(by.producer)])});
    }
    page.table(table, 2);
    more(most, seen.held.size());
  }

  void open_ones() const {
    bool first = true;
    for (const Producer& p : seen.producers)
      for (const Txn& t : p.transactions) {
        if (t.outcome != Outcome::open) continue;
        if (first) page.title("Open at the end of the capture");
        first = false;
        page.line(2, "{}, epoch {}{}", name(p), t.epoch,
                  t.begin_known ? format_text(", since {}", human_time(t.begin.time_ns)) : "");
      }
  }
};

}  // namespace

void compose(Page& page, const TxnsSeen& seen, bool all) {
  const Printer printer{page, seen, all};
  page.section("nothing");
  if (seen.producers.empty()) page.line(0, "No idempotent or transactional producers were found.");
  std::size_t shown = 0;
  for (const Producer& p : seen.producers) {
    if (!all && shown >= producers_shown) break;
    if (shown++ > 0) page.blank();
    printer.producer(p);
  }
  printer.more(shown, seen.producers.size());
  page.section("open");
  printer.open_ones();
  page.section("held");
  printer.held();
  compose_limits(page, seen.limits);
}

}  // namespace kparse::analysis::txns
