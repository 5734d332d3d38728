// SPDX-License-Identifier: MIT
#include "command/shared/message_name.h"

#include "base/support/format.h"
#include "options/habits.h"
#include "options/schema_find.h"

namespace kparse::cli {

std::string did_you_mean(std::string_view typed, const std::vector<std::string>& names) {
  const std::string near = nearest(typed, names);
  return near.empty() ? "" : format_text("; did you mean {}?", near);
}

std::string resolve_message(std::string_view name, int version, const Message*& to) {
  if (name.empty()) return "no message was named";
  const Message* m = find_message(name);
  if (!m) m = find_in_schema(name).message;
  if (const Api* api = m ? nullptr : find_in_schema(name).api)
    return format_text("{0} is an API; its messages are {0}Request and {0}Response", api->name);
  if (!m) {
    std::vector<std::string> names;
    for (const Message& one : messages()) names.emplace_back(one.name);
    return format_text("there is no message '{}'{}", name, did_you_mean(name, names));
  }
  if (m->versions.empty()) return format_text("{} has no version", m->name);
  if (!m->versions.has(version))
    return format_text("{} has no version {}, only {} to {}", m->name, version, m->versions.lo, m->versions.hi);
  to = m;
  return "";
}

std::string resolve_header(const Message& m, int version, HeaderOf& to) {
  to.api = find_api(m.api_key);
  to.request = m.kind == Kind::request;
  if (!to.api || (!to.request && m.kind != Kind::response))
    return format_text("{} has no header: it is no request or response", m.name);
  to.version = to.request ? request_header_version(*to.api, version) : response_header_version(*to.api, version);
  return "";
}

}  // namespace kparse::cli
