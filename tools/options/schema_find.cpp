// SPDX-License-Identifier: MIT
#include "options/schema_find.h"

#include <algorithm>
#include <charconv>
#include <vector>

#include "process/words.h"
#include "options/habits.h"

namespace kparse::cli {
namespace {

/// "API_VERSIONS", "api-versions" and Java's "ApiKeys.API_VERSIONS" all become "apiversions".
std::string lower(std::string_view text) {
  std::string out;
  for (const char c : text.substr(text.rfind('.') + 1))
    if (c != '_' && c != '-' && c != ' ') out += to_lower(c);
  return out;
}

}  // namespace

SchemaMatch find_in_schema(std::string_view name) {
  SchemaMatch found;
  int key = 0;
  if (const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), key);
      error == std::errc{} && end == name.data() + name.size()) {
    found.api = find_api(key);
    return found;
  }
  const std::string wanted = lower(name);
  std::vector<std::string> names;
  const auto fits = [&](std::string_view candidate) {
    names.push_back(lower(candidate));
    return names.back() == wanted;
  };
  for (const Api& api : apis()) {
    if (!fits(api.name) && (api.former_name.empty() || !fits(api.former_name))) continue;
    found.api = &api;
    return found;
  }
  for (const Message& m : messages()) {
    if (!fits(m.name) && names.back() + "data" != wanted) continue;  // Java's classes end in Data.
    found.message = &m;
    return found;
  }
  const std::string near = nearest(wanted, names);
  for (const Api& api : apis()) {
    if (lower(api.name) == near)
      found.nearest = api.name;
    else if (lower(api.former_name) == near && !near.empty())
      found.nearest = api.former_name;
  }
  for (const Message& m : messages())
    if (lower(m.name) == near) found.nearest = m.name;
  return found;
}

const Api* find_named_api(std::string_view name) {
  const SchemaMatch match = find_in_schema(name);
  const bool on_wire = match.message && (match.message->kind == Kind::request || match.message->kind == Kind::response);
  return on_wire ? find_api(match.message->api_key) : match.api;
}

}  // namespace kparse::cli
