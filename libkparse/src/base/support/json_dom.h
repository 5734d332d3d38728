// SPDX-License-Identifier: MIT
// RapidJSON with an allocator that throws std::bad_alloc. Its own returns null, which it then dereferences.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <new>
#include <string_view>

#include <rapidjson/document.h>

namespace kparse::analysis {

/// The names are those of RapidJSON's Allocator concept.
struct JsonAllocator {
  static const bool kNeedFree = true;
  static void* Malloc(std::size_t size) { return size == 0 ? nullptr : ::operator new(size); }
  static void Free(void* block) noexcept { ::operator delete(block); }
  static void* Realloc(void* block, std::size_t old_size, std::size_t size) {
    void* const moved = Malloc(size);
    if (block != nullptr && moved != nullptr) std::memcpy(moved, block, std::min(old_size, size));
    Free(block);
    return moved;
  }
};

using JsonDocument =
    rapidjson::GenericDocument<rapidjson::UTF8<>, rapidjson::MemoryPoolAllocator<JsonAllocator>, JsonAllocator>;
using JsonValue = JsonDocument::ValueType;
using JsonReader = rapidjson::GenericReader<rapidjson::UTF8<>, rapidjson::UTF8<>, JsonAllocator>;

/// Empty if it is null or not a string.
[[nodiscard]] inline std::string_view string_of(const JsonValue* value) noexcept {
  if (value == nullptr || !value->IsString()) return {};
  return {value->GetString(), value->GetStringLength()};
}

/// Null if `object` has no such member or is not an object.
[[nodiscard]] inline const JsonValue* member_of(const JsonValue& object, std::string_view name) noexcept {
  if (!object.IsObject()) return nullptr;
  for (const JsonValue::Member *member = object.MemberBegin().operator->(), *end = member + object.MemberCount();
       member != end; ++member)
    if (string_of(&member->name) == name) return &member->value;
  return nullptr;
}

}  // namespace kparse::analysis
