// SPDX-License-Identifier: MIT

#include <algorithm>
#include <span>
#include <utility>

#include "analysis/common/fitted_line.h"
#include "analysis/frames/frame_line.h"
#include "analysis/frames/frame_rows.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"

namespace kparse::analysis {

namespace {

/// Several times faster than the formatter's padding, and every line has five such columns.
std::string right_aligned(std::string_view text, std::size_t width) {
  const auto is_character = [](char byte) { return (byte & 0xc0) != 0x80; };
  const auto characters = static_cast<std::size_t>(std::ranges::count_if(text, is_character));
  std::string padded(width - std::min(width, characters), ' ');
  padded += text;
  return padded;
}

std::string_view client_address(const ConversationInfo& c) { return c.proxied.empty() ? c.client : c.proxied; }

std::string end_text(const ConnectionEnd& end) {
  std::string text = end.how == ConnectionEnd::How::continued
                         ? std::string("connection continues, so the reset had no effect")
                         : format_text("connection {} by the {}", name_of(end.how), name_of(end.from));
  if (end.unanswered > 0) text += format_text(" with {} still unanswered", plural(end.unanswered, "request"));
  if (end.oldest != nullptr) text += format_text("{} {}", end.unanswered > 1 ? ", the oldest" : ":", end.oldest->name);
  if (!end.certain)
    text += format_text("; the capture lacks packets of the {}, which may have closed it first",
                        name_of(end.from == Side::client ? Side::server : Side::client));
  return text + format_text(" ({}{}{} to {})", printable(end.client_id), end.client_id.empty() ? "" : " at ",
                            client_address(end.connection), end.connection.server);
}

class FrameText final : public FrameRows {
 public:
  FrameText(const ListingSetup& options, Output& out)
      : paint_(options.color),
        only_slow_(options.message_filter.slower_than_ns.has_value()),
        line_(out, options.width, paint_),
        several_files_(options.captures.size() > 1),
        api_width_(line_.narrow() ? 20 : 28),
        id_width_(line_.narrow() ? 6 : 11) {}

  void request(const ConversationInfo& c, const Request& r, const FrameSummary& s, const Error& e) override {
    message(c, r.frame, api_text(r.api, r.api_key, r.version), format_text("#{}", r.correlation_id), "");
    line_.add(paint_(Style::dim, r.client_id_null ? "-" : printable(r.client_id)));
    if (s.acks()) line_.add(format_text("acks={}", *s.acks()));
    content(s);
    asked_offsets(s);
    tail(s, e);
  }
  void response(const ConversationInfo& c, const Response& r, const FrameSummary& s, const Error& e) override {
    const std::string api = r.matched ? api_text(r.api, r.api_key, r.request_version)
                            : r.guess >= 0 && find_api(r.guess) ? format_text("?{}", find_api(r.guess)->name)
                                                                : std::string("?");
    message(c, r.frame, api, format_text("#{}", r.correlation_id), r.timed() ? human_interval(r.latency_ns) : "-");
    const FrameDetails& details = s.details();
    if (e || !s.errors().empty() || only_slow_)
      line_.add(paint_(Style::dim, printable(details.request_client_id.empty() ? client_address(c) : details.request_client_id)));
    content(s);
    if (!e && s.partial_batch()) line_.add(s.records() > 0 ? "and a partial batch" : "a partial batch", s.records() > 0 ? " " : "  ");
    if (!e) high_watermark(details);
    tail(s, e);
  }
  void sasl(const ConversationInfo& c, const SaslToken& t) override {
    message(c, t.frame, "SASL token", "", "");
    line_.add(t.mechanism.empty() ? std::string("unknown mechanism") : printable(t.mechanism));
    line_.end();
  }
  void gap(const ConversationInfo& c, const Gap& g) override {
    begin(c, g.at, g.at.time_ns);
    line_.add_words(format_text("{} {} from the {} {}", g.bytes, g.bytes == 1 ? "byte" : "bytes", name_of(g.from),
                                g.cut ? "cut by the snapshot length" : "not in the capture"),
                    Style::yellow);
    line_.end();
  }
  void other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    begin(c, at, at.time_ns);
    line_.add_words(format_text("{} ({} to {}, from the {})", printable(other_text(c, what)), c.client, c.server, name_of(from)),
                    Style::dim);
    line_.end();
  }
  void end(const ConnectionEnd& ended) override {
    begin(ended.connection, ended.at, ended.at.time_ns);
    line_.add_words(end_text(ended), ended.is_orderly() ? Style::dim : Style::yellow);
    line_.end();
  }

