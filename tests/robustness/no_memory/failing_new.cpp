// SPDX-License-Identifier: MIT
#include "failing_new.h"

#include <execinfo.h>
#include <gtest/gtest.h>
#include <malloc.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <new>
#include <string_view>
#include <thread>

namespace {

std::atomic<std::int64_t> live_blocks = 0;
bool warming_up = false;
thread_local bool counting = false;
bool in_child = false, nothrow_failed = false;
std::uint64_t counted = 0, bad_children = 0;

bool skip_repeats = false;
std::bitset<(1u << 24)> seen_stacks;  // by hash, because this code must not allocate

bool is_repeat() noexcept {
  std::array<void*, 14> stack{};
  backtrace(stack.data(), stack.size());
  const std::string_view bytes(reinterpret_cast<const char*>(stack.data()), sizeof stack);
  auto seen = seen_stacks[std::hash<std::string_view>()(bytes) % seen_stacks.size()];
  if (seen) return true;
  seen = true;
  return false;
}

/// Forks. The allocation fails in the child and succeeds in the parent, so no run repeats the work before it.
bool fails_in_this_process() noexcept {
  if (skip_repeats && is_repeat()) return false;
  ++counted;
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) {
    counting = false;
    return in_child = true;
  }
  int status = -1;
  if (child < 0 || waitpid(child, &status, 0) != child || status != 0) {
    std::printf("allocation %llu: wait status %d\n", static_cast<unsigned long long>(counted), status);
    counting = ++bad_children < 5;
  }
  return false;
}

/// Ends a child. It is the first thread-local object of its thread, so all others have been destroyed by then.
struct ChildVerdict {
  std::int64_t blocks_before = 0;
  bool reported = false;

  ~ChildVerdict() {
    if (!in_child) return;
    const std::int64_t leaked = live_blocks - blocks_before;
    EXPECT_TRUE(reported) << "the failure was not reported";
    EXPECT_TRUE(leaked == 0 || testing::Test::HasFailure()) << leaked << " blocks leaked";
    std::fflush(stdout);
    _exit(testing::Test::HasFailure() ? 1 : 0);
  }
};

void* allocate(std::size_t size, std::size_t alignment = alignof(std::max_align_t)) noexcept {
  if (counting && fails_in_this_process()) return nullptr;
  void* block = nullptr;
  if (posix_memalign(&block, alignment, size > 0 ? size : 1) != 0) return nullptr;
  ++live_blocks;
  return block;
}

void* or_throw(void* block) { return block != nullptr ? block : throw std::bad_alloc(); }

void* or_null(void* block) noexcept {
  nothrow_failed |= block == nullptr;
  return block;
}

void release(void* block) noexcept {
  if (block == nullptr) return;
  --live_blocks;
  // Makes a use after free visible without a sanitizer.
  explicit_bzero(block, std::min<std::size_t>(malloc_usable_size(block), 1024));
  std::free(block);
}

}  // namespace

void* operator new(std::size_t n) { return or_throw(allocate(n)); }
void* operator new[](std::size_t n) { return or_throw(allocate(n)); }
void* operator new(std::size_t n, std::align_val_t a) { return or_throw(allocate(n, static_cast<std::size_t>(a))); }
void* operator new(std::size_t n, const std::nothrow_t&) noexcept { return or_null(allocate(n)); }
void* operator new[](std::size_t n, const std::nothrow_t&) noexcept { return or_null(allocate(n)); }
void operator delete(void* p) noexcept { release(p); }
void operator delete[](void* p) noexcept { release(p); }
void operator delete(void* p, std::size_t) noexcept { release(p); }
void operator delete[](void* p, std::size_t) noexcept { release(p); }
void operator delete(void* p, std::align_val_t) noexcept { release(p); }
void operator delete(void* p, std::size_t, std::align_val_t) noexcept { release(p); }

namespace kparse::test {

void start_counting_allocations() noexcept { counting = !warming_up; }

bool an_allocation_has_failed() noexcept { return in_child; }
bool a_nothrow_allocation_has_failed() noexcept { return nothrow_failed; }

std::uint64_t fail_each_allocation(const std::function<bool()>& work, Allocations which) {
  // The library keeps some tables from their first use on. OutOfMemory.OnFirstUse fails their allocations.
  warming_up = true;
  std::thread(work).join();
  warming_up = false;
  skip_repeats = which == Allocations::first_of_each_call_stack;
  seen_stacks.reset();
  counted = bad_children = 0;
  const std::int64_t blocks_before = live_blocks;
  std::thread([&] {
    thread_local ChildVerdict verdict;
    verdict.blocks_before = blocks_before;
    verdict.reported = work();
    counting = false;
    EXPECT_TRUE(in_child || !verdict.reported) << "a failure was reported, but there was none";
  }).join();
  EXPECT_EQ(bad_children, 0u);
  testing::Test::RecordProperty("allocations", static_cast<int>(counted));
  return counted;
}

}  // namespace kparse::test
