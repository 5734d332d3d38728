// SPDX-License-Identifier: MIT
#include "analysis/pipeline/log_segment_files.h"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "analysis/pipeline/reading.h"
#include "analysis/pipeline/selection_values.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "base/wire/batch_header.h"
#include "capture/file/head.h"
#include "capture/file/log_segment.h"
#include "kparse/record_walk.h"
#include "platform/descriptors.h"
#include "platform/patterns.h"
#include "protocol/dump/internal_log.h"
#include "protocol/dump/payload.h"
#include "protocol/schema/secrets.h"

namespace kparse::analysis {
namespace log_files {
namespace {

enum class Kind : std::uint8_t {
  capture,
  segment,
  companion,  ///< Another of a broker's files, such as an index.
  unread,     ///< A pipe, or a file that cannot be opened. Reading it will tell.
  other,
};

bool is_companion(std::string_view path) {
  const std::string_view suffix = capture::log_file_suffix(path), name = platform::file_name(path);
  return std::ranges::any_of(std::array{".index", ".timeindex", ".txnindex", ".snapshot"},
                             [suffix](const char* known) { return suffix.starts_with(known); }) ||
         name == "partition.metadata" || name == "quorum-state" || name == "meta.properties" ||
         name.ends_with("-offset-checkpoint") || name == "leader-epoch-checkpoint";
}

/// A segment that is empty, preallocated or damaged at its start can be told only by its name.
Kind kind_of_file(const std::string& name) {
  SegmentSource source(name, nullptr);
  const bool named = capture::log_file_suffix(name).starts_with(".log");
  if (!source.error().empty()) return named ? Kind::segment : Kind::unread;
  const std::vector<std::uint8_t> head = first_bytes(source.bytes(), capture::head_size);
  const bool starts_segment = capture::starts_log_segment(head);
  if (!starts_segment && (capture::may_be_capture(head) || capture::is_named_like_capture(name))) return Kind::capture;
  if (is_companion(name)) return Kind::companion;
  const bool not_text = head.empty() || std::ranges::count(head, 0) > 0;
  return starts_segment || named || (name.ends_with(".log") && not_text) ? Kind::segment : Kind::other;
}

/// The descriptor that "-" or a shell's <(...) stands for, or -1.
int inherited_descriptor(const std::string& name) {
  return name == "-" ? platform::standard_input : platform::named_descriptor(name).value_or(-1);
}

Kind kind_of_descriptor(int fd, bool waits, const std::atomic<bool>* stop) {
  constexpr int check_ms = 50;
  const platform::FileKind kind = platform::status_of(fd).kind;
  if (kind != platform::FileKind::regular && !(kind == platform::FileKind::pipe && waits)) return Kind::unread;
  while (!platform::wait_for_input(fd, check_ms))
    if (stop != nullptr && stop->load()) return Kind::unread;
  std::array<std::uint8_t, 512> head{};
  const std::size_t size = platform::peek(fd, head);
  if (size == 0) return Kind::unread;
  // A segment starts with the high byte of an offset, and no capture starts with a zero.
  const Bytes seen = Bytes(head).first(size);
  return capture::starts_log_segment(seen) || (seen.size() < batch_format::header_size && seen[0] == 0) ? Kind::segment
                                                                                                        : Kind::capture;
}

Kind kind_of(const std::string& name, bool waits = false, const std::atomic<bool>* stop = nullptr) {
  if (name != "-" && platform::is_file(name)) return kind_of_file(name);
  const int fd = inherited_descriptor(name);
  return fd < 0 ? Kind::unread : kind_of_descriptor(fd, waits, stop);
}

struct PartitionFolder {
  std::string topic;
  std::int32_t partition = 0;
  bool set_aside = false;  ///< It is being deleted or moved, or the broker no longer owns it.
};

/// TOPIC-PARTITION, optionally followed by .ID-delete, .ID-future or .ID-stray.
std::optional<PartitionFolder> parse_folder_name(std::string_view name) {
  PartitionFolder folder;
  folder.set_aside = name.ends_with("-delete") || name.ends_with("-future") || name.ends_with("-stray");
  if (folder.set_aside) name = name.substr(0, std::min(name.rfind('.'), name.rfind('-')));
  const std::size_t dash = name.rfind('-');
  if (dash == std::string_view::npos || dash == 0) return std::nullopt;
  const char* const end = name.data() + name.size();
  const auto [stop, error] = std::from_chars(name.data() + dash + 1, end, folder.partition);
  folder.topic = name.substr(0, dash);
  constexpr std::string_view legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  if (error != std::errc() || stop != end || folder.topic.find_first_not_of(legal) != std::string::npos)
    return std::nullopt;
  return folder;
}

std::optional<std::array<std::uint8_t, 16>> topic_id_in(const std::string& folder) {
  const std::string path = platform::join(folder, "partition.metadata");
  if (!platform::is_file(path)) return std::nullopt;
  SegmentSource file(path, nullptr);
  const std::string content = text_file_to_utf8(std::string(text(first_bytes(file.bytes(), 256))));
  constexpr std::string_view label = "topic_id: ";
  const std::size_t at = content.find(label);
  if (at == std::string::npos) return std::nullopt;
  const std::string_view rest = std::string_view(content).substr(at + label.size());
  return topic_id_of(rest.substr(0, rest.find_first_of(" \t\r\n")));
}

/// Empty for a pipe, which cannot be read twice.
std::string_view internal_topic_by_content(const std::string& name) {
  if (!platform::is_file(name)) return {};
  SegmentSource source(name, nullptr);
  if (!source.error().empty()) return {};
  capture::LogSegmentReader reader(source.bytes(), largest_stored_batch({}));
  InternalLogDetector detector;
  std::string_view topic;
  for (std::optional<capture::LogPiece> piece; topic.empty() && !detector.gave_up() && (piece = reader.next());)
    topic = detector.add(piece->bytes, {});
  return topic;
}

struct Folder {
  std::vector<std::string> files, partitions, other_folders;  ///< Paths, in order.
  std::string error;
};

Folder read_folder(const std::string& name) {
  const platform::FolderListing listing = platform::list_folder(name, true);
  Folder folder;
  folder.error = listing.error;
  std::vector<std::tuple<std::string, std::int32_t, std::string>> partitions;
  for (const std::string& path : listing.paths) {
    const std::string_view entry = platform::file_name(path);
    if (!platform::is_folder(path)) {
      if (platform::is_file(path) && !entry.starts_with('.')) folder.files.push_back(path);
    } else if (const auto parsed = parse_folder_name(entry)) {
      partitions.emplace_back(parsed->topic, parsed->partition, path);
    } else if (!entry.starts_with('.') && entry != "lost+found") {
      folder.other_folders.push_back(path);
    }
  }
  sort_rows(partitions);
  for (auto& partition : partitions) folder.partitions.push_back(std::move(std::get<2>(partition)));
  return folder;
}

/// An empty "broker.log" does not make a folder a partition's.
bool is_segment_in_folder(const std::string& path, Kind kind) {
  return kind == Kind::segment && (!capture::log_file_suffix(path).empty() || platform::status_of(path).size > 0);
}

Kind kind_of_folder(const std::string& name, bool with_partitions = true) {
  const Folder folder = read_folder(name);
  bool segments = false;
  for (const std::string& file : folder.files) {
    const Kind kind = kind_of_file(file);
    // Somebody may have left an archive among the segments.
    if (kind == Kind::capture && capture::is_named_like_capture(file)) return kind;
    if (kind == Kind::capture && std::ranges::none_of(folder.files, is_companion)) return kind;
    segments = segments || is_segment_in_folder(file, kind);
  }
  const auto has_segments = [](const std::string& path) { return kind_of_folder(path, false) == Kind::segment; };
  return segments || (with_partitions && std::ranges::any_of(folder.partitions, has_segments)) ? Kind::segment
                                                                                               : Kind::other;
}

bool is_folder(const std::string& name) { return name != "-" && platform::is_folder(name); }

std::vector<std::string> with_patterns_expanded(const std::vector<std::string>& names) {
  std::vector<std::string> all;
  for (const std::string& name : names) {
    std::vector<std::string> matches;
    if (platform::has_wildcard(name) && !platform::exists(name)) matches = platform::expand_pattern(name);
    if (matches.empty()) matches = {name};
    all.insert(all.end(), matches.begin(), matches.end());
  }
  return all;
}

class Expander {
 public:
  explicit Expander(DiagnosticHandler& diagnostics) : diagnostics_(diagnostics) {}

