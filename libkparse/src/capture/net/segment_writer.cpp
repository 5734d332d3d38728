// SPDX-License-Identifier: MIT
#include "capture/net/segment_writer.h"

#include <algorithm>
#include <array>

namespace kparse::capture {
namespace {

class Header {
 public:
  Header& put(std::uint64_t v, int bytes) {
    for (int i = bytes - 1; i >= 0; --i) bytes_[size_++] = static_cast<std::uint8_t>(v >> 8 * i);
    return *this;
  }
  Header& put(const Endpoint& e) { return put(Bytes(e.ip.data(), e.v6 ? 16 : 4)); }
  Header& put(Bytes b) {
    for (const std::uint8_t v : b) bytes_[size_++] = v;
    return *this;
  }
  void set16(std::size_t at, std::uint16_t v) {
    bytes_[at] = static_cast<std::uint8_t>(v >> 8);
    bytes_[at + 1] = static_cast<std::uint8_t>(v);
  }
  [[nodiscard]] Bytes view() const { return {bytes_.data(), size_}; }

 private:
  std::array<std::uint8_t, 64> bytes_{};
  std::size_t size_ = 0;
};

/// Calls `use(IP header, TCP header, length on the wire)`.
void with_headers(const Segment& s, const auto& use) {
  const Endpoint &source = s.source, &destination = s.destination;
  const std::size_t tcp_size = 20 + std::min<std::size_t>(s.options.size() / 4 * 4, 40);
  const std::size_t payload = std::max<std::size_t>(s.payload.size(), s.wire_payload);
  const std::size_t length = tcp_size + payload;

  Header tcp;
  tcp.put(source.port, 2).put(destination.port, 2).put(s.seq, 4).put(s.has(Segment::ack) ? s.acknowledged : 0, 4);
  tcp.put(tcp_size / 4 << 4, 1).put(s.flags, 1).put(s.window, 2).put(0, 4).put(s.options.first(tcp_size - 20));
  Header addresses;
  addresses.put(source).put(destination);
  tcp.set16(16, internet_checksum(6 + length, {addresses.view(), tcp.view(), s.payload}));

  Header ip;
  if (source.v6) {
    ip.put(0x60000000, 4).put(length, 2).put(6, 1).put(64, 1);
  } else {
    ip.put(0x4500, 2).put(20 + length, 2).put(s.ip_id, 2).put(0x4000, 2).put(64, 1).put(6, 1).put(0, 2);
  }
  ip.put(source).put(destination);
  if (!source.v6) ip.set16(10, internet_checksum(0, {ip.view()}));
  use(ip.view(), tcp.view(), static_cast<std::uint32_t>(ip.view().size() + length));
}

}  // namespace

std::uint16_t internet_checksum(std::uint64_t words, std::initializer_list<Bytes> parts) noexcept {
  for (const Bytes part : parts) {
    std::size_t i = 0;
    for (; i + 8 <= part.size(); i += 8) {  // Wider words fold to the same sum.
      const auto wide = load_be<std::uint64_t>(&part[i]);
      words += (wide >> 32) + (wide & 0xffffffff);
    }
    for (; i < part.size(); ++i) words += std::uint64_t{part[i]} << (i % 2 == 0 ? 8 : 0);
  }
  while (words >> 16 != 0) words = (words & 0xffff) + (words >> 16);
  return static_cast<std::uint16_t>(~words);
}

void write_segment(PcapngWriter& to, std::int64_t time_ns, const Segment& s) {
  with_headers(s, [&](Bytes ip, Bytes tcp, std::uint32_t length) { to.packet(0, time_ns, {ip, tcp, s.payload}, length); });
}

void build_packet(const Segment& s, std::vector<std::uint8_t>& packet) {
  packet.clear();
  with_headers(s, [&](Bytes ip, Bytes tcp, std::uint32_t) {
    for (const Bytes part : {ip, tcp, s.payload}) packet.insert(packet.end(), part.begin(), part.end());
  });
}

}  // namespace kparse::capture
