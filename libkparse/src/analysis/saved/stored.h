// SPDX-License-Identifier: MIT
// The members that a serialised Summary has, by type. Their C++ names are their names in the format.
//
// A list that lacks a member of its struct does not compile. To add a member, list it here and raise
// Summary::format_version; older summaries give it its default. Never rename or remove one, and only append to enums.
//
// A new member's default must mean "not known". Add the member to its type's merge(), and reject values that are unsafe
// to render in consistent.h. Then add a summary of the new version to tests/analysis/api, as summary-vN.json. Never
// regenerate an old summary.
#pragma once

#include <string_view>
#include <type_traits>

#include "kparse/analysis/summary.h"

namespace kparse::analysis {

#define KPARSE_STORED(Type, ...)                                   \
  template <>                                                      \
  struct Stored<Type> {                                            \
    static constexpr std::string_view member_names = #__VA_ARGS__; \
    static void apply(auto& stored_, const auto& function_) {      \
      auto& [__VA_ARGS__] = stored_;                               \
      function_(__VA_ARGS__);                                      \
    }                                                              \
  }

KPARSE_STORED(Summary, run, topic_names, traffic, network, audit, metrics, shards, timeline, observations,
              tls_estimates, inferred_names, unselected, relations, message_counts, cluster_ids);
KPARSE_STORED(MessageCounts, requests, responses, matched, no_answer_due, undecoded, resyncs, lost_bytes, cut_bytes,
              message_bytes, encrypted_bytes, record_message_bytes, incomplete_record_message_bytes);
KPARSE_STORED(ClientRelations, clients, incomplete);
KPARSE_STORED(ClientRelations::Row, servers, topics, groups, apis, fetches);
KPARSE_STORED(Shard, captures, groups, transactions, trace, delays, details, findings, header_copies);
KPARSE_STORED(HeaderCopies, routes, unproven, not_compared, limits, resends, fates);
KPARSE_STORED(HeaderCopies::ClientFates, topic, copy, client, host, records);
KPARSE_STORED(HeaderCopies::Route, client, host, from, to, records, old_format, losses);
KPARSE_STORED(HeaderCopies::Loss, name, renamed_to, records, read, written);

KPARSE_STORED(Stamp, time_ns, packet, file);
KPARSE_STORED(TableLimit, name, limit, left_out, why);
KPARSE_STORED(TopicKept, has_id, id, name);
KPARSE_STORED(TopicLabels, entries, newest_ids);
KPARSE_STORED(TopicLabels::Entry, label, same);
KPARSE_STORED(PartitionKey, topic, partition);
KPARSE_STORED(ClientName, null, id);
KPARSE_STORED(Person, client_id, client_id_null, address, server, software, software_version);

KPARSE_STORED(RunStats, inputs, tcp, streams, clocks, packets, not_tcp, undecodable, stopped, unreadable, bad_filter,
              unread, incomplete_datagrams, topic_ids, names_cut, connections, not_seen, notes, unmatched,
              unmatched_names, drops, shared, merged, memory_budget, selected, judged_requests, skipped_records,
              saw_selected_records, stop_was_expected);
KPARSE_STORED(SelectedTraffic, filter, from_ns, to_ns, packet_filter, ports);
KPARSE_STORED(FilterOptions, apis, topics, groups, clients, hosts, conversations);
KPARSE_STORED(SharedTraffic, left, kept, foreign, left_out);
KPARSE_STORED(MergeFacts, parts, caveats, missing);
KPARSE_STORED(Drops, by_kernel, by_analysis);
KPARSE_STORED(capture::FileInfo, name, format, error, damage, packets, bytes, wire_bytes, snaplen_cut, first_time,
              last_time, selected, redacted, redacted_names);
KPARSE_STORED(capture::Damage, reason, offset, compressed);
KPARSE_STORED(capture::TcpStats, packets, duplicate_packets, late_copies, retransmitted_bytes, keepalives,
              conflicting_bytes, late_bytes, lost_bytes, cut_bytes, stray_packets, evicted, silent_evicted, maybe_old,
              held_limit, held_direction_limit, order_limit, ignored_resets, conversations, filtered, early_acks,
              early_ack_ns);
KPARSE_STORED(FilteredPackets, acks, syns, fins);
KPARSE_STORED(capture::CapturePoint, file, interface);
KPARSE_STORED(capture::ClockOffset, point, series, reference, offset_ns);
KPARSE_STORED(capture::Encapsulation, kind, number);
KPARSE_STORED(StreamFacts, paths, steps_back, unordered, injected);
KPARSE_STORED(Paths, translated_connections, translations, repeated, proxies, rows_left_out, counted_once);
KPARSE_STORED(Translation, server, address, translated);
KPARSE_STORED(ProxyRoute, front, source, server);
KPARSE_STORED(ProxyCounts, connections, requests);
KPARSE_STORED(ConnectionCounts, all, kafka, with_requests, other_protocols, encrypted, client_only, server_only,
              other_one_way, lossy, lost_bytes, cut_bytes, unplaced_bytes, draft_messages, dropped_bodies);
KPARSE_STORED(NotSeen, what, count, message);
KPARSE_STORED(CaptureNote, message, warning);

KPARSE_STORED(report::Traffic, seen, apis, topics, headers, clients, groups, servers, endpoints, errors, slowest, tls,
              event_limits, schemas, topic_clients, client_headers);
KPARSE_STORED(report::Seen, conversations, kafka_conversations, one_way, roles_guessed, proxied, others, tls_opened,
              requests, responses, matched, no_answer_due, undecoded, incomplete, unknown, unknown_frames, sasl_tokens,
              lost_bytes, cut_bytes, lossy_conversations, resyncs, unread_snapshot_bytes, throttled, batches,
              batches_unread, crc_bad, records, records_produced, records_fetched, control_records, headers,
              records_snapshot, key_bytes, value_bytes, header_bytes, compressed_bytes, uncompressed_bytes,
              resyncs_at_start, batches_redacted, batches_over_limit);
KPARSE_STORED(report::ApiRow, key, requests, responses, no_answer_due, failed, request_bytes, response_bytes, versions,
              errors, own_latency, first_byte, other_latency, long_polls, queued_behind, queue_measured);
KPARSE_STORED(report::TopicFlow, records, control_records, batches, bytes, clients);
KPARSE_STORED(report::TopicRow, topic, mentions, produced, fetched, codecs, record_bytes, records_per_batch, partitions,
              null_keys, null_values, with_headers, first_timestamp, last_timestamp, carriers, framings);
KPARSE_STORED(report::PartitionSet, bits, beyond);
KPARSE_STORED(report::Calls, counts, total);
KPARSE_STORED(report::HeaderRow, count, repeats, bytes, nulls, invalid, draft, name, kind, registered, topic);
KPARSE_STORED(report::TopicClientRow, topic, copy, client, host, record_sets, records, with_headers, bytes,
              record_bytes, header_bytes, codecs, acks, old_format, old_version_records, old_version, first,
              header_matches);
KPARSE_STORED(report::ClientHeaderRow, owner, name, kind, type, count, repeats, nulls, malformed, value_bytes, min_size,
              max_size, first, first_odd);
KPARSE_STORED(report::ClientIdentity, name, software, software_version, authenticated, refused, mechanism, principal);
KPARSE_STORED(report::ClientRow, identity, connections, calls, hosts, proxied, servers);
KPARSE_STORED(report::GroupRow, group, mentions, calls, errors, members, clients, coordinators);
KPARSE_STORED(report::ServerRow, address, connections, requests, responses, request_bytes, response_bytes, versions,
              versions_changed);
KPARSE_STORED(report::EndpointRow, id, host, port, mentions);
KPARSE_STORED(report::ErrorRow, api_key, code, topic, partition, group, count, first, first_client, clients);
KPARSE_STORED(report::TlsRow, server, version, suite, sni, alpn, conversations, opened, resumed, sealed, opened_bytes,
              sealed_bytes, failed_records, found_again, early_data, key_updates, alerts, fingerprints, certificates,
              client_certificates);
KPARSE_STORED(report::SchemaRow, topic, produced, client, host, of_key, id, guid, type, name, records, undecoded);
KPARSE_STORED(report::SlowExchange, api_key, version, latency_ns, first_byte_ns, request, request_last, response, last,
              conversation, max_wait_ms, client, server);

KPARSE_STORED(timeline::Timeline, doublings, first, end, total, roles, brokers, apis, topics, heat_map, rebalances,
              leader_changes, groups, lags, unanswered, apis_by_role, internal_clients, limits);
KPARSE_STORED(timeline::Row, buckets, latency, waiting);
KPARSE_STORED(timeline::Buckets<timeline::Counts>, first, values);
KPARSE_STORED(timeline::Buckets<timeline::Sample>, first, values);
KPARSE_STORED(timeline::Counts, requests, responses, errors, request_bytes, response_bytes, produced, fetched,
              replicated, throttle_ms, timed, latency_sum, latency_max);
KPARSE_STORED(timeline::Sample, count, max);
KPARSE_STORED(timeline::GroupLag, buckets, peak, at, cluster_id);
KPARSE_STORED(timeline::PartitionLag, group, client_id, topic, partition, peak, at);
KPARSE_STORED(timeline::Unanswered, api_key, version, waited_ns, request, conversation, client_id, server);

KPARSE_STORED(TlsEstimates, rows, left_out);
KPARSE_STORED(TlsEstimates::Key, client, server, role);
KPARSE_STORED(TlsEstimate, connections, requests, uncounted, unpaired, latency);

KPARSE_STORED(incidents::Observations, signals, last, filtered, limits, max_lag_ns);
KPARSE_STORED(incidents::Signal, tracks, left_out, dropped);
KPARSE_STORED(incidents::Track, join_ns, notable, episodes);
KPARSE_STORED(incidents::Subject, server, client_id, host, name, topic, number, cluster);
KPARSE_STORED(incidents::Episode, first, last, peak_at, count, total, peak, value, note, open, clients);

KPARSE_STORED(details::Network, servers, kafka_ports, left_out, clients, clients_left_out);
KPARSE_STORED(details::NetworkRow, client, server, refused, unheard, vanished, connections, kafka);
KPARSE_STORED(details::NetworkSide, segments, again, full, full_ns, longest_full_ns, resets, idle_ends,
              shortest_idle_ns, longest_idle_ns);
KPARSE_STORED(details::DetailsSeen, leaders, throttled, sessions, stuck, topics, limits, stuck_limits);
KPARSE_STORED(details::Leadership, leader, epoch, changes, errors);
KPARSE_STORED(details::Throttled, answers, sum_ms, most_ms);
KPARSE_STORED(details::Sessions, opened, refused, lost, broken, closed, full, incremental, sessionless);
KPARSE_STORED(details::Stuck, fetch, topic);
KPARSE_STORED(StuckFetch, client_id, host, topic, partition, offset, behind, responses, first, last);

KPARSE_STORED(audit::Seen, clients, unseen);
KPARSE_STORED(audit::Client, who, hosts, negotiates, fell_back, calls);
KPARSE_STORED(audit::Identity, inter_broker, client_id, client_id_null, software, software_version, principal);
KPARSE_STORED(audit::Call, api_key, version, count, first, last, brokers_limit, start_seen);
KPARSE_STORED(audit::Unseen, tls, answers_only, requests_only, begun_before, lost_bytes, other_requests,
              clients_left_out, calls_left_out);

KPARSE_STORED(groups::GroupsSeen, groups, topics, ends, limits);
KPARSE_STORED(groups::Group, name, kind_known, kind, kinds, protocol_type, protocol, people, members, events, commits,
              progress, deliveries, coordinators, standstill_ns, generations, partition_count, cluster_id, label,
              described_empty, ends_missed);
KPARSE_STORED(groups::Member, member, instance, person, rack, topic_regex, topics, topics_known, first, last, joined,
              gone, gone_reason, gone_at, generation, heartbeats, status, assigned_known, assigned, held, tasks,
              acknowledged, acquired, inferred);
KPARSE_STORED(groups::Event, first, at, what, generation, member, by, reason, instance, error, count, call, assignment,
              added, removed, leader, protocol, plan, moved, moved_known, standstill_ns, members, synced);
KPARSE_STORED(groups::Assignment, told, cut, partitions, tasks, raw);
KPARSE_STORED(groups::Task, role, subtopology, partition);
KPARSE_STORED(groups::Moved, what, from, to);
KPARSE_STORED(groups::Commit, first, at, member, by, generation, partition, offset, metadata, transactional_id,
              answered, error);
KPARSE_STORED(groups::Progress, committed, at, commits, failed, told, told_none, told_at);
KPARSE_STORED(groups::Delivery, acquired, redelivered, most_deliveries, acknowledged, failed, unanswered);
KPARSE_STORED(groups::End, offset, at);

KPARSE_STORED(txns::TxnsSeen, producers, held, first_offsets, topics, last, limits);
KPARSE_STORED(txns::Producer, transactional_id, transactional, id, epochs, timeout_ms, own_adds, implied_adds, people,
              requests_seen, batches, records, repeated, gaps, old_epochs, committed, aborted, others, partitions,
              transactions, faults, markers, idle, idle_since, conversations, cluster_id);
KPARSE_STORED(txns::Txn, begin_known, begin_first, begin, end_known, end_first, end, outcome, by_marker, epoch, whole,
              gaps, idle_since, end_asked, told, by_broker, partitions, offsets, groups, faults);
KPARSE_STORED(txns::TxnPartition, added, batches, bytes, records, first_offset, last_offset, error, marker,
              marker_offset, refused);
KPARSE_STORED(txns::TxnOffset, group, partition, offset, answered, error);
KPARSE_STORED(txns::Fault, call, error, count, first, at);
KPARSE_STORED(txns::Marker, partition, offset, type, epoch, first);
KPARSE_STORED(txns::Held, partition, offset, since_first, since, until, most, at_end);
KPARSE_STORED(txns::Holder, producer, transaction);

KPARSE_STORED(trace::TraceSeen, actors, written, read, grouped, marks, marked, topics, delays, without_offset, failed,
              names, limits, redacted);
KPARSE_STORED(trace::Actor, who, group, several_groups);
KPARSE_STORED(trace::Written, partition, base, count, actor, broker, first, at, answered_ns, timestamp, whole, fate);
KPARSE_STORED(trace::Read, partition, from, to, actor, broker, first, at, whole, shared, acquired, fate);
KPARSE_STORED(trace::TopicShare, written, read);
KPARSE_STORED(trace::TopicShare::Side, records, with_context, valid);
KPARSE_STORED(trace::Delay, topic, actor, records, matched, ns);

KPARSE_STORED(Findings, findings, known, left_out, limits, acknowledged, unselected, undecided);
KPARSE_STORED(AcknowledgedRecords, count, seen_again, uncompared, lost, stored_twice, changed, forgotten, filtered,
              per_part);
KPARSE_STORED(Finding::Alias, rule, api, cause);
KPARSE_STORED(Mistake, kind, message, field, offset, length, decompressed, expected, excerpt, excerpt_offset, count,
              other_fields);
KPARSE_STORED(Finding::Folding, key, peak, any_client, settled);

/// It is stored in its form for reports, in which `report_message` is empty.
template <>
struct Stored<Finding> {
  static constexpr std::string_view member_names =
      "rule, message, count, places, in_conversation, conversation, client, server, client_id, proxied, api, topic, "
      "group, partition, order, error_code, cause, harmless, folding, mistakes, injected, aliases, unproven";
  static void apply(auto& finding, const auto& function) {
    auto& [rule, message, count, places, in_conversation, conversation, client, server, client_id, proxied, api, topic,
           group, partition, order, error_code, cause, harmless, folding, mistakes, injected, aliases, unproven,
           report_message] = finding;
    function(rule, message, count, places, in_conversation, conversation, client, server, client_id, proxied, api,
             topic, group, partition, order, error_code, cause, harmless, folding, mistakes, injected, aliases,
             unproven);
  }
};

/// Only a report gives a label its cluster.
template <>
struct Stored<TopicLabel> {
  static constexpr std::string_view member_names = "name, id";
  static void apply(auto& label, const auto& function) {
    auto& [name, id, cluster_id, with_cluster] = label;
    function(name, id);
  }
};

template <>
struct Stored<ClusterTopic> {
  static constexpr std::string_view member_names = "has_id, id, name, cluster";
  static void apply(auto& topic, const auto& function) { function(topic.has_id, topic.id, topic.name, topic.cluster); }
};

template <class Row>
struct Stored<Rows<Row>> {
  static constexpr std::string_view member_names = "by_key, left_out, too_long";
  static void apply(auto& rows, const auto& function) { function(rows.by_key, rows.left_out, rows.too_long); }
};

template <class T>
struct Stored<SmallSet<T>> {
  static constexpr std::string_view member_names = "limit, cut, items";
  static void apply(auto& set, const auto& function) { function(set.limit_, set.cut_, set.items_); }
};

// These classes keep caches and have invariants, so they are stored through a plain Form. restore() returns false for
// a form that form_of() cannot have made.

struct HistogramForm {
  std::int64_t min = 0, max = 0;
  std::int64_t sum_high = 0;
  std::uint64_t sum_low = 0;
  std::vector<std::int64_t> exact;
  std::map<std::uint32_t, std::uint64_t> buckets;
  std::uint64_t negative = 0;
};
KPARSE_STORED(HistogramForm, min, max, sum_high, sum_low, exact, buckets, negative);

template <>
struct Stored<Histogram> {
  using Form = HistogramForm;
  static Form form_of(const Histogram& histogram);
  static bool restore(const Form& form, Histogram& histogram);
};

struct CarrierTallyForm {
  std::map<Carrier, std::uint64_t> counts;
  std::map<std::pair<Carrier, std::uint64_t>, std::uint64_t> ids;
  std::uint64_t too_many = 0;
};
KPARSE_STORED(CarrierTallyForm, counts, ids, too_many);

template <>
struct Stored<report::CarrierTally> {
  using Form = CarrierTallyForm;
  static Form form_of(const report::CarrierTally& tally);
  static bool restore(const Form& form, report::CarrierTally& tally);
};

#undef KPARSE_STORED

/// Removes the first name from a list such as "a, b, c", and returns it.
[[gnu::noinline]] inline std::string_view take_name(std::string_view& names) noexcept {
  const std::string_view name = names.substr(0, names.find(','));
  names.remove_prefix(std::min(names.size(), name.size() + 2));
  return name;
}

/// Calls visit(name, member) for each stored member of `value`.
template <class T, class Visit>
void each_member(T& value, Visit&& visit) {
  using Members = Stored<std::remove_const_t<T>>;
  std::string_view names = Members::member_names;
  Members::apply(value, [&](auto&... member) { (visit(take_name(names), member), ...); });
}

template <class T>
concept HasMembers = requires { Stored<T>::member_names; };
template <class T>
concept HasForm = requires { typename Stored<T>::Form; };

/// For structs that have only counts and flags, and maps of them.
template <class T>
void add_up(T& to, const T& from) {
  if constexpr (std::is_same_v<T, bool>) {
    to = to || from;
  } else if constexpr (std::is_same_v<T, std::uint64_t>) {
    to += from;
  } else if constexpr (HasMembers<T>) {
    const auto add_members = [&from](auto&... mine) {
      Stored<T>::apply(from, [&](const auto&... theirs) { (add_up(mine, theirs), ...); });
    };
    Stored<T>::apply(to, add_members);
  } else {
    for (const auto& [key, value] : from) add_up(to[key], value);
  }
}

}  // namespace kparse::analysis
