// SPDX-License-Identifier: MIT
#include "failing_new.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <new>

namespace api_test {

Allocations allocations;

namespace {

bool next_one_fails() noexcept {
  Allocations& state = allocations;
  return state.counting && ++state.counted >= state.first_failure && state.counted <= state.last_failure;
}

void* try_allocate(std::size_t size, std::align_val_t alignment = {}) noexcept {
  if (next_one_fails()) return nullptr;
  void* block = nullptr;
  if (posix_memalign(&block, std::max(static_cast<std::size_t>(alignment), alignof(std::max_align_t)), size) != 0)
    return nullptr;
  ++allocations.live;
  return block;
}

void* allocate(std::size_t size, std::align_val_t alignment = {}) {
  void* const block = try_allocate(size, alignment);
  if (block == nullptr) throw std::bad_alloc();
  return block;
}

void release(void* block) noexcept {
  if (block != nullptr) --allocations.live;
  std::free(block);
}

}  // namespace
}  // namespace api_test

// NOLINTBEGIN(bugprone-reserved-identifier): the linker's --wrap prescribes these names.
extern "C" void* __real_realloc(void* block, std::size_t size);
extern "C" void* __wrap_realloc(void* block, std::size_t size) {
  return api_test::next_one_fails() ? nullptr : __real_realloc(block, size);
}
// NOLINTEND(bugprone-reserved-identifier)

// The standard library defines most of these forms by the others, but sanitizers replace each of them.
void* operator new(std::size_t size) { return api_test::allocate(size); }
void* operator new[](std::size_t size) { return api_test::allocate(size); }
void* operator new(std::size_t size, std::align_val_t alignment) { return api_test::allocate(size, alignment); }
void* operator new[](std::size_t size, std::align_val_t alignment) { return api_test::allocate(size, alignment); }
void* operator new(std::size_t size, const std::nothrow_t& /*tag*/) noexcept { return api_test::try_allocate(size); }
void* operator new[](std::size_t size, const std::nothrow_t& /*tag*/) noexcept { return api_test::try_allocate(size); }
void operator delete(void* block) noexcept { api_test::release(block); }
void operator delete[](void* block) noexcept { api_test::release(block); }
void operator delete(void* block, std::size_t /*size*/) noexcept { api_test::release(block); }
void operator delete[](void* block, std::size_t /*size*/) noexcept { api_test::release(block); }
void operator delete(void* block, std::align_val_t /*alignment*/) noexcept { api_test::release(block); }
void operator delete[](void* block, std::align_val_t /*alignment*/) noexcept { api_test::release(block); }
void operator delete(void* block, std::size_t /*size*/, std::align_val_t /*alignment*/) noexcept {
  api_test::release(block);
}
void operator delete[](void* block, std::size_t /*size*/, std::align_val_t /*alignment*/) noexcept {
  api_test::release(block);
}
