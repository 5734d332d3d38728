// SPDX-License-Identifier: MIT
#include "options/topic_id_files.h"

#include <algorithm>
#include <utility>

#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/log_segment_files.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "capture/file/head.h"
#include "capture/file/unwrap.h"
#include "kparse/analysis/inputs.h"
#include "kparse/convert.h"
#include "options/command.h"
#include "platform/files.h"
#include "process/memory_file.h"
#include "process/topic_list.h"

namespace kparse::cli {
namespace {

/// The description of about three million partitions.
constexpr std::size_t largest_topic_list = std::size_t{256} << 20;

/// Appends to `bytes` until it is larger than `size`, or the source ends.
void read_beyond(capture::ByteSource& source, std::size_t size, std::vector<std::uint8_t>& bytes) {
  constexpr std::size_t block = 65536;
  for (std::size_t got = 1; got > 0 && bytes.size() <= size;) {
    const std::size_t before = bytes.size();
    bytes.resize(before + block);
    got = source.read(&bytes[before], block);
    bytes.resize(before + got);
  }
}

/// The filters and ports of the command are meant for its own captures.
PipelineOptions options_for_names(const CommonOptions& given) {
  PipelineOptions options;
  options.key_logs = given.key_logs;
  std::erase_if(options.key_logs, is_pipe);  // Reading a pipe here would leave nothing for the command.
  options.fallback_key_log = given.fallback_key_log;
  options.threads = given.threads;
  options.stop = given.stop;
  options.diagnostics = given.diagnostics;
  options.warns_of_not_seen = false;
  options.archive_limits = given.archive_limits;
  return options;
}

}  // namespace

int TopicIdFiles::fail(const std::string& file, const std::string& why) {
  diagnostics_.error("--topic-ids " + file, why);
  return status_input;
}

std::string TopicIdFiles::add(const std::string& file, const TopicNames& names) {
  for (const auto& [id, name] : names) {
    const auto [known, is_new] = names_.try_emplace(id, name);
    if (known->second != name)
      return format_text("topic id {} is '{}' here, but '{}' in another file", uuid_text(id.data()), name,
                         known->second);
    if (is_new) options_.topic_ids.push_back({id, name});
  }
  diagnostics_.detail(file, "names " + plural(names.size(), "topic id"));
  return "";
}

std::string TopicIdFiles::read_list(const std::string& name) {
  std::string path = name;
  if (std::string why = make_rereadable(path); !why.empty()) return why;
  if (platform::is_folder(path)) {
    TopicNames names;
    for (const SegmentOrigin& partition : partitions_in(path)) {
      const std::string& known =
          names.try_emplace(partition.topic_id.value_or(TopicNames::key_type()), partition.topic).first->second;
      if (known != partition.topic)
        return format_text("the folders of '{}' and '{}' have the same topic id", known, partition.topic);
    }
    if (!names.empty()) return add(name, names);
    if (platform::exists(path + "/meta.properties"))
      return "no folder of this log directory has a readable partition.metadata, which Kafka writes from version 2.8";
    captures_.push_back(path);
    return "";
  }
  capture::RawSource raw(path, options_.stop);
  if (std::string why = raw.open(); !why.empty()) return why;
  capture::UnpackedInput input(raw, options_.archive_limits);
  if (!input.error().empty()) return input.error();
  std::vector<std::uint8_t> bytes;
  read_beyond(input.bytes(), capture::head_size, bytes);
  if (capture::may_be_capture(bytes) || capture::is_named_like_capture(name)) {
    captures_.push_back(path);
    return "";
  }
  read_beyond(input.bytes(), largest_topic_list, bytes);
  if (bytes.size() > largest_topic_list)
    return "is not a capture, and has more than " + human_bytes(largest_topic_list);
  if (const auto& damage = input.bytes().damage()) return damage->reason;
  const TopicList list = parse_topic_list(text_file_to_utf8(std::string(text(bytes))));
  if (!list.error.empty()) return list.error;
  if (!list.warning.empty()) diagnostics_.warning("--topic-ids " + name, list.warning);
  return add(name, list.names);
}

int TopicIdFiles::read_lists() {
  for (const std::string& name : options_.topic_id_files)
    if (const std::string why = read_list(name); !why.empty()) return fail(name, why);
  return status_done;
}

int TopicIdFiles::read_captures() {
  for (const std::string& name : captures_) {
    const PipelineOptions options = options_for_names(options_);
    std::vector<std::string> files{name};
    if (const int wrong = exit_status(expand_inputs(files, options))) return wrong;
    Cluster cluster;
    Observer nobody;
    Status status;
    const RunStats run = read_events(options, files, cluster, nobody, {}, &status);
    if (const int wrong = exit_status(status)) return wrong;
    TopicNames names;
    const Cluster built_in;  // It knows the fixed id of __cluster_metadata.
    cluster.each_topic([&](const auto& id, const std::string& topic) {
      if (built_in.topic_name(id.data()).empty()) names.emplace(id, topic);
    });
    if (names.empty()) {
      for (const NotSeen& entry : run.not_seen) diagnostics_.warning(name, "not seen: " + entry.message);
      return fail(name, "this capture names no topic id. It needs a Metadata response of version 10 or later");
    }
    if (const std::string why = add(name, names); !why.empty()) return fail(name, why);
  }
  return status_done;
}

}  // namespace kparse::cli
