// SPDX-License-Identifier: MIT
#include "analysis/report/report.h"

#include "analysis/report/limits.h"

namespace kparse::report {

Report::Report(const ReportData& d, const Cluster& cluster, const cli::Summary& s)
    : data(d),
      summary(s),
      topics(named_topics(d.topics, cluster)),
      headers(named_headers(d.headers, cluster)),
      headers_by_topic(report::headers_by_topic(d.headers, cluster)),
      errors(named_errors(d.errors, cluster)),
      brokers(named_brokers(d.servers, d.endpoints)) {
  full = limits_reached(*this, cluster);
}

std::string_view Report::capture(const Stamp& stamp) const {
  return stamp.file < summary.inputs.size() ? std::string_view(summary.inputs[stamp.file].name) : std::string_view();
}

void write_report(JsonWriter& json, const Report& report) {
  static constexpr struct {
    const char* name;
    void (*write)(JsonWriter&, const Report&);
  } sections[] = {
      {"inputs", json_inputs},   {"seen", json_seen},     {"apis", json_apis},       {"topics", json_topics},   {"clients", json_clients},
      {"brokers", json_brokers}, {"groups", json_groups}, {"headers", json_headers}, {"slowest", json_slowest}, {"errors", json_errors},
      {"tls", json_tls},         {"translations", json_translations},             {"proxies", json_proxies}, {"clocks", json_clocks},
  };
  for (const auto& section : sections) {
    json.key(section.name);
    section.write(json, report);
  }
}

void print_report(cli::Output& out, const cli::Painter& paint, const Report& report) {
  for (const auto section : {text_inputs, text_seen, text_apis, text_errors, text_topics, text_headers, text_clients,
                             text_groups, text_brokers, text_tls, text_slowest}) {
    section(out, paint, report);
  }
}

}  // namespace kparse::report
