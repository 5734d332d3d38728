# SPDX-License-Identifier: MIT
# The compiler and the libraries for the command and libkparse, from conda-forge: for any Linux, without root.
# docs/installing.md says how to use it.
name: kparse
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx>=16
  - binutils
  - cmake>=4.4
  - ninja
  - pkg-config
  - asio
  - cli11
  - fast_float
  - howardhinnant_date
  - isa-l
  - libabseil
  - libarchive
  - libcurl
  - libpcap
  - libprotobuf
  - libutf8proc
  - lz4-c
  - openssl>=3
  - rapidjson
  - snappy
  - tomlplusplus
  - utfcpp
  - xxhash
  - yaml-cpp
  - zlib
  - zstd
