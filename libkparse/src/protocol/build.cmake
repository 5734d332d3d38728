# SPDX-License-Identifier: MIT
# Decodes, encodes and prints one message or record set.
foreach(name schema decode encode compress records headers dump info)
  kparse_unit(${name} protocol/${name} kparse kparse_protocol)
endforeach()

target_link_libraries(kparse_compress PRIVATE ${codecs})
set(unused_gzip gzip_zlib)
if(NOT KPARSE_HAS_ISAL)
  set(unused_gzip "gzip(_write)?")
endif()
get_target_property(sources kparse_compress SOURCES)
list(FILTER sources EXCLUDE REGEX "/${unused_gzip}\\.cpp$")
set_target_properties(kparse_compress PROPERTIES SOURCES "${sources}")
# zlib's crc32() and compress() have namesakes in the other files of its folder.
set_source_files_properties(src/protocol/compress/gzip_zlib.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# kschema compiles the .k files to tables. It runs on the machine that builds.
set(gen ${CMAKE_CURRENT_SOURCE_DIR}/gen)
set(kschema_sources
  ${gen}/command.cpp ${gen}/parse.cpp ${gen}/parse_lists.cpp ${gen}/check.cpp ${gen}/emit.cpp ${gen}/print.cpp
  ${gen}/classes.cpp ${gen}/text.cpp ${gen}/lua.cpp ${gen}/lua_rows.cpp ${gen}/info.cpp ${gen}/emit_info.cpp
  ${gen}/short_names.cpp)
add_library(kschema_core STATIC ${kschema_sources})
target_include_directories(kschema_core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})  # the tests see it as "gen/file.h"
if(PROJECT_IS_TOP_LEVEL)
  find_package(RapidJSON QUIET)
endif()
if(PROJECT_IS_TOP_LEVEL AND RapidJSON_FOUND)  # only for `kschema import`
  target_sources(kschema_core PRIVATE ${gen}/import.cpp ${gen}/merge.cpp ${gen}/marks.cpp ${gen}/signature.cpp)
  target_compile_definitions(kschema_core PRIVATE KSCHEMA_IMPORT)
  target_include_directories(kschema_core SYSTEM PRIVATE ${RAPIDJSON_INCLUDE_DIRS})
endif()
add_executable(kschema ${gen}/main.cpp)
target_link_libraries(kschema PRIVATE kschema_core)
set_target_properties(kschema PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/host)

set(KPARSE_KSCHEMA "" CACHE FILEPATH "A kschema of this version that runs on the build machine; by default it is built")
set(kschema kschema)
if(KPARSE_KSCHEMA)
  set(kschema ${KPARSE_KSCHEMA})
elseif(CMAKE_CROSSCOMPILING AND NOT CMAKE_CROSSCOMPILING_EMULATOR)
  find_program(KPARSE_HOST_CXX NAMES c++ g++ clang++ NO_CMAKE_PATH NO_CMAKE_FIND_ROOT_PATH
    DOC "The compiler for kschema in a cross build")
  if(NOT KPARSE_HOST_CXX)
    message(FATAL_ERROR "A cross build needs a C++ compiler for the build machine too. Set KPARSE_HOST_CXX to one, "
                        "or KPARSE_KSCHEMA to host/kschema of a native build.")
  endif()
  # CMake has one compiler for each language. kschema needs only the standard library, so one command builds it.
  set(kschema ${CMAKE_CURRENT_BINARY_DIR}/host_kschema)
  if(CMAKE_HOST_WIN32)
    string(APPEND kschema .exe)
  endif()
  list(APPEND kschema_sources ${gen}/main.cpp)
  list(TRANSFORM kschema_sources REPLACE ".+" "#include \"\\0\"\n" OUTPUT_VARIABLE includes)
  list(JOIN includes "" includes)
  file(CONFIGURE OUTPUT ${kschema}.cpp CONTENT "@includes@" @ONLY)
  file(GLOB kschema_headers ${gen}/*.h src/protocol/schema/secret_names.h)
  add_custom_command(
    OUTPUT ${kschema}
    COMMAND ${KPARSE_HOST_CXX} -std=c++23 -I${CMAKE_CURRENT_SOURCE_DIR} ${kschema}.cpp -o ${kschema}
    DEPENDS ${kschema}.cpp ${kschema_sources} ${kschema_headers}
    COMMENT "Building kschema for the build machine"
    VERBATIM)
endif()
if(NOT kschema STREQUAL "kschema")
  set_target_properties(kschema kschema_core PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

# The Lua dissector is committed, so that nobody needs a build for it. This target updates it.
add_custom_target(kparse_lua COMMAND ${kschema} lua ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/dissector/kparse.lua
  DEPENDS ${kschema} VERBATIM)

file(MAKE_DIRECTORY ${generated}/include/kparse ${generated}/protocol/schema)
file(GLOB k_files CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/schema/*.k)
# kschema leaves files alone that already say so: a changed comment in a .k file compiles nothing again.
add_custom_command(
  OUTPUT ${generated}/schema_tables.cpp ${generated}/protocol/schema/rows.h ${generated}/include/kparse/node.h
         ${generated}/include/kparse/api_key.h ${generated}/info_tables.cpp
  COMMAND ${kschema} compile ${CMAKE_CURRENT_SOURCE_DIR}/schema ${generated}
  DEPENDS ${kschema} ${k_files}
  COMMENT "Compiling the schema"
  VERBATIM)
configure_file(package/version.h.in ${generated}/include/kparse/version.h @ONLY)
target_sources(kparse_schema PRIVATE ${generated}/schema_tables.cpp)
target_sources(kparse_info PRIVATE ${generated}/info_tables.cpp)
# The table of fields is one long constant; optimising it costs time and gains nothing.
set_source_files_properties(${generated}/schema_tables.cpp PROPERTIES
  COMPILE_OPTIONS "-O0;-U_FORTIFY_SOURCE" SKIP_PRECOMPILE_HEADERS ON)
install(FILES ${generated}/include/kparse/node.h ${generated}/include/kparse/api_key.h ${generated}/include/kparse/version.h
        DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/kparse)
