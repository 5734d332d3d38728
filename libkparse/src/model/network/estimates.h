// SPDX-License-Identifier: MIT
// The part of the model that estimates the requests of connections that stay encrypted.
#pragma once

#include "model/network/connections.h"
#include "model/network/record_pattern.h"

namespace kparse::model {

class Estimates;

/// More of a connection has been estimated. The last one comes when it closes, and has its role.
struct Estimated {
  using Source = Estimates;
  const Connection& connection;
  const Estimate& estimate;
  bool last;
};

/// It emits Requested, Responded, NoResponse and BytesMissed as Connections does, but only to those who ask for
/// estimates, and only for brokers. Their Exchange is `estimated`. Its API is that of the client's role, and its times
/// are lower bounds.
class Estimates final : public Part, public Channels<Requested, Responded, NoResponse, BytesMissed, Estimated> {
 public:
  explicit Estimates(Model& model);

  /// As Model::listen(), for estimated records.
  template <auto... functions, class Listener>
  void listen(Listener* listener) {
    (Channel<RecordOf<functions>>::template connect<functions>(listener), ...);
  }
  /// Passes on what the open connections would add if they closed now.
  void each_unfinished(const std::function<void(const Estimated&)>& listener) const;

  void on_tls_record(const ConversationInfo& c, const TlsRecordSeen& record) override;
  void on_conversation(const ConversationInfo& c) override;
  void on_close(const ConversationInfo& c, Stamp at) override;

 private:
  struct State {
    RecordPattern pattern;
    Exchange request;  ///< The first since the newest response, or else the newest.
    bool broker = false;
  };

  void recognise_broker(Connection& on, State& state);
  void add_gap(Connection& on, Side from, const Stamp& at);
  void add_request(Connection& on, State& state, const TlsRecordSeen& record);
  void add_response(Connection& on, State& state, const TlsRecordSeen& record, const RecordPattern::Step& step);
  [[nodiscard]] ClientRole role_of(const Connection& on, const State& state) const;
  void report_last(const Connection& on, State& state, const std::function<void(const Estimated&)>& listener) const;

  Connections& traffic_;
  PerConnection<State> states_;
};

}  // namespace kparse::model
