// SPDX-License-Identifier: MIT
#include "analysis/report/record_counter.h"

#include <algorithm>

#include "protocol/records/record_summary.h"
#include "kparse/record_walk.h"
#include "base/wire/batch_header.h"

namespace kparse::analysis::report {
/// `shared`: a listener may hear of batches or records. Without one they stay in registers.
template <bool shared>
struct RecordCounter::Sink : RecordSink {
  RecordCounter& counter;
  const Via via;
  const TopicRef& topic;
  LiveTopic* const row;
  HeaderTables& table;
  Seen& seen;
  RecordListener* const also = nullptr;
  RecordListener* const batches = nullptr;  // RecordsSeen::also
  RecordSummary* const summary = shared && also ? also->summary() : nullptr;
  LiveTopicClient* const client = counter.source.client;
  HeaderPlaces* const places = client ? &client->places : row ? &row->places : nullptr;
  std::uint64_t records = 0;  // of the batch at hand
  std::uint64_t with_headers = 0, record_bytes = 0, header_bytes = 0;  // likewise

  [[gnu::always_inline]] bool begin_batch(const Batch& batch) {
    if (shared && also) also->begin_batch(batch);
    if (shared && batches) batches->begin_batch(batch);
    records = with_headers = record_bytes = header_bytes = 0;
    return true;
  }

  static constexpr bool checks_headers = true;

  [[gnu::always_inline]] bool record(const Batch& batch, const Record& r) {
    HeaderSums sums;
    if (r.header_count > 0) {
      if (!row || batch.draft || (shared && !counter.short_cuts_) ||
          !places->count_usual(r, table, *counter.source.at, sums)) [[unlikely]] {
        if (!detail::headers_whole(r.headers.data(), r.headers.data() + r.headers.size(), r.header_count)) return false;
        sums = counter.count_headers(via, topic, row, table, batch.draft, Record(r));
        if (shared && !counter.matchers_.empty()) counter.count_matches(batch, Record(r));
      }
      seen.headers += static_cast<std::uint64_t>(r.header_count);
      header_bytes += sums.bytes;
      ++with_headers;
    }
    if (shared && summary) {
      summary->add(r, row && places->like_before());
    } else if (shared && also) {
      also->record(batch, Record(r));
    }
    ++records;
    seen.key_bytes += r.key.size();
    seen.value_bytes += r.value.size();
    if (batch.control) [[unlikely]] {
      if (shared && batches) batches->record(batch, Record(r));
    } else if (row) {
      add_to(*row, r, sums);
    }
    return true;
  }

  [[gnu::always_inline]] void add_to(LiveTopic& to, const Record& r, const HeaderSums& sums) {
    to.carriers.headers(sums.marks);
    const std::uint64_t bytes = r.key.size() + r.value.size() + sums.bytes;
    record_bytes += bytes;
    to.record_bytes.add(static_cast<std::int64_t>(bytes));
    if ((r.timestamp < to.first_timestamp || r.timestamp > to.last_timestamp) && r.timestamp >= 0) [[unlikely]] {
      to.first_timestamp = to.last_timestamp < 0 ? r.timestamp : std::min(to.first_timestamp, r.timestamp);
      to.last_timestamp = std::max(to.last_timestamp, r.timestamp);
    }
    if (!r.key.data()) ++to.null_keys;
    if (r.value.data()) {
      to.carriers.value(r);
    } else {
      ++to.null_values;
    }
  }

  void partial(std::uint64_t bytes, std::uint64_t need) {
    if (shared && also) also->partial(bytes, need);
    if (shared && batches) batches->partial(bytes, need);
  }

