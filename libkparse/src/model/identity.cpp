// SPDX-License-Identifier: MIT
#include "model/identity.h"

namespace kparse::model {

bool has_kafka_port(std::string_view address) noexcept {
  const std::string_view port = address.substr(address.rfind(':') + 1);
  return port.size() == 4 && port >= "9092" && port <= "9098";
}

}  // namespace kparse::model
