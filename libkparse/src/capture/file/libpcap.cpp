// SPDX-License-Identifier: MIT
#include "capture/file/libpcap.h"

#include <dlfcn.h>

namespace kparse::capture {
namespace {

struct Loaded {
  Libpcap functions{};
  std::string why;

  Loaded() {
#ifdef KPARSE_STATIC
#define KPARSE_PCAP_FUNCTION(name) functions.name = &pcap_##name
#else
    void* const library = load();
    if (library == nullptr) return;
#define KPARSE_PCAP_FUNCTION(name) find(library, "pcap_" #name, functions.name)
#endif
    KPARSE_PCAP_FUNCTION(close);
    KPARSE_PCAP_FUNCTION(compile);
    KPARSE_PCAP_FUNCTION(datalink);
    KPARSE_PCAP_FUNCTION(datalink_val_to_name);
    KPARSE_PCAP_FUNCTION(fopen_offline_with_tstamp_precision);
    KPARSE_PCAP_FUNCTION(freecode);
    KPARSE_PCAP_FUNCTION(geterr);
    KPARSE_PCAP_FUNCTION(next_ex);
    KPARSE_PCAP_FUNCTION(offline_filter);
    KPARSE_PCAP_FUNCTION(open_dead);
    KPARSE_PCAP_FUNCTION(activate);
    KPARSE_PCAP_FUNCTION(create);
    KPARSE_PCAP_FUNCTION(dispatch);
    KPARSE_PCAP_FUNCTION(findalldevs);
    KPARSE_PCAP_FUNCTION(freealldevs);
    KPARSE_PCAP_FUNCTION(get_selectable_fd);
    KPARSE_PCAP_FUNCTION(get_tstamp_precision);
    KPARSE_PCAP_FUNCTION(set_buffer_size);
    KPARSE_PCAP_FUNCTION(set_datalink);
    KPARSE_PCAP_FUNCTION(set_promisc);
    KPARSE_PCAP_FUNCTION(set_snaplen);
    KPARSE_PCAP_FUNCTION(set_timeout);
    KPARSE_PCAP_FUNCTION(set_tstamp_precision);
    KPARSE_PCAP_FUNCTION(setfilter);
    KPARSE_PCAP_FUNCTION(setnonblock);
    KPARSE_PCAP_FUNCTION(stats);
    KPARSE_PCAP_FUNCTION(statustostr);
#undef KPARSE_PCAP_FUNCTION
  }

#ifndef KPARSE_STATIC
 private:
  void* load() {
    // The name on the system that built this, then upstream's, Debian's and Apple's.
    std::string first_error;
    for (const char* name : {KPARSE_LIBPCAP, "libpcap.so.1", "libpcap.so.0.8", "libpcap.A.dylib"}) {
      if (void* const library = dlopen(name, RTLD_NOW | RTLD_LOCAL)) return library;
      if (first_error.empty()) first_error = dlerror();
    }
    why = "libpcap can't be loaded: " + first_error;
    return nullptr;
  }

  template <class Function>
  void find(void* library, const char* name, Function& to) {
    to = reinterpret_cast<Function>(dlsym(library, name));
    if (to == nullptr) why = std::string("libpcap has no ").append(name);
  }
#endif
};

}  // namespace

const Libpcap* libpcap(std::string& why) {
  static const Loaded loaded;
  why = loaded.why;
  return loaded.why.empty() ? &loaded.functions : nullptr;
}

}  // namespace kparse::capture
