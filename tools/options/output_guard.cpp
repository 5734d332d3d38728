// SPDX-License-Identifier: MIT
#include "options/output_guard.h"

#include <algorithm>
#include <cerrno>
#include <map>
#include <optional>
#include <set>

#include "base/support/ascii.h"
#include "base/support/format.h"
#include "capture/file/log_segment.h"
#include "capture/file/source.h"
#include "capture/file/unwrap.h"
#include "kparse/analysis/parts.h"
#include "kparse/convert.h"
#include "kparse/key_log.h"
#include "platform/descriptors.h"
#include "platform/patterns.h"
#include "platform/wildcards.h"
#include "process/key_files.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

using platform::FileId;
using platform::FileKind;

/// Of a regular file, through any links.
std::optional<FileId> file_id(const std::string& name) {
  const platform::FileStatus status =
      name == "-" ? platform::status_of(platform::standard_input) : platform::status_of(name);
  // A member of an archive: "captures.zip/a.pcap".
  if (status.kind == FileKind::none && errno == ENOTDIR && name != platform::root_of(name))
    return file_id(platform::parent_of(name));
  return status.kind == FileKind::regular ? std::optional(status.id) : std::nullopt;
}

std::set<FileId> inputs_except(const OptionTable& table, std::string_view option) {
  std::set<FileId> ids;
  const auto add = [&ids](const std::string& name) {
    const std::optional<FileId> id = file_id(name);
    if (id) ids.insert(*id);
    return id.has_value();
  };
  for (const Option& row : table.rows) {
    if (row.access != Option::Access::input || row.name() == option) continue;
    for (const std::string& name : row.paths()) {
      if (add(name)) continue;
      for (const std::string& match : platform::expand_pattern(name)) add(match);
    }
  }
  return ids;
}

/// A result may quote a line of a hex dump, and then looks like tcpdump's text at first.
bool has_packet(const std::string& name) {
  capture::Source source(name, 0);
  capture::Packet packet;
  return source.open() && source.next(packet);
}

/// From --save, or the JSON of Summary::serialize(), which someone may have indented.
bool is_saved_summary(std::string_view head) {
  if (starts_part(head)) return true;
  head = trimmed(head);
  return take_prefix(head, "{") && trimmed(head).starts_with("\"kparseSummary\"");
}

/// What an existing file is, if `content` must not replace it. Otherwise "".
std::string_view protected_kind(const std::string& name, Content content) {
  capture::RawSource raw(name, nullptr);
  if (!raw.open().empty()) return "unreadable";  // Such as another user's private key.
  capture::UnpackedInput unpacked(raw, capture::default_archive_limits);
  // kparse writes no archive, so this is never an earlier result.
  if (!unpacked.error().empty() || contains(unpacked.suffix(), ".tar") || contains(unpacked.suffix(), ".zip"))
    return "an archive";
  const std::vector<std::uint8_t> head = capture::first_bytes(unpacked.bytes(), capture::head_size);
  if (is_key_store(text(head))) return "a key store";
  if (is_der_private_key(text(head))) return "a private key";
  if (const std::string_view format = capture::foreign_capture_format(head); !format.empty()) return format;
  const bool named_like_segment = name.ends_with(".log") || name.ends_with(".checkpoint");
  if (capture::log_file_suffix(name) == ".log" ||
      (capture::starts_log_segment(head) && (content != Content::bytes || named_like_segment)))
    return "a log segment";
  if ((capture::is_tcpdump_text(head) && !capture::starts_capture(head) ? has_packet(name)
                                                                        : capture::may_be_capture(head)) ||
      !capture::why_unusable(head).empty() || (head.empty() && unpacked.bytes().damage()))
    return content == Content::capture ? "" : "a capture";
  // An application may write its keys into its ordinary log, and a private key may follow many certificates.
  constexpr std::size_t searched_for_keys = 1 << 20;
  const std::vector<std::uint8_t> more = capture::first_bytes(unpacked.bytes(), searched_for_keys);
  const std::string start = text_file_to_utf8(std::string(text(head)).append(text(more)));
  if (is_saved_summary(start)) return content == Content::summary ? "" : "a saved summary";
  if (has_private_key(start)) return "a private key";
  KeyLog keys;
  keys.add_text(start);
  return keys.empty() ? "" : "a TLS key log";
}

/// The same for all names of one file, also if it does not exist yet.
std::string identity_of(const std::string& name) {
  const std::optional<FileId> id = file_id(name);
  return id ? format_text("{}:{}", id->device, id->number) : platform::identity_of_new_file(name);
}

}  // namespace

std::string check_outputs(const OptionTable& table) {
  std::map<std::string, std::string_view> written;
  for (const Option& row : table.rows) {
    if (row.access != Option::Access::output) continue;
    std::optional<std::set<FileId>> inputs;
    for (const std::string& name : row.paths()) {
      if (name.empty() || name == "-" || platform::status_of(name).kind == FileKind::device) continue;
      const std::string_view other = written.emplace(identity_of(name), row.name()).first->second;
      if (other != row.name()) return format_text("{}: {} and {} name the same file", name, other, row.name());
      // Unlike Unix, Windows can let a user replace a file that they cannot even look at.
      if (platform::is_windows && !platform::exists(name) && (errno == EACCES || errno == EBUSY))
        return format_text("{}: cannot be examined ({}); the result needs another name", name, platform::error_text());
      const std::optional<FileId> id = file_id(name);
      if (!id || !platform::exists(name)) continue;
      if (!inputs) inputs = inputs_except(table, row.updates);
      if (inputs->contains(*id)) return name + ": is also an input; the result needs another name";
      // Whoever opened a descriptor had the permission, which this process may lack.
      const bool is_descriptor = platform::named_descriptor(name).has_value();
      if (!platform::File(platform::open_for_reading(name))) {
        if (is_descriptor) continue;
        // On Windows, such a file can be neither examined nor replaced.
        if (errno == EBUSY) return name + ": is open in another program; close it, or give the result another name";
      }
      if (const std::string_view kind = protected_kind(name, row.content); !kind.empty())
        return format_text(
            "{}: is {}, and would be replaced; the result needs another name. To replace it on purpose, delete it "
            "first",
            name, kind);
      // Renaming a new file over it would need no permission.
      if (!is_descriptor && platform::is_write_protected(name))
        return name + ": is write-protected; the result needs another name. To replace it on purpose, delete it first";
    }
  }
  return "";
}

Paths existing_files(const std::string& folder, const char* pattern) {
  Paths files = platform::list_folder(folder).paths;
  std::erase_if(files, [&](const std::string& path) {
    std::string name(platform::file_name(path));
    const auto matches = [&] { return platform::matches_wildcards(pattern, name, platform::Brackets::sets); };
    if (matches()) return false;
    // Where the file system ignores case, a name in capitals would be replaced too.
    std::ranges::transform(name, name.begin(), to_lower);
    return !matches() || file_id(platform::join(folder, name)) != file_id(path);
  });
  return files;
}

Paths with_captures_inside(const Paths& names) {
  Paths files = names;
  for (const std::string& name : names)
    for (std::string& file : existing_files(name, "*"))
      if (file_id(file) &&
          (capture::is_named_like_capture(file) || protected_kind(file, Content::result) == "a capture"))
        files.push_back(std::move(file));
  return files;
}

Paths with_files_inside(const Paths& names) {
  Paths files = names;
  for (const std::string& name : names)
    for (std::string& file : existing_files(name, "*")) files.push_back(std::move(file));
  return files;
}

}  // namespace kparse::cli
