// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_row.h"
#include "analysis/frames/frame_rows.h"
#include "render/csv_renderer.h"

namespace kparse::analysis {
namespace {

FrameRow row_of(std::string_view kind, const ConversationInfo& c, const Frame& f) {
  return {kind, c, f.from, f.first, f.last, f.completed, f.offset, f.size};
}

class FrameCsv final : public FrameRows {
 public:
  FrameCsv(const ListingSetup& options, Output& out) : csv_(out), fields_(csv_, options.captures) { write({}); }

  void request(const ConversationInfo& c, const Request& r, const FrameSummary& s, const Error& e) override {
    FrameRow row = row_of("request", c, r.frame);
    set_api(row, r.api, r.api_key, r.version);
    row.client_id = r.client_id;
    write_message(row, r.correlation_id, s, e);
  }
  void response(const ConversationInfo& c, const Response& r, const FrameSummary& s, const Error& e) override {
    FrameRow row = row_of("response", c, r.frame);
    if (r.matched) {
      set_api(row, r.api, r.api_key, r.request_version);
      row.request_packet = r.request_first.packet;
      row.latency_ns = r.latency_ns;
    }
    write_message(row, r.correlation_id, s, e);
  }
  void sasl(const ConversationInfo& c, const SaslToken& t) override {
    FrameRow row = row_of("sasl", c, t.frame);
    row.error = t.frame.error;
    write(row);
  }
  void gap(const ConversationInfo& c, const Gap& g) override {
    write({"gap", c, g.from, g.at, g.at, g.at, g.offset, g.bytes});
  }
  void other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    FrameRow row{"other", c, from, at, at, at};
    row.api = what;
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
    fields_.object({}, [&] { describe(fields_, row); });
  }

  CsvRenderer csv_;
  Fields fields_;
};

}  // namespace

std::unique_ptr<FrameRows> make_frame_csv(const ListingSetup& options, Output& out) {
  return std::make_unique<FrameCsv>(options, out);
}

}  // namespace kparse::analysis
