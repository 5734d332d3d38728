// SPDX-License-Identifier: MIT
#include "analysis/audit/audit.h"
#include "analysis/common/phrases.h"

namespace kparse::analysis::audit {
namespace {

std::string call_name(const Call& call) {
  return call.api_key == key_raw_gssapi ? std::string(name_of_call(call.api_key)) : name_or_key(call.api_key);
}

void describe_requests(Fields& f, const Call& call) {
  f.integer("version", call.version);
  f.count("count", call.count);
  f.time("first", call.first.time_ns);
  f.time("last", call.last.time_ns);
}

void describe_verdict(Fields& f, const Identity& who, const Call& call, const Judged& judged, const Target& target) {
  f.text("verdict", name_of(judged.verdict), !who.inter_broker);
  f.text_or_null("since", judged.since ? line_of(*judged.since) : "");
  f.text_or_null("reason", reason_text(call, judged, target.release));
}

// JSON (Common members): `software` is the name that the client reported in ApiVersions, and `principal` is its SASL
// user.
void describe_software(Fields& f, const Identity& who) {
  f.text_or_null("software", who.software);
  f.text_or_null("softwareVersion", who.software_version);
}

void describe_client(Fields& f, const JudgedClient& j, const Target& target) {
  const Identity& who = j.client->who;
  f.text("clientId", who.client_id, !who.client_id_null);
  f.texts("addresses", j.client->hosts);
  describe_software(f, who);
  f.text_or_null("library", j.library.library != nullptr ? j.library.library->name : "");
  f.flag("libraryGuessed", j.library.guessed);
  f.text_or_null("principal", who.principal);
  f.flag("interBroker", who.inter_broker);
  f.flag("negotiates", j.client->negotiates);
  f.rows("calls", j.calls, [&](const auto& entry) {
    const Call& call = *entry.first;
    f.text("api", call_name(call));
    f.integer("apiKey", call.api_key);
    describe_requests(f, call);
    describe_verdict(f, who, call, entry.second, target);
  });
  f.text("verdict", name_of(j.verdict), !who.inter_broker);
  f.nest("releases", Nesting::map, [&] {
    for (std::size_t i = 0; i < j.releases.size(); ++i) f.text(line_of(judged_releases()[i]), name_of(j.releases[i]));
  });
  f.text_or_null("fix", j.fix);
}

void describe_line(Fields& f, const Client& client, const Call& call, const Judged& judged, const Target& target,
                   std::string_view fix) {
  std::string hosts;
  for (const std::string& host : client.hosts) (hosts += hosts.empty() ? "" : " ") += host;
  f.object({}, [&] {
    f.text("clientId", client.who.client_id, !client.who.client_id_null);
    f.text("addresses", hosts);
    describe_software(f, client.who);
    f.text_or_null("principal", client.who.principal);
    f.flag("interBroker", client.who.inter_broker);
    f.text("api", call_name(call));
    describe_requests(f, call);
    f.text("target", target.name);
    describe_verdict(f, client.who, call, judged, target);
    f.text("fix", fix, judged.verdict != Verdict::ok);
  });
}

}  // namespace

// JSON (audit): A client's `verdict` is `"ok"`, `"refused"` or `"unknown"`. Brokers (`interBroker`) are not
// judged: their verdicts are null, and their `releases` is empty. `target` is the release as you named it. `blind`
// lists [what was not seen](#not-seen), and its `what` can also be `"noKafka"` (no Kafka traffic), `"selection"` (a
// filter matched nothing) or `"unselectedRequests"`. The last counts clients whose requests outside the filters get a
// worse verdict than their selected requests. These clients are listed with all their requests. Other values describe
// the audit's own limits: `"span"`, `"begunBefore"`, `"software"`, `"brokersLimit"`, `"ignoresVersions"`,
// `"negotiated"`,
// `"joinGroup"`, `"cut"`, `"clients"` and `"calls"`.
void describe(Fields& f, const Audit& audit) {
  f.text("target", audit.target.name);
  f.rows("clients", audit.clients, [&](const JudgedClient& j) { describe_client(f, j, audit.target); });
  f.rows("blind", audit.blind, [&](const Blind& blind) {
    f.text("what", blind.what);
    f.count("count", blind.count);
    f.text("message", blind.message);
  });
}

// Columns (Other CSV output): `kparse audit` writes a row for each client, API and version.
void describe_lines(Fields& f, const Audit& audit) {
  describe_line(f, {}, {}, {}, audit.target, {});
  for (const JudgedClient& j : audit.clients)
    for (const auto& [call, judged] : j.calls) describe_line(f, *j.client, *call, judged, audit.target, j.fix);
}

}  // namespace kparse::analysis::audit
