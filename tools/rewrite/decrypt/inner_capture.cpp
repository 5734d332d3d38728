// SPDX-License-Identifier: MIT
#include "rewrite/decrypt/inner_capture.h"

namespace kparse::cli {

class InnerCapture::Talk final : InnerStreams {
 public:
  Talk(const capture::Conn& c, TlsShared& tls, InnerWriter& to, OpenedCounts& counts)
      : to_(to),
        counts_(counts),
        ends_{c.sender(0), c.sender(1)},
        gate(tls, static_cast<InnerStreams&>(*this), likely_client(c)) {
    connection_.number = c.number();
  }

  void close(const capture::Conn& tcp, Stamp at) {
    gate.finish(at);
    const TlsInfo* info = gate.info();
    if (info == nullptr) {
      ++counts_.plain;
      return;
    }
    if (const TlsRandom* r = gate.client_random()) counts_.randoms.insert(*r);
    counts_.unread.count_directions(tcp.packets(1) == 0, client_);
    if (!begun_ || info->why() != TlsSealed::no) ++counts_.unread.encrypted[info->why()];
    if (!begun_) return;
    to_.close(connection_, at);
    counts_.unread.lost_bytes += lost_;
    if (lost_ > 0) ++counts_.unread.lossy;
    ++counts_.opened;
    if (info->fingerprint.empty()) ++counts_.without_hello;
  }

 private:
  void inner_client(int direction, Stamp, bool mid_stream) override {
    connection_.mid_stream = mid_stream;
    client_ = direction;
    connection_.client = ends_[direction];
    connection_.server = ends_[1 - direction];
  }
  void inner_data(int direction, std::uint64_t offset, Bytes b, Stamp, Stamp now) override {
    if (gate.info() == nullptr) return;
    begin(now);
    to_.data(connection_, direction == client_, offset, b, now);
  }
  void inner_missing(int direction, const Missing& m, Stamp now) override {
    if (gate.info() == nullptr) return;
    lost_ += m.wire;
    if (m.bytes == 0) return;
    begin(now);
    to_.missing(connection_, direction == client_, m, now);
  }
  void inner_end(int direction, Stamp now) override {
    if (begun_) to_.end(connection_, direction == client_, now);
  }
  void begin(Stamp now) {
    if (!begun_) to_.begin(connection_, now);
    begun_ = true;
  }

  InnerWriter& to_;
  OpenedCounts& counts_;
  capture::Endpoint ends_[2];
  OpenedConnection connection_;
  int client_ = 0;
  std::uint64_t lost_ = 0;
  bool begun_ = false;

 public:
  TlsGate gate;
};

InnerCapture::Talk* InnerCapture::talk(const capture::Conn& c) noexcept {
  return reinterpret_cast<Talk*>(static_cast<std::uintptr_t>(c.user));
}

bool InnerCapture::wanted(const capture::Conn& c) {
  if (!selection_.admits(c)) return false;
  selection_.note_number(c.number());
  return selection_.criteria().number(c.number());
}

void InnerCapture::on_open(capture::Conn& c, const Stamp&) {
  if (wanted(c)) c.user = reinterpret_cast<std::uintptr_t>(new Talk(c, tls_, to_, counts_));
}

void InnerCapture::on_data(capture::Conn& c, int direction, std::uint64_t offset, Bytes b, const Stamp& carried,
                           const Stamp& now) {
  if (auto* t = talk(c)) t->gate.data(direction, offset, b, carried, now);
}

void InnerCapture::on_gap(capture::Conn& c, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut,
                          const Stamp& shown, const Stamp& now) {
  if (auto* t = talk(c)) t->gate.missing(direction, offset, bytes, cut, shown, now);
}

void InnerCapture::on_end(capture::Conn& c, int direction, const Stamp& at) {
  if (auto* t = talk(c)) t->gate.end(direction, at);
}

void InnerCapture::on_close(capture::Conn& c, capture::CloseReason, const Stamp& at) {
  const std::unique_ptr<Talk> t(talk(c));
  c.user = 0;
  if (t) t->close(c, at);
}

}  // namespace kparse::cli
