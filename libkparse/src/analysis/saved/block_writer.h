// SPDX-License-Identifier: MIT
// Encodes values into a block of a saved part. BlockReader is the reverse.
//
// Integers are varints, signed ones in zigzag form. A stamp is its difference from the one before. A text is 0 if it is
// empty, 1 with its size and bytes the first time, and afterwards 2 plus its number. A list is its size and its items.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/saved/events.h"
#include "base/support/hash_table.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis::parts {

class BlockWriter {
 public:
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  /// Returns the block and begins a new one, which does not refer to it.
  [[nodiscard]] std::string take() {
    numbers_.clear();
    texts_.clear();
    stamp_ = {};
    return bytes_.substr(0, std::exchange(size_, 0));
  }

  template <class T>
  void event(const T& value) {
    varint(index_of<T>(static_cast<const Event*>(nullptr)));
    put(value);
  }

  void put(std::string_view value) {
    if (value.empty()) return varint(0);
    if (const auto known = numbers_.find(value); known != numbers_.end()) return varint(known->second);
    numbers_.insert({texts_.emplace_back(value), numbers_.size() + 2});
    varint(1);
    varint(value.size());
    std::ranges::copy(value, room_for(value.size()));
    size_ += value.size();
  }
  void put(Bytes value) {
    put(value.data() != nullptr);
    put(kparse::text(value));
  }
  void put(const TopicRef& topic) {
    put(topic.id != nullptr ? kparse::text({topic.id, 16}) : std::string_view());
    put(topic.name);
  }
  void put(const Stamp& stamp) {
    put(static_cast<std::int64_t>(static_cast<std::uint64_t>(stamp.time_ns) -
                                  static_cast<std::uint64_t>(stamp_.time_ns)));
    put(static_cast<std::int64_t>(stamp.packet - stamp_.packet));
    put(stamp.file);
    stamp_ = stamp;
  }
  template <class T>
  void put(std::span<const T> items) {
    varint(items.size());
    for (const T& item : items) put(item);
  }
  template <class T>
  void put(const T& value) {
    if constexpr (std::is_signed_v<T>) {
      const auto wide = std::int64_t{value};
      varint(static_cast<std::uint64_t>(wide) << 1 ^ static_cast<std::uint64_t>(wide >> 63));
    } else if constexpr (std::is_unsigned_v<T> || std::is_enum_v<T>) {
      varint(static_cast<std::uint64_t>(value));
    } else {
      Members<T>::apply(value, [&](const auto&... member) { (this->put_member(member, free_text_of(value)), ...); });
    }
  }

 private:
  /// The member that may have any text, and so a credential.
  static const std::string_view* free_text_of(const GroupCall& call) noexcept { return &call.reason; }
  static const std::string_view* free_text_of(const GroupMember& member) noexcept { return &member.reason; }
  static const std::string_view* free_text_of(const GroupAnswer& answer) noexcept { return &answer.error_message; }
  static const std::string_view* free_text_of(const OffsetCommit& commit) noexcept { return &commit.metadata; }
  static const std::string_view* free_text_of(const OffsetFetched& offset) noexcept { return &offset.metadata; }
  static const std::string_view* free_text_of(const auto& /*other*/) noexcept { return nullptr; }

  void put_member(const std::string_view& text, const std::string_view* free_text) {
    if (&text != free_text || !holds_credential(text, Forms::likely)) return put(text);
    put(std::string_view(without_secrets(text, {}, SIZE_MAX)));
  }
  void put_member(const auto& member, const std::string_view* /*free_text*/) { put(member); }

  template <class T, class... Types>
  static constexpr std::size_t index_of(const std::variant<Types...>* /*list*/) {
    static_assert((std::is_same_v<T, Types> || ...));
    std::size_t index = 0;
    (void)((std::is_same_v<T, Types> || (++index, false)) || ...);
    return index;
  }
  void varint(std::uint64_t value) {
    constexpr std::size_t longest = 10;
    char* const begin = room_for(longest);
    char* end = begin;
    for (; value >= 0x80; value >>= 7) *end++ = static_cast<char>(value | 0x80);
    *end++ = static_cast<char>(value);
    size_ += static_cast<std::size_t>(end - begin);
  }
  char* room_for(std::size_t size) {
    if (bytes_.size() - size_ < size) [[unlikely]]
      bytes_.resize(2 * size_ + size);
    return bytes_.data() + size_;
  }

  std::string bytes_;  ///< Longer than the block, because appending single bytes to a string is slow.
  std::size_t size_ = 0;
  std::deque<std::string> texts_;
  capture::HashMap<std::string_view, std::size_t> numbers_;
  Stamp stamp_;
};

}  // namespace kparse::analysis::parts
