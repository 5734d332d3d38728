// SPDX-License-Identifier: MIT
// Captures packets from a network interface through libpcap.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "kparse/analysis/options.h"
#include "live/feed.h"

namespace kparse::cli {

struct InterfaceOptions {
  std::string name;  ///< Empty: no live capture.
  std::uint64_t buffer_bytes = std::uint64_t{64} << 20;
  std::string user;  ///< See drop_privileges().
};

struct OpenedInterface {
  std::unique_ptr<PacketProducer> producer;  ///< Null after an error. Its prepare() drops privileges.
  std::string error;
  bool bad_filter = false;
};

/// The kernel begins to collect packets at once. It passes only those on `ports` that match `filter`; both may be
/// empty.
[[nodiscard]] OpenedInterface open_interface(const InterfaceOptions& options, const analysis::PortSet& ports,
                                             const std::string& filter);

}  // namespace kparse::cli
