// SPDX-License-Identifier: MIT
#include "live/interface.h"

#include <poll.h>

#include <array>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

#include "base/support/format.h"
#include "capture/file/libpcap.h"
#include "capture/net/segment_writer.h"
#include "live/privileges.h"

namespace kparse::cli {
namespace {

// Immediate mode would give each packet a slot of the full snapshot length, so that the buffer held only a few hundred.
constexpr int delivery_timeout_ms = 50;
constexpr int snapshot_length = 262144;

std::string kernel_filter(const analysis::PortSet& ports, const std::string& filter) {
  std::vector<std::string> ranges;
  for (const auto& [first, last] : ports.ranges()) ranges.push_back(format_text("tcp portrange {}-{}", first, last));
  if (ranges.empty()) return filter;
  return format_text("({}){}", join_text(ranges, " or "), filter.empty() ? "" : format_text(" and ({})", filter));
}

std::string how_to_get_permission() {
  std::error_code unknown;
  const std::string program = std::filesystem::read_symlink("/proc/self/exe", unknown);
  return format_text(
      "no permission to capture. Run kparse with sudo, or grant the right once with 'sudo setcap cap_net_raw=ep {}'; a "
      "container needs --cap-add NET_RAW. kparse proxy needs no privileges",
      unknown ? "PATH-TO-KPARSE" : program);
}

class Interface final : public PacketProducer {
 public:
  Interface(const capture::Libpcap& pcap, InterfaceOptions options) : pcap_(pcap), options_(std::move(options)) {}
  ~Interface() override {
    if (handle_ != nullptr) pcap_.close(handle_);
  }
  Interface(const Interface&) = delete;
  Interface& operator=(const Interface&) = delete;

  std::string activate() {
    std::array<char, PCAP_ERRBUF_SIZE> error{};
    handle_ = pcap_.create(options_.name.c_str(), error.data());
    if (handle_ == nullptr) return error.data();
    pcap_.set_snaplen(handle_, snapshot_length);
    pcap_.set_promisc(handle_, options_.name == "any" ? 0 : 1);
    pcap_.set_timeout(handle_, delivery_timeout_ms);
    pcap_.set_buffer_size(handle_, static_cast<int>(options_.buffer_bytes));
    pcap_.set_tstamp_precision(handle_, PCAP_TSTAMP_PRECISION_NANO);
    const int status = pcap_.activate(handle_);
    if (status == PCAP_ERROR_PERM_DENIED || status == PCAP_ERROR_PROMISC_PERM_DENIED) return how_to_get_permission();
    if (status == PCAP_ERROR_NO_SUCH_DEVICE) return "no such interface; there are " + interface_names();
    if (status < 0) return *pcap_.geterr(handle_) != '\0' ? pcap_.geterr(handle_) : pcap_.statustostr(status);
    // The second version of the cooked header names the interface. An older libpcap keeps the first.
    if (options_.name == "any") pcap_.set_datalink(handle_, linux_cooked_v2);
    const int type = pcap_.datalink(handle_);
    link_type_ = type == DLT_RAW ? capture::raw_ip : static_cast<std::uint16_t>(type);
    ns_per_unit_ = pcap_.get_tstamp_precision(handle_) == PCAP_TSTAMP_PRECISION_NANO ? 1 : 1000;
    return pcap_.setnonblock(handle_, 1, error.data()) == 0 ? "" : error.data();
  }

  std::string set_filter(const std::string& expression) {
    if (expression.empty()) return "";
    bpf_program program{};
    if (pcap_.compile(handle_, &program, expression.c_str(), 1, PCAP_NETMASK_UNKNOWN) != 0)
      return pcap_.geterr(handle_);
    const int failed = pcap_.setfilter(handle_, &program);
    pcap_.freecode(&program);
    return failed == 0 ? "" : pcap_.geterr(handle_);
  }

