// SPDX-License-Identifier: MIT
#include <algorithm>
#include <utility>
#include <vector>

#include "analysis/transactions/txn_out.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::txns {
namespace {

struct TxnFields {
  Fields& f;
  const TxnsSeen& seen;

  void elapsed(std::string_view name, const Stamp& from, const Stamp& to, bool known = true) const {
    f.duration(name, known ? std::max<std::int64_t>(0, to.time_ns - from.time_ns) : 0, known);
  }
  void marker(std::int16_t type) const { f.text("marker", type == 1 ? "COMMIT" : "ABORT", type == 0 || type == 1); }

  void faults(const std::vector<Fault>& all) const {
    f.rows("errors", all, [&](const Fault& fault) {
      f.text("call", fault.call);
      f.error("error", fault.error);
      f.count("count", fault.count);
      f.place(fault.first, fault.at);
    });
  }

  void describe(const PartitionKey& key, const TxnPartition& p) const {
    f.partition(key, seen.topics);
    f.flag("added", p.added);
    f.count("batches", p.batches);
    f.count("records", p.records);
    f.integer_or_null("firstOffset", p.first_offset);
    f.integer_or_null("lastOffset", p.last_offset);
    marker(p.marker);
    f.integer_or_null("markerOffset", p.marker_offset);
    f.error("error", p.error);
  }

  void describe(const Txn& t) const {
    f.time("begin", t.begin.time_ns, t.begin_known);
    f.time("end", t.end.time_ns, t.end_known);
    f.text("outcome", name_of(t.outcome));
    std::vector<PartitionKey> keys;
    keys.reserve(t.partitions.size());
    for (const auto& [key, partition] : t.partitions) keys.push_back(key);
    sort_rows(keys, [this](const PartitionKey& a, const PartitionKey& b) { return seen.topics.before(a, b); });
    f.rows("partitions", keys, [&](const PartitionKey& key) { describe(key, t.partitions.at(key)); });
    f.rows("offsets", t.offsets, [&](const TxnOffset& o) {
      f.text("group", o.group);
      f.partition(o.partition, seen.topics);
      f.integer("offset", o.offset);
      f.flag("answered", o.answered);
      f.error("error", o.error);
    });
    elapsed("durationMs", t.begin, t.end, t.begin_known && t.end_known && t.whole);
    faults(t.faults);
    f.integer_or_null("epoch", t.epoch);
    f.texts("groups", t.groups);
    f.flag("complete", t.begin_known && t.whole);
    f.flag("byMarker", t.by_marker);
    elapsed("openMs", t.begin, seen.last, t.outcome == Outcome::open && t.begin_known);
    f.capture("beginCapture", t.begin_first, t.begin_known);
    f.count("beginPacket", t.begin_first.packet, t.begin_known);
    f.capture("endCapture", t.end_first, t.end_known);
    f.count("endPacket", t.end_first.packet, t.end_known);
  }

  void describe(const Producer& p) const {
    f.text_or_null("transactionalId", p.transactional_id);
    f.text_or_null("clusterId", p.cluster_id);
    f.integer_or_null("producerId", p.id);
    f.each("epochs", Nesting::list, p.epochs, [&](std::int16_t epoch) { f.integer({}, epoch); });
    f.flag("transactional", p.transactional);
    f.flag("requestsSeen", p.requests_seen);
    f.text("partitionsAddedBy", p.own_adds ? "producer" : "broker", p.own_adds || p.implied_adds);
    f.integer_or_null("timeoutMs", p.timeout_ms);
    f.rows("clients", p.people, [&](const auto& entry) {
      const Person& who = entry.second;
      f.client_id("clientId", who);
      f.text("address", who.address);
      f.text_or_null("software", who.software);
      f.text_or_null("softwareVersion", who.software_version);
    });
    f.count("batches", p.batches);
    f.count("records", p.records);
    f.object("sequences", [&] {
      f.count("repeated", p.repeated);
      f.count("gaps", p.gaps);
      f.count("oldEpoch", p.old_epochs);
    });
    f.count("committed", p.committed);
    f.count("aborted", p.aborted);
    f.partitions("partitions", {p.partitions.begin(), p.partitions.end()}, seen.topics);
    faults(p.faults);
    f.rows("transactions", p.transactions, [&](const Txn& t) { describe(t); });
    f.rows("markers", p.markers, [&](const Marker& m) {
      f.partition(m.partition, seen.topics);
      f.integer("offset", m.offset);
      marker(m.type);
      f.integer("epoch", m.epoch);
    });
  }

  void describe(const Held& h) const {
    f.partition(h.partition, seen.topics);
    f.integer("lastStableOffset", h.offset);
    f.time("since", h.since.time_ns);
    f.time("until", h.until.time_ns);
    f.flag("atEnd", h.at_end);
    elapsed("heldMs", h.since, h.until);
    f.integer("records", h.most);
    const Holder by = holder_of(h, seen);
    const Producer* p = by.producer < 0 ? nullptr : &seen.producers[static_cast<std::size_t>(by.producer)];
    f.text_or_null("transactionalId", p != nullptr ? p->transactional_id : std::string_view());
    f.integer_or_null("producerId", p != nullptr ? p->id : -1);
  }
};

}  // namespace

void describe(Fields& f, const TxnsSeen& seen) {
  const auto row = [&](const auto& item) { TxnFields{f, seen}.describe(item); };
  f.rows("txns", seen.producers, row);
  f.rows("heldBack", seen.held, row);
  f.limits(seen.limits);
}

}  // namespace kparse::analysis::txns
