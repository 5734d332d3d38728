// SPDX-License-Identifier: MIT
// One entry for each message or record, written while the captures are read: the commands frames, dump and records.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/number_range.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/status.h"
#include "kparse/fate.h"  // IWYU pragma: export
#include "kparse/json.h"
#include "kparse/records.h"

namespace kparse::analysis {

struct AnalyzerOptions;
struct Summary;

enum class Listing : std::uint8_t {
  frames,   ///< A line for each request and response. Formats: text, ndjson, csv.
  dump,     ///< Every field of each message. Formats: text, ndjson.
  records,  ///< Each produced or fetched record. Formats: text, ndjson, csv.
};

/// Packets of one capture, counted from 1. Both ends are included.
struct PacketRange {
  std::uint32_t file = 0;  ///< Its index in the list of files.
  std::uint64_t first = 0, last = 0;
};

/// Which records Listing::records shows. An empty list lets all through; within a list one match suffices.
/// Keys and values that start with "0x" also match the bytes that their digits stand for. With
/// RecordOptions::values, they also match DecodedValue::text().
/// `without_headers`, `tombstones` and `without_aborted` also leave out control records, such as transaction markers.
struct RecordFilter {
  std::vector<std::string> keys = {};     ///< The whole key; * and ? are wildcards.
  std::vector<std::string> values = {};   ///< A part of the value.
  std::vector<std::string> headers = {};  ///< "NAME" or "NAME=VALUE", with wildcards in both.
  std::vector<NumberRange> partitions = {};
  std::vector<NumberRange> offsets = {};          ///< A produced record without a successful response has no offset.
  std::vector<std::string> without_headers = {};  ///< Like `headers`, but no entry may match.
  bool tombstones = false;                        ///< Only records whose value is null.
  /// Leaves out the records of aborted transactions, also where a follower or a read_uncommitted consumer got them,
  /// and warns of those whose outcome is unknown.
  bool without_aborted = false;
  /// If it is empty, a template without %F lists only the copies for which counts() is true.
  std::vector<Fate> fates = {};
};

/// Which messages are shown. All conditions must hold.
struct MessageFilter {
  /// Messages with bytes in one of these packets, for `frames` and `dump`. The files are then read twice.
  std::vector<PacketRange> packets = {};
  bool errors = false;  ///< For `frames`: messages that have an error code, or could not be decoded.
  std::optional<std::int64_t> slower_than_ns = {};  ///< For `frames`: responses that took longer.
};

struct ListingOptions {
  Listing listing = Listing::frames;
  Format format = Format::text;
  bool color = false;
  bool show_secrets = false;  ///< Otherwise passwords and tokens are redacted.
  BytesAs bytes = BytesAs::text;
  RecordOptions records = {};              ///< Limits for decompression, and decoders for drafts and for values.
  RecordsAs records_as = RecordsAs::full;  ///< How much of a record set `dump` shows.
  bool recognise = false;                  ///< Whether `records` names the conventions that headers and values follow.
  std::size_t width = 0;                   ///< Terminal columns for the text of `frames` and `records`. 0: no limit.
  RecordFilter record_filter = {};
  MessageFilter message_filter = {};
  std::uint64_t count = 0;  ///< Stop reading after this many records or messages. 0: no limit.
  /// If set, `records` writes this in place of a line of text. See check_record_template().
  std::optional<std::string> record_template = {};
  bool full = false;  ///< The text of `records` cuts no key, value or header.
  /// "NAME=TYPE": how `records` shows and searches these headers. The types are in docs/reference/header-types.md. In
  /// data formats they turn `recognise` on.
  std::vector<std::string> header_types = {};
  /// `records` also lists the whole records of batches that the capture has cut, marked because no CRC verifies them.
  bool unverified = false;
  /// `frames` lists the ends of connections in data formats too, and the abnormal ones with MessageFilter::errors.
  bool ends = false;
  /// `records` also lists the batches of responses whose request is missing, if they have magic 2 and a right CRC.
  /// Their topic, partition and client id are unknown, and so is their fate.
  bool unmatched = false;
  /// `records` lists batches in place of records: those with a record that the filter selects. Not with a template.
  bool batches = false;
  /// `dump` shows each field beside its bytes. Only for Format::text.
  bool annotate = false;
};

/// What is wrong with a template such as "%t %p %o %k=%s\n", or "". The tokens are in `kparse records --help`.
/// Throws std::bad_alloc.
[[nodiscard]] std::string check_record_template(std::string_view text);

/// Reads the files as Pipeline::run() does, and ends early when `out` is no longer wanted. What could not be read goes
/// to PipelineOptions::diagnostics.
Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out) noexcept;
/// The same, while `analyzers` see the same messages and fill `summary` as in Pipeline::run(). A filter then hides
/// messages from the listing too, so an entry may lack what only a hidden message shows, such as a client id.
Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out, const AnalyzerOptions& analyzers, Summary& summary) noexcept;

}  // namespace kparse::analysis
