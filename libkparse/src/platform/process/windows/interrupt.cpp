// SPDX-License-Identifier: MIT
#include "platform/process/interrupt.h"

#include <windows.h>

namespace kparse::platform {
namespace {

std::atomic<bool> stopped = false, by_keyboard = false, has_files = false;

/// It runs on a thread of its own. FALSE ends the process.
/// After Ctrl-C the result is written. After Ctrl-Break, or if the window is closed, an existing file stays unchanged.
BOOL WINAPI on_console_event(DWORD event) {
  if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT) {
    by_keyboard = event == CTRL_C_EVENT;
    return !stopped.exchange(true);
  }
  // The window is being closed. The process ends when this returns, and otherwise has a few seconds to clean up.
  by_keyboard = false;
  stopped = true;
  if (has_files) Sleep(INFINITE);
  return FALSE;
}

}  // namespace

void handle_interrupts() noexcept { SetConsoleCtrlHandler(on_console_event, TRUE); }

void handle_signals_for_files() noexcept { has_files = true; }

const std::atomic<bool>& stop_flag() noexcept { return stopped; }

bool stopped_by_keyboard() noexcept { return by_keyboard; }

}  // namespace kparse::platform
