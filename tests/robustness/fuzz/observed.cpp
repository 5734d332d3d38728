// SPDX-License-Identifier: MIT
#include "observed.h"

#include "analysis/pipeline/tcp_connection.h"

namespace kparse::fuzz {
namespace {

struct NoSecrets final : analysis::TlsShared {
  KeyLog keys;
  KeyLog& log() noexcept override { return keys; }
  bool look_for_more() override { return false; }
};

struct EndsWaits final : capture::Waits::Owner {
  void end_wait(void* subject, bool /*early*/) override { static_cast<analysis::TcpConnection*>(subject)->end_wait(); }
};

void release_events(analysis::Dispatcher& dispatcher) {
  while (dispatcher.deliver_next(dispatcher.waits().horizon()) || dispatcher.waits().end_oldest(false)) {
  }
  dispatcher.waits().finish_packet();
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
  analysis::Dispatcher dispatcher(facts, coverage.selection().criteria(), nullptr);
  dispatcher.start(waits, [](const analysis::Route&) {});
  analysis::LaneEnd lane{cluster, observer, programs};
  const analysis::ConnectionContext context{{.trust_port = talk.trust_port, .short_cut = short_cuts}, {.short_cut = short_cuts}, {&lane, 1}, tls, coverage, dispatcher, owner};
  analysis::TcpConnection connection(0, 0, {"192.0.2.1:40000", "192.0.2.2:9092"}, context);
  std::uint64_t offset[2] = {};
  connection.set_higher_port(0);
  if (talk.syn) connection.syn_from(0);
  for (const Step& step : talk.steps) {
    now.time_ns += 1'000'000;
    ++now.packet;
    std::uint64_t& at = offset[step.direction];
    switch (step.kind) {
      case Step::Kind::data:
        connection.data(step.direction, at, {reinterpret_cast<const std::uint8_t*>(step.bytes.data()), step.bytes.size()}, now, now);
        at += step.bytes.size();
        break;
      case Step::Kind::gap:
      case Step::Kind::cut:
        connection.gap(step.direction, at, step.size, step.kind == Step::Kind::cut, now, now);
        at += step.size;
        break;
      case Step::Kind::end:
        connection.end(step.direction, now);
        break;
      case Step::Kind::settle:
        now.time_ns += capture::Waits::longest_ns;
        break;
    }
    release_events(dispatcher);
    if (halfway && &step == &talk.steps[talk.steps.size() / 2]) halfway();
  }
  if (!connection.close({now, true}, capture::Conn())) release_events(dispatcher);
}

}  // namespace kparse::fuzz
