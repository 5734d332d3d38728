// SPDX-License-Identifier: MIT
#include "platform/patterns.h"

#include <algorithm>

#include "platform/files.h"
#include "platform/wildcards.h"
#include "platform/windows/win32.h"

namespace kparse::platform {

// Windows' own matching would also find "a.pcapng" for "*.pca", by its short name.
std::vector<std::string> expand_pattern(const std::string& pattern) {
  // Brackets are common in names, and a backslash cannot escape them here. So a name that exists is no pattern.
  if (exists(pattern)) return {pattern};
  if (!has_wildcard(pattern.substr(root_of(pattern).size()))) return {};
  const std::string parent = parent_of(pattern), name(file_name(pattern)), wanted = win32::upper_case(name);
  std::vector<std::string> found;
  for (const std::string& folder : parent.empty() ? std::vector{parent} : expand_pattern(parent)) {
    const std::string prefix = folder + std::string(folder_prefix(pattern).substr(parent.size()));
    if (exists(prefix + name)) {
      found.push_back(prefix + name);
    } else if (has_wildcard(name)) {
      for (const std::string& path : list_folder(folder.empty() ? "." : folder, name.starts_with('.')).paths)
        if (matches_wildcards(wanted, win32::upper_case(file_name(path)), Brackets::sets))
          found.push_back(prefix + std::string(file_name(path)));
    }
  }
  std::ranges::sort(found);
  return found;
}

}  // namespace kparse::platform
