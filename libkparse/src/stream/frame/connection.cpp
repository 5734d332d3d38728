// SPDX-License-Identifier: MIT
// Keeps the first bytes of a connection in a Prelude until it is clear whether they are Kafka, and who the client is.
// Then it passes them, and all later ones, to a KafkaStream.
#include "kparse/connection.h"

#include <algorithm>
#include <new>
#include <optional>
#include <utility>

#include "stream/frame/kafka_stream.h"
#include "stream/frame/prelude.h"
#include "stream/frame/detect.h"
#include "kparse/prefetch.h"

namespace kparse {

using frame::KafkaStream;
using frame::Prelude;

struct Connection::Impl {
  enum class Phase : std::uint8_t { undecided, kafka, other, failed };

  Impl(const ConnectionOptions& o, ConnectionHandler& h) : options(o), handler(h) {}
  Impl(const Impl&) = delete;
  ~Impl() { charge(0); }

  ConnectionOptions options;
  ConnectionHandler& handler;
  Phase phase = Phase::undecided;
  int client = 0;
  std::unique_ptr<Prelude> prelude;  // from when it is needed until decided
  std::unique_ptr<KafkaStream> stream;  // afterwards
  bool told[2] = {false, false};     // other: how this direction begins
  bool ended[2] = {false, false};    // undecided: what comes after is no part of the stream
  int syn_from = -1, higher_port = -1;
  bool to_kafka_port[2] = {false, false};
  std::optional<Stamp> undecided_since;  // the first data since the last stop_waiting()
  int waits_left = 4;                    // after so many without a result it is most likely another protocol
  std::size_t charged = 0;               // the memory of the prelude, as the budget knows it

  void charge(std::size_t bytes) noexcept {
    if (options.frame_budget != nullptr) options.frame_budget->recount_undecided(std::exchange(charged, bytes), bytes);
  }

  /// Most are decided by their first packet: then this is the memory that the one before has just given back.
  Prelude& undecided() {
    if (!prelude) prelude = std::make_unique<Prelude>();
    prelude->trust_port = options.trust_port;
    prelude->syn_from = syn_from;
    prelude->must_save_memory = options.frame_budget != nullptr && !options.frame_budget->has_room_for_undecided();
    prelude->higher_port = higher_port;
    std::ranges::copy(to_kafka_port, prelude->to_kafka_port);
    return *prelude;
  }

  [[nodiscard]] Side side(int direction) const noexcept { return direction == client ? Side::client : Side::server; }

  [[gnu::cold]] void fail() noexcept {
    phase = Phase::failed;
    prelude.reset();
    stream.reset();
    handler.on_failure({.code = Code::noMemory});
  }

  void decide(bool last, Stamp now) {
    const Prelude::Decision d = undecided().decide(last);
    if (d.what != Prelude::Decision::What::wait) return apply(d, now);
    charge(prelude->memory());
  }

  /// Takes what finish() would decide now, provided that is Kafka and the ports agree on who the client is.
  void decide_early(Stamp now) {
    undecided_since.reset();
    --waits_left;
    Prelude trial = undecided();
    trial.more_may_follow = true;
    const Prelude::Decision d = trial.decide(true);
    if (d.what != Prelude::Decision::What::kafka || d.guessed) return;
    if (syn_from < 0 && higher_port == 1 - d.client) return;
    *prelude = std::move(trial);
    apply(d, now);
  }

  void apply(const Prelude::Decision& d, Stamp now) {
    charge(0);
    client = d.client;
    handler.on_oriented(client, d.guessed);
    if (d.what == Prelude::Decision::What::other) {
      phase = Phase::other;
      for (const int direction : {d.client, 1 - d.client}) {
        const std::uint64_t proxy = prelude->proxy_length(direction);
        begins(direction, prelude->first_offset(direction) + proxy, prelude->beginning(direction),
               prelude->place_known(direction), now);
      }
      handler.on_other(side(d.foreign_direction), d.foreign, now);
      prelude.reset();
      return;
    }
    phase = Phase::kafka;
    const std::unique_ptr<Prelude> p = std::move(prelude);
    const auto start = [&p](int direction) {
      return frame::StreamStart{p->first_offset(direction) + p->proxy_length(direction), p->place_known(direction)};
    };
    stream = std::make_unique<KafkaStream>(options, handler, start(client), start(1 - client));
    if (p->proxy_length(client) > 0 && !p->proxied().empty()) handler.on_proxied(p->proxied(), now);
    for (const Prelude::Piece& x : p->pieces()) replay(*p, x);
  }

  [[gnu::noinline]] void unknown_data(int direction, std::uint64_t offset, Bytes b, const Stamp& carried,
                                      const Stamp& now) {
    if (ended[direction] || b.empty() || phase == Phase::failed) return;
    if (phase == Phase::undecided) {
      if (!undecided_since && waits_left > 0) undecided_since = now;
      undecided().data(direction, offset, b, carried, now);
      decide(false, now);
    } else if (!told[direction]) {
      begins(direction, offset, b, offset == 0, now);
    }
  }

