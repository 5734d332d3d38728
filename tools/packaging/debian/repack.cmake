# SPDX-License-Identifier: MIT
# CPack gives packages with libraries scripts that call ldconfig. Their trigger does that already, and a package with a
# postrm script stays in dpkg's database when it is removed.
foreach(package ${CPACK_PACKAGE_FILES})
  if(package MATCHES "/libkparse(-c)?[0-9][^/]*\\.deb$")
    set(tree ${package}.tree)
    execute_process(COMMAND dpkg-deb --raw-extract ${package} ${tree} COMMAND_ERROR_IS_FATAL ANY)
    file(REMOVE ${tree}/DEBIAN/postinst ${tree}/DEBIAN/postrm)
    execute_process(COMMAND dpkg-deb -Zgzip --root-owner-group --build ${tree} ${package} OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
    file(REMOVE_RECURSE ${tree})
  endif()
endforeach()