  void add(const std::string& name) {
    if (is_folder(name)) {
      const std::size_t before = names.size();
      if (add_folder(name, true) && names.size() == before) refuse(name, "is a directory without current log segments");
      return;
    }
    const Kind kind = kind_of(name);
    if (kind == Kind::segment || kind == Kind::unread) return names.push_back(name);
    if (kind == Kind::companion) return companions_.push_back(name);
    refuse(name, "is not a log segment");
  }

  void finish() {
    if (names.empty() && !companions_.empty())
      refuse(companions_.front(), "is a broker's file without records. Name the .log file or the partition's folder");
    warn("", "file that has no records", "files that have no records", names.empty() ? Names() : companions_);
  }

  std::vector<std::string> names;
  Status status;

 private:
  using Names = std::vector<std::string>;

  void refuse(const std::string& name, const std::string& why) {
    diagnostics_.error(name, why);
    if (status.ok()) status = {Failure::unreadable_input, name + ": " + why};
  }

  void warn(const std::string& folder, std::string_view one, std::string_view many, Names skipped) {
    constexpr std::size_t shown = 5;
    const std::size_t count = skipped.size();
    if (count == 0) return;
    skipped.resize(std::min(count, shown));
    for (std::string& path : skipped) path = std::string(platform::file_name(path));
    diagnostics_.warning(folder, format_text("skipped {}: {}{}", plural(count, one, many), join_text(skipped, ", "),
                                             count > shown ? ", ..." : ""));
  }

