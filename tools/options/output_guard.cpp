// SPDX-License-Identifier: MIT
#include "options/output_guard.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "capture/file/log_segment.h"
#include "capture/file/source.h"
#include "capture/file/unwrap.h"
#include "kparse/analysis/parts.h"
#include "kparse/convert.h"
#include "kparse/key_log.h"
#include "process/key_files.h"
#include "process/named_descriptor.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

using FileId = std::pair<dev_t, ino_t>;

/// Of a regular file, through any links.
std::optional<FileId> file_id(const std::string& name) {
  struct stat status {};
  const int failed = name == "-" ? ::fstat(STDIN_FILENO, &status) : ::stat(name.c_str(), &status);
  // A member of an archive: "captures.zip/a.pcap".
  if (failed != 0 && errno == ENOTDIR && name.find('/') != std::string::npos)
    return file_id(name.substr(0, name.rfind('/')));
  if (failed != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
  return FileId(status.st_dev, status.st_ino);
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
      glob_t matches{};
      const std::unique_ptr<glob_t, void (*)(glob_t*)> owner(&matches, globfree);
      if (add(name) || ::glob(name.c_str(), 0, nullptr, &matches) != 0) continue;
      for (std::size_t i = 0; i < matches.gl_pathc; ++i) add(matches.gl_pathv[i]);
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

/// Renaming a new file over it would need no permission. A file that nobody may write is protected from root too.
bool is_write_protected(const std::string& name) {
  struct stat status {};
  if (::stat(name.c_str(), &status) == 0 && (status.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH)) == 0) return true;
  return ::faccessat(AT_FDCWD, name.c_str(), W_OK, AT_EACCESS) != 0 && errno == EACCES;
}

/// The same for all names of one file, also if it does not exist yet.
std::string identity_of(const std::string& name) {
  if (const std::optional<FileId> id = file_id(name)) return fmt::format("{}:{}", id->first, id->second);
  std::error_code error;
  const std::string path = std::filesystem::weakly_canonical(std::filesystem::absolute(name, error), error);
  return error ? name : path;
}

}  // namespace

std::string check_outputs(const OptionTable& table) {
  std::map<std::string, std::string_view> written;
  for (const Option& row : table.rows) {
    if (row.access != Option::Access::output) continue;
    std::optional<std::set<FileId>> inputs;
    for (const std::string& name : row.paths()) {
      std::error_code ignored;
      if (name.empty() || name == "-" || std::filesystem::is_character_file(name, ignored)) continue;
      const std::string_view other = written.emplace(identity_of(name), row.name()).first->second;
      if (other != row.name()) return fmt::format("{}: {} and {} name the same file", name, other, row.name());
      const std::optional<FileId> id = file_id(name);
      if (!id || !std::filesystem::exists(name, ignored)) continue;
      if (!inputs) inputs = inputs_except(table, row.updates);
      if (inputs->contains(*id)) return name + ": is also an input; the result needs another name";
      // Whoever opened a descriptor had the permission, which this process may lack.
      const bool is_descriptor = named_descriptor(name).has_value();
      if (is_descriptor && ::access(name.c_str(), R_OK) != 0) continue;
      if (const std::string_view kind = protected_kind(name, row.content); !kind.empty())
        return fmt::format(
            "{}: is {}, and would be replaced; the result needs another name. To replace it on purpose, delete it "
            "first",
            name, kind);
      if (!is_descriptor && is_write_protected(name))
        return name + ": is write-protected; the result needs another name. To replace it on purpose, delete it first";
    }
  }
  return "";
}

Paths existing_files(const std::string& folder, const char* pattern) {
  Paths files;
  std::error_code error;
  for (std::filesystem::directory_iterator it(folder, error), end; !error && it != end; it.increment(error))
    if (::fnmatch(pattern, it->path().filename().c_str(), FNM_PERIOD) == 0) files.push_back(it->path());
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
