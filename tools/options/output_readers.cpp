// SPDX-License-Identifier: MIT
#include "options/output_readers.h"

#include <cerrno>

#include "capture/file/secrets.h"
#include "platform/files.h"
#include "platform/patterns.h"
#include "process/memory_file.h"

namespace kparse::cli {
namespace {

platform::Readers readers_of_file(std::string name) {
  // A member of an archive: "captures.zip/a.pcap".
  while (!platform::exists(name) && errno == ENOTDIR && name != platform::root_of(name))
    name = platform::parent_of(name);
  return platform::readers_of(name == "-" ? "/dev/stdin" : name);
}

}  // namespace

platform::Readers readers_of_files(const Paths& names) {
  platform::Readers readers;
  for (const std::string& name : names) {
    readers = readers & readers_of_file(name);
    if (!platform::has_wildcard(name) || platform::exists(name)) continue;
    for (const std::string& match : platform::expand_pattern(name)) readers = readers & readers_of_file(match);
  }
  return readers;
}

platform::Readers readers_of_inputs(const OptionTable& table) {
  platform::Readers readers;
  for (const Option& row : table.rows)
    if (row.access == Option::Access::input && row.feeds_results) readers = readers & readers_of_files(row.paths());
  return readers;
}

bool may_have_tls_secrets(const std::string& capture) {
  return is_pipe(capture) || !capture::read_secrets(capture).empty();
}

platform::Readers readers_of_results(const CommonOptions& options, platform::Readers inputs, bool has_secrets) {
  if (has_secrets || options.show_secrets || !options.key_logs.empty()) return platform::owner_only;
  Paths found = options.captures;
  // A descriptor may by now be the temporary copy of a pipe.
  std::erase_if(found, [&options](const std::string& name) {
    return name == options.interface.name || platform::named_descriptor(name);
  });
  return inputs & readers_of_files(found);
}

}  // namespace kparse::cli
