# SPDX-License-Identifier: MIT
# CPack runs this on the installed trees, to bring them in line with Debian's policy.
if(NOT CPACK_GENERATOR STREQUAL "DEB")
  return()
endif()

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

set(usr ${CPACK_TEMPORARY_DIRECTORY}/command/usr)
file(COPY_FILE ${CPACK_KPARSE_BUILD}/debian/kparse ${usr}/bin/kparse)
file(RENAME ${usr}/share/zsh/site-functions ${usr}/share/zsh/vendor-completions)
file(GLOB pages ${usr}/share/man/man1/*.1)
run(gzip -9n ${pages})
if(NOT EXISTS ${CPACK_TEMPORARY_DIRECTORY}/plugin)
  message(STATUS "There is no package kparse-wireshark: install wireshark-dev, and run cmake again")
endif()

string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(GLOB groups LIST_DIRECTORIES true RELATIVE ${CPACK_TEMPORARY_DIRECTORY} ${CPACK_TEMPORARY_DIRECTORY}/*)
foreach(group ${groups})
  set(root ${CPACK_TEMPORARY_DIRECTORY}/${group}/usr)
  string(TOUPPER ${group} GROUP)
  set(documents ${root}/share/doc/${CPACK_DEBIAN_${GROUP}_PACKAGE_NAME})
  file(MAKE_DIRECTORY ${documents})
  file(COPY_FILE ${CMAKE_CURRENT_LIST_DIR}/copyright ${documents}/copyright)
  file(COPY_FILE ${CPACK_KPARSE_SOURCE}/CHANGELOG.md ${documents}/NEWS)
  file(WRITE ${documents}/changelog "kparse (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium\n\n"
       "  * Release ${CPACK_PACKAGE_VERSION}. NEWS.gz lists the changes.\n\n -- ${CPACK_PACKAGE_CONTACT}  ${now}\n")
  run(${CPACK_KPARSE_SOURCE}/tools/packaging/notices.sh OUTPUT_FILE ${documents}/third-party)
  run(gzip -9n ${documents}/third-party ${documents}/NEWS ${documents}/changelog)

  file(GLOB_RECURSE files ${root}/bin/* ${root}/lib/*)
  foreach(file ${files})
    if(IS_SYMLINK ${file})
      continue()
    elseif(file MATCHES "\\.a$")
      # Only the compiler that wrote the sections for link-time optimisation can read them.
      run(${CPACK_KPARSE_STRIP} --strip-debug --remove-section=.gnu.lto_* --remove-section=.gnu.debuglto_*
          --enable-deterministic-archives ${file})
    elseif(file MATCHES "(/bin/kparse|\\.so[0-9.]*)$")
      run(${CPACK_KPARSE_STRIP} --strip-unneeded --remove-section=.comment ${file})
    endif()
  endforeach()
  run(chmod -R u+rw,go+rX,go-w ${CPACK_TEMPORARY_DIRECTORY}/${group})
endforeach()
