// SPDX-License-Identifier: MIT
#include <algorithm>
#include <optional>
#include <string>

#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint::kp_sw_invalid {
namespace {

constexpr std::size_t max_kept = 100;

bool is_letter_or_digit(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool is_valid(std::string_view value) noexcept {
  return !value.empty() && is_letter_or_digit(value.front()) && is_letter_or_digit(value.back()) &&
         std::ranges::all_of(value, [](char c) { return is_letter_or_digit(c) || c == '.' || c == '-'; });
}

class SoftwareInvalid final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void end_request(const Conn& connection, const Request& request, const Error& error) override {
    if (request.api_key != api_key::api_versions || !request.known || !request.header_whole) return;
    pending_.erase(connection);
    FieldValue invalid;
    const auto keep_first = [&invalid](const FieldValue& value) {
      if (invalid.node == no_node && value.bytes.data() != nullptr && !is_valid(text(value.bytes))) invalid = value;
    };
    if (error || read_fields(programs_.require(*request.api->request, request.version), request.body, keep_first))
      return;
    if (invalid.node != no_node)
      pending_[connection] = {invalid.node, std::string(text(invalid.bytes).substr(0, max_kept)), request.frame.first};
  }

  void on_error(const ErrorSeen& error) override {
    if (error.code == error_code::invalid_request && frames().response->api_key == api_key::api_versions)
      report(conn(), true);
  }
  // Some Kafka-compatible servers accept any value.
  void end_response(const Conn& connection, const Response& response, const Error& /*error*/) override {
    if (response.matched && response.api_key == api_key::api_versions) pending_.erase(connection);
  }
  void on_close(const Conn& connection, const Stamp& /*at*/) override {
    report(connection, false);
    pending_.erase(connection);
  }

 private:
  struct Pending {
    NodeId id = no_node;
    std::string value;
    Stamp at;
  };

  void report(const Conn& connection, bool rejected) {
    const Pending* const pending = pending_.find(connection);
    if (pending == nullptr) return;
    const std::string name = path(pending->id);
    hit({.api = "ApiVersions",
         .cause = name,
         .conn = &connection,
         .at = &pending->at,
         .error_code = rejected ? error_code::invalid_request : std::int16_t{0}},
        [&](Text& t) {
          t << who(connection) << " sends " << name << " \"" << Quoted{pending->value} << "\", which "
            << (rejected ? "the broker rejects with INVALID_REQUEST (42)." : "Kafka rejects.");
        });
  }

  ProgramSet programs_{interest_in(
      {node::api_versions_request::client_software_name, node::api_versions_request::client_software_version})};
  PerConnection<Pending> pending_{model()};
};

constexpr std::string_view instead[] = {"KP-TAGBUF"};

}  // namespace

KPARSE_RULE(SoftwareInvalid, Needs::message, .id = "KP-SW-INVALID", .severity = Severity::error,
            .scope = RuleScope::client,
            .condition =
                "The software name or version in an ApiVersions request is empty, has a character other than a letter, "
                "digit, dot or hyphen, or begins or ends with a dot or hyphen. Not reported if the server accepts it.",
            .why = "Kafka rejects the first request of every connection, so the client cannot connect.",
            .fix = "Use only letters, digits, dots and hyphens, with a letter or digit at both ends.",
            .example =
                "10.0.0.1:50000 (\"t1\") sends clientSoftwareName \"Web Console\", which the broker rejects with "
                "INVALID_REQUEST (42).",
            .sources = "KIP-511; ApiVersionsRequest.isValid", .instead = instead);

}  // namespace kparse::lint::kp_sw_invalid
