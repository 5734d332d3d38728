// SPDX-License-Identifier: MIT
#include <cstdio>
#include <cstring>

#include "capture/file/libpcap.h"
#include "capture/file/reader.h"

namespace kparse::capture {
namespace {

/// libpcap wants a FILE; this one is fed from the window, so that packed files and pipes work as well.
ssize_t read_window(void* cookie, char* to, std::size_t room) {
  auto& w = *static_cast<Window*>(cookie);
  if (w.need(1) == nullptr) return 0;
  const std::size_t n = std::min(room, w.rest().size());
  std::memcpy(to, w.rest().data(), n);
  w.consume(n);
  return static_cast<ssize_t>(n);
}

/// Only for ftello(), which knows how much of what was given the FILE still has.
int tell_window(void* cookie, off64_t* offset, int whence) {
  if (whence != SEEK_CUR || *offset != 0) return -1;
  *offset = static_cast<off64_t>(static_cast<Window*>(cookie)->offset());
  return 0;
}

class LibpcapReader final : public Reader {
 public:
  LibpcapReader(Window& w, FILE* file, const Libpcap& functions, pcap_t* p)
      : w_(w),
        file_(file),
        functions_(functions),
        pcap_(p),
        link_type_(static_cast<std::uint16_t>(functions.datalink(p))) {}
  ~LibpcapReader() override { functions_.close(pcap_); }
  LibpcapReader(const LibpcapReader&) = delete;
  LibpcapReader& operator=(const LibpcapReader&) = delete;

  bool next(Packet& p) override {
    if (damage_) return false;
    pcap_pkthdr* h = nullptr;
    const u_char* data = nullptr;
    const auto begin = static_cast<std::uint64_t>(ftello(file_));
    const int r = functions_.next_ex(pcap_, &h, &data);
    if (r == PCAP_ERROR_BREAK) return ended(w_);
    if (r != 1) {
      if (w_.damage()) return ended(w_);
      return stop(functions_.geterr(pcap_), begin);
    }
    p.data = {data, h->caplen};
    p.wire_length = std::max(h->len, h->caplen);
    p.link_type = link_type_;
    p.stamp.time_ns = std::int64_t{h->ts.tv_sec} * 1'000'000'000 + h->ts.tv_usec;
    return true;
  }

 private:
  Window& w_;
  FILE* file_;
  const Libpcap& functions_;
  pcap_t* pcap_;
  std::uint16_t link_type_;
};

}  // namespace

OpenReader open_with_libpcap(Window& w) {
  std::string unavailable;
  const Libpcap* const pcap = libpcap(unavailable);
  if (pcap == nullptr) return {nullptr, {}, unavailable};
  FILE* file = fopencookie(&w, "rb", cookie_io_functions_t{read_window, nullptr, tell_window, nullptr});
  if (file == nullptr) return {nullptr, {}, std::strerror(errno)};
  char why[PCAP_ERRBUF_SIZE] = {};
  pcap_t* p = pcap->fopen_offline_with_tstamp_precision(file, PCAP_TSTAMP_PRECISION_NANO, why);
  if (p == nullptr) {
    std::fclose(file);
    return {nullptr, {}, why};
  }
  return {std::make_unique<LibpcapReader>(w, file, *pcap, p), "pcap", {}};
}

}  // namespace kparse::capture
