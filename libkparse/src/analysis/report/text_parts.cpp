// SPDX-License-Identifier: MIT
#include "analysis/report/text_parts.h"

#include <algorithm>
#include <set>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "platform/paths.h"

namespace kparse::analysis::report {

std::string api_name(std::int16_t key) {
  const std::string_view name = name_of_api(key);
  return name.empty() ? format_text("API key {}", key) : std::string(name);
}

std::string files_shown(const std::vector<capture::FileInfo>& files) {
  if (files.empty()) return "no capture";
  std::vector<std::string> names;
  for (const capture::FileInfo& f : files) names.push_back(f.name == "-" ? "standard input" : printable(f.name));
  return listed(names, 3);
}

std::string capture_shown(const Report& r, const Stamp& stamp) {
  const std::string_view name = r.capture(stamp);
  return shown(r.one_folder ? name.substr(platform::folder_prefix(name).size()) : name);
}

bool is_internal(const Report& r, const ClientRow& client) {
  const auto& hosts = client.hosts.items();
  return !hosts.empty() && std::ranges::all_of(hosts, [&](const std::string& host) { return r.is_internal(client.identity.name, host); });
}

std::uint64_t distinct_clients(const Report& r) {
  std::set<ClientName> names;
  for (const auto& [key, row] : r.data.clients.by_key)
    if (!is_internal(r, row)) names.insert(row.identity.name);
  return names.size();
}

void title(Page& page, std::string_view name, std::string_view remark) {
  page.blank();
  page.heading(styled(Style::bold, name) + (remark.empty() ? "" : "   " + styled(Style::dim, remark)));
}

void and_more(Page& page, std::size_t shown, std::size_t all, std::string_view what, bool at_least) {
  if (shown >= all) return;
  std::string noun(what);
  if (const std::size_t s = (noun + " ").find("s "); all - shown == 1 && s != std::string::npos) noun.erase(s, 1);
  page.line(2, Style::dim, format_text("… {}{} more {} (see --all)", at_least ? "at least " : "", human_count(all - shown), noun));
}

std::string brief_duration(std::int64_t ns) {
  std::string text = human_interval(ns);
  const std::size_t blank = text.find(' ');
  if (blank != std::string::npos && text.find(' ', blank + 1) == std::string::npos) text.erase(blank, 1);
  return text;
}

std::string brief_percentile(const Histogram& h, unsigned percent) {
  return h.count() == 0 ? std::string(none) : brief_duration(percent == 100 ? h.max() : h.percentile(percent));
}

std::string brief_count(std::uint64_t n) { return n == 0 ? std::string(none) : human_count(n); }

std::string shown(const ClientName& client) {
  if (client.null) return "(null)";
  return client.id.empty() ? "\"\"" : shown(client.id);
}

std::string shown(std::string_view name, std::size_t width) {
  std::string text = printable(name.substr(0, 4 * width));
  bool cut = name.size() > 4 * width;
  while (width_of(text) > width - (cut ? 1 : 0)) {
    cut = true;
    while (!text.empty() && (static_cast<unsigned char>(text.back()) & 0xc0) == 0x80) text.pop_back();
    if (!text.empty()) text.pop_back();
  }
  return cut ? text + "…" : text;
}

std::string listed(const std::vector<std::string>& items, std::size_t limit, bool cut) {
  std::string out;
  const std::size_t n = items.size() > limit ? limit : items.size();
  for (std::size_t i = 0; i < n; ++i) out += (i > 0 ? ", " : "") + items[i];
  if (items.size() > n) return format_text("{} and {}{} more", out, cut ? "at least " : "", human_count(items.size() - n));
  return cut ? out + " and perhaps more" : out;
}

std::string place(const Report& r, const Stamp& stamp) {
  const std::string packet = "packet " + human_count(stamp.packet);
  return r.summary.inputs.size() > 1 ? format_text("{} of {}", packet, capture_shown(r, stamp)) : packet;
}

}  // namespace kparse::analysis::report
