# SPDX-License-Identifier: MIT
# The commands by their use, as in `kparse --help`: each has a function make_NAME_command().
set(kparse_uses
  "Inspect messages and record headers: headers records trace frames dump"
  "Report on captures: report explain top groups txns diff audit merge"
  "Debug a client: lint rules proxy conform decode encode schema xerial craft"
  "Other commands: extract decrypt man completions")

set(proxy_libraries conform proxy)
set(left_out command/main.cpp)
if(WIN32)
  string(REPLACE " proxy conform" "" kparse_uses "${kparse_uses}")
  set(proxy_libraries "")
  list(APPEND left_out command/broker_options.cpp command/conform_command.cpp command/proxy_command.cpp command/proxy_output.cpp)
endif()

set(kparse_commands "")
set(declarations "")
set(rows "")
foreach(use ${kparse_uses})
  string(REGEX MATCH "^(.*): (.*)$" use "${use}")
  string(REPLACE " " ";" commands "${CMAKE_MATCH_2}")
  list(APPEND kparse_commands ${commands})
  foreach(command ${commands})
    string(APPEND declarations "std::unique_ptr<Command> make_${command}_command();\n")
    string(APPEND rows "      {\"${command}\", make_${command}_command, \"${CMAKE_MATCH_1}\"},\n")
  endforeach()
endforeach()
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/commands/table.cpp CONTENT
[[// Written by CMake from tools/command/build.cmake.
#include "options/command.h"

namespace kparse::cli {

@declarations@
const std::vector<CommandRow>& command_table() {
  static const std::vector<CommandRow> rows = {
@rows@  };
  return rows;
}

}  // namespace kparse::cli
]] @ONLY)

# A library, so that tests can call what is in it; the executable is main.cpp alone.
kparse_tool(commands command/*.cpp WITHOUT ${left_out} USES shared decrypt craft extract ${proxy_libraries} top)
target_sources(kparse_tool_commands PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/commands/table.cpp)

set(libraries ${KPARSE_BUILT_LIBRARIES} "CLI11=${CLI11_VERSION}" "yaml-cpp=${yaml-cpp_VERSION}")
list(TRANSFORM KPARSE_BUILT_FEATURES REPLACE "(.*)=(.*)" [[{"\1", \2}]] OUTPUT_VARIABLE feature_rows)
list(TRANSFORM libraries REPLACE "(.*)=(.*)" [[{"\1", "\2"}]] OUTPUT_VARIABLE library_rows)
list(JOIN feature_rows ", " feature_rows)
list(JOIN library_rows ", " library_rows)
configure_file(command/built_with.h.in commands/built_with.h @ONLY)
foreach(target kparse_tool_shared kparse_tool_commands)
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/commands)
endforeach()

add_library(kparse_main OBJECT command/main.cpp)
target_link_libraries(kparse_main PUBLIC kparse_tool_commands)
add_executable(kparse_command)
set_target_properties(kparse_command PROPERTIES OUTPUT_NAME kparse)
target_link_libraries(kparse_command PRIVATE kparse_main)
get_property(shared_runtime GLOBAL PROPERTY KPARSE_SHARED_CXX_RUNTIME)
if(MINGW)
  # The limits on nesting allow for the 8 MiB of stack that Linux and macOS give.
  target_link_options(kparse_command PRIVATE -static LINKER:--stack,8388608)
elseif(KPARSE_STATIC)
  target_sources(kparse_command PRIVATE ${PROJECT_SOURCE_DIR}/libkparse/src/platform/process/glibc/static_stand_ins.cpp)
  set_target_properties(kparse_command PROPERTIES POSITION_INDEPENDENT_CODE OFF)
  target_link_options(kparse_command PRIVATE -static)
elseif(NOT KPARSE_SANITIZE AND NOT shared_runtime)  # a quicker start, as in libkparse/archives.cmake
  kparse_linker_flags(static_runtime -static-libstdc++ -static-libgcc)
  target_link_options(kparse_command PRIVATE ${static_runtime})
endif()
install(TARGETS kparse_command RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT command)

# The command writes its own manual pages and completions, so a cross build has none.
if(NOT CMAKE_CROSSCOMPILING)
  set(generated "")
  macro(kparse_generate file destination)
    set(path ${PROJECT_BINARY_DIR}/manual/${file})
    add_custom_command(OUTPUT ${path} COMMAND kparse_command ${ARGN} -o ${path} DEPENDS kparse_command VERBATIM)
    list(APPEND generated ${path})
    install(FILES ${path} DESTINATION ${destination} COMPONENT command OPTIONAL)
  endmacro()
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/manual)
  kparse_generate(kparse.1 ${CMAKE_INSTALL_MANDIR}/man1 man)
  foreach(command ${kparse_commands})
    kparse_generate(kparse-${command}.1 ${CMAKE_INSTALL_MANDIR}/man1 man ${command})
  endforeach()
  kparse_generate(kparse ${CMAKE_INSTALL_DATADIR}/bash-completion/completions completions bash)
  kparse_generate(_kparse ${CMAKE_INSTALL_DATADIR}/zsh/site-functions completions zsh)
  kparse_generate(kparse.fish ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d completions fish)
  add_custom_target(kparse_manual ALL DEPENDS ${generated})
endif()
