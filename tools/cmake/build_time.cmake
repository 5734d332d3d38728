# SPDX-License-Identifier: MIT
# Shortens the build. Include it after the product's targets are defined.

# kparse_optimise(LEVEL TARGET...): -Og is for code that runs once for each command or result. -O1 compiles in a quarter
# less time than -O2, and is for code that takes a small share of the time for a message.
function(kparse_optimise level)
  foreach(target ${ARGN})
    if(TARGET ${target})
      target_compile_options(${target} PRIVATE "$<$<CONFIG:Release,RelWithDebInfo>:${level}>")
    endif()
  endforeach()
endfunction()
kparse_optimise(-Og kschema_core kparse_main kparse_tool_commands kparse_tool_shared kparse_tool_lint
  kparse_analysis_once kparse_tool_conform kparse_tool_verdicts)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")  # At -Og, it loses track of whether an optional has a value.
  kparse_optimise(-Wno-maybe-uninitialized kparse_tool_commands)
endif()
kparse_optimise("-O1;-foptimize-sibling-calls" kparse_lint_rare kparse_platform kparse_platform_process kparse_diagnose kparse_analysis_audit kparse_analysis_details kparse_analysis_diff kparse_analysis_groups
  kparse_analysis_incidents
  kparse_analysis_trace kparse_analysis_transactions
  kparse_tool_craft kparse_tool_decrypt kparse_tool_extract kparse_tool_proxy
  kparse_tool_relay kparse_tool_top)

# Of the copies of an inline function, a linker keeps the first, so the fully optimised units must come first.
function(kparse_link_optimised_units_first command)
  foreach(unit decode records headers frame session model guarantees lint capture analysis_pipeline analysis_report
               analysis_timeline analysis_records analysis_run analysis_render)
    target_sources(${command} PRIVATE $<TARGET_OBJECTS:kparse_${unit}>)
  endforeach()
endfunction()
if(TARGET kparse_command)
  kparse_link_optimised_units_first(kparse_command)
endif()

# Only gcc accepts a precompiled header under other macros and optimisation levels. A build without unity shows that
# each file has its own includes.
if(NOT (PROJECT_IS_TOP_LEVEL AND TARGET kparse_analysis AND KPARSE_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU"))
  return()
endif()

# kparse_precompile(OWNER FOLDER PATTERN HEADER...): OWNER compiles the headers for the folder's matching libraries.
# The classes that the headers instantiate are then shared. The templates that their inline functions call are not: every
# unit compiles those again, so keep such functions in source files.
function(kparse_precompile owner folder pattern)
  list(TRANSFORM ARGN REPLACE ".+" "<\\0>")
  target_precompile_headers(${owner} PRIVATE ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/standard_headers.h ${ARGN})
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  list(FILTER targets INCLUDE REGEX "^kparse_(${pattern})$")
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    if(NOT type MATCHES "STATIC|OBJECT")
      continue()
    endif()
    if(NOT target STREQUAL owner)
      target_precompile_headers(${target} REUSE_FROM ${owner})
    endif()
    target_compile_options(${target} PRIVATE -Wno-error=invalid-pch)
    # -O2 implies these, and a precompiled header is refused under other settings.
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
      target_compile_options(${target} PRIVATE -munroll-only-small-loops -mvzeroupper)
    endif()
    if(CCACHE)
      set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER ${ccache_with_pch})
      target_compile_options(${target} PRIVATE -fpch-preprocess)
    endif()
  endforeach()
endfunction()

set(protocol_headers kparse/decode.h kparse/json.h kparse/records.h)
set(model_headers ${protocol_headers} kparse/lint.h kparse/record_walk.h model/cluster/brokers.h
  model/cluster/partitions.h model/consumers/offsets.h model/network/connections.h model/producers/transactions.h)
set(result_headers base/support/format.h kparse/analysis/render.h kparse/analysis/summary.h)
kparse_precompile(kparse_decode libkparse
  "schema|decode|encode|compress|records|headers|dump|info|frame|session|diagnose|tls|capture|serde.*" ${protocol_headers})
kparse_precompile(kparse_model libkparse "model|guarantees|lint.*" ${model_headers})
kparse_precompile(kparse_analysis_common libkparse "analysis_.*" ${model_headers} ${result_headers}
  analysis/common/describe.h analysis/common/model.h analysis/render/page.h base/support/hash_table.h)
if(KPARSE_TOOLS)
  kparse_precompile(kparse_tool_cli tools "main|tool_.*" ${protocol_headers} ${result_headers} process/diagnostics.h
    process/file_output.h)
endif()
