# SPDX-License-Identifier: MIT
# The C interface, kparse::c. It is here because it shares its options with the command.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.cpp)
add_library(kparse_tool_c OBJECT ${sources})
target_include_directories(kparse_tool_c PUBLIC bindings/c/include)
target_link_libraries(kparse_tool_c PUBLIC kparse_tool_shared)

add_library(kparse_c SHARED)
add_library(kparse::c ALIAS kparse_c)
target_link_libraries(kparse_c PRIVATE kparse_tool_c)
target_include_directories(kparse_c INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_LIST_DIR}/include>
                                              $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
kparse_export_only(kparse_c ${CMAKE_CURRENT_LIST_DIR}/exports.map "kparse_*")
# Raise SOVERSION only with a change that breaks existing programs.
set_target_properties(kparse_c PROPERTIES EXPORT_NAME c VERSION 1.0.0 SOVERSION 1
  LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)

install(TARGETS kparse_c EXPORT kparseCTargets LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT c_library
        NAMELINK_COMPONENT development)
install(EXPORT kparseCTargets NAMESPACE kparse:: DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/kparse COMPONENT development)
install(FILES bindings/c/include/kparse/c.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/kparse COMPONENT development)
