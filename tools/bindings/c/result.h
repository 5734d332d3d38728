// SPDX-License-Identifier: MIT
// The results of the C interface, and how exceptions become results.
//
// To add a function to the C and Python interfaces, declare it in kparse/c.h, and define it in this folder with its
// body in entry(). Then extend tools/bindings/python/module.cpp, _native.pyi and
// tests/bindings/python/option_tables.cpp. options/option_table.h says what to do if Python's options change.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/status.h"
#include "kparse/c.h"
#include "process/library.h"

struct kparse_result {
  kparse_status status = KPARSE_OK;
  std::string error = {}, warnings = {}, data = {};
};

namespace kparse::c {

using namespace analysis;
using Result = kparse_result;
using Words = std::vector<std::string>;

[[nodiscard]] Words words_of(const char* const* list);
[[nodiscard]] Result result_of(const Status& status);
/// Call it in a handler.
[[nodiscard]] Result result_of_exception() noexcept;
/// Moves the result to the heap, unless a static one says the same.
[[nodiscard]] kparse_result* hand_over(Result&& result) noexcept;
[[nodiscard]] Result null_argument();

template <class Work>
Result attempt(const Work& work) noexcept {
  try {
    return work();
  } catch (...) {
    return result_of_exception();
  }
}

/// The body of a function of the C interface.
template <class Work>
kparse_result* entry(const Work& work) noexcept {
  return hand_over(attempt(work));
}

/// The same for one that makes an object. `work` gets a std::unique_ptr for it.
template <class Object, class Work>
kparse_result* entry(Object** object, const Work& work) noexcept {
  if (object == nullptr) return entry(null_argument);
  std::unique_ptr<Object> made;
  kparse_result* const result = entry([&] { return work(made); });
  *object = result->status == KPARSE_OK || result->status == KPARSE_UNREADABLE_INPUT ? made.release() : nullptr;
  return result;
}

/// A copy of the caller's callbacks, which it releases.
class Callbacks {
 public:
  explicit Callbacks(const kparse_callbacks* given) noexcept : own_(given != nullptr ? *given : kparse_callbacks{}) {}
  Callbacks(Callbacks&& other) noexcept : own_(std::exchange(other.own_, {})) {}
  Callbacks& operator=(Callbacks&&) = delete;
  ~Callbacks() {
    if (own_.release != nullptr) own_.release(own_.user);
  }

  [[nodiscard]] bool can_stop() const noexcept { return own_.should_stop != nullptr; }
  [[nodiscard]] bool should_stop() const { return can_stop() && own_.should_stop(own_.user) != 0; }
  void warn(const std::string& message) const {
    if (own_.on_warning != nullptr) own_.on_warning(own_.user, message.c_str());
  }

 private:
  kparse_callbacks own_;
};

}  // namespace kparse::c
