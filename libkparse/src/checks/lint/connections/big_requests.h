// SPDX-License-Identifier: MIT
// Requests above the broker's limit, and what became of them.
#pragma once

#include <algorithm>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint {

inline constexpr RuleOption big_request_options[] = {
    {"socket-request-max", 104857600, "bytes", "the broker's socket.request.max.bytes"}};

struct BigRequest {
  model::SentRequest asked;
  bool refused = false;   ///< the server ended the connection without an answer
  bool answered = false;
};

class BigRequestRule : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_if(option(0) >= routine_frame); }

  virtual void judge(const Conn&, const BigRequest&) = 0;

  void begin_request(const Conn& c, const Request& r) override {
    if (r.frame.size <= option(0)) return;
    attend(c, Next::response);
    std::vector<model::SentRequest>& open = open_[c];
    if (!room_.beside(open.size())) return;
    const bool broken_off = r.frame.error.code == Code::cut && !c.lost[static_cast<std::size_t>(Side::client)];
    open.push_back({.serial = r.serial,
                    .api = r.api,
                    .api_key = r.api_key,
                    .version = r.version,
                    .answer_expected = r.answer_expected || broken_off,  // refused with any acks
                    .size = r.frame.size,
                    .first = r.frame.first,
                    .completed = r.frame.completed});
  }
  // One that is too large even for the framer: its header tells it from noise.
  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    const bool in_place = n.first || (n.kafka && !c.lost[static_cast<std::size_t>(Side::client)]);
    if (n.from != Side::client || n.bytes.size() < 14 || !in_place) return;
    const auto size = load_be<std::int32_t>(&n.bytes[0]);
    const Api* const api = find_api(load_be<std::int16_t>(&n.bytes[4]));
    const auto version = load_be<std::int16_t>(&n.bytes[6]), id_size = load_be<std::int16_t>(&n.bytes[12]);
    if (size <= option(0) || !api || !api->request->versions.has(version) || id_size <= 0 || id_size > 255) return;
    const std::string_view id = text(n.bytes).substr(14, id_size);
    if (id.empty() || !std::ranges::all_of(id, [](char x) { return x >= ' ' && x <= '~'; })) return;
    if (std::vector<model::SentRequest>& open = open_[c]; room_.beside(open.size())) {
      open.push_back({.serial = UINT64_MAX,
                      .api = api,
                      .api_key = api->key,
                      .version = version,
                      .size = static_cast<std::uint32_t>(size),
                      .first = n.at,
                      .completed = n.at});
    }
  }
  void begin_response(const Conn& c, const Response& r) override {
    if (!r.matched) return;
    std::vector<model::SentRequest>* const open = open_.find(c);
    if (!open || open->empty()) return;
    attend(c, Next::response);
    std::erase_if(*open, [&](const model::SentRequest& a) {
      if (a.serial != r.serial) return false;
      judge(c, {.asked = a, .answered = true});
      return true;
    });
  }
  void on_close(const Conn& c, const Stamp&) override {
    if (const std::vector<model::SentRequest>* const open = open_.find(c)) {
      const bool refused = ended_first(c, Side::server) && !c.lost[static_cast<std::size_t>(Side::server)];
      for (const model::SentRequest& a : *open) judge(c, {a, refused && a.answer_expected});
    }
  }

 private:
  Room room_{*this, "a connection's large requests without a response", 64};
  PerConnection<std::vector<model::SentRequest>> open_{model()};
};

}  // namespace kparse::lint
