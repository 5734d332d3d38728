# SPDX-License-Identifier: MIT
# RapidJSON 1.1.0, which Debian 12 and Homebrew have, assigns to a constant in an operator that nothing calls. Today's
# compilers refuse that, so the build uses a copy of the headers without the operator.
block()
  find_path(KPARSE_RAPIDJSON_INCLUDE_DIR rapidjson/document.h)
  if(KPARSE_RAPIDJSON_INCLUDE_DIR)
    set(headers ${KPARSE_RAPIDJSON_INCLUDE_DIR}/rapidjson)
    file(READ ${headers}/document.h original)
    string(REGEX REPLACE "GenericStringRef& operator=[^\n]*length = rhs.length; }" "" corrected "${original}")
    if(NOT corrected STREQUAL original)
      set(copy ${PROJECT_BINARY_DIR}/corrected)
      file(COPY ${headers}/ DESTINATION ${copy}/rapidjson PATTERN document.h EXCLUDE)
      file(CONFIGURE OUTPUT ${copy}/rapidjson/document.h CONTENT "@corrected@" @ONLY)
      include_directories(BEFORE SYSTEM ${copy})
    endif()
  endif()
endblock()
