// SPDX-License-Identifier: MIT
#include "analysis/report/headers/headers.h"

#include <algorithm>

#include "analysis/report/report.h"
#include "analysis/report/topic_clients.h"
#include "kparse/carriers.h"
#include "kparse/json.h"

namespace kparse::analysis::report {

HeaderTable::Slot* find_header(std::string_view name, const HeaderMeaning& meaning, const TopicRef& topic,
                               HeaderTable& table, KeyBuilder& key) {
  add_topic(key.in_cluster(meaning.cluster), topic);
  key.text(name);
  if (meaning.draft) key.number(1);  // 260 as a key isn't "260" as a name
  HeaderTable::Slot* slot = table.find_or_add(key.view());
  if (slot && slot->row.count == 0 && slot->row.name.empty()) {
    slot->row.topic = {keep_topic(topic), meaning.cluster};
    slot->row.name = name;
    slot->row.draft = meaning.draft;
    if (meaning.draft) {
      slot->row.registered = meaning.names.name_of(name);
      return slot;
    }
    slot->row.kind = meaning.names.kind_of(name);
    if (const HeaderConvention* c = find_header_convention(name)) slot->row.marks = c->marks;
    slot->row.is_traceparent = name == "traceparent";
  }
  return slot;
}

LiveClientHeader* find_client_header(std::string_view name, const HeaderMeaning& meaning, HeaderTables& tables,
                                     KeyBuilder& key) {
  if (!meaning.client) return nullptr;
  auto* const slot = tables.by_client.find_or_add(key.clear().append(meaning.client->key).text(name).view());
  if (!slot) return nullptr;
  LiveClientHeader& row = slot->row;
  if (!row.owner.empty()) return &row;
  row.owner = meaning.client->key;
  row.name = name;
  if (meaning.draft) return &row;
  row.kind = meaning.names.kind_of(name);
  if (const HeaderConvention* c = find_header_convention(name); c && c->marks) row.format = c;
  return &row;
}

void HeaderRow::merge(HeaderRow&& o) {
  if (count == 0) {
    *this = std::move(o);
    return;
  }
  count += o.count;
  repeats += o.repeats;
  bytes += o.bytes;
  nulls += o.nulls;
  invalid += o.invalid;
}

namespace {

// Names that are no UTF-8 look the same once what is wrong in them is replaced, and so they are one: grouped as printed.
using ByText = std::map<std::string, NamedHeader, std::less<>>;

NamedHeader& entry(ByText& headers, const HeaderRow& row, JsonWriter& scratch) {
  scratch.clear();
  scratch.string(row.name);
  if (row.draft) scratch.boolean(true);
  if (!scratch.ok()) throw_no_memory();
  const auto found = headers.find(scratch.view());
  if (found != headers.end()) return found->second;
  return headers.emplace(scratch.view(), NamedHeader{}).first->second;
}

void add(NamedHeader& to, const HeaderRow& row, const std::string& topic) {
  to.name = row.name;
  to.kind = row.kind;
  to.registered = row.registered;
  to.draft = row.draft;
  to.count += row.count;
  to.records += row.count - row.repeats;
  to.bytes += row.bytes;
  to.nulls += row.nulls;
  to.invalid += row.invalid;
  const auto place = std::lower_bound(to.topics.begin(), to.topics.end(), topic);
  if (place == to.topics.end() || *place != topic) to.topics.insert(place, topic);
}

std::vector<NamedHeader> values(ByText&& by_text) {
  std::vector<NamedHeader> out;
  out.reserve(by_text.size());
  for (auto& [text, header] : by_text) out.push_back(std::move(header));
  return out;
}

}  // namespace

std::vector<NamedHeader> named_headers(const Rows<HeaderRow>& table, const TopicNames& names,
                                       const TopicClusters& clusters) {
  JsonWriter scratch;
  ByText by_text;
  for (const auto& [key, row] : table.by_key) {
    add(entry(by_text, row, scratch), row, clusters.label_of(row.topic, names).shown());
  }
  return values(std::move(by_text));
}

std::map<std::string, std::vector<NamedHeader>> headers_by_topic(const Rows<HeaderRow>& table, const TopicNames& names,
                                                                 const TopicClusters& clusters) {
  JsonWriter scratch;
  std::map<std::string, ByText> by_topic;
  for (const auto& [key, row] : table.by_key) {
    const std::string topic = clusters.label_of(row.topic, names).shown();
    add(entry(by_topic[topic], row, scratch), row, topic);
  }
  std::map<std::string, std::vector<NamedHeader>> out;
  for (auto& [topic, headers] : by_topic) out[topic] = values(std::move(headers));
  return out;
}

}  // namespace kparse::analysis::report
