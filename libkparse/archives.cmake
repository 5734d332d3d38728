# SPDX-License-Identifier: MIT
# The command is started once for each small capture, and loading twenty shared libraries takes longer than reading one.
# So programs link the archive where one stands beside the shared library; shared objects do not, since most archives
# can't be part of one. Nor does a program with the property KPARSE_SYSTEM_LIBRARIES.

# kparse_find_archive(VARIABLE LIBRARY): the archive beside a shared library, or "". The global property
# KPARSE_SHARED_CXX_RUNTIME is set if a C++ library has none: a program must not bring a second libstdc++ then.
function(kparse_find_archive variable library)
  set(${variable} "" PARENT_SCOPE)
  string(REGEX REPLACE "\\.so[0-9.]*$" ".a" archive "${library}")
  if(archive STREQUAL library OR archive MATCHES "/lib(c|m|dl|rt|pthread)\\.a$")  # These belong to the C library.
    return()
  elseif(EXISTS "${archive}")
    set(${variable} "${archive}" PARENT_SCOPE)
  elseif(archive MATCHES "/lib(absl_[^/]*|protobuf|snappy|yaml-cpp)\\.a$")
    set_property(GLOBAL PROPERTY KPARSE_SHARED_CXX_RUNTIME TRUE)
  endif()
endfunction()

# kparse_add_private_libraries(TARGET MODULE): adds what the archive of a pkg-config module needs and its shared library
# brings along. Debian 13's libcrypto needs zlib and zstd.
function(kparse_add_private_libraries target module)
  if(NOT PROJECT_IS_TOP_LEVEL)
    return()
  endif()
  pkg_check_modules(KPARSE_${module} QUIET ${module})
  foreach(name ${KPARSE_${module}_STATIC_LIBRARIES})
    if(NOT name IN_LIST KPARSE_${module}_LIBRARIES AND NOT name MATCHES "^(c|m|dl|rt|pthread)$")
      string(REGEX REPLACE "^:" "" name ${name})  # a whole file name
      find_library(KPARSE_LIBRARY_${name} ${name})
      if(KPARSE_LIBRARY_${name})
        set_property(TARGET ${target} APPEND PROPERTY INTERFACE_LINK_LIBRARIES ${KPARSE_LIBRARY_${name}})
      endif()
    endif()
  endforeach()
endfunction()

# kparse_link_archives(TARGET...): imported targets, and those that they need.
function(kparse_link_archives)
  if(NOT PROJECT_IS_TOP_LEVEL)  # the targets may be those of the other project
    set_property(GLOBAL PROPERTY KPARSE_SHARED_CXX_RUNTIME TRUE)
    return()
  endif()
  set(wanted "$<AND:$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>,$<NOT:$<BOOL:$<TARGET_PROPERTY:KPARSE_SYSTEM_LIBRARIES>>>>")
  foreach(target ${ARGN})
    get_target_property(done ${target} KPARSE_ARCHIVE)
    if(done)
      continue()
    endif()
    set_target_properties(${target} PROPERTIES KPARSE_ARCHIVE TRUE)
    get_target_property(libraries ${target} INTERFACE_LINK_LIBRARIES)
    if(NOT libraries)
      set(libraries "")
    endif()
    # A target's location cannot depend on who links it. So the library moves to its dependencies, which can.
    set(own "")
    foreach(property IMPORTED_LOCATION IMPORTED_LOCATION_NONE IMPORTED_LOCATION_RELEASE)
      get_target_property(location ${target} ${property})
      kparse_find_archive(archive "${location}")
      if(archive)
        file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/libempty.a CONTENT "!<arch>\n")
        set_target_properties(${target} PROPERTIES ${property} ${PROJECT_BINARY_DIR}/libempty.a)
        set(own "${location}")
      endif()
    endforeach()
    list(PREPEND libraries ${own})
    set(new)
    foreach(library ${libraries})
      kparse_find_archive(archive "${library}")
      if(TARGET ${library})
        kparse_link_archives(${library})
      elseif(archive)
        set(library "$<IF:${wanted},${archive},${library}>")
      endif()
      list(APPEND new "${library}")
    endforeach()
    if(libraries)
      set_target_properties(${target} PROPERTIES INTERFACE_LINK_LIBRARIES "${new}")
    endif()
  endforeach()
endfunction()
