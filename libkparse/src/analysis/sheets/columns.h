// SPDX-License-Identifier: MIT
// The columns of the tables of report, groups and txns. To add a column to --table, list it here.
#pragma once

#include "analysis/sheets/sheet.h"

namespace kparse::analysis::sheets {

// Columns (CSV tables chosen with --table): Every row begins with `capture`, which is empty if several files were read
// as one, and [`coverage`](json-members.md#coverage). If the coverage is anything but `"full"`, `"partial"` or
// `"selected"`, too little was seen for a count of 0 to be trusted, so that cell is left empty. With `--separate`, such
// a capture, or one with partial coverage, always has at least one row, even if only these two cells are filled in. A
// list is joined by commas, and invalid UTF-8 becomes U+FFFD.

/// Every table begins with these.
inline constexpr SheetColumn capture_columns[] = {{"capture"}, {"coverage"}};

// Columns (report --table summary): There is one row for each report.
// - `verdict` is the `.result` of the [verdict](json-members.md#verdict-object).
// - `incidents`, `errorFindings`, `warningFindings` and `files` count incidents, lint findings and input files.
// - `causes` has the `cause` of each incident.
// - `captureStart`, `captureEnd` and `captureDurationMs` give the period of the input files.
// - The `produceLatency…Ms` columns have the `.latencyMs` of Produce in `.apis`.
// - `errorResponses` counts responses with an error code.
// - `consumedRecords` counts the records that applications fetched, and `replicatedRecords` those that followers
//   fetched. `fetchedRecords` includes both, and control records.
inline constexpr SheetColumn summary_columns[] = {{"verdict"},
                                                  {"incidents"},
                                                  {"causes"},
                                                  {"errorFindings"},
                                                  {"warningFindings"},
                                                  {"captureStart", "start"},
                                                  {"captureEnd", "end"},
                                                  {"captureDurationMs", "durationMs"},
                                                  {"files"},
                                                  {"packets"},
                                                  {"kafkaConnections"},
                                                  {"requests"},
                                                  {"responses"},
                                                  {"unansweredRequests"},
                                                  {"errorResponses"},
                                                  {"throttledResponses"},
                                                  {"producedRecords"},
                                                  {"fetchedRecords"},
                                                  {"consumedRecords"},
                                                  {"replicatedRecords"},
                                                  {"controlRecords"},
                                                  {"produceLatencyP50Ms", "latencyMs.p50"},
                                                  {"produceLatencyP90Ms", "latencyMs.p90"},
                                                  {"produceLatencyP99Ms", "latencyMs.p99"},
                                                  {"produceLatencyMaxMs", "latencyMs.max"},
                                                  {"produceLatencyMeanMs", "latencyMs.mean"},
                                                  {"lostBytes"},
                                                  {"doubt"},
                                                  {"notSeen"},
                                                  {"notJudged"},
                                                  {"selection", "judged.selection"},
                                                  {"judgedStart", "judged.start"},
                                                  {"judgedEnd", "judged.end"},
                                                  {"judgedRequests", "judged.requests"},
                                                  {"incidentsLeftOut", "judged.leftOut"}};

inline constexpr SheetColumn incident_columns[] = {{"cause"},
                                                   {"start"},
                                                   {"end"},
                                                   {"durationMs"},
                                                   {"brokerId", "subject.broker"},
                                                   {"address", "subject.address"},
                                                   {"clientId", "subject.clientId"},
                                                   {"group", "subject.group"},
                                                   {"transactionalId", "subject.transactionalId"},
                                                   {"topic", "subject.topic"},
                                                   {"partition", "subject.partition"},
                                                   {"summary"},
                                                   {"affected"},
                                                   {"affectedCut"},
                                                   {"clusterId"},
                                                   {"evidenceCapture", "evidence.capture"},
                                                   {"evidencePacket", "evidence.packet"},
                                                   {"nameInferred"}};

// Columns (report --table topics): `fetchedRecords` includes the records that followers fetch. For the records that
// applications read, use `consumedRecords`. The `copies…` columns count a record each time that it is produced or
// fetched.
inline constexpr SheetColumn topic_columns[] = {{"topic"},
                                                {"topicId"},
                                                {"partitions"},
                                                {"producedRecords", "produced.records"},
                                                {"producedBytes", "produced.bytes"},
                                                {"producedBatches", "produced.batches"},
                                                {"fetchedRecords", "fetched.records"},
                                                {"fetchedBytes", "fetched.bytes"},
                                                {"fetchedBatches", "fetched.batches"},
                                                {"consumedRecords", "recordsConsumed"},
                                                {"replicatedRecords", "recordsReplicated"},
                                                {"produceLatencyP50Ms", "produceLatencyMs.p50"},
                                                {"produceLatencyP90Ms", "produceLatencyMs.p90"},
                                                {"produceLatencyP99Ms", "produceLatencyMs.p99"},
                                                {"produceLatencyMaxMs", "produceLatencyMs.max"},
                                                {"produceLatencyMeanMs", "produceLatencyMs.mean"},
                                                {"recordMeanBytes", "recordBytes.mean"},
                                                {"recordMaxBytes", "recordBytes.max"},
                                                {"batchMeanRecords", "recordsPerBatch.mean"},
                                                {"copiesWithNullKey", "nullKeys"},
                                                {"copiesWithNullValue", "nullValues"},
                                                {"copiesWithHeaders", "recordsWithHeaders"},
                                                {"producers", "producers.clientId"},
                                                {"readers", "consumers.clientId"},
                                                {"nameInferred"}};

// Columns (report --table brokers): There is one row for each broker address with Kafka traffic.
inline constexpr SheetColumn broker_columns[] = {{"brokerId"},
                                                 {"address"},
                                                 {"advertisedHost", "host"},
                                                 {"advertisedPort", "port"},
                                                 {"controller"},
                                                 {"connections"},
                                                 {"requests"},
                                                 {"responses"},
                                                 {"requestBytes"},
                                                 {"responseBytes"},
                                                 {"latencyP50Ms", "latencyMs.p50"},
                                                 {"latencyP90Ms", "latencyMs.p90"},
                                                 {"latencyP99Ms", "latencyMs.p99"},
                                                 {"latencyMaxMs", "latencyMs.max"},
                                                 {"latencyMeanMs", "latencyMs.mean"},
                                                 {"rack"},
                                                 {"clusterId"}};

// Columns (report --table clients): There is one row for each client id, or several if its connections differ in their
// software or user. `software` and `user` are known only from connections whose start was captured.
// - `user` is the SASL user, and `authenticated` is false without SASL or if the broker rejected it.
// - `apiVersions` has each API that it used, with the versions, as in `Produce v9/v13`.
// - `producedTopics`, `fetchedTopics` and `groups` are those of its client id on its hosts.
// - `betweenBrokers` marks the clients that brokers and controllers run. It is empty with `--brief`.
inline constexpr SheetColumn client_columns[] = {
    {"clientId"},      {"software"},     {"softwareVersion"}, {"user"},        {"mechanism"},   {"authenticated"},
    {"hosts"},         {"proxiedHosts"}, {"connections"},     {"requests"},    {"apiVersions"}, {"producedTopics"},
    {"fetchedTopics"}, {"groups"},       {"betweenBrokers"},  {"nameInferred"}};

// Columns (report --table apis): A row adds up all traffic of an API. The text report shows the requests of
// applications apart from those between brokers, so its latencies can differ. The `latency…` columns include long
// polls: empty responses that came when the request's maximum wait was over. The `ownLatency…` columns and the text
// report leave them out.
inline constexpr SheetColumn api_columns[] = {{"api"},
                                              {"apiKey"},
                                              {"requests"},
                                              {"responses"},
                                              {"unansweredRequests", "unanswered"},
                                              {"errorResponses", "failed"},
                                              {"longPolls"},
                                              {"requestBytes"},
                                              {"responseBytes"},
                                              {"latencyP50Ms", "latencyMs.p50"},
                                              {"latencyP90Ms", "latencyMs.p90"},
                                              {"latencyP99Ms", "latencyMs.p99"},
                                              {"latencyMaxMs", "latencyMs.max"},
                                              {"latencyMeanMs", "latencyMs.mean"},
                                              {"ownLatencyP50Ms", "ownLatencyMs.p50"},
                                              {"ownLatencyP90Ms", "ownLatencyMs.p90"},
                                              {"ownLatencyP99Ms", "ownLatencyMs.p99"},
                                              {"ownLatencyMaxMs", "ownLatencyMs.max"},
                                              {"ownLatencyMeanMs", "ownLatencyMs.mean"}};

inline constexpr SheetColumn error_columns[] = {
    {"error", "name"}, {"code"},        {"count"},       {"api"},   {"apiKey"},
    {"topic"},         {"topicId"},     {"partition"},   {"group"}, {"firstClientId", "clientId"},
    {"firstCapture"},  {"firstPacket"}, {"nameInferred"}};

// Columns (report --table timeline): There is one row for each time step.
inline constexpr SheetColumn timeline_columns[] = {{"time"},
                                                   {"stepMs"},
                                                   {"requests", "values.requests", true},
                                                   {"responses", "values.responses", true},
                                                   {"errorResponses", "values.errors", true},
                                                   {"requestBytes", "values.requestBytes", true},
                                                   {"responseBytes", "values.responseBytes", true},
                                                   {"producedRecords", "values.recordsProduced", true},
                                                   {"fetchedRecords", "values.recordsFetched", true},
                                                   {"replicatedRecords", "values.recordsReplicated", true},
                                                   {"throttleMs", "values.throttleTime", true},
                                                   {"rebalances", "values.rebalances", true},
                                                   {"leaderChanges", "values.leaderChanges", true},
                                                   {"latencyMeanMs", "values.meanLatency"},
                                                   {"latencyMaxMs", "values.maxLatency"}};

inline constexpr SheetColumn group_columns[] = {{"group"},
                                                {"type"},
                                                {"members", "currentMembers"},
                                                {"lagOffsets", "lag"},
                                                {"lagPartial", "partial"},
                                                {"partitions"},
                                                {"partitionsMeasured"},
                                                {"errors"},
                                                {"rebalances", "generations"},
                                                {"pausedMs", "standstillMs"},
                                                {"protocolType"},
                                                {"protocol"},
                                                {"coordinators"},
                                                {"clusterId"}};

inline constexpr SheetColumn offset_columns[] = {{"group"},
                                                 {"topic"},
                                                 {"topicId"},
                                                 {"partition"},
                                                 {"committedOffset", "committed"},
                                                 {"endOffset", "end"},
                                                 {"lagOffsets", "lag"},
                                                 {"commits"},
                                                 {"failedCommits", "failed"},
                                                 {"committedAt"},
                                                 {"endAt"},
                                                 {"clusterId"},
                                                 {"nameInferred"}};

inline constexpr SheetColumn producer_columns[] = {{"transactionalId"},
                                                   {"producerId"},
                                                   {"clientIds", "clients.clientId"},
                                                   {"transactional"},
                                                   {"requestsSeen"},
                                                   {"batches"},
                                                   {"records"},
                                                   {"committedTransactions", "committed"},
                                                   {"abortedTransactions", "aborted"},
                                                   {"repeatedBatches", "sequences.repeated"},
                                                   {"sequenceGaps", "sequences.gaps"},
                                                   {"oldEpochBatches", "sequences.oldEpoch"},
                                                   {"timeoutMs"},
                                                   {"topics", "partitions.topic"},
                                                   {"topicIds", "partitions.topicId"},
                                                   {"errorNames", "errors.error"},
                                                   {"clusterId"},
                                                   {"nameInferred"}};

inline constexpr SheetColumn transaction_columns[] = {{"transactionalId"},
                                                      {"producerId"},
                                                      {"epoch"},
                                                      {"outcome"},
                                                      {"start", "begin"},
                                                      {"end"},
                                                      {"durationMs"},
                                                      {"openMs"},
                                                      {"complete"},
                                                      {"records"},
                                                      {"topics", "partitions.topic"},
                                                      {"topicIds", "partitions.topicId"},
                                                      {"groups"},
                                                      {"errorNames", "errors.error"},
                                                      {"startCapture", "beginCapture"},
                                                      {"startPacket", "beginPacket"},
                                                      {"endCapture"},
                                                      {"endPacket"},
                                                      {"clusterId"},
                                                      {"nameInferred"}};

}  // namespace kparse::analysis::sheets
