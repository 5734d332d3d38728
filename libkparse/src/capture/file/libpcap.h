// SPDX-License-Identifier: MIT
// libpcap, loaded when it is needed for the first time: for a filter, an interface, or a format that isn't read here. It
// brings half a dozen libraries with it (D-Bus, libgcrypt, ...), which would take a third of the time of a start.
#pragma once

#include <cstdint>
#include <string>

#include <pcap/pcap.h>

namespace kparse::capture {

struct Libpcap {
  decltype(&pcap_close) close;
  decltype(&pcap_compile) compile;
  decltype(&pcap_datalink) datalink;
  decltype(&pcap_datalink_val_to_name) datalink_val_to_name;
  decltype(&pcap_fopen_offline_with_tstamp_precision) fopen_offline_with_tstamp_precision;
  decltype(&pcap_freecode) freecode;
  decltype(&pcap_geterr) geterr;
  decltype(&pcap_next_ex) next_ex;
  decltype(&pcap_offline_filter) offline_filter;
  decltype(&pcap_open_dead) open_dead;

  // For live capture.
  decltype(&pcap_activate) activate;
  decltype(&pcap_create) create;
  decltype(&pcap_dispatch) dispatch;
  decltype(&pcap_findalldevs) findalldevs;
  decltype(&pcap_freealldevs) freealldevs;
  decltype(&pcap_get_selectable_fd) get_selectable_fd;
  decltype(&pcap_get_tstamp_precision) get_tstamp_precision;
  decltype(&pcap_set_buffer_size) set_buffer_size;
  decltype(&pcap_set_datalink) set_datalink;
  decltype(&pcap_set_promisc) set_promisc;
  decltype(&pcap_set_snaplen) set_snaplen;
  decltype(&pcap_set_timeout) set_timeout;
  decltype(&pcap_set_tstamp_precision) set_tstamp_precision;
  decltype(&pcap_setfilter) setfilter;
  decltype(&pcap_setnonblock) setnonblock;
  decltype(&pcap_stats) stats;
  decltype(&pcap_statustostr) statustostr;
};

/// libpcap's number for a link type that is read here. Only those of raw IP differ between files and systems.
constexpr int dlt_of(std::uint16_t link_type) noexcept {
  return link_type == 101 || link_type == 12 || link_type == 14 ? DLT_RAW : link_type;
}

/// nullptr: it can't be loaded, for the reason in `why`. Stays until the program ends.
[[nodiscard]] const Libpcap* libpcap(std::string& why);

}  // namespace kparse::capture
