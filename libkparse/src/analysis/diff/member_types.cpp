// SPDX-License-Identifier: MIT
#include "analysis/diff/member_types.h"

#include <map>
#include <string_view>
#include <utility>

#include "analysis/render/text.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

/// "@NAME" begins a kind of object, and "TYPE:" is followed by its members of that type. Every object may also have the
/// members of "any". A type is a kind of object, "[TYPE" for a list, "{TYPE" for a map, or one of these: number, text
/// and flag, which may be null; count and name, which may not, because that would be read as 0 or "". "{ms" is a
/// map of numbers that may be null itself.
constexpr std::string_view report_members = R"(
@report       number: schemaVersion  text: kparse notJudged  seen: seen  timeline: timeline  guarantees: guarantees
              verdict: verdict  details: details  merged: merged  network: network  [report: shards  [name: captures inferredNames  [limit: limits
              {[metric: metrics  [input: inputs  [incident: incidents events  [operation: operations
              [application: applications  [reader: readers  [api: apis  [topic: topics  [schema: schemas
              [client: clients consumerRacks internalClients  [broker: brokers brokerLatency  [node: nodes
              [group: groups  [header: headers  [exchange: slowest waiting  [error: errors  [tls: tls tlsEstimates
              [path: translations proxies clocks  [tcp: clientHosts  [traffic: traffic topicTraffic  [peak: peakLag
              [finding: findings  [headerUse: topicClients clientHeaders headerNotes
@any          text: topic topicId clientId clusterId group host address server client capture time api name kind type
              topicLabel
              number: partition packet conversation apiKey count connections  flag: nameInferred
@distribution number: p50 p90 p99 max mean
@seen         count: packets duplicatePackets conversations kafkaConversations tlsConversations tlsOpened requests
              responses matched unanswered orphanResponses undecoded incomplete unknown saslTokens lostBytes cutBytes
              resyncs oneWay roleGuessed throttled batches batchesUnread batchesRedacted records recordsProduced
              recordsFetched controlRecords headers crcBad keyBytes valueBytes headerBytes compressedBytes
              uncompressedBytes unreadSnapshotBytes retransmittedBytes conflictingBytes strayPackets ignoredResets
              translatedConnections proxyConnections proxyRequests outOfOrder packetsNotTcp packetsUndecodable
              {count: otherConversations  [name: notes unmatched  flag: stopped  [notSeen: notSeen  [limit: limits
@verdict      text: result coverage doubt selection start end  number: requests records leftOut
@notSeen      text: what message
@limit        text: table of  number: limit leftOut
@merged       number: parts  [name: caveats
@metric       text: key  distribution: values
@input        text: file format firstTime lastTime damaged error  count: packets bytes wireBytes snaplenCut
@incident     name: cause  text: start end confidence summary next doubt causedBy  [text: findings affected symptoms
              flag: affectedCut  culprit: culprit subject  [evidence: evidence  [reason: commonReasons
@culprit      number: broker  text: transactionalId
@evidence     text: sentence
@reason       text: reason check
@operation    name: kind  text: start end summary
@application  flag: incomplete owedPartial delayPartial  {number: failed  {work: work  text: waitsFor waitDetail
              failureDetail  [text: clientIds hosts  number: delayMs owed
@work         number: attempts completed failed unknown  flag: partial
@reader       number: partitions partitionsMeasured sentAgain broker lag behindMs  text: trend  flag: partial
              behindAtLeast
@api          count: requests responses failed requestBytes responseBytes longPolls  number: unanswered queuedMeanMs
              {count: versions errors  distribution: latencyMs ownLatencyMs firstByteMs  {ms: queuedBehind
@topic        {count: headers codecs framings  flow: produced fetched  distribution: recordBytes recordsPerBatch
              number: partitions nullKeys nullValues recordsWithHeaders firstTimestamp lastTimestamp
              [carrier: looksLike  [client: producers consumers
@flow         count: records controlRecords bytes batches
@carrier      text: where  number: records of  [number: schemaIds
@schema       number: id records undecoded  text: part via guid
@client       count: requests  {{count: apis  text: software softwareVersion principal mechanism rack
              [text: addresses proxied servers  flag: authenticated
@broker       number: requests responses requestBytes responseBytes brokerId broker port  flag: controller
              distribution: latencyMs
@node         number: brokerId  text: rack  [text: advertised  [listener: listeners
@listener     [text: serves  flag: inferred
@group        count: requests errors  {count: apis  [client: clients  [text: members coordinators  flag: membersCut
@header       count: records  number: bytes produced fetched replicated nulls invalid  [text: topics  text: registered
@exchange     number: version latencyMs firstByteMs waitedMs lastPacket responsePacket  text: responseCapture
@error        count: count  number: code firstPacket  text: firstCapture
@tls          count: sealedBytes  number: conversations opened resumed openedBytes failedRecords foundAgain
              earlyDataBytes keyUpdates requests  text: version cipher sni alpn role  {count: sealed alerts
              [text: ja3 certificates clientCertificates  distribution: latencyMs
@path         text: side translated front source referenceCapture  number: requests interface referenceInterface
              offsetNs
@tcp          text: broker  number: vanished refused noAnswer  {number: fromClients fromBroker
@traffic      text: role  number: requests responses requestBytes responseBytes recordsProduced recordsFetched
              recordsConsumed recordsReplicated  [api: apis  distribution: produceLatencyMs
@peak         number: peak  [peak: partitions
@finding      text: rule severity message field proxied translatedClient translatedServer  number: offset  flag: early
              injected  [any: packets  [mistake: mistakes
@mistake      text: message field expected excerpt  number: offset length excerptOffset  flag: decompressed
              [text: otherFields
@headerUse    text: copy  number: records of bytes recordBytes headerBytes recordsWithHeaders oldFormatRecords
              oldVersion minSize maxSize nulls repeats malformed  {count: codecs acks  [text: names
@timeline     text: start  number: stepMs  [series: series
@series       text: unit  labels: labels  [number: values
@labels       text: role  number: broker upToMs
@guarantees   number: acknowledged seenAgain uncompared lost storedTwice changed forgotten  flag: filtered perPart
@details      [detail: groups delays leaders throttled fetchSessions stuck  {number: transactions  network: network
              [limit: limits
@detail       distribution: delayMs  number: records lost full incremental sessionless opened refused broken closed
              members currentMembers lag generations joins leaves fenced standstillMs errors leader epoch changes
              offset behind answers ms sumMs maxMs
@network      number: retransmittedBytes strayPackets lateBytes keepalives  [tcp: brokers
)";

/// Reports are less than half as deep.
constexpr int deepest_member = 32;

std::string_view found_type(const JsonValue& value) {
  if (value.IsNumber()) return value.GetDouble() < 0 ? "a negative number" : "a number";
  if (value.IsString()) return "text";
  if (value.IsBool()) return value.IsTrue() ? "true" : "false";
  if (value.IsArray()) return "a list";
  return value.IsObject() ? "an object" : "null";
}

/// Whether the value has the type, and how people call that type.
std::pair<bool, std::string_view> has_type(const JsonValue& value, std::string_view type) {
  if (type == "count") return {value.IsNumber() && value.GetDouble() >= 0, "a count"};
  if (type == "name") return {value.IsString(), "text"};
  if (type == "number" || type == "ms") return {value.IsNumber() || value.IsNull(), "a number"};
  if (type == "text") return {value.IsString() || value.IsNull(), "text"};
  if (type == "flag") return {value.IsBool() || value.IsNull(), "true or false"};
  if (type.starts_with('[')) return {value.IsArray(), "a list"};
  const bool optional =
      type == "distribution" || type == "timeline" || type == "culprit" || type == "guarantees" || type == "{ms";
  return {value.IsObject() || (optional && value.IsNull()), "an object"};
}

class MemberTypes {
 public:
  MemberTypes() {
    std::string_view object;
    std::string_view type;
    for (std::size_t at = report_members.find('@'); at != std::string_view::npos;) {
      const std::size_t end = report_members.find_first_of(" \n", at);
      const std::string_view word = report_members.substr(at, end - at);
      at = report_members.find_first_not_of(" \n", end);
      if (word.starts_with('@')) {
        object = word.substr(1);
      } else if (word.ends_with(':')) {
        type = word.substr(0, word.size() - 1);
      } else {
        types_[{object, word}] = type;
      }
    }
  }

  /// The path from `value` to what is wrong, and the reason; or "".
  [[nodiscard]] std::string check(const JsonValue& value, std::string_view type, int depth) const {
    if (type.empty() || depth > deepest_member) return {};
    if (const auto [fits, wanted] = has_type(value, type); !fits)
      return format_text(" is {}, but must be {}", found_type(value), wanted);
    for (rapidjson::SizeType i = 0; value.IsArray() && i < value.Size(); ++i)
      if (const std::string wrong = check(value[i], type.substr(1), depth + 1); !wrong.empty())
        return format_text("[{}]{}", i, wrong);
    if (!value.IsObject()) return {};
    for (const auto& item : value.GetObject()) {
      const std::string_view name(item.name.GetString(), item.name.GetStringLength());
      if (const std::string wrong = check(item.value, type_in(type, name), depth + 1); !wrong.empty())
        return format_text(".{}{}", printable(name), wrong);
    }
    return {};
  }

 private:
  [[nodiscard]] std::string_view type_in(std::string_view object, std::string_view name) const {
    if (object.starts_with('{')) return object.substr(1);
    auto found = types_.find({object, name});
    // A job may label its reports with members of its own, such as a time.
    if (found == types_.end() && object != "report") found = types_.find({"any", name});
    return found == types_.end() ? std::string_view() : found->second;
  }

  std::map<std::pair<std::string_view, std::string_view>, std::string_view> types_;
};

}  // namespace

std::string wrong_member(const JsonValue& report) {
  const std::string wrong = MemberTypes().check(report, "report", 0);
  return wrong.empty() ? wrong : "the report's member " + wrong;
}

}  // namespace kparse::analysis::diff
