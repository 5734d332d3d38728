// SPDX-License-Identifier: MIT
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "capture/file/libpcap.h"
#include "capture/file/reader.h"

namespace kparse::capture {
namespace {

#ifdef KPARSE_NO_FOPENCOOKIE
/// libpcap wants a FILE; this one is a temporary copy, so that packed files and pipes work as well.
FILE* file_of(Window& w) {
  FILE* const file = std::tmpfile();
  bool written = file != nullptr;
  while (written && w.need(1) != nullptr) {
    written = std::fwrite(w.rest().data(), w.rest().size(), 1, file) == 1;
    w.consume(w.rest().size());
  }
  if (written && std::fseek(file, 0, SEEK_SET) == 0) return file;
  const int why = errno;
  if (file != nullptr) std::fclose(file);
  errno = why;
  return nullptr;
}
#else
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

FILE* file_of(Window& w) { return fopencookie(&w, "rb", cookie_io_functions_t{read_window, nullptr, tell_window, nullptr}); }
#endif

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
  FILE* file = file_of(w);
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
