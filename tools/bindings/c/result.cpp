// SPDX-License-Identifier: MIT
#include "bindings/c/result.h"

#include <exception>
#include <new>

#include "analysis/render/text.h"
#include "base/support/url.h"
#include "kparse/version.h"

namespace kparse::c {
namespace {

// Never changed, and never freed.
Result plain_success, out_of_memory{KPARSE_OUT_OF_MEMORY};

}  // namespace

Words words_of(const char* const* list) {
  Words words;
  for (; list != nullptr && *list != nullptr; ++list) words.emplace_back(*list);
  return words;
}

Result result_of(const Status& status) {
  switch (status.failure) {
    case Failure::none:
      return {};
    case Failure::out_of_memory:
      return {KPARSE_OUT_OF_MEMORY};
    case Failure::unreadable_input:
      return {KPARSE_UNREADABLE_INPUT, printable(status.message())};
    case Failure::bad_filter:
    case Failure::bad_argument:
      return {KPARSE_BAD_ARGUMENT, printable(status.message())};
    case Failure::bad_summary:
      return {KPARSE_BAD_DATA, printable(status.message())};
    case Failure::internal:
      break;
  }
  return {KPARSE_INTERNAL_ERROR, printable(status.message())};
}

Result result_of_exception() noexcept try {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    return {KPARSE_OUT_OF_MEMORY};
  } catch (const std::exception& error) {
    return {KPARSE_INTERNAL_ERROR, printable(error.what())};
  } catch (...) {
    return result_of({Failure::internal});
  }
} catch (...) {
  return {KPARSE_OUT_OF_MEMORY};
}

kparse_result* hand_over(Result&& result) noexcept try {
  if (result.status == KPARSE_OK && result.warnings.empty() && result.data.empty()) return &plain_success;
  result.error = url::shown_message(result.error);
  auto* const owned = result.status == KPARSE_OUT_OF_MEMORY ? nullptr : new (std::nothrow) Result(std::move(result));
  return owned != nullptr ? owned : &out_of_memory;
} catch (const std::bad_alloc&) {
  return &out_of_memory;
}

Result null_argument() { return {KPARSE_BAD_ARGUMENT, "a required argument is NULL"}; }

}  // namespace kparse::c

const char* kparse_version(void) { return KPARSE_VERSION_STRING; }

kparse_status kparse_result_status(const kparse_result* result) { return result->status; }

const char* kparse_result_error(const kparse_result* result) {
  return result->status == KPARSE_OUT_OF_MEMORY ? "out of memory" : result->error.c_str();
}

const char* kparse_result_warnings(const kparse_result* result) { return result->warnings.c_str(); }

const char* kparse_result_data(const kparse_result* result, size_t* size) {
  if (size != nullptr) *size = result->data.size();
  return result->data.c_str();
}

void kparse_result_free(kparse_result* result) {
  if (result != &kparse::c::plain_success && result != &kparse::c::out_of_memory) delete result;
}
