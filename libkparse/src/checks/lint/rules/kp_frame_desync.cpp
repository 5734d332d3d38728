// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_frame_desync {
namespace {

constexpr RuleOption options[] = {{"max-frame", 104857600, "bytes",
                                   "a larger size field made of printable characters is treated as text"}};
constexpr std::string_view instead[] = {"KP-FRAME-HTTP", "KP-FRAME-TLS"};

class Desync final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.frame.whole()) good_[c][0] = {r.api, r.api_key, r.version};
  }
  void begin_response(const Conn& c, const Response& r) override {
    if (r.frame.whole()) good_[c][1] = {r.api, r.api_key, r.request_version};
  }
  void on_resync(const Conn& c, Side s, std::uint64_t) override { good_[c][static_cast<std::size_t>(s)].lost = true; }

  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    const Good& last = good_[c][static_cast<std::size_t>(n.from)];
    const std::uint64_t packet = c.last_whole[static_cast<std::size_t>(n.from)];
    if (!n.kafka || packet == 0 || last.lost || c.lost[static_cast<std::size_t>(n.from)] || n.bytes.size() < 4) return;
    const auto size = load_be<std::int32_t>(n.bytes.data());
    const bool letters =
        std::all_of(n.bytes.begin(), n.bytes.begin() + 4, [](std::uint8_t b) { return b >= 0x20 && b < 0x7f; });
    if (size >= 0 && (size <= option(0) || !letters)) return;
    hit({.cause = name_of_side(n.from), .at = &n.at}, [&](Text& t) {
      t << "The message boundary in data from " << name_of_side(n.from) << " " << address_of(c, n.from)
        << " is lost at stream offset "
        << n.offset << ": the size field is ";
      const std::string number = std::to_string(size);
      t << (letters ? Content{number + " (\"", text(n.bytes.first(4)), "\")", "text"}
                    : Content{.before = number, .otherwise = "negative"});
      t << "; the last valid message is ";
      if (last.key >= 0) {
        t << api_text(last.api, last.key) << " v" << last.version;
      } else {
        t << "a response to an unknown request";
      }
      t << " in packet " << packet << ".";
    });
  }

 private:
  struct Good {
    const Api* api = nullptr;
    std::int16_t key = -1, version = -1;
    bool lost = false;
  };
  PerConnection<std::array<Good, 2>> good_{model()};
};

}  // namespace

KPARSE_RULE(Desync, WithContent{Needs::traffic},
            .id = "KP-FRAME-DESYNC", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition = "After at least one valid message in the same direction, with no bytes missing from the "
                         "capture, a size field is negative; or it is above max-frame and consists of four printable "
                         "characters that KP-FRAME-HTTP does not recognize.",
            .why = "There is payload where a size should be: the sender wrote fewer or more bytes than it declared, "
                   "or two threads wrote at once.",
            .fix = "In the sender, check that each size field counts exactly the bytes after it, starting with the "
                   "last valid message, and that only one thread writes at a time.",
            .example = "The message boundary in data from client 10.0.0.1:50000 is lost at stream offset 24: the size "
                       "field is 1819239265 (\"loca\"); the last valid message is Metadata v4 in packet 4.",
            .sources = "librdkafka#1955", .options = options, .instead = instead);

}  // namespace kparse::lint::kp_frame_desync
