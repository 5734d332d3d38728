// SPDX-License-Identifier: MIT
// The arguments that proxy and conform share: the brokers, how to reach them, and the command after "--".
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "options/option_kinds.h"
#include "proxy/properties.h"
#include "proxy/server.h"

namespace kparse::cli {

class BrokerOptions {
 public:
  /// See Command::take_arguments.
  void take_command(std::vector<std::string>& arguments);
  void declare(OptionTable& table);
  /// Completes `server`. Returns what is wrong, or "".
  [[nodiscard]] std::string check();

  proxy::ServerOptions server;
  std::optional<std::vector<std::string>> command;
  bool uses_sasl = false;  ///< The properties or the broker list say so.

 private:
  [[nodiscard]] std::string read_brokers(std::string_view list);

  std::vector<std::string> brokers_, mappings_;
  std::string properties_file_;
};

}  // namespace kparse::cli
