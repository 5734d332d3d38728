// SPDX-License-Identifier: GPL-2.0-or-later
#include "notices.h"

#include <cinttypes>
#include <cstdio>
#include <utility>

#include "open_capture.h"

namespace kparse::dissector {
namespace {

const char* cause_of(Loss loss) noexcept {
  switch (loss) {
    case Loss::gap:
      return "Bytes of a Kafka connection were not captured";
    case Loss::snapshot_length:
      return "The snapshot length has cut a Kafka message";
    case Loss::skipped:
      return "Bytes that begin no Kafka message are skipped";
    case Loss::incomplete:
      return "A Kafka message was not captured whole";
    case Loss::unfinished:
      return "Bytes of a Kafka connection still wait for others at the end of the capture. Run tshark with -2";
    case Loss::late_start:
      return "The earlier bytes of this Kafka connection are not decoded, because its port is not in kparse.tcp.port";
    case Loss::before_start:
      return "A segment belongs before the first captured one of its connection, and is not decoded";
    case Loss::tls_unassembled:
      return "TLS needs TCP's reassembly: turn on tcp.desegment_tcp_streams, and turn off tcp.check_checksum";
    case Loss::no_request:
      return "A response has no request in the capture. Only its whole batches can be shown, without topic and "
             "partition";
    case Loss::undecodable:
      return "A Kafka message cannot be decoded";
    case Loss::unreadable_batch:
      return "A record batch cannot be read to its end";
  }
  return "";
}

}  // namespace

void report_loss(Loss loss, std::uint64_t packet) {
  unsigned& reported = capture()->reported_losses;
  const unsigned bit = 1U << static_cast<unsigned>(loss);
  if ((std::exchange(reported, reported | bit) & bit) == 0)
    (void)std::fprintf(stderr, "kparse: packet %" PRIu64 ": Records may be missing. %s.\n", packet, cause_of(loss));
}

}  // namespace kparse::dissector
