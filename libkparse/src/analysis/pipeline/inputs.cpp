// SPDX-License-Identifier: MIT
#include "kparse/analysis/inputs.h"

#include <algorithm>
#include <set>

#include "analysis/pipeline/log_segment_files.h"
#include "analysis/pipeline/reading.h"
#include "analysis/render/guard.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "capture/file/head.h"
#include "capture/file/log_segment.h"
#include "capture/file/other_files.h"
#include "capture/file/unwrap.h"
#include "capture/file/virtual_file.h"
#include "platform/files.h"
#include "platform/patterns.h"

namespace kparse::analysis {
namespace {

class InputExpander {
 public:
  explicit InputExpander(const PipelineOptions& options) : options_(options), diagnostics_(diagnostics_of(options)) {}

  void add(const std::string& name) {
    if (name != "-" && platform::is_folder(name)) return add_directory(name);
    if (capture::regular_file_size(name)) return add_file(name);
    if (platform::has_wildcard(name) && !platform::exists(name) && add_matches(name)) return;
    names.push_back(name);
  }

  std::vector<std::string> names;
  Status status;

 private:
  void refuse(const std::string& name, const std::string& why) {
    diagnostics_.error(name, why);
    if (status.ok()) status = {Failure::unreadable_input, name + ": " + why};
  }

  static std::string first_names(const std::vector<std::string>& all) {
    const std::size_t shown = std::min<std::size_t>(all.size(), 5);
    return format_text("{}{}", join_text(std::span(all).first(shown), ", "), all.size() > 5 ? ", ..." : "");
  }

  void warn_of_others(const std::string& name, const std::vector<std::string>& others) {
    if (others.empty()) return;
    diagnostics_.warning(name,
                         format_text("skipped {}: {}",
                                     plural(others.size(), "file that is not a capture", "files that are not captures"),
                                     first_names(others)));
  }

  void warn_of_subdirectories(const std::string& name, const std::vector<std::string>& subdirectories) {
    if (subdirectories.empty()) return;
    diagnostics_.warning(name, format_text("did not search {}: {}. To read the captures in one, name it too",
                                           plural(subdirectories.size(), "subdirectory", "subdirectories"),
                                           first_names(subdirectories)));
  }

  bool add_matches(const std::string& pattern) {
    const std::vector<std::string> matches = platform::expand_pattern(pattern);
    for (const std::string& match : matches) add_file(match);
    return !matches.empty();
  }

  /// Also true of "a.pcap.gz", which a full disk may have left empty.
  static bool has_capture_name(std::string_view name) {
    for (const std::string_view suffix : {".gz", ".zst", ".xz", ".bz2", ".lz4", ".zip"})
      if (name.ends_with(suffix)) name.remove_suffix(suffix.size());
    return capture::is_named_like_capture(name) || name.ends_with(".cap");
  }

  /// A file that cannot be opened or decompressed counts as a capture, so that reading it reports the reason.
  static bool holds_capture(const std::string& name) {
    capture::RawSource raw(name, nullptr);
    if (!raw.open().empty()) return true;
    capture::UnpackedInput unwrapped(raw, {});
    const std::vector<std::uint8_t> head = first_bytes(unwrapped.bytes(), capture::head_size);
    return !unwrapped.error().empty() || (head.empty() && unwrapped.bytes().damage()) ||
           capture::may_be_capture(head) || has_capture_name(name);
  }

  /// What the first of a directory's files is, as a further sentence, or "".
  static std::string advice_for_first(const std::string& directory, const std::vector<std::string>& files) {
    if (files.empty()) return "";
    const std::string path = platform::join(directory, files[0]);
    capture::RawSource raw(path, nullptr);
    if (!capture::regular_file_size(path) || !raw.open().empty()) return "";
    capture::UnpackedInput unwrapped(raw, {});
    const std::string_view advice = capture::other_file_advice(first_bytes(unwrapped.bytes(), capture::head_size));
    return advice.empty() ? "" : format_text(". {} {}", files[0], advice);
  }

  void add_directory(const std::string& name) {
    using enum platform::FileKind;
    const platform::FolderListing listing = platform::list_folder(name);
    if (!listing.error.empty()) return refuse(name, listing.error);
    std::vector<std::string> captures, others, subdirectories;
    for (const std::string& path : listing.paths) {
      const platform::FileKind kind = platform::status_of(path).kind;
      const bool broken_link = kind == none && has_capture_name(path);
      if (broken_link || (kind == regular && holds_capture(path)))
        captures.push_back(path);
      else if (kind == folder)
        subdirectories.push_back(std::string(platform::file_name(path)) + "/");
      else
        others.emplace_back(platform::file_name(path));
    }
    if (captures.empty() && names_log_segments({name}))
      return refuse(name, "has Kafka log segments, not captures. Read it on its own with kparse records");
    sort_rows(subdirectories);
    warn_of_others(name, others);
    warn_of_subdirectories(name, subdirectories);
    if (captures.empty())
      refuse(name,
             "is a directory without captures (subdirectories are not searched)" + advice_for_first(name, others));
    for (const std::string& capture : captures) add_file(capture);
  }

  void add_file(const std::string& name) {
    capture::RawSource raw(name, options_.stop);
    capture::UnpackedInput::Listing listing;
    if (raw.open().empty()) listing = capture::UnpackedInput::list(raw, options_.archive_limits);
    const auto is_segment = [](const std::string& member) { return capture::log_file_suffix(member) == ".log"; };
    if (listing.captures.empty() && std::ranges::any_of(listing.others, is_segment))
      return refuse(name, "is an archive of Kafka log segments. Extract it, and read the folder with kparse records");
    warn_of_others(name, listing.others);
    if (listing.captures.size() < 2) return names.push_back(name);
    if (listing.damage)
      refuse(name, listing.damage->reason + "; captures after " + listing.captures.back() + " are not read");
    std::set<std::string> seen;
    for (const std::string& member : listing.captures) {
      if (seen.insert(member).second)
        names.push_back(format_text("{}/{}", name, member));
      else
        refuse(name, format_text("has {} more than once; only the first is read", member));
    }
  }

  const PipelineOptions& options_;
  DiagnosticHandler& diagnostics_;
};

}  // namespace

Status expand_inputs(std::vector<std::string>& names, const PipelineOptions& options) noexcept {
  return guarded([&]() -> Status {
    InputExpander expander(options);
    for (const std::string& name : names) expander.add(name);
    names = std::move(expander.names);
    return std::move(expander.status);
  });
}

}  // namespace kparse::analysis
