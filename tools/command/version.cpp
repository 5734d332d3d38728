// SPDX-License-Identifier: MIT
#include "command/version.h"

#include <string_view>
#include <vector>

#include "base/support/format.h"
#include "built_with.h"
#include "kparse/version.h"
#include "options/command.h"

namespace kparse::cli {
namespace {

/// "Label:     one, two", wrapped at 80 columns.
std::string labelled_list(std::string_view label, const std::vector<std::string>& items) {
  constexpr std::size_t indent = 11, width = 80;
  std::string text, line = format_text("{:{}}", label, indent);
  for (const std::string& item : items) {
    if (line.size() > indent && line.size() + item.size() + 3 > width) {
      text += line + ",\n";
      line.assign(indent, ' ');
    }
    line += (line.size() > indent ? ", " : "") + item;
  }
  return items.empty() ? "" : text + line + "\n";
}

}  // namespace

std::string version_text() {
  std::vector<std::string> present, absent, libraries;
  for (const auto& [name, built_in] : built_with::features) (built_in ? present : absent).emplace_back(name);
  for (const auto& [name, version] : built_with::libraries) libraries.push_back(format_text("{} {}", name, version));
  return format_text("kparse {}\n{}{}{}", KPARSE_VERSION_STRING, labelled_list("Features:", present),
                     labelled_list("Without:", absent), labelled_list("Libraries:", libraries));
}

std::string version_json() {
  std::vector<std::string> features, libraries;
  for (const auto& [name, built_in] : built_with::features)
    if (built_in) features.push_back(format_text(R"("{}")", name));
  for (const auto& [name, version] : built_with::libraries)
    libraries.push_back(format_text(R"({{"name":"{}","version":"{}"}})", name, version));
  return format_text(R"({{"schemaVersion":{},"kparse":"{}","features":[{}],"libraries":[{}]}})"
                     "\n",
                     schema_version, KPARSE_VERSION_STRING, join_text(features, ","), join_text(libraries, ","));
}

}  // namespace kparse::cli
