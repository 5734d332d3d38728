// SPDX-License-Identifier: MIT
#include "capture/file/secrets.h"

#include "capture/file/source.h"
#include "capture/file/virtual_file.h"

namespace kparse::capture {

std::vector<Secret> read_secrets(const std::string& name, const std::atomic<bool>* stop) {
  if (!regular_file_size(name)) return {};
  Source source(name, 0, stop);
  if (!source.open() || !source.info().format.starts_with("pcapng")) return {};
  for (Packet p; source.next(p);) {
  }
  return source.secrets();
}

}  // namespace kparse::capture
