# SPDX-License-Identifier: MIT
# kparse::tls decrypts connections. It is a library of its own, because other programs then need no OpenSSL, and the
# Wireshark plugin must not have it (GPL-2).
kparse_add_private_libraries(OpenSSL::Crypto libcrypto)
kparse_link_archives(OpenSSL::Crypto)
file(GLOB sources CONFIGURE_DEPENDS src/tls/*.cpp)
add_library(kparse_tls STATIC ${sources})
set_target_properties(kparse_tls PROPERTIES EXPORT_NAME tls ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)
target_include_directories(kparse_tls PRIVATE src)
target_link_libraries(kparse_tls PUBLIC kparse PRIVATE OpenSSL::Crypto)