  void begins(int direction, std::uint64_t offset, Bytes b, bool first, Stamp now) {
    if (b.empty()) return;
    told[direction] = true;
    handler.on_not_a_frame({.from = side(direction),
                            .offset = offset,
                            .bytes = b.first(std::min(b.size(), NotAFrame::most)),
                            .kafka = false,
                            .first = first,
                            .at = now});
  }

  void replay(const Prelude& p, const Prelude::Piece& x) {
    switch (x.kind) {
      case Prelude::Piece::Kind::data:
        stream->data(side(x.direction), x.offset, p.bytes(x), x.carried, x.now);
        break;
      case Prelude::Piece::Kind::lost:
      case Prelude::Piece::Kind::cut:
        stream->missing(side(x.direction),
                          {x.offset, x.bytes, x.extent, x.wire, x.kind == Prelude::Piece::Kind::cut, x.carried}, x.now);
        break;
      case Prelude::Piece::Kind::end:
        stream->end(side(x.direction), x.now);
        break;
    }
  }
};

bool NotAFrame::malformed_request() const noexcept {
  return kafka && first && from == Side::client && name_foreign(bytes).what.empty();
}

Connection::Connection(const ConnectionOptions& o, ConnectionHandler& h) : impl_(std::make_unique<Impl>(o, h)) {}
Connection::~Connection() = default;
Connection::Connection(Connection&&) noexcept = default;

void Connection::syn_from(int direction) noexcept { impl_->syn_from = direction; }

void Connection::begin_missed(int direction) noexcept try {
  Impl& i = *impl_;
  if (i.phase == Impl::Phase::undecided) i.undecided().begin_missed(direction);
  if (i.phase == Impl::Phase::kafka) i.stream->begin_missed(i.side(direction));
} catch (const std::bad_alloc&) {
  impl_->fail();
}

void Connection::set_higher_port(int direction) noexcept { impl_->higher_port = direction; }

void Connection::set_kafka_port(int direction) noexcept { impl_->to_kafka_port[direction] = true; }

const Stamp* Connection::held_since() const noexcept {
  const Impl& i = *impl_;
  if (i.phase == Impl::Phase::kafka) [[likely]]
    return i.stream->held_since();
  return i.phase == Impl::Phase::undecided && i.undecided_since ? &*i.undecided_since : nullptr;
}

void Connection::stop_waiting(Stamp now) noexcept try {
  Impl& i = *impl_;
  if (held_since() == nullptr) return;
  i.phase == Impl::Phase::kafka ? i.stream->stop_waiting(now) : i.decide_early(now);
} catch (const std::bad_alloc&) {
  impl_->fail();
}

Error Connection::error() const noexcept {
  return {.code = impl_->phase == Impl::Phase::failed ? Code::noMemory : Code::none};
}

std::uint64_t Connection::unplaced_bytes() const noexcept {
  return impl_->stream ? impl_->stream->unplaced_bytes() : 0;
}

void Connection::data(int direction, std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) noexcept try {
  Impl& i = *impl_;
  if (i.phase != Impl::Phase::kafka) [[unlikely]]
    return i.unknown_data(direction, offset, b, carried, now);
  i.stream->data(i.side(direction), offset, b, carried, now);
} catch (const std::bad_alloc&) {
  impl_->fail();
}

[[gnu::flatten]] void Connection::prefetch(int direction, int step) const noexcept {
  const Impl& i = *impl_;
  if (step == 0) return prefetch_object(&i);
  if (i.phase == Impl::Phase::kafka) i.stream->prefetch(i.side(direction), step - 1);
}

void Connection::gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown,
                     Stamp now) noexcept {
  if (bytes > 0) missing(direction, {offset, bytes, Extent::exact, bytes, cut, shown}, now);
}

void Connection::missing(int direction, const Missing& m, Stamp now) noexcept try {
  Impl& i = *impl_;
  if (i.phase == Impl::Phase::kafka) {
    i.stream->missing(i.side(direction), m, now);
  } else if (i.phase == Impl::Phase::undecided && !i.ended[direction]) {
    i.undecided().missing(direction, m, now);
    i.decide(false, now);
  }
} catch (const std::bad_alloc&) {
  impl_->fail();
}

void Connection::end(int direction, Stamp now) noexcept try {
  Impl& i = *impl_;
  if (i.phase == Impl::Phase::kafka) {
    i.stream->end(i.side(direction), now);
  } else if (i.phase == Impl::Phase::undecided) {
    i.ended[direction] = true;
    i.undecided().end(direction, now);
    i.decide(false, now);
  }
} catch (const std::bad_alloc&) {
  impl_->fail();
}

void Connection::settle(Stamp now) noexcept try {
  Impl& i = *impl_;
  if (i.phase == Impl::Phase::undecided) i.decide(true, now);
  if (i.phase == Impl::Phase::kafka) i.stream->settle(now);
} catch (const std::bad_alloc&) {
  impl_->fail();
}

void Connection::finish(Stamp now) noexcept try {
  Impl& i = *impl_;
  if (i.phase == Impl::Phase::undecided) i.decide(true, now);
  if (i.phase == Impl::Phase::kafka) i.stream->finish(now);
  if (i.phase != Impl::Phase::failed) i.phase = Impl::Phase::other;
} catch (const std::bad_alloc&) {
  impl_->fail();
}

}  // namespace kparse
