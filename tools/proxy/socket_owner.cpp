// SPDX-License-Identifier: MIT
#include "proxy/socket_owner.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>
#ifdef __linux__
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#elif defined(__APPLE__)
#include <libproc.h>
#include <sys/proc_info.h>
#endif

#include <cstring>
#include <vector>

#include "platform/descriptors.h"

namespace kparse::proxy {

#ifdef __linux__

// sock_diag(7). A request for an IPv4 connection also finds an IPv6 socket with mapped addresses, which Java uses.
std::optional<uid_t> owner_of_socket(const capture::Endpoint& client, const capture::Endpoint& server) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 body;
  } request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.body.sdiag_family = client.v6 ? AF_INET6 : AF_INET;
  request.body.sdiag_protocol = IPPROTO_TCP;
  request.body.idiag_states = ~0U;
  inet_diag_sockid& id = request.body.id;
  id.idiag_sport = htons(client.port);
  id.idiag_dport = htons(server.port);
  std::memcpy(id.idiag_src, client.ip.data(), sizeof id.idiag_src);
  std::memcpy(id.idiag_dst, server.ip.data(), sizeof id.idiag_dst);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

  struct {
    nlmsghdr header;
    inet_diag_msg body;
  } response{};
  const platform::File kernel(::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  if (!kernel || ::send(kernel.get(), &request, sizeof request, 0) < 0) return std::nullopt;
  const ssize_t size = ::recv(kernel.get(), &response, sizeof response, MSG_DONTWAIT);
  if (size != sizeof response || response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
  // Without such a connection, the kernel describes a socket that listens on the client's port. A closed socket has no
  // inode, and seems to be root's.
  if (response.body.id.idiag_dport != id.idiag_dport || response.body.idiag_inode == 0) return std::nullopt;
  return response.body.idiag_uid;
}

#elif defined(__APPLE__)

namespace {

/// `fill` takes a buffer and its size, and returns the bytes that it has used, or without a buffer those that it needs.
template <class Entry, class Fill>
std::vector<Entry> list_from_libproc(Fill fill) {
  constexpr std::size_t room_to_grow = 64;
  const int needed = fill(nullptr, 0);
  std::vector<Entry> entries(needed > 0 ? static_cast<std::size_t>(needed) / sizeof(Entry) + room_to_grow : 1);
  const int used = fill(entries.data(), static_cast<int>(entries.size() * sizeof(Entry)));
  entries.resize(used > 0 ? static_cast<std::size_t>(used) / sizeof(Entry) : 0);
  return entries;
}

template <class InetAddress>
bool is_endpoint(const InetAddress& address, int port, const capture::Endpoint& endpoint) noexcept {
  if (ntohs(static_cast<std::uint16_t>(port)) != endpoint.port) return false;
  return endpoint.v6 ? std::memcmp(&address.ina_6, endpoint.ip.data(), sizeof address.ina_6) == 0
                     : std::memcmp(&address.ina_46.i46a_addr4, endpoint.ip.data(), sizeof(in_addr)) == 0;
}

bool has_connection(pid_t process, const capture::Endpoint& client, const capture::Endpoint& server) {
  const auto files = list_from_libproc<proc_fdinfo>(
      [process](void* to, int room) { return ::proc_pidinfo(process, PROC_PIDLISTFDS, 0, to, room); });
  for (const proc_fdinfo& file : files) {
    socket_fdinfo info{};
    const bool is_tcp = file.proc_fdtype == PROX_FDTYPE_SOCKET &&
                        ::proc_pidfdinfo(process, file.proc_fd, PROC_PIDFDSOCKETINFO, &info, sizeof info) > 0 &&
                        info.psi.soi_kind == SOCKINFO_TCP;
    const in_sockinfo& ends = info.psi.soi_proto.pri_tcp.tcpsi_ini;
    if (is_tcp && (ends.insi_vflag & (client.v6 ? INI_IPV6 : INI_IPV4)) != 0 &&
        is_endpoint(ends.insi_laddr, ends.insi_lport, client) && is_endpoint(ends.insi_faddr, ends.insi_fport, server))
      return true;
  }
  return false;
}

}  // namespace

std::optional<uid_t> owner_of_socket(const capture::Endpoint& client, const capture::Endpoint& server) {
  const uid_t user = ::geteuid();
  const auto processes =
      list_from_libproc<pid_t>([user](void* to, int room) { return ::proc_listpids(PROC_UID_ONLY, user, to, room); });
  for (const pid_t process : processes)
    if (process > 0 && has_connection(process, client, server)) return user;
  return std::nullopt;
}

#else

std::optional<uid_t> owner_of_socket(const capture::Endpoint& /*client*/, const capture::Endpoint& /*server*/) {
  return std::nullopt;
}

#endif

}  // namespace kparse::proxy
