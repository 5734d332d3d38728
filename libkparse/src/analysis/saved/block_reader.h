// SPDX-License-Identifier: MIT
// Decodes what BlockWriter wrote. Any bytes are safe to pass.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/saved/events.h"
#include "base/support/ascii.h"
#include "kparse/analysis/packet.h"
#include "kparse/cluster.h"

namespace kparse::analysis::parts {

/// After an error, ok() is false and the values mean nothing. Texts point into the block. Lists live until the next
/// event.
class BlockReader {
 public:
  /// `first_file` is added to Stamp::file. `cluster`, which may be null, learns the names of topic ids and adds them.
  explicit BlockReader(std::string_view block = {}, std::uint32_t first_file = 0, Cluster* cluster = nullptr) noexcept
      : rest_(block), first_file_(first_file), cluster_(cluster) {}

  [[nodiscard]] bool ok() const noexcept { return ok_; }
  [[nodiscard]] bool at_end() const noexcept { return rest_.empty(); }

  /// Reads an event and, if it is valid, calls visit(event).
  template <class Visit>
  void event(Visit& visit) {
    using Read = void (*)(BlockReader&, Visit&);
    static constexpr auto readers = []<std::size_t... index>(std::index_sequence<index...>) {
      return std::array<Read, sizeof...(index)>{&read_as<std::variant_alternative_t<index, Event>, Visit>...};
    }(std::make_index_sequence<std::variant_size_v<Event>>());
    lists_.clear();
    const std::uint64_t index = varint();
    if (require(index < readers.size())) readers[index](*this, visit);
  }

  void get(std::string_view& value) {
    const std::uint64_t number = varint();
    if (number == 0) {
      value = {};
    } else if (number > 1) {
      if (require(number - 2 < texts_.size())) value = texts_[number - 2];
    } else if (const std::uint64_t size = varint(); require(size <= rest_.size())) {
      value = texts_.emplace_back(rest_.substr(0, size));
      rest_.remove_prefix(size);
    }
  }
  void get(Bytes& value) {
    bool present = false;
    std::string_view content;
    get(present);
    get(content);
    if (present) value = bytes_of(content.empty() ? "" : content);
  }
  void get(TopicRef& topic) {
    std::string_view id;
    get(id);
    get(topic.name);
    if (!require((id.empty() || id.size() == 16) && topic.name.size() <= max_name) || id.empty()) return;
    topic.id = bytes_of(id).data();
    if (cluster_ == nullptr) return;
    if (topic.name.empty()) {
      topic.name = cluster_->topic_name(topic.id);
    } else {
      cluster_->learn_topic(topic.id, topic.name);
    }
  }
  void get(Stamp& stamp) {
    std::int64_t time = 0, packets = 0;
    get(time);
    get(packets);
    get(stamp.file);
    stamp.time_ns =
        static_cast<std::int64_t>(static_cast<std::uint64_t>(stamp_.time_ns) + static_cast<std::uint64_t>(time));
    stamp.packet = stamp_.packet + static_cast<std::uint64_t>(packets);
    stamp.file += first_file_;
    require(capture::is_time(stamp.time_ns));
    stamp_ = stamp;
  }
  template <class T>
  void get(std::span<const T>& items) {
    const std::uint64_t size = varint();
    if (size == 0) return;
    auto list = std::make_shared<std::vector<T>>();
    while (ok_ && list->size() < size) get(list->emplace_back());
    items = *list;
    lists_.push_back(std::move(list));
  }
  template <class T>
  void get(T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      value = varint() != 0;
    } else if constexpr (std::is_signed_v<T>) {
      const std::uint64_t zigzag = varint();
      assign(static_cast<std::int64_t>(zigzag >> 1 ^ (0 - (zigzag & 1))), value);
    } else if constexpr (std::is_unsigned_v<T>) {
      assign(varint(), value);
    } else if constexpr (std::is_enum_v<T>) {
      const std::uint64_t number = varint();
      if (require(number <= static_cast<std::uint64_t>(highest(T())))) value = static_cast<T>(number);
    } else {
      Members<T>::apply(value, [&](auto&... member) { (this->get(member), ...); });
    }
  }

 private:
  template <class T, class Visit>
  static void read_as(BlockReader& reader, Visit& visit) {
    T value{};
    reader.get(value);
    if (reader.ok_) visit(value);
  }
  template <class From, class To>
  void assign(From from, To& to) noexcept {
    if (require(std::in_range<To>(from))) to = static_cast<To>(from);
  }
  bool require(bool condition) noexcept { return ok_ = ok_ && condition; }
  [[gnu::always_inline]] std::uint64_t varint() noexcept {
    if (rest_.empty() || static_cast<std::uint8_t>(rest_.front()) >= 0x80) return long_varint();
    const auto value = static_cast<std::uint8_t>(rest_.front());
    rest_.remove_prefix(1);
    return value;
  }
  std::uint64_t long_varint() noexcept {
    std::uint64_t value = 0;
    for (unsigned shift = 0; require(!rest_.empty() && shift < 64); shift += 7) {
      const auto byte = static_cast<std::uint8_t>(rest_.front());
      rest_.remove_prefix(1);
      value |= std::uint64_t{byte & 0x7fU} << shift;
      if (byte < 0x80) return value;
    }
    return 0;
  }

  std::string_view rest_;
  std::uint32_t first_file_;
  Cluster* cluster_;
  std::vector<std::string_view> texts_;
  std::vector<std::shared_ptr<const void>> lists_;
  Stamp stamp_;
  bool ok_ = true;
};

}  // namespace kparse::analysis::parts