  /// Snapshots, and the files that cleaning and deletion leave for a while, repeat records or are out of date.
  static bool is_set_aside(std::string_view path) {
    return std::ranges::any_of(std::array{".deleted", ".cleaned", ".swap", ".checkpoint", ".part"},
                               [path](const char* suffix) { return path.ends_with(suffix); });
  }

  bool add_folder(const std::string& name, bool with_partitions) {
    const Folder folder = read_folder(name);
    if (!folder.error.empty()) {
      refuse(name, folder.error);
      return false;
    }
    Names set_aside, others;
    for (const std::string& file : folder.files) {
      const Kind kind = kind_of_file(file);
      if (kind == Kind::companion || platform::file_name(file) == "bootstrap.checkpoint") continue;
      (!is_segment_in_folder(file, kind) ? others : is_set_aside(file) ? set_aside : names).push_back(file);
    }
    for (const std::string& path : with_partitions ? folder.partitions : Names()) {
      const auto parsed = parse_folder_name(platform::file_name(path));
      parsed && parsed->set_aside ? set_aside.push_back(path) : void(add_folder(path, false));
    }
    warn(name, "folder that is not named TOPIC-PARTITION", "folders that are not named TOPIC-PARTITION",
         folder.other_folders);
    warn(name, "file that is not a log segment", "files that are not log segments", others);
    warn(name, "snapshot or outdated copy, which is read only if you name it",
         "snapshots or outdated copies, which are read only if you name them", set_aside);
    return true;
  }

  DiagnosticHandler& diagnostics_;
  Names companions_;
};

struct TimeSink : RecordSink {
  bool latest = false;
  std::optional<std::int64_t> found;

