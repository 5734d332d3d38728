// SPDX-License-Identifier: MIT
// An analyzer turns events into a part of the Summary. See samples/code/produce_latency.cpp.
#pragma once

#include <cstdint>

#include "kparse/events.h"

namespace kparse::analysis {

struct Summary;

/// Override the events of Observer that you need. They come in capture order, from one thread at a time.
/// Every function may throw std::bad_alloc, which fails the Pipeline, and nothing else.
class Analyzer : public Observer {
 public:
  /// Adds the results so far to `summary`, which has one shard. May be called at any time between two packets.
  virtual void snapshot(Summary& summary) const = 0;
  /// Like snapshot(), but called once, after the last event. Override it to move large results instead of copying them.
  virtual void finish(Summary& summary) { snapshot(summary); }
  /// Pipeline::advance() has moved the clock to `time_ns`, in nanoseconds since 1970.
  virtual void on_tick(std::int64_t /*time_ns*/) {}
};

}  // namespace kparse::analysis
