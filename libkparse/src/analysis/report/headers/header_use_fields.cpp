// SPDX-License-Identifier: MIT
// HeaderUse as JSON and CSV.
#include "analysis/report/headers/filler_records.h"
#include "analysis/report/headers/header_use.h"
#include "analysis/report/headers/section_fates.h"
#include "analysis/report/report.h"

namespace kparse::analysis::report {
namespace {

// JSON (Headers by client): `kparse report` and `kparse headers` both print `topicClients` and `clientHeaders`. In both
// lists, `copy` is `"produced"`, `"fetched"` or `"replicated"`.
void describe_client_of_topic(Fields& f, const TopicLabel& topic, const TopicClientRow& row) {
  f.topic(topic);
  f.text("copy", name_of(row.copy));
  f.text("clientId", row.client.id, !row.client.null);
  f.text("host", row.host);
}

void describe_first_packet(Fields& f, const Stamp& at) {
  f.capture("capture", at, at.packet != 0);
  f.count("packet", at.packet, at.packet != 0);
}

// JSON (Headers by client, topicClients): `bytes` is the size on the wire, and `recordBytes` and `headerBytes` are
// uncompressed sizes. `oldVersion` is an API version that the client used and that cannot carry headers.
void describe_topic_client(Fields& f, const TopicLabel& topic, const TopicClientRow& row) {
  describe_client_of_topic(f, topic, row);
  f.count("records", row.records);
  f.count("recordsWithHeaders", row.with_headers);
  f.bytes("bytes", row.bytes);
  f.bytes("recordBytes", row.record_bytes);
  f.bytes("headerBytes", row.header_bytes);
  f.nest("codecs", Nesting::map, [&] {
    for (std::size_t i = 0; i < row.codecs.size(); ++i)
      if (row.codecs[i] > 0) f.count(kparse::name_of(static_cast<Codec>(i)), row.codecs[i]);
  });
  f.nest("acks", Nesting::map, [&] {
    for (std::size_t i = 0; i < row.acks.size(); ++i)
      if (row.acks[i] > 0) f.count(acks_names.at(i), row.acks[i]);
  });
  f.count("oldFormatRecords", row.old_format);
  f.integer_or_null("oldVersion", row.old_version);
  describe_first_packet(f, row.first);
}

// JSON (Headers by client, clientHeaders): `records` counts the client's records that have the header, and `of` counts
// all its records, except those that redaction is known to have made unreadable. `bytes` is the size of the header's
// names and values.

/// A header without a count stands for a client that has none.
void describe_client_header(Fields& f, const TopicLabel& topic, const TopicClientRow& row,
                            const ClientHeaderRow& header, Filler filler = {}) {
  describe_client_of_topic(f, topic, row);
  f.text("name", header.name, header.count > 0);
  f.count("records", header.records());
  f.count("of", row.records - filler.least);
  f.text_or_null("kind", header.kind);
  f.text_or_null("type", header.type);
  f.count("minSize", header.min_size, header.count > header.nulls);
  f.count("maxSize", header.max_size, header.count > header.nulls);
  f.bytes("bytes", header.value_bytes + header.count * header.name.size());
  f.count("nulls", header.nulls);
  f.count("repeats", header.repeats);
  f.count("malformed", header.malformed);
  describe_first_packet(f, header.count == 0              ? row.first
                           : header.first_odd.packet != 0 ? header.first_odd
                                                          : header.first);
}

template <class Visit>
void each_topic_client(const Report& report, const Visit& visit) {
  for (const auto& [name, topic] : report.header_use.topics)
    for (const ClientUse& client : topic.clients) visit(topic.label, client);
}

void describe_required(Fields& f, const RequiredHeader& required) {
  f.text("name", required.name);
  f.flag("passed", required.lacks.empty() && required.doubt.empty());
  f.count("checked", required.checked);
  f.text_or_null("doubt", required.doubt);
  f.rows("lacking", required.lacks, [&](const RequiredHeader::Lack& lack) {
    describe_client_of_topic(f, lack.topic->label, lack.client->row);
    f.count("records", lack.records);
    f.count("of", lack.client->row.records);
  });
}

}  // namespace

std::string_view name_of(Copy copy) noexcept {
  return copy == Copy::produced ? "produced" : copy == Copy::fetched ? "fetched" : "replicated";
}

void describe_header_use(Fields& f, const Report& report) {
  f.nest("topicClients", Nesting::list, [&] {
    each_topic_client(report, [&](const TopicLabel& topic, const ClientUse& client) {
      f.object({}, [&] { describe_topic_client(f, topic, client.row); });
    });
  });
  const FillerRecords filler(report);
  f.nest("clientHeaders", Nesting::list, [&] {
    each_topic_client(report, [&](const TopicLabel& topic, const ClientUse& client) {
      for (const auto& entry : client.headers)
        f.object({}, [&] { describe_client_header(f, topic, client.row, entry.second, filler.of(client)); });
    });
  });
  f.rows("headerNotes", report.header_use.notes, [&](const HeaderNote& note) {
    TopicClientRow nobody;
    nobody.client = note.idle_client != nullptr ? note.idle_client->identity.name : ClientName{true, {}};
    const TopicClientRow& row = note.client != nullptr ? note.client->row : nobody;
    f.text("kind", note.kind);
    f.topic(note.topic != nullptr ? note.topic->label : TopicLabel());
    f.text("clientId", row.client.id, !row.client.null);
    f.text_or_null("host", row.host);
    f.texts("names", note.names);
    f.count("records", note.records);
    describe_first_packet(f, note.packet);
  });
}

void describe_header_view(Fields& f, const Report& report, const std::vector<std::string>& required) {
  const std::vector<RequiredHeader> checks = check_required(report, required);
  describe_inputs(f, report);
  describe_seen(f, report);
  describe_headers(f, report);
  describe_header_use(f, report);
  describe_copies(f, report);
  describe_fates(f, report);
  f.rows("required", checks, [&](const RequiredHeader& header) { describe_required(f, header); });
  analysis::describe(f, check_of(report, checks), report.summary);
}

// Columns (Other CSV output): `kparse headers` writes a row for each entry of
// [`clientHeaders`](json-members.md#headers-by-client). A client that sends no headers has a row with an empty `name`.
void describe_header_lines(Fields& f, const Report& report) {
  const FillerRecords filler(report);
  f.object({}, [&] { describe_client_header(f, {}, {}, {}); });
  each_topic_client(report, [&](const TopicLabel& label, const ClientUse& client) {
    // The columns are the same for any number of clusters.
    const TopicLabel topic{label.with_cluster.empty() ? label.name : label.with_cluster, label.id};
    if (client.row.with_headers == 0)
      f.object({}, [&] { describe_client_header(f, topic, client.row, {}, filler.of(client)); });
    for (const auto& entry : client.headers)
      f.object({}, [&] { describe_client_header(f, topic, client.row, entry.second, filler.of(client)); });
  });
}

}  // namespace kparse::analysis::report
