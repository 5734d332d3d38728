// SPDX-License-Identifier: MIT
// Copies the Kafka connections of whole captures packet by packet, with the payload that a StreamRedactor has stored.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "capture/file/pcapng_writer.h"
#include "kparse/analysis/options.h"
#include "rewrite/extract/stream_redactor.h"

namespace kparse::cli {

/// The interfaces of the copy, by capture point, original interface and link type. Readers tell a duplicate from a
/// retransmission by the interface.
using CopyInterfaces = std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint16_t>, std::uint32_t>;

struct CopyJob {
  const std::vector<std::string>& files;
  const analysis::PipelineOptions& options;
  StreamStore& store;
  Pseudonyms* names;  ///< Null if addresses stay.
};

struct CopyPlan {
  CopyInterfaces interfaces;
  std::uint64_t connections = 0, tls_left_out = 0;
  bool complete = false;  ///< The reading was neither stopped nor failed.
};

/// The second reading: chooses the connections, and completes the store with what is known only of TCP streams.
[[nodiscard]] CopyPlan plan_copy(const CopyJob& job, const StreamRedactor& first_reading);

struct CopiedPackets {
  std::uint64_t written = 0, left_out = 0;
  bool complete = false;
};

/// The third reading: writes the interfaces and packets.
[[nodiscard]] CopiedPackets copy_packets(const CopyJob& job, const CopyPlan& plan, capture::PcapngWriter& to);

}  // namespace kparse::cli
