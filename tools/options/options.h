// SPDX-License-Identifier: MIT
// The common options on the command line.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "process/color.h"
#include "process/library.h"
#include "process/time_text.h"
#include "options/option_table.h"
#include "options/value_setup.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/render.h"
#include "kparse/json.h"
#include "live/interface.h"
#include "live/recorder.h"

namespace kparse::cli {

/// The common options, parsed and checked.
struct CommonOptions : PipelineOptions {
  CommonOptions() { threads = 0; }

  std::vector<std::string> captures;  ///< as given; "-" is standard input
  std::vector<std::string> topic_id_files;  ///< TopicIdFiles adds their names to `topic_ids`.
  /// Folders and archives that could not be listed in full, each with the reason.
  std::vector<std::pair<std::string, std::string>> refused_inputs;
  /// What the listing of a folder or an archive left out, each with the folder's name.
  std::vector<std::string> skipped_inputs;
  Format format = Format::text;
  std::string output_file;  ///< "" = standard output
  BytesAs bytes = BytesAs::text;
  RecordsAs records = RecordsAs::full;
  bool show_secrets = false;
  std::uint64_t max_batch = 256u << 20;  ///< largest uncompressed batch, bytes
  std::uint32_t max_ratio = 2000;
  std::string draft_headers;    ///< profile of --draft-headers, one that there is; "" = none
  std::string header_register;  ///< file of --header-register
  bool separate = false;        ///< each capture is an observation of its own
  When color = When::automatic;
  When progress = When::automatic;
  std::optional<TypedTime> from, to;  ///< As typed. resolve_times() sets from_ns and to_ns.
  InterfaceOptions interface;
  RecordingOptions recording;
  std::optional<std::int64_t> duration_ns;  ///< Of a live capture.
  SchemaOptions schemas;
  ValueDecoder* values = nullptr;  ///< Made from `schemas` by a ValueSetup.
  bool no_pager = false;
  bool quiet = false;
  bool verbose = false;

  [[nodiscard]] RecordOptions record_options(DraftDecoder* draft = nullptr) const noexcept {
    return {.max_batch = max_batch, .max_ratio = max_ratio, .draft = draft, .values = values};
  }
};

/// Groups of common options that a command takes. An option outside of them is unknown to it: nothing is ignored.
enum class Takes : std::uint16_t {
  nothing = 0,
  captures = 1,   ///< captures, filters, --port, --threads, --names, --progress, and the limits
  bytes = 2,      ///< --bytes
  secrets = 4,    ///< --secrets
  records = 8,    ///< --records
  separate = 16,  ///< --separate
  limits = 32,    ///< --max-batch, --max-ratio
  register_file = 64,  ///< --header-register
  drafts = 128,        ///< --draft-headers
  filters = 256,       ///< --api, --topic, --group, --client; implied by `captures`
  recording = 512,     ///< -w, --ring, --duration; implied by `captures`
  schemas = 1024,      ///< --schemas, --registry, --value-schema, and with traffic --decode-values
  split = 2048,        ///< --shard, --captured-on, --captured-hosts
  topic_ids = 4096,    ///< --topic-id, --topic-ids; implied by `captures`
  budget = 8192,       ///< --memory-budget; implied by `captures` and `recording`
  headers = register_file | drafts,
  values = bytes | limits,
};
constexpr Takes operator|(Takes a, Takes b) noexcept {
  return static_cast<Takes>(static_cast<unsigned>(a) | static_cast<unsigned>(b));
}
constexpr bool operator&(Takes a, Takes b) noexcept {
  return (static_cast<unsigned>(a) & static_cast<unsigned>(b)) != 0;
}

/// Declares the options. `formats`: what --format may be, the first is the default. Every command with formats has
/// --format, all have --output, --color, --quiet and -v. `table` keeps references to `options`.
void add_common_options(OptionTable& table, CommonOptions& options, Takes takes, const std::vector<Format>& formats,
                        Content writes = Content::result);

[[nodiscard]] std::string_view name_of(Format) noexcept;

}  // namespace kparse::cli
