# SPDX-License-Identifier: GPL-2.0-or-later
# The Wireshark plugin. Without Wireshark's headers (Debian: wireshark-dev) the rest of the project builds all the same.
find_package(Wireshark CONFIG QUIET)
if(NOT Wireshark_FOUND)
  message(STATUS "Wireshark's headers aren't here (Debian: wireshark-dev): the plugin is not built")
  return()
endif()
# Each release of Wireshark changes its API, and a plugin that does not compile would stop the whole build.
option(KPARSE_PLUGIN_ANY_VERSION "Build the plugin also for a Wireshark that is newer than those it was tested with" OFF)
if(Wireshark_VERSION VERSION_GREATER_EQUAL 4.7 AND NOT KPARSE_PLUGIN_ANY_VERSION)
  message(NOTICE "The plugin is not built: it was tested up to Wireshark 4.6, and this is ${Wireshark_VERSION}. "
                 "To try it anyway, run tools/install-plugin.sh --without-command, or configure with "
                 "-DKPARSE_PLUGIN_ANY_VERSION=ON. The Lua dissector, dissector/kparse.lua, needs no build.")
  return()
endif()
message(STATUS "Plugin for Wireshark ${Wireshark_VERSION}")

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
# Compiled in five unity groups, because some files have private names in common. A new file joins the first group.
set(unity_second experts facts json_tree legacy_table open_capture payload_tree record_tree summary_print)
set(unity_third legacy message_items record_items response_time)
set(unity_fourth export_records fields items value_strings)
set(unity_fifth batch_links broken_record lint_items long_poll schema_fields)
foreach(source ${sources})
  get_filename_component(name ${source} NAME_WE)
  set_property(SOURCE ${source} PROPERTY UNITY_GROUP first)
  foreach(group second third fourth fifth)
    if(name IN_LIST unity_${group})
      set_property(SOURCE ${source} PROPERTY UNITY_GROUP ${group})
    endif()
  endforeach()
endforeach()
add_library(kparse_plugin MODULE ${sources})
set_target_properties(kparse_plugin PROPERTIES
  UNITY_BUILD_MODE GROUP PREFIX "" OUTPUT_NAME kparse LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/plugins)
target_include_directories(kparse_plugin PRIVATE common fields records stream taps tree)
target_compile_definitions(kparse_plugin PRIVATE WS_BUILD_DLL HAVE_SSIZE_T KPARSE_VERSION="${PROJECT_VERSION}")
target_link_libraries(kparse_plugin PRIVATE kparse kparse_private epan)
if(TARGET kparse_serde)
  set(serde kparse_serde)
  if(TARGET kparse_serde_without_abseil)
    message(STATUS "This libprotobuf needs Abseil, which the plugin must not link: the plugin decodes no Protobuf values")
    set(serde kparse_serde_without_abseil)
  endif()
  target_link_libraries(kparse_plugin PRIVATE ${serde})
  target_compile_definitions(kparse_plugin PRIVATE KPARSE_HAS_SERDE)
endif()
# What is missing shall show here, not when Wireshark starts.
kparse_linker_flags(flags LINKER:-z,defs)
target_link_options(kparse_plugin PRIVATE ${flags})
# The plugin must load with a libstdc++ that is older than the compiler's. The unwinder in libgcc stays shared, because
# an exception can pass through libprotobuf.
if(NOT KPARSE_SANITIZE)
  kparse_linker_flags(static_runtime -static-libstdc++)
  target_link_options(kparse_plugin PRIVATE ${static_runtime})
endif()
kparse_export_only(kparse_plugin ${CMAKE_CURRENT_SOURCE_DIR}/exports.map "plugin_*")

# With the default prefix: where the Wireshark that was found looks. With another one: at the same place below it.
file(RELATIVE_PATH plugin_place "${Wireshark_INSTALL_PREFIX}" "${Wireshark_PLUGIN_INSTALL_DIR}/epan")
install(CODE "
  set(place \"${Wireshark_PLUGIN_INSTALL_DIR}/epan\")
  if(NOT CMAKE_INSTALL_PREFIX STREQUAL \"/usr/local\")
    set(place \"\${CMAKE_INSTALL_PREFIX}/${plugin_place}\")
  endif()
  file(INSTALL DESTINATION \"\${place}\" TYPE MODULE FILES \"$<TARGET_FILE:kparse_plugin>\")" COMPONENT plugin)
install(CODE "
  set(place \"${Wireshark_INSTALL_PREFIX}\")
  if(NOT CMAKE_INSTALL_PREFIX STREQUAL \"/usr/local\")
    set(place \"\${CMAKE_INSTALL_PREFIX}\")
  endif()
  file(INSTALL DESTINATION \"\${place}/share/wireshark/profiles/Kafka\" TYPE DIRECTORY
       FILES \"${CMAKE_CURRENT_SOURCE_DIR}/profile/\")" COMPONENT plugin)

# The extcap of `kparse proxy`. Wireshark's PATH need not have the command, so a link to it stands beside the script.
if(KPARSE_TOOLS AND KPARSE_COMMAND)
  file(RELATIVE_PATH extcap_place "${Wireshark_INSTALL_PREFIX}" "${Wireshark_EXTCAP_INSTALL_DIR}")
  install(CODE "
    set(place \"${Wireshark_EXTCAP_INSTALL_DIR}\")
    if(NOT CMAKE_INSTALL_PREFIX STREQUAL \"/usr/local\")
      set(place \"\${CMAKE_INSTALL_PREFIX}/${extcap_place}\")
    endif()
    get_filename_component(place \"\${place}\" ABSOLUTE)
    get_filename_component(prefix \"\${CMAKE_INSTALL_PREFIX}\" ABSOLUTE)
    get_filename_component(command_path \"${CMAKE_INSTALL_BINDIR}/kparse\" ABSOLUTE BASE_DIR \"\${prefix}\")
    file(INSTALL DESTINATION \"\${place}\" TYPE PROGRAM FILES \"${PROJECT_SOURCE_DIR}/tools/proxy/kparse-proxy\")
    file(MAKE_DIRECTORY \"\$ENV{DESTDIR}\${place}/kparse-proxy.d\")
    file(CREATE_LINK \"\${command_path}\" \"\$ENV{DESTDIR}\${place}/kparse-proxy.d/kparse\" SYMBOLIC)
    list(APPEND CMAKE_INSTALL_MANIFEST_FILES \"\${place}/kparse-proxy.d/kparse\")" COMPONENT plugin)
endif()
