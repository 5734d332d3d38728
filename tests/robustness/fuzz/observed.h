// SPDX-License-Identifier: MIT
// A talk, to an observer.
#pragma once

#include <functional>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "talk.h"

namespace kparse::fuzz {

/// Through all that stands between packets and observers: TLS, frames, pairing, bodies. `halfway` is called once,
/// between two steps.
void observe(const Talk&, Cluster&, Observer&, bool short_cuts = true, const std::function<void()>& halfway = {});

}  // namespace kparse::fuzz
