// SPDX-License-Identifier: MIT
#include <vector>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/network/tcp.h"

namespace kparse::lint::kp_zerowin {
namespace {

constexpr RuleOption options[] = {{"zerowin-min", 3, "", "zero windows needed for a finding"},
                                  {"zerowin-ms", 200, "ms", "a single zero window longer than this is also reported"}};

class ZeroWindow final : public Rule {
 public:
  ZeroWindow(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    model().listen<&ZeroWindow::on_window>(this);
  }

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_window(const model::WindowChanged& w) {
    const Conn& c = w.connection;
    std::vector<Closed>& times = readers_[c][static_cast<std::size_t>(c.direction_of(w.side))].times;
    if (w.closed) {
      if (room_.beside(times.size(), c.kafka)) times.push_back({w.packet, {}});
      attend_frames(c);
    } else if (!times.empty()) {
      times.back().to = w.packet;
    }
  }

  // Whether a frame was on its way is known when it is there.
  void begin_request(const Conn& c, const Request& r) override { frame(c, r.frame); }
  void begin_response(const Conn& c, const Response& r) override { frame(c, r.frame); }

  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const both = readers_.find(c); both && c.kafka) {
      for (const Side side : {Side::client, Side::server}) {
        const Reader& r = (*both)[static_cast<std::size_t>(c.direction_of(side))];
        if (r.count == 0 || (static_cast<double>(r.count) < option(0) && r.longest_ms <= option(1))) continue;
        hit({.cause = name_of_side(side), .at = &r.first, .count = r.count}, [&](Text& t) {
          t << name_of_side(side) << " " << address_of(c, side) << " advertised a zero receive window "
            << (r.count == 1 ? std::string("once") : std::to_string(r.count) + " times") << " (" << Decimal{r.ms, 0}
            << " ms in total) to " << address_of(c, side == Side::client ? Side::server : Side::client) << ".";
        });
      }
    }
  }

 private:
  struct Closed {
    Stamp from, to;
  };
  struct Reader {
    std::vector<Closed> times;   ///< not yet known to be inside a frame
    std::uint64_t count = 0;
    double ms = 0, longest_ms = 0;
    Stamp first;
  };

  void frame(const Conn& c, const Frame& f) {
    auto* const both = readers_.find(c);
    if (!both) return;
    Reader& r = (*both)[1 - static_cast<std::size_t>(c.direction_of(f.from))];
    const Stamp& end = f.error.code == Code::cut ? c.last : f.completed;  // the window may never have opened
    for (const Closed& x : r.times) {
      if (x.from.time_ns < f.first.time_ns || x.from.time_ns > end.time_ns) continue;
      if (r.count++ == 0) r.first = x.from;
      const double ms = seconds_between(x.from, x.to.packet != 0 ? x.to : end) * 1e3;
      r.ms += ms;
      r.longest_ms = std::max(r.longest_ms, ms);
    }
    std::erase_if(r.times, [&end](const Closed& x) { return x.from.time_ns <= end.time_ns; });
    if (!r.times.empty()) attend_frames(c);
  }

  Room room_{*this, "a connection's zero windows within a message", 1024};
  PerConnection<std::array<Reader, 2>> readers_{model()};
};

}  // namespace

KPARSE_RULE(ZeroWindow, Needs::packets,
            .id = "KP-ZEROWIN", .severity = Severity::warning, .scope = RuleScope::connection,
            .condition = "While a message is in transit, its receiver advertises a zero window at least zerowin-min "
                         "times, or once for longer than zerowin-ms.",
            .why = "The receiver's buffer is full. Common reasons are a slow reader, a small buffer and a busy broker.",
            .fix =
                "Find out why the receiver does not read, or enlarge its buffer: receive.buffer.bytes in a client, "
                "socket.receive.buffer.bytes in a broker.",
            .example =
                "client 10.0.0.1:50000 advertised a zero receive window once (300 ms in total) to 10.0.0.9:9092.",
            .sources = "logstash-integration-kafka#209; RFC 9293", .options = options);

}  // namespace kparse::lint::kp_zerowin
