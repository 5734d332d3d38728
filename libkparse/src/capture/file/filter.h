// SPDX-License-Identifier: MIT
// A BPF filter (pcap-filter(7)) over packets of any link type.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "kparse/analysis/packet.h"

namespace kparse::capture {

class Filter {
 public:
  Filter();
  ~Filter();
  Filter(Filter&&) noexcept;
  Filter& operator=(Filter&&) noexcept;

  /// Empty, or what is wrong with the expression. An empty expression lets everything through.
  [[nodiscard]] std::string set(std::string expression);
  [[nodiscard]] bool empty() const noexcept { return expression_.empty(); }
  /// Compiles once for each link type. The expression applies to the packet behind any header of pseudo_header.h.
  /// If it does not compile for this packet's link type, error() is set and no packet passes any more.
  [[nodiscard]] bool passes(const Packet&);
  /// Empty, or the link type for which the expression did not compile and libpcap's message.
  [[nodiscard]] const std::string& error() const noexcept { return error_; }
  /// The servers ("ip:port" of the lower port) of the first TCP packets that were rejected before any passed.
  [[nodiscard]] const std::set<std::string>& rejected_servers() const noexcept { return rejected_servers_; }

 private:
  struct Program;
  bool matches(const Packet&);

  std::set<std::string> rejected_servers_;
  int samples_left_ = 1000;
  std::string expression_;
  std::string error_;
  std::vector<std::unique_ptr<Program>> programs_;
};

}  // namespace kparse::capture
