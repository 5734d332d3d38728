# SPDX-License-Identifier: MIT
# The kparse command. capture/ knows bytes and errors only; report/ sees events only; output/ writes text and files.

pkg_check_modules(PCAP REQUIRED libpcap)
find_package(absl REQUIRED)
find_package(fmt REQUIRED)
find_package(CLI11 REQUIRED)
find_package(RapidJSON REQUIRED)
find_package(ZLIB REQUIRED)
find_package(yaml-cpp REQUIRED)
kparse_link_archives(absl::btree absl::flat_hash_map absl::flat_hash_set ZLIB::ZLIB yaml-cpp)

foreach(part capture output pipeline decrypt records report story groups txns trace diff details craft extract lint audit)
  include(${part}/part.cmake)
endforeach()
if(KPARSE_COMMAND)
  include(commands/part.cmake)
endif()
