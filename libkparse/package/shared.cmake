# SPDX-License-Identifier: MIT
# Each library exists as NAME (static) and NAME_shared. BUILD_SHARED_LIBS chooses which of them is kparse::NAME and is
# installed. The command and the plugin always link the static ones, and the Debian packages have both.

# kparse_library(NAME [KPARSE_LIBRARY_THAT_IT_USES]): adds the public one to public_libraries.
function(kparse_library name)
  if(NOT TARGET ${name})
    return()
  endif()
  get_target_property(objects ${name} SOURCES)
  list(FILTER objects INCLUDE REGEX "TARGET_OBJECTS")
  get_target_property(libraries ${name} LINK_LIBRARIES)
  # Only our own targets go: the name or path of another library may contain "kparse" too.
  list(FILTER libraries EXCLUDE REGEX "(^|[:,])kparse[a-z_]*>*$")
  list(TRANSFORM ARGN APPEND _shared)
  string(REPLACE "kparse_" "" export_name ${name})

  add_library(${name}_shared SHARED $<TARGET_OBJECTS:${name}> ${objects})
  add_dependencies(${name}_shared ${name})
  if(ARGN AND TARGET kparse_libstdcxx)  # The linker prefers the runtime's symbols to those of another shared library.
    target_sources(${name}_shared PRIVATE $<TARGET_OBJECTS:kparse_libstdcxx>)
  endif()
  if(PROJECT_IS_TOP_LEVEL AND NOT KPARSE_SANITIZE)  # Sanitizers leave symbols undefined.
    kparse_linker_flags(flags LINKER:-z,defs LINKER:--as-needed)
    target_link_options(${name}_shared PRIVATE ${flags})
  endif()
  target_link_libraries(${name}_shared PUBLIC ${ARGN} PRIVATE ${libraries})
  if(NOT ARGN)
    target_compile_features(${name}_shared PUBLIC cxx_std_20)
    target_include_directories(${name}_shared INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>
      $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> $<BUILD_INTERFACE:${generated}/include>)
  endif()
  # The C++ interface keeps its source compatibility, but its layout changes with each minor version.
  set_target_properties(${name}_shared PROPERTIES OUTPUT_NAME ${name} EXPORT_NAME ${export_name} LINKER_LANGUAGE CXX
    VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR}
    LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib/shared)
  if(ARGN)  # It finds the others beside itself.
    set_target_properties(${name}_shared PROPERTIES INSTALL_RPATH "$<IF:$<PLATFORM_ID:Darwin>,@loader_path,$ORIGIN>")
  endif()

  set(public ${name})
  if(BUILD_SHARED_LIBS)
    set(public ${name}_shared)
  else()
    set_target_properties(${name}_shared PROPERTIES EXCLUDE_FROM_ALL ON)
    install(TARGETS ${name}_shared LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library
            NAMELINK_COMPONENT library_links EXCLUDE_FROM_ALL)
  endif()
  add_library(kparse::${export_name} ALIAS ${public})
  set(public_libraries ${public_libraries} ${public} PARENT_SCOPE)
endfunction()

set(public_libraries "")
kparse_library(kparse_protocol)
kparse_library(kparse)
kparse_library(kparse_tls kparse)
kparse_library(kparse_analysis kparse_tls)
kparse_library(kparse_serde kparse)
