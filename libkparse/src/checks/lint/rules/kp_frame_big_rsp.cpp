// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_frame_big_rsp {
namespace {

constexpr RuleOption options[] = {{"receive-max", 100000000, "bytes", "receive.message.max.bytes in librdkafka"},
                                  {"receive-grace-ms", 1000, "ms",
                                   "how soon after the response the client must disconnect"}};

class BigResponse final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_if(option(0) >= routine_frame); }

  void begin_response(const Conn& c, const Response& r) override {
    if (r.frame.size > option(0)) big_[c] = {r.frame.size, r.matched ? r.api : nullptr, r.frame.first, r.frame.last};
  }
  // The client's end may come before the last byte does.
  void on_close(const Conn& c, const Stamp&) override {
    if (const Big* const b = big_.find(c); b && !read_on(c, *b) && ended_first(c, Side::client)) {
      const Stamp& ended = c.ended[static_cast<std::size_t>(c.direction_of(Side::client))];
      if (seconds_between(b->last, ended) * 1e3 <= option(1)) {
        hit({.api = b->api ? b->api->name : std::string_view{}, .conn = &c, .at = &b->first}, [&](Text& t) {
          t << "A response of " << b->size << " bytes from " << c.server() << " to " << c.client()
            << " exceeds the assumed receive limit (" << Decimal{option(0), 0} << "), and "
            << close_text(c, Side::client) << ".";
        });
      }
    }
  }

 private:
  struct Big {
    std::uint32_t size = 0;
    const Api* api = nullptr;
    Stamp first, last;
  };
  static bool read_on(const Conn& c, const Big& b) noexcept {
    return !c.waits && c.last_request.time_ns > b.last.time_ns;
  }

  PerConnection<Big> big_{model()};
};

}  // namespace

KPARSE_RULE(
    BigResponse, Needs::traffic, .id = "KP-FRAME-BIG-RSP", .severity = Severity::warning, .scope = RuleScope::frame,
    .condition =
        "A response is larger than receive-max, and the client closes or resets the connection before its last byte "
        "or within receive-grace-ms after it. Not reported if the server closes first or a later request gets a "
        "response.",
    .why = "If the response exceeds the client's own limit, the client reconnects forever and never gets the data.",
    .fix =
        "Lower fetch.max.bytes, or raise the client's receive limit (receive.message.max.bytes in librdkafka) to 512 "
        "bytes above it.",
    .example =
        "A response of 22 bytes from 10.0.0.9:9092 to 10.0.0.1:50000 exceeds the assumed receive limit (20), and the "
        "connection was closed from the client's address.",
    .sources = "librdkafka#1616; confluent-kafka-dotnet#90", .options = options);

}  // namespace kparse::lint::kp_frame_big_rsp
