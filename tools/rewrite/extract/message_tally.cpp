// SPDX-License-Identifier: MIT
#include "rewrite/extract/message_tally.h"

#include <algorithm>
#include <functional>
#include <string_view>

#include "capture/net/fingerprint.h"

namespace kparse::cli {
namespace {

std::uint64_t meaning_of(std::uint64_t kind, std::int16_t api_key, std::int16_t version) {
  return kind << 32 | std::uint64_t{static_cast<std::uint16_t>(api_key)} << 16 | static_cast<std::uint16_t>(version);
}

}  // namespace

void MessageTally::add(const ConversationInfo& c, const Request& r, Bytes written) {
  count(c, r.frame, meaning_of(1, r.api_key, r.version), written);
}

void MessageTally::add(const ConversationInfo& c, const Response& r, Bytes written) {
  count(c, r.frame, r.matched ? meaning_of(2, r.api_key, r.version) : meaning_of(3, 0, 0), written);
}

void MessageTally::add(const ConversationInfo& c, const SaslToken& t, Bytes written) {
  count(c, t.frame, meaning_of(t.frame.from == Side::client ? 4 : 5, 0, 0), written);
}

void MessageTally::count(const ConversationInfo& c, const Frame& f, std::uint64_t meaning, Bytes written) {
  const std::hash<std::string_view> hash_of;
  // The port stands for the connection, because addresses may be replaced.
  std::uint64_t hash = capture::mix(hash_of(text(written)), hash_of(c.client.substr(c.client.rfind(':') + 1)));
  hash = capture::mix(hash, meaning << 1 | (f.whole() ? 1 : 0));
  ++counts_[hash % counts_.size()];
  hash_sum_ += hash;
  ++size_;
}

std::uint64_t MessageTally::differing(const MessageTally& other) const {
  std::uint64_t surplus = 0, missing = 0;
  for (std::size_t i = 0; i < counts_.size(); ++i) {
    const std::uint32_t in_both = std::min(counts_[i], other.counts_[i]);
    surplus += counts_[i] - in_both;
    missing += other.counts_[i] - in_both;
  }
  return std::max({surplus, missing, std::uint64_t{hash_sum_ != other.hash_sum_ ? 1U : 0U}});
}

}  // namespace kparse::cli
