// SPDX-License-Identifier: MIT
#include "bindings/python/interpreter.h"

#include <algorithm>
#include <new>
#include <utility>

#include <nanobind/nanobind.h>
#include <nanobind/stl/string.h>

namespace nb = nanobind;

namespace kparse::python {
namespace {

unsigned long main_thread = 0;

/// Python's queue of pending calls is short, so one call announces all of these.
std::mutex unannounced_mutex;
std::vector<std::string> unannounced;

struct Listener {
  std::shared_ptr<WarningLog> log;
  bool announce;
};

int raise_later(void* pending) {
  const std::unique_ptr<nb::python_error> error(static_cast<nb::python_error*>(pending));
  error->restore();
  return -1;
}

int announce_warnings(void* /*unused*/) try {
  std::vector<std::string> messages;
  {
    const std::lock_guard lock(unannounced_mutex);
    messages.swap(unannounced);
  }
  for (const std::string& message : messages) nb::module_::import_("kparse._results").attr("warn")(message);
  return 0;
} catch (nb::python_error& error) {
  error.restore();
  return -1;
} catch (const std::bad_alloc&) {
  PyErr_NoMemory();
  return -1;
}

// Only the main thread runs signal handlers, and another might wait forever for the GIL.
int should_stop(void* /*user*/) {
  if (PyThread_get_thread_ident() != main_thread) return 0;
  const nb::gil_scoped_acquire gil;
  if (PyErr_CheckSignals() == 0) return 0;
  auto* const error = new (std::nothrow) nb::python_error();
  if (error != nullptr && Py_AddPendingCall(raise_later, error) != 0) delete error;
  return 1;
}

void on_warning(void* user, const char* message) {
  const Listener& listener = *static_cast<Listener*>(user);
  if (!listener.log || !listener.log->add(message) || !listener.announce) return;
  const std::lock_guard lock(unannounced_mutex);
  if (unannounced.empty()) Py_AddPendingCall(announce_warnings, nullptr);
  unannounced.emplace_back(message);
}

}  // namespace

bool WarningLog::add(const std::string& message) {
  const std::lock_guard lock(mutex_);
  if (std::ranges::find(messages_, message) != messages_.end()) return false;
  messages_.push_back(message);
  return true;
}

std::vector<std::string> WarningLog::messages() const {
  const std::lock_guard lock(mutex_);
  return messages_;
}

void remember_main_thread() {
  main_thread = nb::cast<unsigned long>(nb::module_::import_("threading").attr("main_thread")().attr("ident"));
}

kparse_callbacks make_callbacks(std::shared_ptr<WarningLog> log, bool announce) {
  return {.user = new Listener{std::move(log), announce},
          .should_stop = should_stop,
          .on_warning = on_warning,
          .release = [](void* user) { delete static_cast<Listener*>(user); }};
}

void raise_pending() {
  if (Py_MakePendingCalls() != 0) throw nb::python_error();
}

}  // namespace kparse::python
