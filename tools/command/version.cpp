// SPDX-License-Identifier: MIT
#include "command/version.h"

#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "built_with.h"
#include "kparse/version.h"
#include "options/command.h"

namespace kparse::cli {
namespace {

/// "Label:     one, two", wrapped at 80 columns.
std::string labelled_list(std::string_view label, const std::vector<std::string>& items) {
  constexpr std::size_t indent = 11, width = 80;
  std::string text, line = fmt::format("{:{}}", label, indent);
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
  for (const auto& [name, version] : built_with::libraries) libraries.push_back(fmt::format("{} {}", name, version));
  return fmt::format("kparse {}\n{}{}{}", KPARSE_VERSION_STRING, labelled_list("Features:", present),
                     labelled_list("Without:", absent), labelled_list("Libraries:", libraries));
}

std::string version_json() {
  std::vector<std::string> features, libraries;
  for (const auto& [name, built_in] : built_with::features)
    if (built_in) features.push_back(fmt::format(R"("{}")", name));
  for (const auto& [name, version] : built_with::libraries)
    libraries.push_back(fmt::format(R"({{"name":"{}","version":"{}"}})", name, version));
  return fmt::format(R"({{"schemaVersion":{},"kparse":"{}","features":[{}],"libraries":[{}]}})"
                     "\n",
                     schema_version, KPARSE_VERSION_STRING, fmt::join(features, ","), fmt::join(libraries, ","));
}

}  // namespace kparse::cli
