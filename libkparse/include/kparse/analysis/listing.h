// SPDX-License-Identifier: MIT
// One entry for each message or record, written while the captures are read: the commands frames, dump and records.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/options.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/status.h"
#include "kparse/json.h"
#include "kparse/records.h"

namespace kparse::analysis {

enum class Listing : std::uint8_t {
  frames,   ///< A line for each request and response. Formats: text, ndjson, csv.
  dump,     ///< Every field of each message. Formats: text, ndjson.
  records,  ///< Each produced or fetched record. Formats: text, ndjson, csv.
};

struct ListingOptions {
  Listing listing = Listing::frames;
  Format format = Format::text;
  bool color = false;
  bool show_secrets = false;  ///< Otherwise passwords and tokens are redacted.
  BytesAs bytes = BytesAs::text;
  RecordOptions records = {};              ///< Limits for decompression, and a decoder for KIP-82 drafts.
  RecordsAs records_as = RecordsAs::full;  ///< How much of a record set `dump` shows.
  bool recognise = false;                  ///< Whether `records` names the conventions that headers and values follow.
};

/// Reads the files as Pipeline::run() does, and ends early when `out` is no longer wanted. What could not be read goes
/// to PipelineOptions::diagnostics.
Status list(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
            Output& out) noexcept;

}  // namespace kparse::analysis