  [[gnu::always_inline]] void end_batch(const Batch& batch, const Error& error) {
    if (shared && also) also->end_batch(batch, error);
    if (shared && batches) batches->end_batch(batch, error);
    const bool produced = via == Via::produce, filler = error.code == Code::redacted;
    if (error) [[unlikely]] {
      ++(filler ? seen.batches_redacted : seen.batches_unread);
      if (error.code == Code::tooLarge || error.code == Code::tooDense) ++seen.batches_over_limit;
      if (filler) records = static_cast<std::uint64_t>(batch.count);
    }
    ++seen.batches;
    seen.records += records;
    seen.header_bytes += header_bytes;
    (produced ? seen.records_produced : seen.records_fetched) += records;
    if (via == Via::snapshot) seen.records_snapshot += records;
    if (batch.control) seen.control_records += records;
    if (batch.crc_checked && !batch.crc_valid) ++seen.crc_bad;
    if (batch.codec != Codec::none) throw_if_no_memory(error);
    if (batch.codec != Codec::none && batch.readable && !error) {
      seen.compressed_bytes += batch.payload.size();
      seen.uncompressed_bytes += batch.uncompressed;
    }
    if (!row) return;
    places->settle();
    TopicFlow& flow = produced ? row->produced : row->fetched;
    ++flow.batches;
    (batch.control ? flow.control_records : flow.records) += records;
    if (batch.batch_length > 0) flow.bytes += static_cast<std::uint64_t>(batch.batch_length) + log_overhead;
    if (error.code == Code::unknownCodec) {
      ++row->codecs.back();
    } else if (batch.readable) {
      ++row->codecs[static_cast<std::size_t>(batch.codec)];
      if (batch.codec != Codec::none && !filler)
        ++row->framings[static_cast<std::size_t>(framing_of(batch.codec, batch.payload))];
    }
    if (batch.control) return;
    row->with_headers += with_headers;
    if (!error || (filler && records > 0)) row->records_per_batch.add(static_cast<std::int64_t>(records));
    if (client) add_to_client(batch, error);
  }

  [[gnu::always_inline]] void add_to_client(const Batch& batch, const Error& error) {
    client->records += records;
    client->with_headers += with_headers;
    client->record_bytes += record_bytes;
    client->header_bytes += header_bytes;
    if (batch.batch_length > 0) client->bytes += static_cast<std::uint64_t>(batch.batch_length) + log_overhead;
    if (batch.readable && error.code != Code::unknownCodec) ++client->codecs[static_cast<std::size_t>(batch.codec)];
    if (via == Via::produce) ++client->acks[counter.source.acks];
    if (batch.magic == 2 || batch.draft) [[likely]]
      return;
    client->old_format += records;
    if (counter.source.old_version < 0) return;
    client->old_version_records += records;
    client->old_version = std::max(client->old_version, counter.source.old_version);
  }
};

void RecordCounter::match_headers(const std::vector<std::string>& forms) {
  for (const std::string& form : forms) {
    if (is_plain_header(form)) continue;  // The table of names has its count.
    auto& [kept, matcher] = *matchers_.try_emplace(form).first;
    matcher = RecordMatcher({}, {}, {&kept, 1});
    short_cuts_ = lone_ = false;
  }
}

void RecordCounter::count_matches(const Batch& batch, const Record& record) {
  if (batch.control || source.client == nullptr) return;
  for (const auto& [form, matcher] : matchers_)
    ++source.client->header_matches[form][matcher && matcher->matches(nullptr, {}, batch, record) ? 1 : 0];
}

HeaderSums RecordCounter::count_headers(Via via, const TopicRef& topic, LiveTopic* row, HeaderTables& table,
                                        bool of_draft, const Record& record) {
  const DraftDecoder* const draft = options_.draft;
  const HeaderMeaning meaning{names_, ++record_, of_draft && draft && draft->int_keys(), source.client, *source.at,
                              source.cluster};
  if (row) return (source.client ? source.client->places : row->places).count(record, meaning, topic, table, key_);
  if (via != Via::snapshot) return HeaderPlaces().count(record, meaning, topic, table, key_);
  HeaderSums sums;
  HeaderReader headers(record);
  for (RecordHeader h; headers.next(h);) sums.bytes += h.name.size() + h.value.size();
  return sums;
}

template <bool produced>
bool RecordCounter::count_lone(Bytes records, const TopicRef& topic, LiveTopic& row, HeaderTables& headers,
                               Seen& totals) {
  Sink<false> sink{{}, *this, produced ? Via::produce : Via::fetch, topic, &row, headers, totals};
  return lone_ && read_lone_record(records, sink);
}
template bool RecordCounter::count_lone<false>(Bytes, const TopicRef&, LiveTopic&, HeaderTables&, Seen&);
template bool RecordCounter::count_lone<true>(Bytes, const TopicRef&, LiveTopic&, HeaderTables&, Seen&);

void RecordCounter::count(const RecordsSeen& seen, LiveTopic* row, HeaderTables& headers, Seen& totals,
                          RecordListener* also) {
  totals.unread_snapshot_bytes += seen.unread;
  Sink<true> sink{{}, *this, seen.via, seen.topic, row, headers, totals, also, seen.also};
  read_records(seen.records, options_, scratch_, sink);
}

void RecordCounter::pass_on(const RecordsSeen& seen, HeaderTables& headers, RecordListener* also) {
  // The records of a snapshot go into no table.
  RecordsSeen uncounted = seen;
  uncounted.via = Via::snapshot;
  Seen unused;
  count(uncounted, nullptr, headers, unused, also);
}

}  // namespace kparse::analysis::report
