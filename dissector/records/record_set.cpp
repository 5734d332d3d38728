// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_set.h"

#include <exception>
#include <vector>

#include "hidden_credentials.h"
#include "kparse/record_walk.h"
#include "no_memory.h"
#include "preferences.h"
#include "record_filter.h"

namespace kparse::dissector {
namespace {

template <class T>
bool push(std::vector<T>& all, const T& one) noexcept try {
  all.push_back(one);
  return true;
} catch (const std::exception&) {
  note_no_memory();
  return false;
}

Scratch& scratch() {
  static Scratch& kept = *new Scratch;
  return kept;
}

std::vector<std::vector<std::uint8_t>>& draft_headers() {
  static auto& kept = *new std::vector<std::vector<std::uint8_t>>;
  return kept;
}

std::vector<RecordRow>& cleared_rows() {
  static auto& kept = *new std::vector<RecordRow>;
  kept.clear();
  draft_headers().clear();
  return kept;
}

struct Places : RecordSink {
  std::vector<BatchPlace>& out;
  std::uint64_t size;
  BatchPlaces found{};

  Places(std::vector<BatchPlace>& o, std::uint64_t n) noexcept : out(o), size(n) {}

  void close_last(std::uint64_t end) noexcept {
    if (!out.empty()) out.back().size = end - out.back().at;
  }
  bool begin_batch(const Batch& b) noexcept {
    close_last(b.position);
    found.complete = push(out, BatchPlace{b.position, 0}) && found.complete;
    return false;
  }
  void partial(std::uint64_t bytes, std::uint64_t need) noexcept {
    found.partial_at = size - bytes;
    found.partial = bytes;
    found.need = need;
  }
};

struct Rows : RecordSink {
  std::vector<RecordRow>& out;
  OpenedBatch result{};
  unsigned most;
  const RecordSet& set;
  bool search;

  Rows(std::vector<RecordRow>& o, unsigned m, const RecordSet& s, bool searches) noexcept : out(o), most(m), set(s), search(searches) {}

  void record(const Batch& b, const Record& r) {
    RecordRow row{.record = r};
    row.at = result.intact_end;
    result.intact_end = record_end(b, r, row.at);
    row.size = result.intact_end - row.at;
    ++result.intact;
    if (search && !result.has_credential) result.has_credential = &shown_record(r) != &r;
    if (!record_selected(set, b, r)) {
      ++result.filtered;
    } else if ((most > 0 && out.size() >= most) || !push(out, row)) {
      ++result.left_out;
    } else if (b.draft) {  // The draft reader reuses the memory of the headers for the next message.
      out.back().record.headers = draft_headers().emplace_back(r.headers.begin(), r.headers.end());
    }
  }
  void end_batch(const Batch& b, const Error& e) noexcept {
    result.batch = b;
    result.error = e;
  }
};

struct Counter : RecordSink {
  RecordCount& count;
  const RecordSet& set;
  std::uint64_t selected = 0;  ///< in this batch

  Counter(RecordCount& c, const RecordSet& s) noexcept : count(c), set(s) {}

  void record(const Batch& b, const Record& r) {
    if (b.magic < 2 || b.draft) ++count.records;
    if (!record_selected(set, b, r)) count.filtered += b.control ? 0 : 1;
    else if (++selected > preferences.max_records && preferences.max_records > 0) ++count.surplus;
    if (is_aborted(set, b, b.position)) ++count.aborted;
  }
  void end_batch(const Batch& b, const Error& e) noexcept {
    const bool has_data = b.magic == 2 && !b.draft && !b.control;  // No application gets a transaction's markers.
    if (has_data && b.readable && b.count > 0) count.records += static_cast<std::uint64_t>(b.count);
    selected = 0;
    if (e) ++count.unreadable;
    if (e && e.code != Code::tooLarge && e.code != Code::tooDense && e.code != Code::noMemory &&
        e.code != Code::redacted)
      count.malformed = true;
    if (model::has_wrong_crc(b)) ++count.bad_crc;
  }
  void partial(std::uint64_t, std::uint64_t) noexcept {
    if (!set.produced() || set.cut) return;
    ++count.unreadable;
    count.malformed = true;
  }
};

}  // namespace

AbortedBatches& aborted_batches() {
  static auto& batches = *new AbortedBatches;
  return batches;
}

void count_records(const RecordSet& set, const RecordOptions& options, RecordCount& count) {
  Counter counter(count, set);
  read_records(set.bytes, options, scratch(), counter);
}

BatchPlaces find_batches(Bytes set) {
  static std::vector<BatchPlace>& kept = *new std::vector<BatchPlace>;
  kept.clear();
  Places sink(kept, set.size());
  RecordOptions options;
  options.open = options.verify_crc = false;
  read_records(set, options, scratch(), sink);
  sink.close_last(set.size() - sink.found.partial);
  sink.found.batches = kept;
  return sink.found;
}

OpenedBatch read_batch(const RecordSet& set, Bytes entry, const RecordOptions& options, unsigned max_records, bool search) {
  Rows sink(cleared_rows(), max_records, set, search);
  read_records(entry, options, scratch(), sink);
  sink.result.records = sink.out;
  return sink.result;
}

OpenedBatch read_cut_batch(const RecordSet& set, const CutBatch& batch, const RecordOptions& options, unsigned max_records, bool search) {
  Rows sink(cleared_rows(), max_records, set, search);
  batch.read(options, scratch(), sink);
  sink.result.records = sink.out;
  return sink.result;
}

}  // namespace kparse::dissector
