// SPDX-License-Identifier: MIT
// Source: Kafka's ProducerStateEntry.findDuplicateBatch and ProducerAppendInfo. A broker recognises a duplicate by its
// epoch and its first and last sequence number. Sequence numbers wrap from the largest int32 to 0.
#include "stream/session/producers.h"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>

#include "kparse/crc.h"

namespace kparse {
namespace {

constexpr std::uint32_t sequence_mask = 0x7fffffff;

std::uint64_t hash_of_text(std::string_view s) noexcept { return std::hash<std::string_view>{}(s); }

constexpr std::uint64_t combine_hashes(std::uint64_t a, std::uint64_t b) noexcept {
  return (a ^ (a >> 29)) * 0x9e3779b97f4a7c15U + b;
}

std::int32_t sequence_after(const Batch& b) noexcept {
  const auto delta = static_cast<std::uint32_t>(std::max(b.last_offset_delta, 0));
  return static_cast<std::int32_t>((static_cast<std::uint32_t>(b.base_sequence) + delta + 1) & sequence_mask);
}

bool sequence_precedes(std::int32_t a, std::int32_t b) noexcept {
  return ((static_cast<std::uint32_t>(a) - static_cast<std::uint32_t>(b)) & sequence_mask) > sequence_mask / 2;
}

}  // namespace

std::uint64_t Producers::client_of(const ConversationInfo& c, const Request& r) noexcept {
  const std::string_view address = c.proxied.empty() ? c.client : c.proxied;
  const std::uint64_t host = hash_of_text(address.substr(0, address.rfind(':'))) + c.proxy_leg;  // a sidecar shares it
  return combine_hashes(host, hash_of_text(kept_name(r.client_id)));
}

std::size_t Producers::KeyHash::operator()(const Key& k) const noexcept {
  return combine_hashes(combine_hashes(k.client ^ k.topic, static_cast<std::uint64_t>(k.producer_id)),
                        static_cast<std::uint32_t>(k.partition));
}

Producers::Entry* Producers::entry_of(const TopicRef& topic, Key key) {
  key.topic = hash_of_text(topic.name.empty() ? wire_form(topic) : topic.name);
  if (const auto it = entries_.find(key); it != entries_.end()) return &it->second;
  if (topic.id != nullptr && !topic.name.empty()) {
    // Earlier batches may have been sent before the capture showed the name of this topic id.
    Key by_id = key;
    by_id.topic = hash_of_text(wire_form(topic));
    if (auto node = entries_.extract(by_id)) {
      node.key() = key;
      return &entries_.insert(std::move(node)).position->second;
    }
  }
  if (entries_.size() >= entry_limit) {
    ++left_out_;
    return nullptr;
  }
  return &entries_[key];
}

void Producers::expire(std::int64_t now_ns, std::int64_t before_ns) {
  now_ns_ = now_ns;
  if (entries_.size() <= entry_limit / 2) return;
  std::erase_if(entries_, [before_ns](const auto& entry) { return entry.second.used_ns < before_ns; });
}

Sequence Producers::follow(const TopicRef& topic, std::int32_t partition, const Batch& b, std::uint64_t client) {
  if (b.producer_id < 0 || b.base_sequence < 0 || b.control || b.count <= 0) return Sequence::none;
  Entry* const e = entry_of(topic, {.client = client, .producer_id = b.producer_id, .partition = partition});
  if (e == nullptr) return Sequence::first;
  if (e->used && b.producer_epoch < e->epoch) return Sequence::old_epoch;

  Sequence result = Sequence::next;
  if (!e->used || b.producer_epoch > e->epoch) {
    result = e->used ? Sequence::new_epoch : Sequence::first;
    *e = {.epoch = b.producer_epoch, .used = true, .after_highest = b.base_sequence};
  } else if (b.base_sequence != e->after_highest && b.base_sequence != e->after_latest) {
    result = sequence_precedes(b.base_sequence, e->after_highest) ? Sequence::behind : Sequence::gap;
  }
  e->used_ns = now_ns_;
  e->after_latest = sequence_after(b);
  if (sequence_precedes(e->after_highest, e->after_latest)) e->after_highest = e->after_latest;

  const SentBatch batch{.base_sequence = b.base_sequence,
                        .count = b.count,
                        .payload_crc = crc32c(b.payload),
                        .payload_size = static_cast<std::uint32_t>(b.payload.size())};
  for (SentBatch& earlier : e->sent) {
    if (earlier.base_sequence == batch.base_sequence && earlier.count == batch.count)
      return std::exchange(earlier, batch) == batch ? Sequence::repeated : Sequence::changed;
  }
  e->sent[e->next_slot++ % remembered] = batch;
  return result;
}

}  // namespace kparse
