// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_row.h"
#include "analysis/frames/frame_rows.h"
#include "analysis/render/csv_renderer.h"

namespace kparse::analysis {
namespace {

FrameRow row_of(std::string_view kind, const ConversationInfo& c, const Frame& f) {
  FrameRow row{kind, c, f.from, f.first, f.last, f.completed, f.offset, f.size};
  row.offset_exact = f.offset_exact;
  return row;
}

/// Writes CSV, or gives typed rows to ListingSetup::rows.
class FrameCsv final : public FrameRows {
 public:
  FrameCsv(const ListingSetup& options, Output& out)
      : typed_(options.rows != nullptr),
        show_secrets_(options.show_secrets),
        csv_(out),
        fields_(typed_ ? *options.rows : csv_, options.captures) {
    if (!typed_) write({});
  }

  void request(const ConversationInfo& c, const Request& r, const FrameSummary& s, const Error& e) override {
    FrameRow row = row_of("request", c, r.frame);
    set_api(row, r.api, r.api_key, r.version);
    row.client_id = r.client_id;
    row.has_client_id = !r.client_id_null;
    row.header_version = r.header_version;
    write_message(row, r.correlation_id, s, e);
  }
  void response(const ConversationInfo& c, const Response& r, const FrameSummary& s, const Error& e) override {
    FrameRow row = row_of("response", c, r.frame);
    if (r.matched) {
      set_api(row, r.api, r.api_key, r.request_version);
      row.request_packet = r.request_first.packet;
      row.request_file = r.request_first.file;
      if (r.timed()) row.latency_ns = r.latency_ns;
      row.header_version = r.header_version;
    } else {
      row.guess = r.guess;
    }
    write_message(row, r.correlation_id, s, e);
  }
  void sasl(const ConversationInfo& c, const SaslToken& t) override {
    FrameRow row = row_of("sasl", c, t.frame);
    row.error = t.frame.error;
    row.mechanism = t.mechanism;
    if (show_secrets_) row.token = t.frame.data;
    write(row);
  }
  void gap(const ConversationInfo& c, const Gap& g) override {
    FrameRow row{"gap", c, g.from, g.at, g.at, g.at, g.offset, g.bytes};
    row.cut = g.cut;
    write(row);
  }
  void other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    FrameRow row{"other", c, from, at, at, at};
    row.api = what;
    write(row);
  }
  void end(const ConnectionEnd& ended) override {
    FrameRow row{"end", ended.connection, ended.from, ended.at, ended.at, ended.at};
    row.client_id = ended.client_id;
    row.has_client_id = !ended.client_id.empty();
    row.end = &ended;
    write(row);
  }

 private:
  static void set_api(FrameRow& row, const Api* api, std::int16_t key, std::int16_t version) {
    row.api_key = key;
    row.version = version;
    if (api) row.api = api->name;
  }
  void write_message(FrameRow& row, std::int32_t correlation_id, const FrameSummary& s, const Error& e) {
    row.correlation_id = correlation_id;
    row.content = &s;
    row.error = e;
    write(row);
  }
  void write(const FrameRow& row) {
    fields_.object({}, [&] { typed_ ? describe_typed(fields_, row) : describe(fields_, row); });
  }

  const bool typed_, show_secrets_;
  CsvRenderer csv_;
  Fields fields_;
};

}  // namespace

std::unique_ptr<FrameRows> make_frame_csv(const ListingSetup& options, Output& out) {
  return std::make_unique<FrameCsv>(options, out);
}

}  // namespace kparse::analysis
