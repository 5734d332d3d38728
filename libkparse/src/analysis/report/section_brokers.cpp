// SPDX-License-Identifier: MIT
#include <fmt/format.h>

#include "render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::report {

void describe_brokers(Fields& f, const Report& r) {
  const ServerRow nobody;
  f.rows("brokers", r.brokers, [&](const NamedBroker& b) {
    const ServerRow& s = b.server ? *b.server : nobody;
    f.integer("brokerId", b.id.value_or(0), b.id.has_value());
    f.text_or_null("host", b.host);
    f.integer_or_null("port", b.port);
    f.text_or_null("address", s.address);
    f.count("connections", s.connections);
    f.count("requests", s.requests);
    f.count("responses", s.responses);
    f.bytes("requestBytes", s.request_bytes);
    f.bytes("responseBytes", s.response_bytes);
    f.flag("controller", r.controllers.contains(s.address));
  });
}

void text_brokers(Page& page, const Report& r) {
  // The table of latencies has the brokers of a cluster, unless they advertise other addresses.
  const auto is_plain = [](const NamedBroker& b) { return !b.id || (b.server && b.server->address == fmt::format("{}:{}", b.host, b.port)); };
  if (r.brokers.empty() || (!r.shows_brokers_traffic() && std::ranges::all_of(r.brokers, is_plain))) return;
  Table table({{"Broker"}, {"id", Align::right}, {"conns", Align::right}, {"requests", Align::right},
                    {"bytes in", Align::right}, related_column("bytes out"), {"advertised as"}});
  const std::size_t most = r.rows_shown(12);
  std::size_t n = 0;
  for (const NamedBroker& b : r.brokers) {
    if (n++ == most) break;
    const std::string advertised = b.id ? fmt::format("{}:{}", shown(b.host), b.port) : std::string(none);
    const std::string id = b.id ? std::to_string(*b.id) : std::string(none);
    if (!b.server) {
      const auto has_tls = [&b](const auto& entry) { return is_address_of(b, entry.second.server); };
      table.row({std::ranges::any_of(r.data.tls.by_key, has_tls) ? "(only TLS seen)" : "(no messages seen)", id, std::string(none), std::string(none), std::string(none), std::string(none), advertised});
    } else {
      table.row({shown(b.server->address) + (r.controllers.contains(b.server->address) ? " (controller)" : ""), id, human_count(b.server->connections), human_count(b.server->requests),
                 human_bytes(b.server->request_bytes), human_bytes(b.server->response_bytes), advertised});
    }
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, r.brokers.size(), "brokers", r.data.servers.left_out > 0);
}

}  // namespace kparse::analysis::report
