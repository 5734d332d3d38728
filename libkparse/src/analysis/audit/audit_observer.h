// SPDX-License-Identifier: MIT
// Events to what clients call.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "analysis/audit/clients.h"
#include "analysis/common/model.h"
#include "kparse/analysis/analyzer.h"

namespace kparse::analysis::audit {

class AuditObserver final : public Analyzer {
 public:
  static constexpr std::size_t max_ids_of_a_connection = 64;

  explicit AuditObserver(Model& model) : model_(model) {}

  void snapshot(Summary&) const override;
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::cluster | Wants::fetches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void on_client_software(const ClientSoftwareSeen&) override;
  void on_error(const ErrorSeen&) override { open_[*context_.connection].failed = true; }
  void on_gap(const ConversationInfo&, const Gap& g) override { unseen_.lost_bytes += g.bytes; }
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_close(const ConversationInfo&, Stamp) override { close(*context_.connection); }

 private:
  /// A client id on one connection.
  struct Speaker {
    std::string software, software_version;
    Calls calls;
    bool asked_versions = false;
    bool sent_too_new = false;  ///< It sent a version above those that the server had offered.
  };
  struct Open {
    std::map<std::pair<bool, std::string>, Speaker> speakers;   ///< by client id (null first)
    bool client_tokens = false, server_tokens = false, failed = false;
    bool past_versions = false;  ///< the client has sent anything but ApiVersions
    std::optional<Stamp> raw_gssapi;
  };

  Speaker* speaker(Open&, const Request&);
  void merge(const model::Connection&, Open&);
  void close(const model::Connection&);

  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  model::PerConnection<Open> open_{model_};
  ClientsByHost clients_;
  Unseen unseen_;
  Speaker* says_ = nullptr;
};

}  // namespace kparse::analysis::audit
