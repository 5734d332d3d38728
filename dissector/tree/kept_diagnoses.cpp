// SPDX-License-Identifier: GPL-2.0-or-later
#include "kept_diagnoses.h"

#include <map>
#include <new>
#include <tuple>
#include <utility>

#include "kparse/crc.h"
#include "listeners.h"
#include "no_memory.h"

namespace kparse::dissector {
namespace {

/// Each takes about a kilobyte. Later messages are diagnosed whenever they are dissected.
constexpr std::size_t max_kept_diagnoses = 50'000;

struct CaptureDiagnoses {
  /// The packet, and the frame with its stream offset, or else a checksum of the bytes.
  using Key = std::tuple<std::uint32_t, const Pdu*, std::uint64_t>;

  diagnose::Diagnoser diagnoser;
  std::map<Key, std::vector<diagnose::Diagnosis>> kept;
  std::size_t count = 0;
};

CaptureDiagnoses* capture_diagnoses = nullptr;
std::uint64_t messages_of_first_pass = 0;

std::vector<diagnose::Diagnosis> diagnoses_of(diagnose::Diagnoser& diagnoser, const Pdu* pdu, Bytes bytes) {
  diagnose::MessageBytes input{.bytes = bytes, .extent = diagnose::Extent::start};
  if (pdu != nullptr) {
    const bool request = pdu->kind == Pdu::Kind::request;
    input.extent = pdu->whole() ? diagnose::Extent::whole : diagnose::Extent::cut;
    input.message = request ? pdu->api()->request : pdu->api()->response;
    input.version = pdu->version;
    input.followed = true;
    if (!request) input.correlation_id = pdu->correlation_id;
  }
  diagnoser.begin_run();
  diagnoser.begin_message();
  if (diagnose::Diagnosis diagnosis = diagnoser.message(input); !diagnosis.mistakes.empty())
    return {std::move(diagnosis)};
  if (pdu == nullptr || !pdu->whole() || pdu->body_at > bytes.size()) return {};
  return diagnoser.batches_in(*input.message, pdu->version, bytes.subspan(4), bytes.subspan(pdu->body_at),
                              record_options());
}

}  // namespace

void find_diagnoses(const Pdu* pdu, Bytes bytes, const PacketPlace& place,
                    std::vector<diagnose::Diagnosis>& found) noexcept try {
  found.clear();
  if (capture_diagnoses == nullptr) capture_diagnoses = new CaptureDiagnoses;
  CaptureDiagnoses& all = *capture_diagnoses;
  // The first pass may show a frame in a later packet than the others do.
  const auto key = pdu != nullptr ? CaptureDiagnoses::Key(pdu->packet, pdu, pdu->offset)
                                  : CaptureDiagnoses::Key(place.packet, nullptr, crc32c(bytes));
  if (const auto kept = all.kept.find(key); kept != all.kept.end()) {
    found = kept->second;
    return;
  }
  all.diagnoser.set_sender(place.connection, place.is_first_pass);
  found = diagnoses_of(all.diagnoser, pdu, bytes);
  if (found.empty() || all.count >= max_kept_diagnoses) return;
  all.kept.emplace(key, found);
  all.count += found.size();
} catch (const std::bad_alloc&) {
  note_no_memory();
}

bool is_next_sample() noexcept {
  constexpr std::uint64_t one_in = 61;  // A prime, so that no cycle of requests and responses is always missed.
  return ++messages_of_first_pass % one_in == 0;
}

void forget_diagnoses() noexcept {
  delete std::exchange(capture_diagnoses, nullptr);
  messages_of_first_pass = 0;
}

}  // namespace kparse::dissector
