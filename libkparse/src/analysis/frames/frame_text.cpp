// SPDX-License-Identifier: MIT
#include <fmt/format.h>

#include <utility>

#include "analysis/common/fitted_line.h"
#include "analysis/frames/frame_line.h"
#include "analysis/frames/frame_rows.h"
#include "render/human.h"
#include "render/text.h"

namespace kparse::analysis {

namespace {

class FrameText final : public FrameRows {
 public:
  FrameText(const ListingSetup& options, Output& out)
      : paint_(options.color),
        line_(out, options.width, paint_),
        several_files_(options.captures.size() > 1),
        api_width_(line_.narrow() ? 20 : 28),
        id_width_(line_.narrow() ? 6 : 11) {}

  void request(const ConversationInfo& c, const Request& r, const FrameSummary& s, const Error& e) override {
    message(c, r.frame, api_text(r.api, r.api_key, r.version), fmt::format("#{}", r.correlation_id), "");
    line_.add(paint_(Style::dim, r.client_id_null ? "-" : printable(r.client_id)));
    if (s.acks()) line_.add(fmt::format("acks={}", *s.acks()));
    tail(s, e);
  }
  void response(const ConversationInfo& c, const Response& r, const FrameSummary& s, const Error& e) override {
    const std::string api = r.matched ? api_text(r.api, r.api_key, r.request_version)
                            : r.guess >= 0 && find_api(r.guess) ? fmt::format("?{}", find_api(r.guess)->name)
                                                                : std::string("?");
    message(c, r.frame, api, fmt::format("#{}", r.correlation_id), r.timed() ? human_interval(r.latency_ns) : "-");
    tail(s, e);
  }
  void sasl(const ConversationInfo& c, const SaslToken& t) override {
    message(c, t.frame, "SASL token", "", "");
    line_.add(t.mechanism.empty() ? std::string("unknown mechanism") : printable(t.mechanism));
    line_.end();
  }
  void gap(const ConversationInfo& c, const Gap& g) override {
    begin(c, g.at, g.at.time_ns);
    line_.add_words(fmt::format("{} {} from the {} {}", g.bytes, g.bytes == 1 ? "byte" : "bytes", name_of(g.from),
                                g.cut ? "cut by the snapshot length" : "not in the capture"),
                    Style::yellow);
    line_.end();
  }
  void other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    begin(c, at, at.time_ns);
    line_.add_words(fmt::format("{} ({} to {}, from the {})", printable(other_text(c, what)), c.client, c.server, name_of(from)),
                    Style::dim);
    line_.end();
  }

 private:
  static std::string api_text(const Api* api, int key, int version) {
    return api ? fmt::format("{} v{}", api->name, version) : fmt::format("API {} v{}", key, version);
  }
  void place(std::string_view packet, std::string_view connection, Style style) {
    line_.add(paint_(style, fmt::format("{:>{}} {:>4}", packet, several_files_ ? 9 : 7, connection)), " ");
  }
  /// A long name takes the room of the id's padding, so that the later columns stay aligned where they can.
  void columns(std::string_view api, std::string_view id, std::string_view size, std::string_view latency, Style style) {
    const std::size_t both = 2 + api_width_ + id_width_;
    line_.add(paint_(style, fmt::format("{} {:>{}}", api, id, both - std::min(both - 1, api.size()))), " ");
    line_.add(paint_(style, fmt::format("{:>9}", size)), " ");
    if (!latency.empty() || !line_.narrow()) line_.add(paint_(style, fmt::format("{:>9}", latency)), " ");
  }
  void begin(const ConversationInfo& c, const Stamp& first, std::int64_t time_ns) {
    if (!std::exchange(has_heads_, true)) {
      line_.begin(paint_(Style::bold, fmt::format("{:<{}}", "time (UTC)", line_.time_width())));
      place(several_files_ ? "file:pkt" : "packet", "conn", Style::bold);
      columns("  message", line_.narrow() ? "corr. id" : "correlation id", "size",
              line_.narrow() ? "latency/client" : "latency", Style::bold);
      if (!line_.narrow()) line_.add(paint_(Style::bold, "client and content"));
      line_.end();
    }
    line_.begin(time_ns);
    place(several_files_ ? fmt::format("{}:{}", first.file + 1, first.packet) : std::to_string(first.packet),
          std::to_string(c.number), Style::plain);
  }
  void message(const ConversationInfo& c, const Frame& f, std::string_view api, std::string_view id, std::string_view latency) {
    begin(c, f.first, f.completed.time_ns);
    columns(fmt::format("{} {}", f.from == Side::client ? '>' : '<', api), id, human_bytes(std::uint64_t{f.size} + 4), latency,
            Style::plain);
  }
  void tail(const FrameSummary& s, const Error& e) {
    for (std::size_t i = 0; i < s.topic_count(); ++i)
      line_.add(paint_(Style::cyan, printable(s.topic(i))), i == 0 ? "  " : ",");
    if (s.more_topics()) line_.add("…", ",");
    if (s.partitions() > 1) line_.add(fmt::format("{} partitions", s.partitions()));
    if (s.records() > 0) line_.add(fmt::format("{} record{}", s.records(), s.records() == 1 ? "" : "s"));
    for (const std::int16_t code : s.errors()) line_.add(paint_(Style::red, error_text(code)));
    if (e) {
      char path[512];
      const std::string_view where = e.node == no_node ? std::string_view{} : path_of(e.node, path);
      line_.add_words(fmt::format("[{}{}{}]", name_of(e.code), where.empty() ? "" : " at ", where),
                      Style::red);
    }
    line_.end();
  }

  const Painter paint_;
  FittedLine line_;
  const bool several_files_;
  const std::size_t api_width_, id_width_;
  bool has_heads_ = false;
};

}  // namespace

std::unique_ptr<FrameRows> make_frame_text(const ListingSetup& options, Output& out) {
  return std::make_unique<FrameText>(options, out);
}

}  // namespace kparse::analysis
