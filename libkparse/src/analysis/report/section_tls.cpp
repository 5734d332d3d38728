// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::report {
namespace {

std::string suite_of(const TlsRow& row) { return row.version == 0 ? std::string() : tls_suite_text(row.suite); }

}  // namespace

void describe_tls(Fields& f, const Report& r) {
  f.rows("tls", r.data.tls.by_key, [&](const auto& entry) {
    const TlsRow& t = entry.second;
    f.text("server", t.server);
    f.text_or_null("version", tls_version_text(t.version));
    f.text_or_null("cipher", suite_of(t));
    f.text_or_null("alpn", t.alpn);
    f.text_or_null("sni", t.sni);
    f.count("conversations", t.conversations);
    f.count("opened", t.opened);
    f.count("resumed", t.resumed);
    f.counts("sealed", t.sealed, [](TlsSealed why) { return kparse::name_of(why); });
    f.bytes("openedBytes", t.opened_bytes);
    f.bytes("sealedBytes", t.sealed_bytes);
    f.count("failedRecords", t.failed_records);
    f.count("foundAgain", t.found_again);
    f.bytes("earlyDataBytes", t.early_data);
    f.count("keyUpdates", t.key_updates);
    f.counts("alerts", t.alerts, std::identity());
    f.texts("ja3", t.fingerprints.items());
    f.texts("certificates", t.certificates.items());
    f.texts("clientCertificates", t.client_certificates.items());
  });
}

void text_tls(Page& page, const Report& r) {
  std::vector<const TlsRow*> rows = rows_of(r.data.tls);
  if (rows.empty()) return;
  sort_rows(rows, [](const TlsRow* a, const TlsRow* b) { return a->conversations > b->conversations; });
  Table table({{"TLS"},
                    {"conns", Align::right},
                    {"decrypted", Align::right},
                    {"bytes decrypted", Align::right},
                    related_column("not decrypted"),
                    {"version and cipher suite"},
                    {"SNI"}});
  std::vector<std::vector<std::string>> of_row;
  const std::size_t most = r.rows_shown(12);
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const TlsRow& t = *rows[i];
    const std::string agreed =
        t.version == 0 ? std::string(none) : format_text("{}  {}", tls_version_text(t.version), suite_of(t));
    table.row({shown(t.server), human_count(t.conversations), brief_count(t.opened),
               t.opened_bytes == 0 ? std::string(none) : human_bytes(t.opened_bytes),
               t.sealed_bytes == 0 ? std::string(none) : human_bytes(t.sealed_bytes), agreed,
               t.sni.empty() ? std::string(none) : shown(t.sni)});
    std::vector<std::string>& remarks = of_row.emplace_back();
    if (t.resumed > 0) remarks.push_back(format_text("{} resumed", human_count(t.resumed)));
    if (t.key_updates > 0) remarks.push_back(plural(t.key_updates, "key update"));
    if (t.found_again > 0)
      remarks.push_back(format_text("resynchronized {} after lost bytes",
                                    t.found_again == 1 ? "once" : human_count(t.found_again) + " times"));
    if (t.failed_records > 0)
      remarks.push_back(format_text("{} failed authentication", plural(t.failed_records, "TLS record")));
    if (t.early_data > 0) remarks.push_back(format_text("{} of 0-RTT data skipped", human_bytes(t.early_data)));
    for (const auto& [alert, n] : t.alerts)
      remarks.push_back(format_text("alert {}{}", shown(alert), n == 1 ? "" : format_text(" ×{}", human_count(n))));
  }
  page.blank();
  page.table(table, 0);
  for (std::size_t i = 0; i < of_row.size(); ++i)
    if (!of_row[i].empty()) page.items(2, shown(rows[i]->server) + "  ", of_row[i]);
  and_more(page, most, rows.size(), "TLS configurations", r.data.tls.left_out > 0);
}

}  // namespace kparse::analysis::report
