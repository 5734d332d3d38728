// SPDX-License-Identifier: MIT
// TCP streams to a StreamListener.
#pragma once

#include <cstdint>
#include <memory>

#include "analysis/pipeline/tls_gate.h"
#include "base/support/hash_table.h"
#include "capture/tcp/tcp.h"
#include "kparse/stream_listener.h"

namespace kparse::analysis {

/// It has TLS gates of its own, because the listener also needs connections that --port leaves out.
class StreamTap {
 public:
  StreamTap(StreamListener& listener, TlsShared& tls);
  ~StreamTap();

  void data(const capture::Conn& tcp, int direction, std::uint64_t offset, Bytes bytes, const Stamp& now);
  void gap(const capture::Conn& tcp, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut,
           const Stamp& now);
  void close(const capture::Conn& tcp, const Stamp& at);

 private:
  class Tapped;
  Tapped& tapped(const capture::Conn& tcp);

  StreamListener& listener_;
  TlsShared& tls_;
  capture::HashMap<std::uint64_t, std::unique_ptr<Tapped>> connections_;
};

}  // namespace kparse::analysis
