// SPDX-License-Identifier: MIT
// Abseil's flat hash tables, made safe for std::bad_alloc. Use these, never the originals.
//
// Abseil's tables are not exception-safe: if an allocation fails while one grows, or while an element is constructed in
// it, its destructor frees an invalid pointer. These grow by filling a second table, and only move elements in.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>  // Debian 12's Abseil needs it for its assertions.
#include <type_traits>
#include <utility>

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>

namespace kparse::capture {

template <class Table>
class HashTable : protected Table {
 public:
  HashTable() = default;
  HashTable(const HashTable& other) : HashTable() {
    for (const auto& element : other) insert(element);
  }
  HashTable(HashTable&& other) noexcept = default;
  HashTable& operator=(const HashTable& other) = delete;
  HashTable& operator=(HashTable&& other) noexcept = default;
  ~HashTable() = default;

  using Table::begin;
  using Table::clear;
  using Table::contains;
  using Table::end;
  using Table::erase;
  using Table::find;
  using Table::size;

  /// Returns the element with that key, and whether it is new.
  auto insert(typename Table::init_type element) {
    static_assert(std::is_nothrow_move_constructible_v<typename Table::init_type>);
    make_room();
    return Table::insert(std::move(element));
  }
  template <class Predicate>
  void erase_if(Predicate predicate) {
    absl::erase_if(static_cast<Table&>(*this), predicate);
  }

 protected:
  /// Abseil does not reallocate a table of more than 16 slots that is at most 25/32 full. It reuses erased slots.
  void make_room() {
    if (size() * 4 >= Table::capacity() * 3) [[unlikely]]
      grow();
  }

 private:
  [[gnu::noinline]] void grow() {
    Table larger(std::max<std::size_t>(31, 2 * Table::capacity() + 1));
    larger.merge(static_cast<Table&>(*this));
    Table::swap(larger);
  }
};

template <class Key>
using HashSet = HashTable<absl::flat_hash_set<Key>>;

template <class Key, class Value>
class HashMap : public HashTable<absl::flat_hash_map<Key, Value>> {
 public:
  Value& operator[](Key key) { return this->insert({std::move(key), Value()}).first->second; }
};

}  // namespace kparse::capture
