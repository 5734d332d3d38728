// SPDX-License-Identifier: MIT
// A thread_local object that has a destructor.
#pragma once

#if defined(__MINGW32__) && defined(__USING_POSIXTHREAD__)
#include <pthread.h>
#endif

#include <utility>

namespace kparse::platform {

#if defined(__MINGW32__) && defined(__USING_POSIXTHREAD__)
// With POSIX threads, as in MSYS2, MinGW frees a thread's thread_local objects before it runs their destructors. So the
// object is on the heap. Its destructor finds every other thread_local variable as it is in a new thread.
template <class T>
class PerThread {
 public:
  template <class... Arguments>
  explicit PerThread(Arguments&&... arguments) : node_(new Node{T(std::forward<Arguments>(arguments)...)}) {
    static const pthread_key_t key = make_key();
    node_->next = static_cast<Node*>(pthread_getspecific(key));
    pthread_setspecific(key, node_);
  }

  T& operator*() noexcept { return node_->value; }
  T* operator->() noexcept { return &node_->value; }

 private:
  struct Node {
    T value;
    Node* next = nullptr;
  };

  static pthread_key_t make_key() noexcept {
    pthread_key_t key{};
    pthread_key_create(&key, [](void* first) {
      for (auto* node = static_cast<Node*>(first); node != nullptr;) delete std::exchange(node, node->next);
    });
    return key;
  }

  Node* node_;
};
#else
template <class T>
class PerThread {
 public:
  template <class... Arguments>
  constexpr explicit PerThread(Arguments&&... arguments) : value_(std::forward<Arguments>(arguments)...) {}

  T& operator*() noexcept { return value_; }
  T* operator->() noexcept { return &value_; }

 private:
  T value_;
};
#endif

}  // namespace kparse::platform
