// SPDX-License-Identifier: MIT
// Events to what clients call.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "analysis/audit/clients.h"
#include "analysis/common/model.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/connection_map.h"

namespace kparse::analysis::audit {

class AuditObserver final : public Analyzer {
 public:
  static constexpr std::size_t max_ids_of_a_connection = 64;

  explicit AuditObserver(Model& model) : model_(model) {}

  void snapshot(Summary&) const override;
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::cluster | Wants::fetches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void on_client_software(const ClientSoftwareSeen&) override;
  void on_error(const ErrorSeen&) override;
  void on_principal(const PrincipalSeen&) override;
  void on_fetch_asked(const FetchAsked&) override;
  void on_gap(const ConversationInfo&, const Gap&) override;
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  /// A client id on one connection.
  struct Speaker {
    std::string software, software_version;
    Calls calls;
    bool asked_versions = false;
  };
  struct Open {
    std::map<std::pair<bool, std::string>, Speaker> speakers;   ///< by client id (null first)
    std::string principal;
    bool inter_broker = false, requests = false, responses = false, failed = false;
    bool lost = false;           ///< bytes of the client
    bool past_versions = false;  ///< the client has sent anything but ApiVersions
    std::optional<Stamp> raw_gssapi;
  };

  Speaker* speaker(Open&, const Request&);
  void merge(const ConversationInfo&, Open&);

  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  ConnectionMap<Open> open_;
  ClientsByHost clients_;
  Unseen unseen_;
  Open* at_ = nullptr;
  Speaker* says_ = nullptr;
};

}  // namespace kparse::analysis::audit
