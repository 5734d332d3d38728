# SPDX-License-Identifier: GPL-2.0-or-later
# The Wireshark plugin. Without Wireshark's headers (Debian: wireshark-dev) the rest of the project builds all the same.
find_package(Wireshark CONFIG QUIET)
if(NOT Wireshark_FOUND)
  message(STATUS "Wireshark's headers aren't here (Debian: wireshark-dev): the plugin is not built")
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
target_include_directories(kparse_plugin PRIVATE common fields records stream taps tree ${PROJECT_SOURCE_DIR}/libkparse/src)
target_compile_definitions(kparse_plugin PRIVATE WS_BUILD_DLL HAVE_SSIZE_T KPARSE_VERSION="${PROJECT_VERSION}")
target_link_libraries(kparse_plugin PRIVATE kparse epan)
if(TARGET kparse_serde)
  target_link_libraries(kparse_plugin PRIVATE kparse_serde)
  target_compile_definitions(kparse_plugin PRIVATE KPARSE_HAS_SERDE)
endif()
# What is missing shall show here, not when Wireshark starts.
kparse_linker_flags(flags LINKER:-z,defs LINKER:--exclude-libs,ALL)
target_link_options(kparse_plugin PRIVATE ${flags})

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
    file(INSTALL DESTINATION \"\${place}\" TYPE PROGRAM FILES \"${PROJECT_SOURCE_DIR}/tools/command/proxy/kparse-proxy\")
    file(MAKE_DIRECTORY \"\$ENV{DESTDIR}\${place}/kparse-proxy.d\")
    file(CREATE_LINK \"\${command_path}\" \"\$ENV{DESTDIR}\${place}/kparse-proxy.d/kparse\" SYMBOLIC)
    list(APPEND CMAKE_INSTALL_MANIFEST_FILES \"\${place}/kparse-proxy.d/kparse\")" COMPONENT plugin)
endif()
