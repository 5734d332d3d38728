// SPDX-License-Identifier: MIT
#include "analysis/pipeline/stream_tap.h"

#include <array>
#include <string>

namespace kparse::analysis {

class StreamTap::Tapped final : InnerStreams {
 public:
  Tapped(const capture::Conn& tcp, StreamListener& listener, TlsShared& tls)
      : number_(tcp.number()),
        receivers_{tcp.sender(1).text(), tcp.sender(0).text()},
        listener_(listener),
        gate_(std::make_unique<TlsGate>(tls, static_cast<InnerStreams&>(*this), likely_client(tcp))) {}

  void data(int direction, std::uint64_t offset, Bytes bytes, const Stamp& now) {
    if (plain_) return inner_data(direction, offset, bytes, now, now);
    if (gate_) gate_->data(direction, offset, bytes, now, now);
    drop_needless_gate();
  }
  void gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& now) {
    if (plain_) return listener_.on_gap(number_);
    if (gate_) gate_->missing(direction, offset, bytes, cut, now, now);
    drop_needless_gate();
  }
  void close(const Stamp& at) {
    if (gate_) gate_->finish(at);
    listener_.on_close(number_);
  }

 private:
  void drop_needless_gate() noexcept {
    if (!gate_) return;
    plain_ = gate_->plain();
    if (plain_ || !followed_) gate_.reset();
  }
  void inner_data(int direction, std::uint64_t /*offset*/, Bytes bytes, Stamp /*carried*/, Stamp /*now*/) override {
    followed_ = listener_.on_data(number_, direction, receivers_[direction], bytes);
  }
  void inner_missing(int /*direction*/, const Missing& /*missing*/, Stamp /*now*/) override {
    listener_.on_gap(number_);
  }
  void inner_end(int /*direction*/, Stamp /*at*/) override {}
  void inner_sealed(Stamp /*at*/) override { followed_ = false; }

  std::uint64_t number_;
  std::array<std::string, 2> receivers_;
  StreamListener& listener_;
  std::unique_ptr<TlsGate> gate_;
  bool plain_ = false, followed_ = true;
};

StreamTap::StreamTap(StreamListener& listener, TlsShared& tls) : listener_(listener), tls_(tls) {}
StreamTap::~StreamTap() = default;

StreamTap::Tapped& StreamTap::tapped(const capture::Conn& tcp) {
  std::unique_ptr<Tapped>& found = connections_[tcp.number()];
  if (!found) found = std::make_unique<Tapped>(tcp, listener_, tls_);
  return *found;
}

void StreamTap::data(const capture::Conn& tcp, int direction, std::uint64_t offset, Bytes bytes, const Stamp& now) {
  tapped(tcp).data(direction, offset, bytes, now);
}

void StreamTap::gap(const capture::Conn& tcp, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut,
                    const Stamp& now) {
  tapped(tcp).gap(direction, offset, bytes, cut, now);
}

void StreamTap::close(const capture::Conn& tcp, const Stamp& at) {
  const auto found = connections_.find(tcp.number());
  if (found == connections_.end()) return;
  found->second->close(at);
  connections_.erase(found);
}

}  // namespace kparse::analysis
