// SPDX-License-Identifier: GPL-2.0-or-later
// Wireshark's headers for a C++ plugin, and all that differs between its versions. Those after 4.6 are untried.
#pragma once

#include <wireshark.h>
#include <ws_version.h>

#include <epan/address.h>
#include <epan/column-utils.h>
#include <epan/conversation.h>
#include <epan/conversation_filter.h>
#include <epan/dissectors/packet-tcp.h>
#include <epan/epan.h>
#include <epan/expert.h>
#include <epan/export_object.h>
#include <epan/follow.h>
#include <epan/packet.h>
#include <epan/prefs-int.h>
#include <epan/prefs.h>
#include <epan/proto_data.h>
#include <epan/srt_table.h>
#include <epan/stat_tap_ui.h>
#include <epan/stats_tree.h>
#include <epan/tap.h>
#include <epan/to_str.h>
#include <wsutil/filesystem.h>

extern "C" {  // this header has no guard of its own
#include <epan/dissectors/packet-tls.h>
}

#define KPARSE_WIRESHARK_AT_LEAST(major, minor) \
  (WIRESHARK_VERSION_MAJOR > (major) || (WIRESHARK_VERSION_MAJOR == (major) && WIRESHARK_VERSION_MINOR >= (minor)))

#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
#include <wsutil/version_info.h>
#endif

namespace kparse::dissector {

#if KPARSE_WIRESHARK_AT_LEAST(4, 4)
using Flag = bool;  ///< in the signatures of callbacks
#else
using Flag = gboolean;
#endif

#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
using TableFlag = bool;  ///< The callbacks of user tables changed one release earlier than the others.
#else
using TableFlag = gboolean;
#endif

/// Makes Wireshark save `packet` whenever it saves the current one because of a display filter.
inline void depend_on(packet_info* pinfo, guint32 packet) {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  mark_frame_as_depended_upon(pinfo->fd, packet);
#else
  mark_frame_as_depended_upon(pinfo, packet);
#endif
}

/// The user's folder of the default profile. Free the result with g_free().
[[nodiscard]] inline char* personal_configuration_folder() {
#if KPARSE_WIRESHARK_AT_LEAST(4, 7)
  return get_persconffile_path("", false, epan_get_environment_prefix());
#else
  return get_persconffile_path("", false);
#endif
}

/// The folder that holds the user's other profiles. Free the result with g_free().
[[nodiscard]] inline char* personal_profiles_folder() {
#if KPARSE_WIRESHARK_AT_LEAST(4, 7)
  return get_profiles_dir(epan_get_environment_prefix());
#else
  return get_profiles_dir();
#endif
}

/// Wireshark 4.0 does not tell a plugin which program has loaded it.
[[nodiscard]] inline bool may_be_tshark() {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  static const bool in_tshark = get_appname_and_version() && g_str_has_prefix(get_appname_and_version(), "TShark");
  return in_tshark;
#else
  return true;
#endif
}

/// Lets later packets depend on this one. Wireshark does not mark a packet that is flagged as having passed the display
/// filter. tshark 4.4 and 4.6 leave that flag set on all packets and, unlike the GUI, use it for nothing else.
inline void allow_as_dependency([[maybe_unused]] packet_info* pinfo) {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  if (may_be_tshark() && !PINFO_FD_VISITED(pinfo)) pinfo->fd->passed_dfilter = 0;
#endif
}

}  // namespace kparse::dissector
