// SPDX-License-Identifier: MIT
#include "command/broker_options.h"

#include <algorithm>
#include <filesystem>

#include "base/support/format.h"
#include "process/whole_file.h"
#include "process/words.h"

namespace kparse::cli {

void BrokerOptions::take_command(std::vector<std::string>& arguments) {
  const auto dashes = std::ranges::find(arguments, "--");
  // The parser would split a list in brackets, as Java's logs have it.
  std::for_each(arguments.begin(), dashes, [](std::string& word) {
    if (word.starts_with('[') && word.ends_with(']') && contains(word, ", ")) word = word.substr(1, word.size() - 2);
  });
  if (dashes == arguments.end()) return;
  command.emplace(dashes + 1, arguments.end());
  arguments.erase(dashes, arguments.end());
}

void BrokerOptions::declare(OptionTable& table) {
  add_repeated(table, {"broker", "BROKER", "The bootstrap brokers, each as HOST or HOST:PORT"}, append_to(brokers_))
      .settings_input([this] {
        return command && !command->empty() ? Paths{command->front()} : Paths();
      })  // The program after "--".
      .urls = Option::Urls::refused;
  const char* const group = "Reaching the brokers";
  add_comma_list(table,
                 {"--map", "ADVERTISED=REACHABLE",
                  "Connect to another address than a broker advertises, such as kafka:29092=localhost:9092", group},
                 append_to(mappings_));
  add_text(table, {"--properties", "FILE", "Take the TLS settings from a client.properties file", group},
           properties_file_)
      .settings_input([this] {
        return Paths{properties_file_, server.tls.authorities.file, server.tls.certificate.file, server.tls.key.file};
      });
  proxy::TlsOptions& tls = server.tls;
  add_flag(table, "--tls", tls.enabled, "Connect with TLS, and verify certificates and host names", group);
  add_text(table, {"--ca", "FILE", "Trust these PEM certificates instead of the system's; implies --tls", group},
           tls.authorities.file)
      .settings_input();
  add_text(table, {"--cert", "FILE", "Present this PEM client certificate; implies --tls", group}, tls.certificate.file)
      .settings_input();
  add_text(table, {"--key", "FILE", "The PEM private key of --cert", group}, tls.key.file).settings_input();
  add_flag(table, "--allow-other-users", server.allows_other_users,
           "Let every user of this machine connect, and so use the client certificate", group);
}

std::string BrokerOptions::read_brokers(std::string_view list) {
  std::vector<proxy::ListedBroker> listed;
  if (std::string wrong = proxy::parse_broker_list(list, listed); !wrong.empty()) return wrong;
  const auto has_protocol = [&listed](std::string_view plain) {
    return std::ranges::any_of(listed, [plain](const proxy::ListedBroker& broker) {
      return equal_ignoring_case(broker.listener, plain) ||
             equal_ignoring_case(broker.listener, format_text("SASL_{}", plain));
    });
  };
  if (has_protocol("SSL") && has_protocol("PLAINTEXT")) return "the brokers must all be SSL or all be PLAINTEXT";
  server.tls.enabled = server.tls.enabled || has_protocol("SSL");
  for (const proxy::ListedBroker& broker : listed) {
    server.brokers.push_back(broker.address);
    uses_sasl = uses_sasl || equal_ignoring_case(broker.listener.substr(0, 5), "SASL_");
  }
  return "";
}

std::string BrokerOptions::check() {
  constexpr std::uint64_t largest_properties = 1 << 20;
  std::string text;
  const auto of_file = [this](const std::string& wrong) {
    return format_text("--properties {}: {}", properties_file_, wrong);
  };
  if (const std::string wrong = properties_file_.empty() ? "" : read_whole(properties_file_, text, largest_properties);
      !wrong.empty())
    return of_file(wrong);
  proxy::Properties properties = proxy::parse_properties(text);
  if (!properties_file_.empty() && std::ranges::none_of(properties, [](const auto& entry) {
        return entry.first.starts_with("ssl.") || entry.first == "security.protocol" ||
               entry.first == "bootstrap.servers";
      }))
    return of_file("it has neither security.protocol nor bootstrap.servers nor ssl settings");
  if (const auto listed = properties.find("bootstrap.servers");
      listed != properties.end() && proxy::has_taken_in_a_secret(listed->second))
    return of_file(format_text("bootstrap.servers {}", proxy::stray_backslash));
  if (brokers_.empty() && properties.contains("bootstrap.servers")) brokers_.push_back(properties["bootstrap.servers"]);
  if (brokers_.empty()) return "missing the broker, such as localhost:9092";
  // The shell splits "a:9092, b:9092".
  while (brokers_.size() > 1 && brokers_[0].ends_with(',')) {
    brokers_[0] += brokers_[1];
    brokers_.erase(brokers_.begin() + 1);
  }
  if (brokers_.size() > 1)
    return format_text("unexpected '{}': put commas between brokers, and -- before a command", brokers_[1]);
  if (command && command->empty()) return "missing the command after --";
  if (std::string wrong = read_brokers(brokers_[0]); !wrong.empty()) return wrong;
  for (const std::string& mapping : mappings_)
    if (!server.map.add(mapping))
      return invalid_value("--map", mapping, "ADVERTISED=REACHABLE, each as HOST or HOST:PORT");

  proxy::TlsOptions& tls = server.tls;
  if (tls.certificate.empty() != tls.key.empty()) return "--cert and --key must be given together";
  tls.enabled = tls.enabled || !tls.authorities.empty() || !tls.certificate.empty();
  uses_sasl = uses_sasl || equal_ignoring_case(properties["security.protocol"].substr(0, 5), "SASL_");
  const std::string wrong =
      proxy::read_tls_properties(properties, std::filesystem::path(properties_file_).parent_path(), tls);
  return wrong.empty() ? "" : of_file(wrong);
}

}  // namespace kparse::cli