 private:
  static std::string api_text(const Api* api, int key, int version) {
    return api ? format_text("{} v{}", api->name, version) : format_text("API {} v{}", key, version);
  }
  void place(std::string_view packet, std::string_view connection, Style style) {
    line_.add(paint_(style, right_aligned(packet, several_files_ ? 9 : 7) + ' ' + right_aligned(connection, 4)), " ");
  }
  /// A long name takes the room of the id's padding, so that the later columns stay aligned where they can.
  void columns(std::string_view api, std::string_view id, std::string_view size, std::string_view latency, Style style) {
    const std::size_t both = 2 + api_width_ + id_width_;
    line_.add(paint_(style, std::string(api) + ' ' + right_aligned(id, both - std::min(both - 1, api.size()))), " ");
    line_.add(paint_(style, right_aligned(size, 9)), " ");
    if (!latency.empty() || !line_.narrow()) line_.add(paint_(style, right_aligned(latency, 9)), " ");
  }
  void begin(const ConversationInfo& c, const Stamp& first, std::int64_t time_ns) {
    if (!std::exchange(has_heads_, true)) {
      line_.begin(paint_(Style::bold, format_text("{:<{}}", "time (UTC)", line_.time_width())));
      place(several_files_ ? "file:pkt" : "packet", "conn", Style::bold);
      columns("  message", line_.narrow() ? "corr. id" : "correlation id", "size",
              line_.narrow() ? "latency/client" : "latency", Style::bold);
      if (!line_.narrow()) line_.add(paint_(Style::bold, "client and content"));
      line_.end();
    }
    line_.begin(time_ns);
    place(several_files_ ? format_text("{}:{}", first.file + 1, first.packet) : std::to_string(first.packet),
          std::to_string(c.number), Style::plain);
  }
  void message(const ConversationInfo& c, const Frame& f, std::string_view api, std::string_view id, std::string_view latency) {
    begin(c, f.first, f.completed.time_ns);
    columns(std::string(f.from == Side::client ? "> " : "< ").append(api), id, human_bytes(std::uint64_t{f.size} + 4), latency,
            Style::plain);
  }
  void asked_offsets(const FrameSummary& s) {
    const FrameDetails& d = s.details();
    if (d.incremental) line_.add(d.unchanged ? "session unchanged" : "incremental");
    if (d.unchanged && d.listed < d.partitions) return line_.add(format_text("{} partitions", d.partitions));
    if (d.listed == 0) return;
    if (d.partitions == 1 && s.topic_count() == 1)
      return line_.add(format_text("partition {} at offset {}", d.positions[0].partition, d.positions[0].offset));
    line_.add("at");
    for (const FetchPosition& p : std::span(d.positions).first(d.listed)) {
      line_.add(s.topic_count() == 1 ? format_text("{}@{}", p.partition, p.offset)
                                     : format_text("{}-{}@{}", printable(p.topic), p.partition, p.offset),
                " ");
    }
    if (d.listed < d.partitions) line_.add("…", " ");
  }
  void high_watermark(const FrameDetails& d) {
    const FetchPosition& p = d.positions[0];
    if (d.behind && !d.has_records) {
      line_.add_words(format_text("no records at {}-{}@{}, below the high watermark {}", printable(p.topic), p.partition,
                                  p.offset, p.high_watermark),
                      Style::yellow);
    } else if (d.high_watermark()) {
      line_.add(format_text("high watermark {}", p.high_watermark));
    }
  }
  void topics(const FrameSummary& s) {
    for (std::size_t i = 0; i < s.topic_count(); ++i)
      line_.add(paint_(Style::cyan, printable(s.topic(i))), i == 0 ? "  " : ",");
    if (s.more_topics()) line_.add("…", ",");
    if (s.partitions() > 1) line_.add(format_text("{} partitions", s.partitions()));
  }
  void content(const FrameSummary& s) {
    constexpr std::string_view separator = " · ";
    if (s.details().info.empty() || !s.errors().empty()) topics(s);
    for (std::string_view rest = s.details().info; !rest.empty();) {
      rest.remove_prefix(separator.size());
      const std::string_view item = rest.substr(0, rest.find(separator));
      rest.remove_prefix(item.size());
      item.size() <= line_.room() ? line_.add(printable(item)) : line_.add_words(printable(item), Style::plain);
    }
    if (s.records() > 0) line_.add(format_text("{} record{}", s.records(), s.records() == 1 ? "" : "s"));
  }
  void tail(const FrameSummary& s, const Error& e) {
    if (s.details().name_inferred) line_.add(paint_(Style::dim, "(topic name inferred)"));
    for (const std::int16_t code : s.errors()) line_.add(paint_(Style::red, error_text(code)));
    if (e) {
      char path[512];
      const std::string_view where = e.node == no_node ? std::string_view{} : path_of(e.node, path);
      line_.add_words(format_text("[{}{}{}]", name_of(e.code), where.empty() ? "" : " at ", where),
                      Style::red);
    }
    line_.end();
  }

  const Painter paint_;
  const bool only_slow_;  ///< The requests, which name the client, are not listed.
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