  [[nodiscard]] std::uint16_t link_type() const override { return link_type_; }
  std::string prepare() override { return drop_privileges(options_.user); }
  [[nodiscard]] std::uint64_t kernel_drops() const noexcept override { return drops_; }

  std::string run(PacketSink& sink, const std::function<bool()>& should_end) override {
    using Clock = std::chrono::steady_clock;
    sink_ = &sink;
    // The kernel hands over its last block only at the timeout, or two where the block has just been opened.
    constexpr std::chrono::milliseconds drain_time(3 * delivery_timeout_ms);
    for (std::optional<Clock::time_point> deadline;;) {
      if (!deadline && should_end()) {
        end_ns_ = wall_clock_ns();
        deadline = Clock::now() + drain_time;
      }
      pollfd input{.fd = pcap_.get_selectable_fd(handle_), .events = POLLIN, .revents = 0};
      ::poll(&input, 1, delivery_timeout_ms / 2);
      const int count = pcap_.dispatch(handle_, batch_size, on_packet, reinterpret_cast<u_char*>(this));
      if (count < 0) return format_text("{}: capture failed: {}", options_.name, pcap_.geterr(handle_));
      count_drops();
      if (past_end_ || (deadline && count == 0 && Clock::now() >= *deadline)) return "";
    }
  }

 private:
  static constexpr int linux_cooked_v2 = 276, batch_size = 4096;

  static void on_packet(u_char* self, const pcap_pkthdr* header, const u_char* data) {
    reinterpret_cast<Interface*>(self)->deliver(*header, data);
  }

  void deliver(const pcap_pkthdr& header, const std::uint8_t* data) {
    const std::int64_t time_ns = std::int64_t{header.ts.tv_sec} * 1'000'000'000 + header.ts.tv_usec * ns_per_unit_;
    if (time_ns > end_ns_) {
      past_end_ = true;
      return;
    }
    sink_->add({.data = {data, header.caplen},
                .wire_length = header.len,
                .link_type = link_type_,
                .stamp = {.time_ns = time_ns}},
               "");
  }

  void count_drops() {
    pcap_stat stats{};
    if (pcap_.stats(handle_, &stats) != 0) return;
    drops_ += stats.ps_drop - std::exchange(last_drop_count_, stats.ps_drop);  // The counter has 32 bits.
  }

  [[nodiscard]] std::string interface_names() const {
    std::array<char, PCAP_ERRBUF_SIZE> error{};
    pcap_if_t* all = nullptr;
    std::vector<std::string> names{"any"};
    if (pcap_.findalldevs(&all, error.data()) != 0) return names.front();
    for (const pcap_if_t* device = all; device != nullptr; device = device->next)
      if (device->addresses != nullptr) names.emplace_back(device->name);
    pcap_.freealldevs(all);
    return join_text(names, ", ");
  }

  const capture::Libpcap& pcap_;
  const InterfaceOptions options_;
  pcap_t* handle_ = nullptr;
  PacketSink* sink_ = nullptr;
  std::uint16_t link_type_ = 0;
  std::int64_t ns_per_unit_ = 1;
  std::int64_t end_ns_ = capture::max_time_ns;
  bool past_end_ = false;
  unsigned last_drop_count_ = 0;
  std::atomic<std::uint64_t> drops_ = 0;
};

}  // namespace

OpenedInterface open_interface(const InterfaceOptions& options, const analysis::PortSet& ports,
                               const std::string& filter) {
  OpenedInterface opened;
  const capture::Libpcap* const pcap = capture::libpcap(opened.error);
  if (pcap == nullptr) return opened;
  auto interface = std::make_unique<Interface>(*pcap, options);
  opened.error = interface->activate();
  if (!opened.error.empty()) return opened;
  opened.error = interface->set_filter(kernel_filter(ports, filter));
  opened.bad_filter = !opened.error.empty();
  if (!opened.bad_filter) opened.producer = std::move(interface);
  return opened;
}

}  // namespace kparse::cli
