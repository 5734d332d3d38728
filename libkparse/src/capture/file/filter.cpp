// SPDX-License-Identifier: MIT
#include "capture/file/filter.h"

#include <algorithm>
#include <span>

#include "capture/net/decoder.h"
#ifdef KPARSE_HAS_LIBPCAP
#include "capture/file/libpcap.h"
#endif
#include "capture/net/pseudo_header.h"
#include "kparse/analysis/encapsulation.h"

namespace kparse::capture {

struct Filter::Program {
  std::uint16_t link_type = 0;
  bool valid = false;
  std::string error;
#ifdef KPARSE_HAS_LIBPCAP
  const Libpcap* pcap = libpcap(error);
  bpf_program code{};

  Program(std::uint16_t type, const std::string& expression) : link_type(type) {
    pcap_t* p = pcap != nullptr ? pcap->open_dead(dlt_of(type), 262144) : nullptr;
    if (p == nullptr) return;
    valid = pcap->compile(p, &code, expression.c_str(), 1, PCAP_NETMASK_UNKNOWN) == 0;
    if (!valid) error = pcap->geterr(p);
    pcap->close(p);
    if (!valid || std::ranges::none_of(std::span(code.bf_insns, code.bf_len), loads_ancillary_data)) return;
    pcap->freecode(&code);
    valid = false;
    error = "inbound, outbound and ifindex are not supported, because these packets do not record their direction or "
            "interface. Capture with the filter, or with tcpdump -i any";
  }
  /// libpcap assumes a live capture on Linux, whose kernel has such data at negative offsets. In a file, the load
  /// fails and rejects the packet.
  static bool loads_ancillary_data(const bpf_insn& instruction) {
    constexpr unsigned class_and_mode = 0xe7, absolute_load = 0x20;
    constexpr std::uint32_t first_ancillary_offset = 0xfffff000;
    return (instruction.code & class_and_mode) == absolute_load && instruction.k >= first_ancillary_offset;
  }
  ~Program() {
    if (valid) pcap->freecode(&code);
  }
  bool matches(Bytes data, std::uint32_t wire_length) const {
    pcap_pkthdr h{};
    h.caplen = static_cast<bpf_u_int32>(data.size());
    h.len = wire_length;
    return pcap->offline_filter(&code, &h, data.data()) != 0;
  }
#else
  Program(std::uint16_t, const std::string&)
      : error("this build of kparse has no capture filters; select with --port, --host or --conversation") {}
  bool matches(Bytes, std::uint32_t) const { return false; }
#endif
  Program(const Program&) = delete;
  Program& operator=(const Program&) = delete;
};

Filter::Filter() = default;
Filter::~Filter() = default;
Filter::Filter(Filter&&) noexcept = default;
Filter& Filter::operator=(Filter&&) noexcept = default;

std::string Filter::set(std::string expression) {
  programs_.clear();
  error_.clear();
  expression_ = std::move(expression);
  if (expression_.empty()) return {};
  std::string why;
  // "inbound" and the like mean nothing to Ethernet, but to cooked captures; "type data" only to 802.11.
  for (const std::uint16_t type : std::initializer_list<std::uint16_t>{1, 113, 276, 127}) {
    programs_.push_back(std::make_unique<Program>(type, expression_));
    if (programs_.back()->valid) return {};
    if (why.empty()) why = programs_.back()->error;
  }
  if (why.find("syntax error") != std::string::npos)
    why += " (it takes a capture filter as tcpdump does, such as 'tcp port 9092', not a Wireshark display filter)";
  return why;
}

bool Filter::passes(const Packet& p) {
  if (expression_.empty() || matches(p)) {
    samples_left_ = 0;
    return true;
  }
  if (samples_left_ > 0) {
    --samples_left_;
    Decoder decoder;
    if (Segment s; decoder.decode(p, s) == Decoded::tcp)
      rejected_servers_.insert((s.source.port < s.destination.port ? s.source : s.destination).text());
  }
  return false;
}

bool Filter::matches(const Packet& whole) {
  if (!error_.empty()) return false;
  // libpcap cannot filter NFLOG, PKTAP or IPoIB. Of PPI it filters only 802.11, and of BSD loopback only the byte order
  // and AF_INET6 of this machine. A malformed header passes, so that the decoder counts it.
  Packet p = whole;
  if (const Unwrapped inner = remove_pseudo_headers(p); inner != Unwrapped::packet) return inner == Unwrapped::malformed;
  Program* found = nullptr;
  for (const auto& q : programs_) {
    if (q->link_type == p.link_type) found = q.get();
  }
  if (found == nullptr) {
    programs_.push_back(std::make_unique<Program>(p.link_type, expression_));
    found = programs_.back().get();
  }
  if (!found->valid) {
    error_ = "does not compile for " + link_type_text(whole.link_type) + ": " + found->error;
    return false;
  }
  return found->matches(p.data, whole.wire_length);
}

}  // namespace kparse::capture
