// SPDX-License-Identifier: MIT
#include "observed.h"

#include "analysis/pipeline/dialog.h"

namespace kparse::fuzz {
namespace {

struct NoSecrets final : analysis::TlsShared {
  KeyLog keys;
  KeyLog& log() noexcept override { return keys; }
  bool look_for_more() override { return false; }
};

struct EndsWaits final : capture::Waits::Owner {
  void end_wait(void* subject, bool /*early*/) override { static_cast<analysis::Dialog*>(subject)->end_wait(); }
};

void release_events(analysis::DialogShared& shared) {
  while (shared.deliver_next(shared.waits->horizon()) || shared.waits->end_oldest(false)) {
  }
  shared.waits->finish_packet();
}

}  // namespace

void observe(const Talk& talk, Cluster& cluster, Observer& observer, bool short_cuts, const std::function<void()>& halfway) {
  static const auto programs = std::make_shared<InterpreterPrograms>();
  static NoSecrets tls;
  const analysis::PipelineOptions everything;
  analysis::Coverage coverage(everything, cluster);
  Stamp now{.time_ns = 1'700'000'000'000'000'000, .packet = 0};
  capture::Waits waits(now);
  EndsWaits owner;
  analysis::StreamFacts facts;
  analysis::DialogShared shared(coverage, facts);
  shared.waits = &waits;
  shared.owner = &owner;
  analysis::LaneEnd lane{cluster, observer, programs};
  analysis::Dialog dialog(0, 0, "192.0.2.1:40000", "192.0.2.2:9092",
                     {.trust_port = talk.trust_port, .short_cut = short_cuts}, tls, {&lane, 1},
                     {.short_cut = short_cuts}, shared);
  std::uint64_t offset[2] = {};
  dialog.set_higher_port(0);
  if (talk.syn) dialog.syn_from(0);
  for (const Step& step : talk.steps) {
    now.time_ns += 1'000'000;
    ++now.packet;
    std::uint64_t& at = offset[step.direction];
    switch (step.kind) {
      case Step::Kind::data:
        dialog.data(step.direction, at, {reinterpret_cast<const std::uint8_t*>(step.bytes.data()), step.bytes.size()}, now, now);
        at += step.bytes.size();
        break;
      case Step::Kind::gap:
      case Step::Kind::cut:
        dialog.gap(step.direction, at, step.size, step.kind == Step::Kind::cut, now, now);
        at += step.size;
        break;
      case Step::Kind::end:
        dialog.end(step.direction, now);
        break;
      case Step::Kind::settle:
        now.time_ns += capture::Waits::longest_ns;
        break;
    }
    release_events(shared);
    if (halfway && &step == &talk.steps[talk.steps.size() / 2]) halfway();
  }
  if (!dialog.close({now, true}, capture::Conn())) release_events(shared);
}

}  // namespace kparse::fuzz