  void record(const Batch& /*batch*/, const Record& record) noexcept {
    const std::optional<std::int64_t> time = record_time_ns(record.timestamp);
    if (time && (!found || (latest ? *time > *found : *time < *found))) found = time;
  }
};

}  // namespace
}  // namespace log_files

bool names_log_segments(const std::vector<std::string>& names, bool waits_for_pipes, const std::atomic<bool>* stop) {
  using log_files::Kind;
  bool found = false;
  for (const std::string& name : log_files::with_patterns_expanded(names)) {
    // Waiting for one of several pipes could block the writer of the others.
    const Kind kind = log_files::is_folder(name) ? log_files::kind_of_folder(name)
                                                 : log_files::kind_of(name, waits_for_pipes && names.size() == 1, stop);
    if (kind == Kind::capture) return false;
    found = found || kind == Kind::segment || kind == Kind::companion;
  }
  return found;
}

Status expand_log_segments(std::vector<std::string>& names, const PipelineOptions& options) {
  log_files::Expander expander(diagnostics_of(options));
  for (const std::string& name : log_files::with_patterns_expanded(names)) expander.add(name);
  expander.finish();
  names = std::move(expander.names);
  return std::move(expander.status);
}

SegmentOrigin origin_of_segment(const std::string& name) {
  if (log_files::inherited_descriptor(name) >= 0) return {};
  SegmentOrigin origin;
  for (const std::string& path : {platform::absolute_path(name), platform::real_path(name)}) {
    if (!origin.topic_id) origin.topic_id = log_files::topic_id_in(platform::parent_of(path));
    const auto folder = log_files::parse_folder_name(platform::file_name(platform::parent_of(path)));
    // A renamed copy in a folder such as "ticket-1234" does not belong to the topic "ticket".
    if (!folder || (capture::log_file_suffix(path).empty() && !origin.topic_id && !is_internal_topic(folder->topic)))
      continue;
    origin.topic = folder->topic;
    origin.partition = folder->partition;
    break;
  }
  origin.snapshot = name.ends_with(".checkpoint");
  if (origin.snapshot || (origin.topic_id && text(*origin.topic_id) == metadata_log_id))
    origin.set_internal(metadata_log_name);
  if (is_internal_topic(origin.topic)) return origin;
  // In a broker's own log directory, the name is right, and the topic is a mirror. Only secrets matter more.
  const bool named_by_broker =
      !origin.topic.empty() && platform::exists(platform::join(platform::parent_of(name), "../meta.properties"));
  const std::string_view by_content = log_files::internal_topic_by_content(name);
  if (!named_by_broker || by_content == metadata_log_name) origin.set_internal(by_content);
  return origin;
}

std::vector<SegmentOrigin> partitions_in(const std::string& directory) {
  std::vector<std::string> folders = platform::list_folder(directory, true).paths;
  folders.push_back(platform::real_path(directory));
  sort_rows(folders);
  std::vector<SegmentOrigin> partitions;
  for (const std::string& path : folders) {
    // The name of a folder that is set aside may be shortened.
    const auto folder = log_files::parse_folder_name(platform::file_name(path));
    if (const auto id = folder && !folder->set_aside ? log_files::topic_id_in(path) : std::nullopt)
      partitions.push_back({folder->topic, folder->partition, id});
  }
  return partitions;
}

void SegmentOrigin::set_internal(std::string_view internal_topic) {
  if (internal_topic.empty()) return;
  topic = internal_topic;
  partition = internal_topic == metadata_log_name ? 0 : -1;
}

SegmentSource::SegmentSource(const std::string& name, const std::atomic<bool>* stop, const capture::OnWait* on_wait)
    : raw_(name, stop), error_(raw_.open()) {
  if (error_.empty() && !raw_.member().empty()) error_ = "is in an archive. Extract it first";
  if (!error_.empty()) return;
  raw_.set_on_wait(on_wait);
  const std::vector<std::uint8_t> head = first_bytes(raw_, 4);
  raw_.unread(head);
  if (const capture::Packing packing = capture::packing_of(head); packing != capture::Packing::none)
    unpacked_ = capture::unpacker(packing, raw_);
}

std::optional<std::int64_t> record_time_ns(std::int64_t timestamp_ms) noexcept {
  constexpr std::int64_t ns_per_ms = 1'000'000;
  if (timestamp_ms < 0 || timestamp_ms > INT64_MAX / ns_per_ms) return std::nullopt;
  return timestamp_ms * ns_per_ms;
}

std::int64_t time_of_segments(const std::vector<std::string>& names, bool latest, const RecordOptions& records,
                              const std::atomic<bool>* stop) {
  Scratch scratch;
  log_files::TimeSink sink;
  sink.latest = latest;
  for (const std::string& name : names) {
    SegmentSource source(name, stop);
    if (!source.error().empty()) continue;
    capture::LogSegmentReader reader(source.bytes(), largest_stored_batch(records));
    while (const std::optional<capture::LogPiece> piece = reader.next()) {
      read_records(piece->bytes, records, scratch, sink);
      if (!latest && !piece->bytes.empty()) break;
    }
  }
  return sink.found.value_or(0);
}

std::uint64_t largest_stored_batch(const RecordOptions& records) noexcept {
  return std::clamp<std::uint64_t>(records.max_batch, std::uint64_t{64} << 20, UINT32_MAX);
}

}  // namespace kparse::analysis
