// SPDX-License-Identifier: MIT
// Takes the place of targets.cpp in byte_readers_test.
#include "targets.h"

namespace kparse::fuzz {

std::span<const Target> targets() noexcept {
  static constexpr Target readers[] = {{"frames", frames},   {"messages", messages}, {"payloads", payloads},
                                       {"records", records}, {"codecs", codecs},     {"capture_file", capture_file},
                                       {"packets", packets}, {"segments", segments}, {"encode", encode}};
  return readers;
}

}  // namespace kparse::fuzz
