// SPDX-License-Identifier: GPL-2.0-or-later
#include "topic_ids.h"

#include <algorithm>

#include "kparse/api_key.h"
#include "protocol/dump/record_match.h"
#include "text_table.h"

namespace kparse::dissector {
namespace {

TextTable topic_id_table;

TableFlag check_topic_id_row(void* row, char** error) noexcept {
  const auto& [id, name] = *static_cast<TextTable::Row*>(row);
  *error = nullptr;
  if (!id || !topic_id_of(g_strstrip(id)))
    *error = g_strdup_printf("'%s' is not a topic id (expected 22 characters of base64, or 32 hexadecimal digits)",
                             id ? id : "");
  else if (!name || !*g_strstrip(name))
    *error = g_strdup("the topic's name is empty");
  return *error == nullptr;
}

}  // namespace

void register_topic_ids(module_t* module) {
  topic_id_table.register_in(
      module, {.preference = "topic_ids",
               .file = "kparse_topic_ids",
               .table = {"Names of topic ids", "For captures that have no Metadata response with these ids."},
               .first = {"Topic ID", "As kafka-topics --describe prints it, or in hexadecimal"},
               .second = {"Name", "The topic's name"},
               .flags = UAT_AFFECTS_DISSECTION,
               .check = check_topic_id_row});
}

void add_configured_topic_ids(Cluster& cluster) noexcept {
  for (const auto& [typed, name] : topic_id_table.rows())
    if (const auto id = topic_id_of(typed ? typed : ""); id && name) cluster.learn_topic(id->data(), name);
}

TopicSources::Id TopicSources::copy_of(const std::uint8_t* id) noexcept {
  Id copy;
  std::copy_n(id, copy.size(), copy.begin());
  return copy;
}

void TopicSources::on_named(const std::uint8_t* id) { named_.push_back(copy_of(id)); }

void TopicSources::on_used(const std::uint8_t* id) {
  const auto found = named_by_.find(copy_of(id));
  if (found != named_by_.end() && (used_.empty() || used_.back() != found->second)) used_.push_back(found->second);
}

void TopicSources::end_message(const Pdu& message) {
  for (const Id& id : named_)
    if (named_by_.size() < Cluster::default_limit) named_by_.try_emplace(id, &message);
  if (!used_.empty() && message.exchange && message.api_key != api_key::metadata) {
    const std::vector<const Pdu*>*& sources = message.exchange->topic_sources;
    if (sources) used_.insert(used_.end(), sources->begin(), sources->end());
    std::sort(used_.begin(), used_.end());
    used_.erase(std::unique(used_.begin(), used_.end()), used_.end());
    sources = &*lists_.insert(used_).first;
  }
  named_.clear();
  used_.clear();
}

}  // namespace kparse::dissector
