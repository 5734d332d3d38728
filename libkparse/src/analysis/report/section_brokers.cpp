// SPDX-License-Identifier: MIT
#include "analysis/report/report.h"

namespace kparse::analysis::report {

// JSON (report, brokers): `host` and `port` are the advertised address.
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
    f.flag("controller", r.nodes.at(s.address).controller);
  });
}

}  // namespace kparse::analysis::report
