// SPDX-License-Identifier: MIT
// The result of a call that needs no buffer from its caller.
#pragma once

#include "kparse/error.h"

namespace kparse {

/// `data` refers to nothing else, so it may outlive the call's arguments. Check `error` before you use it.
template <class T>
struct Owned {
  T data{};
  Error error{};
};

}  // namespace kparse
