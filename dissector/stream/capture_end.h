// SPDX-License-Identifier: GPL-2.0-or-later
// The end of the first pass, at which all connections are finished together.
#pragma once

#include "compat.h"

namespace kparse::dissector {

/// Call it when Wireshark has read a file, or a live capture has stopped.
void finish_capture();

/// Call it before anything is shown of a packet. Wireshark repeats the first pass after a change of preferences, and
/// does not announce its end. That pass is over if it has stopped at the packet with which the capture ended before.
void follow_pass(const packet_info* pinfo);
/// Call it before a capture is closed. A single pass of tshark never learns that the capture has ended.
void report_unfinished();

}  // namespace kparse::dissector
