// SPDX-License-Identifier: MIT
// The text of a --topic-ids file: the output of `kafka-topics --describe`, or ID=NAME lines.
#pragma once

#include <string>
#include <string_view>

#include "kparse/analysis/topics.h"

namespace kparse::cli {

struct TopicList {
  analysis::TopicNames names;
  std::string error;    ///< Why the text cannot be used. If it is empty, there is at least one name.
  std::string warning;  ///< About lines that were skipped although they may have been meant to name a topic.
};

/// `text` is UTF-8.
[[nodiscard]] TopicList parse_topic_list(std::string_view text);

}  // namespace kparse::cli
