// SPDX-License-Identifier: GPL-2.0-or-later
#include "no_memory.h"

#include <cstdio>
#include <utility>

#include "experts.h"
#include "protocol.h"

namespace kparse::dissector {
namespace {

constexpr guint32 no_memory_key = 0x6e6f6d65;  // of the packet's proto data
bool no_memory_pending = false, no_memory_warned = false;

}  // namespace

void note_no_memory() noexcept {
  no_memory_pending = true;
  if (!std::exchange(no_memory_warned, true))
    std::fputs("kparse: out of memory; some Kafka traffic is not shown\n", stderr);
}

void show_no_memory(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  if (!no_memory_warned) return;
  const bool now = std::exchange(no_memory_pending, false);
  // What the first pass missed stays missing in later passes.
  if (now && !PINFO_FD_VISITED(pinfo))
    p_add_proto_data(wmem_file_scope(), pinfo, proto_kparse, no_memory_key, &no_memory_warned);
  if (now || p_get_proto_data(wmem_file_scope(), pinfo, proto_kparse, no_memory_key))
    proto_tree_add_expert(tree, pinfo, &experts.no_memory, tvb, 0, 0);
}

void forget_no_memory() noexcept { no_memory_pending = no_memory_warned = false; }

}  // namespace kparse::dissector
