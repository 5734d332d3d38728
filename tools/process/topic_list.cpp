// SPDX-License-Identifier: MIT
#include "process/topic_list.h"

#include <algorithm>
#include <utility>

#include "base/support/format.h"
#include "kparse/convert.h"
#include "process/words.h"
#include "protocol/dump/record_match.h"

namespace kparse::cli {
namespace {

using ListedTopicId = analysis::TopicNames::key_type;

/// Undoes what terminals, editors and the joining of files do to ASCII text.
std::string without_decoration(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    if (take_prefix(text, "\x1b[")) {
      take_while(text, [](char c) { return c >= '0' && c <= '?'; });
      text.remove_prefix(text.empty() ? 0 : 1);
    } else if (!take_while(text, [](char c) { return c == '\r'; }).empty()) {
      if (!text.starts_with('\n')) plain += '\n';
    } else if (take_prefix(text, "\t") || take_prefix(text, "\u00a0") || take_prefix(text, "\ufeff")) {
      plain += ' ';
    } else {
      if (text.front() != '\0') plain += text.front();  // UTF-16 without a byte order mark has zeros.
      text.remove_prefix(1);
    }
  }
  return plain;
}

/// The rule of Kafka's Topic.validate().
bool is_legal_topic_name(std::string_view name) {
  const auto is_legal = [](char c) { return is_letter(c) || is_digit(c) || c == '.' || c == '_' || c == '-'; };
  return !name.empty() && name.size() <= 249 && std::ranges::all_of(name, is_legal);
}

class TopicListParser {
 public:
  TopicList parse(std::string_view text) && {
    while (!text.empty() && list_.error.empty()) {
      ++line_number_;
      const std::string_view line = trimmed(take_line(text));
      if (line.empty() || line.starts_with('#') || read_description(line) || read_pair(line)) continue;
      if (skipped_++ == 0) first_skipped_ = line_number_;
    }
    if (list_.error.empty() && list_.names.empty()) list_.error = why_empty();
    // Log lines and prompts are normal around the output of kafka-topics. Among pairs, another line is likely a typo.
    if (has_pairs_ && skipped_ > 0) {
      list_.warning = format_text("skipped line {}{}: expected {}", first_skipped_,
                                  skipped_ > 1 ? format_text(" and {} more", skipped_ - 1) : "", pair_form);
    }
    return std::move(list_);
  }

 private:
  static constexpr std::string_view pair_form = "ID=NAME, with a topic id in base64 or hex and a legal topic name";

  /// Since 2.8, Kafka's TopicCommand prints "Topic: NAME\tTopicId: ID\tPartitionCount: ..." for a topic, and then
  /// "\tTopic: NAME\tPartition: ..." for each partition.
  bool read_description(std::string_view line) {
    constexpr std::string_view name_label = "Topic:", id_label = "TopicId:";
    const std::size_t id_at = line.find(id_label);
    const std::string_view before = line.substr(0, id_at);
    const std::size_t name_at = before.rfind(name_label);
    const bool has_name = name_at != std::string_view::npos;
    has_descriptions_ = has_descriptions_ || has_name;
    if (id_at == std::string_view::npos) return has_name;

    const std::string_view after = trimmed(line.substr(id_at + id_label.size()));
    const std::string_view id_text = after.substr(0, after.find_first_of(" [\""));
    const auto id = topic_id_of(id_text);
    if (!id && !has_name) return false;
    const std::string_view name = has_name ? trimmed(before.substr(name_at + name_label.size())) : "";
    if (!id) {
      fail(format_text("'{}' is not a topic id, which has 22 characters. Was the line cut or wrapped?",
                       id_text.substr(0, 40)));
    } else if (!is_legal_topic_name(name)) {
      fail("'TopicId:' does not follow 'Topic:' and a topic name. Was the line wrapped, or split by a log message?");
    } else {
      add(*id, name);
    }
    return true;
  }

  bool read_pair(std::string_view line) {
    constexpr std::string_view padding = " \"'";
    line = line.substr(0, line.find(" #"));
    const std::size_t equals = line.rfind('=');  // The id may end in "==".
    if (equals == std::string_view::npos) return false;
    const auto id = topic_id_of(trimmed(line.substr(0, equals), padding));
    const std::string_view name = trimmed(line.substr(equals + 1), padding);
    if (!id || !is_legal_topic_name(name)) return false;
    has_pairs_ = true;
    add(*id, name);
    return true;
  }

  void add(const ListedTopicId& id, std::string_view name) {
    if (id == ListedTopicId{}) return;  // Kafka's value for "no id".
    const std::string& known = list_.names.try_emplace(id, name).first->second;
    if (known != name)
      fail(format_text("topic id {} is '{}' here, but '{}' on an earlier line", uuid_text(id.data()), name, known));
  }

  void fail(std::string_view why) { list_.error = format_text("line {}: {}", line_number_, why); }

  [[nodiscard]] std::string why_empty() const {
    if (has_descriptions_) {
      return "describes topics without their ids. Run kafka-topics --describe from Kafka 2.8 or later, without options "
             "that list only partitions";
    }
    return format_text("has no topic ids. Expected a capture, the output of kafka-topics --describe, or lines of {}",
                       pair_form);
  }

  TopicList list_;
  std::size_t line_number_ = 0, skipped_ = 0, first_skipped_ = 0;
  bool has_pairs_ = false, has_descriptions_ = false;
};

}  // namespace

TopicList parse_topic_list(std::string_view text) { return TopicListParser().parse(without_decoration(text)); }

}  // namespace kparse::cli
